package dev.cascade.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.parallel.Prospect;
import dev.cascade.engine.parallel.Regions;
import dev.cascade.engine.parallel.ShardLayout;
import dev.cascade.network.HostSet;
import dev.cascade.network.Latencies;
import dev.cascade.network.LinkProfile;
import dev.cascade.network.LinksBetween;
import dev.cascade.network.NetworkPlan;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Env;
import dev.cascade.node.HostInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shards whose hosts are far from each other run long windows, and nothing else changes. */
class RegionsScenarioTest {
  private static final Duration NEAR = Duration.ofNanos(500_000);
  private static final Duration FAR = Duration.ofMillis(40);
  private static final Duration FARTHEST = Duration.ofMillis(90);

  /** Zones a1 and a2 are one region, b and c are two others. */
  private static final List<String> ZONES = List.of("a1", "a2", "b", "c");

  private static final int HOSTS_PER_ZONE = 5;

  record Rumour(long value) implements WireMessage {}

  private static NetworkPlan network() {
    LinkProfile near = LinkProfile.of(NEAR, Duration.ofNanos(100_000));
    LinkProfile far = LinkProfile.of(FAR, Duration.ofMillis(1));
    List<LinksBetween> rules = new ArrayList<>();
    for (String zone : ZONES) {
      rules.add(new LinksBetween(new HostSet.Zone(zone), new HostSet.Zone(zone), near));
    }
    rules.add(new LinksBetween(new HostSet.Zone("a1"), new HostSet.Zone("a2"), near));
    rules.add(new LinksBetween(new HostSet.Zone("a2"), new HostSet.Zone("a1"), near));
    LinkProfile farthest = LinkProfile.of(FARTHEST, Duration.ofMillis(1));
    rules.add(new LinksBetween(new HostSet.Zone("b"), new HostSet.Zone("c"), farthest));
    return new NetworkPlan(
        far, rules, NetworkPlan.LOOPBACK, NetworkPlan.SYN_RETRANSMITS, 1_500_000);
  }

  private static List<HostInfo> hosts() {
    List<HostInfo> hosts = new ArrayList<>();
    for (String zone : ZONES) {
      for (int i = 1; i <= HOSTS_PER_ZONE; i++) {
        hosts.add(new HostInfo("node-" + zone + "-" + i, zone, "node", "host"));
      }
    }
    return hosts;
  }

  @Test
  void laysOutRunWithoutHosts() {
    ShardLayout layout =
        Regions.layout(List.of(1, 2), new Latencies(network()), List.of(), Map.of());

    assertThat(layout.shards()).isEqualTo(3);
  }

  /** An event that invalidates the chosen layout during the run. */
  enum Surprise {
    NONE,
    /** A host without an assigned shard is launched. */
    NEW_HOST,
    /** A message is sent to a host that never existed. */
    NO_HOST
  }

  private static Engine world(int shards, int members, Surprise surprise) {
    return World.of()
        .shards(shards)
        .members(members)
        .network(network())
        .entry(
            Entry.of(
                "node",
                hosts().size(),
                placement -> {
                  placement.template("host", HostSpec.cores(1), boot -> boot(boot, surprise));
                  placement.serves("host", "main");
                  hosts().forEach(host -> placement.host(host.name(), host.zone(), "host"));
                }))
        .start();
  }

  private static void boot(Boot boot, Surprise surprise) {
    List<Address> peers = boot.addresses("node");
    boot.start("main", ProcessSpec.<Rumour>of(env -> gossip(env, peers, surprise)));
  }

  /** Forwards each rumour to a random peer; the first host also triggers the surprise. */
  private static Behavior<Rumour> gossip(Env<Rumour> env, List<Address> peers, Surprise surprise) {
    RandomStream random = env.random("peers");
    env.send(random.pick(peers), new Rumour(1));
    boolean surprises = env.host().name().equals("node-a1-1");
    return Behaviors.receiveMessage(
        rumour -> {
          env.send(random.pick(peers), new Rumour(rumour.value() + 1));
          if (surprises && rumour.value() == 50) {
            if (surprise == Surprise.NEW_HOST) {
              env.fleet().launch("host", "node-new", "b", Duration.ZERO, Map.of());
            } else if (surprise == Surprise.NO_HOST) {
              env.send(Address.of("nobody", "main"), rumour);
            }
          }
          return Behaviors.same();
        });
  }

