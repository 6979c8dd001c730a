package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One agent's member table, including itself, in its random probe order. Dead members stay until a
 * probe round ends and are then removed without a tombstone, so stale news can resurrect them.
 */
final class View {
  final Roster roster;
  final Cells cells;
  final Seen seen;

  /** The agent's own number. */
  final int self;

  private final RandomStream random;
  private final boolean forgetsDead;
  private final FailedMembers failed;
  private final Moments deaths;
  private final Numbers order = new Numbers();
  private int next;
  private int dead;
  private int bytes;
  private int aliveNameBytes;
  private int statuses;
  private int statusBytes;

  /** An empty table. */
  View(Address self, Roster roster, RandomStream random, ProtocolSettings protocol) {
    this.roster = roster;
    this.cells = new Cells(roster);
    this.seen = new Seen(roster.updates.marks);
    this.self = roster.number(self);
    this.random = random;
    this.forgetsDead = protocol.forgetsDead();
    this.failed = new FailedMembers(roster, cells, random);
    this.deaths = new Moments(protocol.deadForNanos());
  }

  /** The belief about a member; null if it is unknown. */
  @Nullable Belief of(Address member) {
    int number = roster.find(member);
    return number == Roster.NOBODY || cells.rank(number) == Rank.UNKNOWN ? null : belief(number);
  }

  private Belief belief(int member) {
    return Belief.of(roster.address(member), cells.rank(member), cells.metadata(member));
  }

  /** Members, dead ones included. */
  int size() {
    return order.size();
  }

  /** See {@link Memberlist#prefetch}. */
  int prefetch() {
    return order.prefetch() + cells.prefetch() + seen.prefetch() + failed.size();
  }

  /** The member at a place in the order. */
  int member(int place) {
    return order.get(place);
  }

  /** Size of the table when it is exchanged. */
  int bytes() {
    return bytes;
  }

  int alive() {
    return size() - dead;
  }

  /** Number of live and failed members. */
  int known() {
    return alive() + failed.size();
  }

  /** Number of members that Serf has a status for: the live, the failed and those that left. */
  int statuses() {
    return statuses;
  }

  /** Size of Serf's statuses when they are exchanged. */
  int statusBytes() {
    return statusBytes;
  }

  /** Returns the members that died without leaving and have not returned. */
  FailedMembers failed() {
    return failed;
  }

  /** Returns the members that are alive or only suspected, in table order. */
  List<Address> aliveMembers() {
    return IntStream.range(0, size())
        .map(order::get)
        .filter(member -> Rank.isLiving(cells.rank(member)))
        .mapToObj(roster::address)
        .toList();
  }

  /** Summed length of the names of the members that are alive or only suspected. */
  int aliveNameBytes() {
    return aliveNameBytes;
  }

  /** Whether a member is known, and alive or only suspected. */
  boolean isAlive(Address member) {
    Belief belief = of(member);
    return belief != null && belief.state() != State.DEAD;
  }

  /** Replaces a member's rank; an unknown member gets a random place in the order. */
  void put(int member, int rank, long nowNanos) {
    int before = cells.rank(member);
    cells.rank(member, rank);
    if (Rank.isLiving(rank) != Rank.isLiving(before)) {
      aliveNameBytes += (Rank.isLiving(rank) ? 1 : -1) * roster.nameLength(member);
    }
    if (Rank.is(before, Rank.DEAD)) {
      dead--;
    }
    if (Rank.is(rank, Rank.DEAD)) {
      dead++;
      cells.timers.set(member, deaths.stamp(nowNanos));
    }
    if (before == Rank.UNKNOWN) {
      order.add(member);
      order.swap(size() - 1, random.nextInt(size()));
      bytes += roster.sizes.entry(roster.nameLength(member));
      if (!cells.has(member, Cells.FAILED | Cells.LEFT)) {
        statuses++;
        statusBytes += Sizes.status(roster.nameLength(member));
      }
    }
  }

  /** Adds a failed member that memberlist has forgotten, while Serf keeps its status. */
  void addForgotten(Address address) {
    int member = roster.number(address);
    failed.add(member);
    statuses++;
    statusBytes += Sizes.status(roster.nameLength(member));
  }

  /** Jumps to a random position in the probe order, to imitate a long-running agent. */
  void jump() {
    next = random.nextInt(size());
  }

  /**
   * The next member to probe: alive or suspect, and not the agent itself; null if there is none.
   */
  @Nullable Belief nextToProbe(long nowNanos) {
    for (int skipped = 0; skipped < size(); skipped++) {
      if (next >= size()) {
        startOver(nowNanos);
        next = 0;
      } else {
        int member = order.get(next++);
        if (member != self && Rank.isLiving(cells.rank(member))) {
          return belief(member);
        }
      }
    }
    return null;
  }

  /** Removes long-dead members and shuffles the rest. */
  private void startOver(long nowNanos) {
    int kept = 0;
    for (int i = 0; i < size(); i++) {
      int member = order.get(i);
      if (forgetsDead && isLongDead(member, nowNanos)) {
        cells.rank(member, Rank.UNKNOWN);
        dead--;
        bytes -= roster.sizes.entry(roster.nameLength(member));
      } else {
        order.set(kept++, member);
      }
    }
    if (kept < size()) {
      order.truncate(kept);
      seen.clear(); // old news of the forgotten work again
    }
    for (int i = kept; i > 1; i--) {
      order.swap(i - 1, random.nextInt(i));
    }
  }

  private boolean isLongDead(int member, long nowNanos) {
    if (!Rank.is(cells.rank(member), Rank.DEAD)) {
      return false;
    }
    if (!cells.has(member, Cells.LONG_DEAD) && deaths.isOver(cells.timers.get(member), nowNanos)) {
      cells.flag(member, Cells.LONG_DEAD, true);
      cells.timers.set(member, 0);
    }
    return cells.has(member, Cells.LONG_DEAD);
  }

  /** Picks distinct other members at random: alive, suspect or recently dead ones. */
  List<Address> pickForGossip(int count, long nowNanos) {
    return pick(count, member -> !isLongDead(member, nowNanos));
  }

  /** Picks distinct other members at random that are alive and not suspected. */
  List<Address> pickAlive(int count, @Nullable Address except) {
    int excepted = except == null ? Roster.NOBODY : roster.find(except);
    return pick(count, member -> member != excepted && Rank.is(cells.rank(member), Rank.ALIVE));
  }

  /** Like memberlist, it gives up after three tries per table entry. */
  private List<Address> pick(int count, IntPredicate isWanted) {
    int[] picked = new int[Math.min(count, size())];
    int found = 0;
    for (long tries = 3L * size(); tries > 0 && found < count; tries--) {
      int member = order.get(random.nextInt(size()));
      if (member != self && isWanted.test(member) && !isAmong(member, picked, found)) {
        picked[found++] = member;
      }
    }
    List<Address> addresses = new ArrayList<>(found);
    for (int i = 0; i < found; i++) {
      addresses.add(roster.address(picked[i]));
    }
    return addresses;
  }

  private static boolean isAmong(int member, int[] members, int count) {
    for (int i = 0; i < count; i++) {
      if (members[i] == member) {
        return true;
      }
    }
    return false;
  }

  /** Forgets everything: the agent has ended. */
  void clear() {
    order.truncate(0);
    dead = 0;
    bytes = 0;
    aliveNameBytes = 0;
    failed.clear();
    cells.clear();
  }
}
