package dev.cascade.models.pekko;

import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import dev.cascade.os.Timers;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Brings a node into its cluster. If the application lists n seed nodes, they are the first n
 * nodes. Otherwise it follows the rule of Cluster Bootstrap (Pekko Management 1.1,
 * LowestAddressJoinDecider): join whoever is a member, and let the first node form a cluster only
 * if all founders say that they are in none.
 */
final class Joining {

  /** The default of pekko.management.cluster.bootstrap.contact-point.probe-interval. */
  private static final long PROBE_NANOS = 1_000_000_000;

  /** Time for further answers after the first; a guess. */
  private static final long GATHER_NANOS = 10_000_000;

  /** Cluster Bootstrap's httpMaxSeedNodesToExpose. */
  private static final int SEEDS_MAX = 5;

  private static final Caption CAPTION = Caption.folded("bootstrap probe");

  /** Asks a node whether it is a member. */
  record Probe(Address from, long round) implements WireMessage {
    @Override
    public Caption caption() {
      return CAPTION;
    }
  }

  /** Answers a {@link Probe}. */
  record Probed(String host, long round, boolean isMember) implements WireMessage {
    @Override
    public Caption caption() {
      return CAPTION;
    }
  }

  private final Env<Object> env;
  private final Timers timers;
  private final BooleanSupplier isMember;
  private final Consumer<List<String>> join;
  private final List<Address> founders;
  private final Set<String> outside = new TreeSet<>();
  private final Set<String> members = new TreeSet<>();
  private long round;

  /** Begins to join, by an action that takes the hosts of seed nodes. */
  Joining(
      Env<Object> env,
      List<Address> founders,
      int seedNodes,
      BooleanSupplier isMember,
      Consumer<List<String>> join) {
    this.env = env;
    this.timers = new Timers(env);
    this.founders = founders;
    this.isMember = isMember;
    this.join = join;
    if (seedNodes > 0) {
      join.accept(founders.stream().limit(seedNodes).map(Address::host).toList());
    } else {
      probe();
    }
  }

  private void probe() {
    if (isMember.getAsBoolean()) {
      return;
    }
    round = env.monotonicNanos();
    outside.clear();

    founders.forEach(founder -> env.send(founder, new Probe(env.self(), round)));
    timers.after(PROBE_NANOS, this::probe);
  }

  void answer(Probe probe) {
    env.send(probe.from(), new Probed(env.host().name(), probe.round(), isMember.getAsBoolean()));
  }

  void learn(Probed answer) {
    if (isMember.getAsBoolean()) {
      return;
    }
    if (answer.isMember()) {
      if (members.add(answer.host()) && members.size() == 1) {
        timers.after(GATHER_NANOS, this::joinMembers);
      }
    } else if (answer.round() == round
        && outside.add(answer.host())
        && outside.size() == founders.size()
        && founders.get(0).equals(env.self())) {
      join.accept(List.of(env.host().name()));
    }
  }

  private void joinMembers() {
    if (!isMember.getAsBoolean()) {
      join.accept(members.stream().limit(SEEDS_MAX).toList());
    }
    members.clear();
  }

  void stop() {
    timers.cancelAll();
  }
}
