package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One agent's member table, including itself, in its random probe order. Dead members stay until a
 * probe round ends and are then removed without a tombstone, so stale news can resurrect them.
 */
final class View {
  private final Beliefs beliefs;
  private final int agent;
  private final RandomStream random;
  private final long deadForNanos;
  private final boolean forgetsDead;
  private final FailedMembers failed;

  private MemberRow[] order = new MemberRow[8];
  private int size;
  private int next;
  private int dead;
  private int bytes;
  private int aliveNameBytes;

  /** Death times of the members that still receive gossip, oldest first. */
  private final ArrayDeque<Death> deaths = new ArrayDeque<>();

  private final Map<MemberRow, Death> latestDeaths = new LinkedHashMap<>();

  private record Death(MemberRow row, long atNanos) {}

  /**
   * An empty table.
   *
   * @param deadForNanos how long a member must have been dead before it is forgotten, and no gossip
   *     is sent to it any more
   * @param forgetsDead whether it is forgotten at all
   */
  View(Beliefs beliefs, RandomStream random, long deadForNanos, boolean forgetsDead) {
    this.beliefs = beliefs;
    this.agent = beliefs.enter();
    this.random = random;
    this.deadForNanos = deadForNanos;
    this.forgetsDead = forgetsDead;
    this.failed = new FailedMembers(agent, random);
  }

  /** The agent's number in the columns of each {@link MemberRow}. */
  int agent() {
    return agent;
  }

  /** The row of a member; null if no agent of this shard has known it. */
  @Nullable MemberRow find(Address member) {
    return beliefs.find(member);
  }

  /** The row of a member, made if need be. */
  MemberRow findOrAdd(Address member) {
    return beliefs.findOrAdd(member);
  }

  /** The belief about a member; null if it is unknown. */
  @Nullable Belief of(Address member) {
    MemberRow row = beliefs.find(member);
    return row == null ? null : row.get(agent);
  }

  /** Members, dead ones included. */
  int size() {
    return size;
  }

  /** Size of the table when it is exchanged, without metadata. */
  int bytes() {
    return bytes;
  }

  int alive() {
    return size - dead;
  }

  /** Number of live and failed members. */
  int known() {
    return alive() + failed.size();
  }

  /** Returns the members that died without leaving and have not returned. */
  FailedMembers failed() {
    return failed;
  }

  /** Returns the members that are alive or only suspected, in table order. */
  List<Address> aliveMembers() {
    return all().stream()
        .filter(belief -> belief.state() != State.DEAD)
        .map(Belief::member)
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

  /** Replaces a belief; an unknown member gets a random place in the order. */
  void put(MemberRow row, Belief belief, long nowNanos) {
    Belief before = row.get(agent);
    row.set(agent, belief.of(row.member));
    boolean wasDead = before != null && before.state() == State.DEAD;
    boolean isDead = belief.state() == State.DEAD;
    dead += (isDead ? 1 : 0) - (wasDead ? 1 : 0);
    int arrived = (isDead ? 0 : 1) - (before == null || wasDead ? 0 : 1);
    aliveNameBytes += arrived * Agents.name(row.member).length();
    if (isDead && !wasDead) {
      Death death = new Death(row, nowNanos);
      deaths.add(death);
      latestDeaths.put(row, death);
    }
    if (before == null) {
      insert(row);
    }
  }

  private void insert(MemberRow row) {
    if (size == order.length) {
      order = Arrays.copyOf(order, 2 * size);
    }
    int place = random.nextInt(size + 1);
    order[size] = order[place];
    order[place] = row;
    size++;
    bytes += Sizes.entry(row.member);
  }

  /** Jumps to a random position in the probe order, to imitate a long-running agent. */
  void jump() {
    next = random.nextInt(size);
  }

  /**
   * The next member to probe: alive or suspect, and not the agent itself; null if there is none.
   */
  @Nullable Belief nextToProbe(Address self, long nowNanos) {
    for (int skipped = 0; skipped < size; skipped++) {
      if (next >= size) {
        startOver(nowNanos);
        next = 0;
      } else {
        Belief belief = order[next++].get(agent);
        if (belief != null && belief.state() != State.DEAD && !belief.member().equals(self)) {
          return belief;
        }
      }
    }
    return null;
  }

  /** Removes long-dead members and shuffles the rest. */
  private void startOver(long nowNanos) {
    int kept = 0;
    for (int i = 0; i < size; i++) {
      MemberRow row = order[i];
      if (forgetsDead && isLongDead(row, nowNanos)) {
        row.set(agent, null);
        dead--;
        bytes -= Sizes.entry(row.member);
      } else {
        order[kept++] = row;
      }
    }
    Arrays.fill(order, kept, size, null);
    size = kept;
    for (int i = size; i > 1; i--) {
      int other = random.nextInt(i);
      MemberRow row = order[i - 1];
      order[i - 1] = order[other];
      order[other] = row;
    }
  }

  private boolean isLongDead(MemberRow row, long nowNanos) {
    Belief belief = row.get(agent);
    if (belief == null || belief.state() != State.DEAD) {
      return false;
    }
    while (!deaths.isEmpty() && deaths.getFirst().atNanos() < nowNanos - deadForNanos) {
      Death over = deaths.removeFirst();
      latestDeaths.remove(over.row(), over);
    }
    return !latestDeaths.containsKey(row);
  }

  /**
   * Picks distinct members at random. Like memberlist, it gives up after three tries per table
   * entry.
   *
   * @param isWanted filters the candidates: alive, suspect and recently dead members
   */
  List<Address> pick(int count, long nowNanos, Predicate<Belief> isWanted) {
    List<Address> picked = new ArrayList<>(count);
    for (long tries = 3L * size; tries > 0 && picked.size() < count; tries--) {
      MemberRow row = order[random.nextInt(size)];
      Belief belief = row.get(agent);
      if (belief != null
          && isWanted.test(belief)
          && !isLongDead(row, nowNanos)
          && !picked.contains(row.member)) {
        picked.add(row.member);
      }
    }
    return picked;
  }

  /** Calls a visitor with the row of each member. */
  void forEach(Consumer<MemberRow> visitor) {
    for (int i = 0; i < size; i++) {
      visitor.accept(order[i]);
    }
  }

  /** Returns all beliefs in table order, for an exchange. */
  List<Belief> all() {
    Belief[] all = new Belief[size];
    for (int i = 0; i < size; i++) {
      all[i] = order[i].get(agent);
    }
    return List.of(all);
  }

  /** Forgets everything: the agent has ended. */
  void clear() {
    for (int i = 0; i < size; i++) {
      order[i].set(agent, null);
    }
    size = 0;
    failed.clear();
    beliefs.leave(agent);
  }
}