  private static String history(int shards, int members, Surprise surprise) {
    try (Engine engine = world(shards, members, surprise)) {
      World.run(engine, Duration.ofSeconds(3));
      return engine.traceHash() + " " + engine.messages();
    }
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource({"NONE", "NEW_HOST", "NO_HOST"})
  void whereHostsAreDoesNotMatter(Surprise surprise) {
    String one = history(1, 1, surprise);
    assertThat(history(2, 1, surprise)).isEqualTo(one);
    assertThat(history(3, 1, surprise)).isEqualTo(one);
    assertThat(history(7, 1, surprise)).isEqualTo(one);
    assertThat(history(1, 3, surprise)).isEqualTo(one);
    assertThat(history(2, 2, surprise)).isEqualTo(one);
  }

  @Test
  void eachRegionHasItsOwnShardAndWindowsAsLongAsItsLinks() {
    ShardLayout layout =
        Regions.layout(List.of(1, 1, 1), new Latencies(network()), hosts(), Map.of());

    int a = shardOf(layout, "node-a1-1");
    int b = shardOf(layout, "node-b-1");
    int c = shardOf(layout, "node-c-1");
    assertThat(List.of(a, b, c)).containsExactlyInAnyOrder(0, 1, 2);
    assertThat(shardOf(layout, "node-a2-3")).isEqualTo(a);
    long far = FAR.minusMillis(1).toNanos();
    assertThat(layout.distanceNanos(a, b)).isEqualTo(far);
    // By way of a: shorter than the direct link of 89 ms.
    assertThat(layout.distanceNanos(b, c)).isEqualTo(2 * far);
  }

  /** Merging the nearest would put w, x and y into one shard. */
  @Test
  void distantZonesAreSharedEvenly() {
    List<String> zones = List.of("w", "x", "y", "z");
    List<Integer> millisFromFirst = List.of(0, 10, 30, 70);
    List<LinksBetween> rules = new ArrayList<>();
    List<HostInfo> hosts = new ArrayList<>();
    for (int from = 0; from < zones.size(); from++) {
      hosts.add(new HostInfo(zones.get(from), zones.get(from), "node", "host"));
      for (int to = 0; to < zones.size(); to++) {
        int millis = Math.abs(millisFromFirst.get(from) - millisFromFirst.get(to));
        rules.add(
            new LinksBetween(
                new HostSet.Zone(zones.get(from)),
                new HostSet.Zone(zones.get(to)),
                LinkProfile.of(from == to ? NEAR : Duration.ofMillis(millis), Duration.ZERO)));
      }
    }
    NetworkPlan line =
        new NetworkPlan(
            LinkProfile.of(NEAR, Duration.ZERO),
            rules,
            NetworkPlan.LOOPBACK,
            NetworkPlan.SYN_RETRANSMITS,
            1_500_000);

    ShardLayout layout = Regions.layout(List.of(2), new Latencies(line), hosts, Map.of());

    assertThat(zones).map(zone -> shardOf(layout, zone)).containsExactly(0, 0, 1, 1);
    assertThat(layout.prospect(Map.of("w", 1L, "x", 2L, "y", 3L, "z", 4L)))
        .isEqualTo(new Prospect(Duration.ofMillis(20).toNanos(), 0.7));
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "1, 3"})
  void hostsThatAStepAddsKeepTheWindowsLong(int shards, int members) {
    Duration end = Duration.ofSeconds(3);
    try (Engine alone = world(1, 1, Surprise.NONE);
        Engine shared = world(shards, members, Surprise.NONE)) {
      for (Engine engine : List.of(alone, shared)) {
        World.run(engine, Duration.ofSeconds(1));
        for (int i = 0; i < 20; i++) {
          engine.launch(new HostInfo("late-" + i, "b", "node", "host"), Map.of(), Duration.ZERO);
        }
        World.run(engine, end);
      }

      assertThat(shared.traceHash()).isEqualTo(alone.traceHash());
      assertThat(shared.threadTime().windows())
          .isLessThanOrEqualTo(end.dividedBy(FAR.minusMillis(1)) + 2); // one more at each pause
    }
  }

  /** Commands for another JVM are sent together, but before the crash that follows them. */
  @Test
  void commandsKeepTheirOrderAmongOtherDeeds() {
    try (Engine alone = world(1, 1, Surprise.NONE);
        Engine shared = world(1, 3, Surprise.NONE)) {
      for (Engine engine : List.of(alone, shared)) {
        hosts().forEach(host -> engine.command(World.main(host.name()), new Rumour(7), NEAR));
        engine.crashHost("node-c-1");
        engine.command(World.main("node-b-1"), new Rumour(8), NEAR);
        World.run(engine, Duration.ofSeconds(1));
      }

      assertThat(shared.traceHash()).isEqualTo(alone.traceHash());
      assertThat(shared.messages()).isEqualTo(alone.messages());
    }
  }

  @Test
  void hostsWithMuchWorkAreSharedOutFirst() {
    Map<String, Long> work = new TreeMap<>();
    for (HostInfo host : hosts()) {
      work.put(host.name(), host.name().startsWith("node-b") ? 1_000L : 10L);
    }
    List<HostInfo> hosts = new ArrayList<>(hosts());

    ShardLayout layout =
        Regions.layout(
            List.of(2),
            new Latencies(NetworkPlan.uniform(LinkProfile.of(NEAR, Duration.ZERO))),
            hosts,
            work);

    long[] sums = new long[2];
    work.forEach((host, turns) -> sums[shardOf(layout, host)] += turns);
    // Five hosts of a thousand: three on one side, and all others with the remaining two.
    assertThat(sums).containsExactlyInAnyOrder(3_000, 2_150);
  }

  /** Twelve hosts, of which every second one is busy: those that are dealt to one shard of two. */
  private static Engine uneven(int shards, int members) {
    List<Address> busy =
        IntStream.of(1, 3, 5, 7).mapToObj(i -> Address.of("node-" + i, "main")).toList();
    return World.of()
        .shards(shards)
        .members(members)
        .<Rumour>running(
            "node",
            12,
            env -> {
              RandomStream random = env.random("peers");
              if (busy.contains(env.self())) {
                env.send(random.pick(busy), new Rumour(1));
              }
              return Behaviors.receiveMessage(
                  rumour -> {
                    env.send(random.pick(busy), rumour);
                    return Behaviors.same();
                  });
            })
        .start();
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "1, 2"})
  void otherHostsInEachShardDoNotMatter(int shards, int members) {
    Duration end = Duration.ofSeconds(2);
    try (Engine alone = uneven(1, 1);
        Engine shared = uneven(shards, members)) {
      World.run(alone, end);
      World.run(shared, end.dividedBy(2));

      assertThat(shared.balance()).isTrue();
      assertThat(shared.balance()).as("again").isFalse();

      World.run(shared, end);
      assertThat(shared.traceHash()).isEqualTo(alone.traceHash());
      assertThat(shared.messages()).isEqualTo(alone.messages());
    }
  }

  private static int shardOf(ShardLayout layout, String host) {
    return layout.shardOf(Address.of(host, "main").hostKey());
  }
}
