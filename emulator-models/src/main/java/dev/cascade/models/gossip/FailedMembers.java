package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Members that an agent considers dead and that have not returned. Serf remembers them after
 * memberlist has forgotten them, and keeps trying to reconnect.
 */
final class FailedMembers {
  private final int agent;
  private final RandomStream random;

  /** All failed members, plus recovered ones that are removed lazily. */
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

  /** Returns the addresses of all failed members. */
  List<Address> all() {
    return rows.stream().filter(row -> row.failed.get(agent)).map(row -> row.member).toList();
  }

  /** Returns a random failed member; null if there is none. */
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

  /** Removes all members. */
  void clear() {
    for (MemberRow row : rows) {
      row.failed.clear(agent);
      row.listed.clear(agent);
    }
    rows.clear();
    size = 0;
  }
}
