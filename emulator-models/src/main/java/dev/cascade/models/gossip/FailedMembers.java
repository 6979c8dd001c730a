package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Members that an agent took for dead and that have not returned: Serf remembers them when
 * memberlist has forgotten them, and goes on knocking at their doors.
 */
final class FailedMembers {
  private final int agent;
  private final RandomStream random;

  /** All of them, and some that have returned since. */
  private final List<MemberRow> rows = new ArrayList<>();

  private int size;

  FailedMembers(int agent, RandomStream random) {
    this.agent = agent;
    this.random = random;
  }

  int size() {
    return size;
  }

  boolean contains(MemberRow row) {
    return row.failed.get(agent);
  }

  void forEach(Consumer<MemberRow> visitor) {
    for (MemberRow row : rows) {
      if (row.failed.get(agent)) {
        visitor.accept(row);
      }
    }
  }

  void add(MemberRow row) {
    if (!row.failed.get(agent)) {
      row.failed.set(agent);
      size++;
      if (!row.listed.get(agent)) {
        row.listed.set(agent);
        rows.add(row);
      }
    }
  }

  void remove(MemberRow row) {
    if (row.failed.get(agent)) {
      row.failed.clear(agent);
      size--;
    }
  }

  /** All of them. */
  List<Address> all() {
    return rows.stream().filter(row -> row.failed.get(agent)).map(row -> row.member).toList();
  }

  /** One of them at random; null if there is none. */
  @Nullable Address pick() {
    while (size > 0) {
      int place = random.nextInt(rows.size());
      MemberRow row = rows.get(place);
      if (row.failed.get(agent)) {
        return row.member;
      }
      row.listed.clear(agent);
      MemberRow last = rows.remove(rows.size() - 1);
      if (place < rows.size()) {
        rows.set(place, last);
      }
    }
    return null;
  }

  /** Forgets all. */
  void clear() {
    for (MemberRow row : rows) {
      row.failed.clear(agent);
      row.listed.clear(agent);
    }
    rows.clear();
    size = 0;
  }
}
