package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Members that an agent considers dead and that have not returned. Serf remembers them after
 * memberlist has forgotten them, and keeps trying to reconnect.
 */
final class FailedMembers {
  private final Roster roster;
  private final Cells cells;
  private final RandomStream random;

  /** All failed members, plus recovered ones that are removed lazily. */
  private final Numbers listed = new Numbers();

  private int size;

  FailedMembers(Roster roster, Cells cells, RandomStream random) {
    this.roster = roster;
    this.cells = cells;
    this.random = random;
  }

  int size() {
    return size;
  }

  boolean contains(int member) {
    return cells.has(member, Cells.FAILED);
  }

  void add(int member) {
    if (!contains(member)) {
      size++;
      if (!cells.has(member, Cells.LISTED)) {
        listed.add(member);
      }
      cells.flag(member, Cells.FAILED | Cells.LISTED, true);
    }
  }

  void remove(int member) {
    if (contains(member)) {
      cells.flag(member, Cells.FAILED, false);
      size--;
    }
  }

  /** Returns the addresses of all failed members. */
  List<Address> all() {
    return IntStream.range(0, listed.size())
        .map(listed::get)
        .filter(this::contains)
        .mapToObj(roster::address)
        .toList();
  }

  /** Returns a random failed member; null if there is none. */
  @Nullable Address pick() {
    while (size > 0) {
      int place = random.nextInt(listed.size());
      int member = listed.get(place);
      if (contains(member)) {
        return roster.address(member);
      }
      cells.flag(member, Cells.LISTED, false);
      listed.swap(place, listed.size() - 1);
      listed.truncate(listed.size() - 1);
    }
    return null;
  }

  /** Frees the memory. */
  void clear() {
    listed.truncate(0);
    size = 0;
  }
}
