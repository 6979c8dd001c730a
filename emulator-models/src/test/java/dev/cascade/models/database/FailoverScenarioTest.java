package dev.cascade.models.database;

import static dev.cascade.scenario.Settings.defaultOf;
import static dev.cascade.scenario.Settings.withDefaults;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.database.SynchronousConfig.WaitFor;
import dev.cascade.models.keys.KeyDistribution;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.load.LoadConfig.Arrivals;
import dev.cascade.models.load.LoadModel;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.TestWorld;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.network.LinkProfile;
import dev.cascade.network.NetworkPlan;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.QueueSpec.WhenFull;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas that take over from a dead primary, and reads that miss writes. */
@Slow
class FailoverScenarioTest {
  private static final DurationDistribution NOTHING = DurationDistribution.constant(Duration.ZERO);
  private static final double WRITES = 100; // per second
  private static final Duration HEARTBEAT = Duration.ofSeconds(10);
  private static final Duration DETECTION = Duration.ofSeconds(30);
  private static final Duration PROBE = Duration.ofSeconds(2);
  private static final Duration PROMOTION = Duration.ofSeconds(5);

  private static final Query WRITE =
      withDefaults(QueryCopy.builder())
          .name("write")
          .path("/write")
          .cpu(NOTHING)
          .hold(NOTHING)
          .write(true)
          .build()
          .table("rows", false);
  private static final Query READ =
      withDefaults(QueryCopy.builder())
          .name("read")
          .path("/read")
          .cpu(NOTHING)
          .hold(NOTHING)
          .write(false)
          .build()
          .table("rows", false);

  private static FailoverConfig failover(boolean fencing, boolean rejoin) {
    return new FailoverConfig(
        HEARTBEAT,
        DETECTION,
        DurationDistribution.constant(PROMOTION),
        Duration.ZERO,
        fencing,
        rejoin,
        null,
        null,
        defaultOf(FailoverConfig.class, "maxLag"),
        defaultOf(FailoverConfig.class, "recovery"),
        defaultOf(FailoverConfig.class, "startTimeout"),
        defaultOf(FailoverConfig.class, "failsafe"),
        defaultOf(FailoverConfig.class, "rewind"),
        null,
        null);
  }

  private static DatabaseConfig config(
      @Nullable SynchronousConfig synchronous, @Nullable FailoverConfig failover, Duration apply) {
    return withDefaults(DatabaseConfigCopy.builder())
        .givenMaxConnections(100)
        .queue(QueueSpec.of(0).overflow(WhenFull.REFUSE))
        .queries(List.of(WRITE, READ))
        .cores(4)
        .cpuDiscipline(CpuDiscipline.PROCESSOR_SHARING)
        .apply(DurationDistribution.constant(apply))
        .replication(
            new ReplicationConfig(
                synchronous, failover, defaultOf(ReplicationConfig.class, "changeSize"), null))
        .build();
  }

  private static LoadConfig load(String target, String path, double perSecond, Arrivals arrivals) {
    return LoadConfig.atRate(target, path, perSecond)
        .arrivals(arrivals)
        .keys(KeyDistribution.uniform(1));
  }

  private static TestWorld world(DatabaseConfig config, int hosts, Duration latency) {
    return world(config, hosts, latency, load("shop/writer", "/write", WRITES, Arrivals.CONSTANT));
  }

  private static TestWorld world(
      DatabaseConfig config, int hosts, Duration latency, LoadConfig writers) {
    NetworkPlan network =
        new NetworkPlan(
            LinkProfile.of(latency, Duration.ZERO),
            List.of(),
            NetworkPlan.LOOPBACK,
            List.of(),
            NetworkPlan.INTERFACE_BUFFER_BYTES);
    return TestWorld.start(
        TestWorld.settings(1, 1, network, true),
        TestWorld.entry("shop", new DatabaseModel(), config, hosts),
        TestWorld.entry("users", new LoadModel(), writers, 1));
  }

  private static long written(TestWorld world) {
    return world.count("http_client_requests_total", "outcome=\"success\"");
  }

  /** Runs until 5 s after the primary's third heartbeat; its loop has any phase. */
  private static void runIntoAHeartbeat(TestWorld world) {
    world.runFor(HEARTBEAT.multipliedBy(2));
    for (int i = 0; i < 1000 && world.countOf("shop-1", "database_heartbeats_total") < 3; i++) {
      world.runFor(Duration.ofMillis(10));
    }
    world.runFor(Duration.ofSeconds(5));
  }

  /**
   * Writes fail for what is left of the detection time, while the replicas ask the dead primary,
   * and for the promotion.
   */
  @Test
  void writesFailForDetectionAndPromotion() {
    try (TestWorld world =
        world(config(null, failover(true, true), Duration.ZERO), 3, Duration.ofMillis(1))) {
      runIntoAHeartbeat(world);
      long before = written(world);
      world.engine().crashHost("shop-1");
      world.runFor(Duration.ofSeconds(75));

      double outage = DETECTION.minusSeconds(5).plus(PROBE).plus(PROMOTION).toSeconds();
      assertThat((double) (written(world) - before)).isCloseTo(WRITES * (75 - outage), within(5.0));
      assertThat(world.gaugeOf("shop-2", "database_primary")).isEqualTo(1);
      assertThat(world.gaugeOf("shop-3", "database_primary")).isZero();
    }
  }

  /**
   * A replica fetches once in a round trip. A primary that dies at any time in between has on
   * average half a round trip of writes not yet replicated.
   */
  @Tag("long")
  @Test
  void asynchronousReplicationLosesTheWritesOfTheLatency() {
    Duration latency = Duration.ofMillis(200);
    int runs = 20;
    long lost = 0;
    for (int i = 0; i < runs; i++) {
      try (TestWorld world = world(config(null, failover(true, true), Duration.ZERO), 2, latency)) {
        world.runFor(Duration.ofSeconds(25).plus(latency.multipliedBy(2 * i).dividedBy(runs)));
        world.engine().crashHost("shop-1");
        world.runFor(Duration.ofSeconds(60));
        assertThat(world.count("database_writes_lost_total")).isZero(); // nobody can know
        world.engine().bootHost("shop-1");
        world.runFor(Duration.ofSeconds(30));

        lost += world.count("database_writes_lost_total");
        assertThat(world.gauge("database_primary")).isEqualTo(1); // the old one is a replica now
        assertThat(world.gaugeOf("shop-2", "database_primary")).isEqualTo(1);
      }
    }
    double expected = WRITES * latency.toMillis() / 1000;
    assertThat((double) lost / runs).isCloseTo(expected, within(0.1 * expected));
  }

  @Test
  void synchronousReplicationLosesNothingAndWaitsForAReplica() {
    SynchronousConfig one =
        new SynchronousConfig(
            1,
            WaitFor.RECEIVED,
            null,
            defaultOf(SynchronousConfig.class, "strict"),
            defaultOf(SynchronousConfig.class, "quorum"));
    try (TestWorld world =
        world(config(one, failover(true, true), Duration.ZERO), 3, Duration.ofMillis(50))) {
      world.runFor(Duration.ofSeconds(25));
      world.engine().crashHost("shop-1");
      world.runFor(Duration.ofSeconds(60));
      world.engine().bootHost("shop-1");
      world.runFor(Duration.ofSeconds(30));

      assertThat(world.count("database_writes_lost_total")).isZero();
      // One round trip of the client's, and one to two of the replica's.
      double[] seconds = world.seconds("http_client_request_duration_seconds");
      assertThat(seconds[seconds.length / 2]).isBetween(0.2, 0.3);
    }
  }

  /** Writes that wait for a dead replica occupy all 100 connections; with a time-out they go on. */
  @Test
  void aDeadReplicaStopsSynchronousWrites() {
    for (Duration timeout : new Duration[] {null, Duration.ofSeconds(10)}) {
      SynchronousConfig one =
          new SynchronousConfig(
              1,
              WaitFor.RECEIVED,
              timeout,
              defaultOf(SynchronousConfig.class, "strict"),
              defaultOf(SynchronousConfig.class, "quorum"));
      try (TestWorld world = world(config(one, null, Duration.ZERO), 2, Duration.ofMillis(1))) {
        world.runFor(Duration.ofSeconds(20));
        world.engine().crashHost("shop-2");
        world.runFor(Duration.ofSeconds(40));

        long before = written(world);
        world.runFor(Duration.ofSeconds(10));
        assertThat((double) (written(world) - before))
            .isCloseTo(timeout == null ? 0 : 10 * WRITES, within(2.0));
        assertThat(world.gauge("database_commits_waiting")).isEqualTo(timeout == null ? 100 : 0);
      }
    }
  }

  /**
   * A primary that only its clients reach goes on without fencing until it is back: all that it
   * wrote meanwhile is lost. With fencing it stops when its next heartbeat has failed for the retry
   * timeout.
   */
  @Test
  void fencingBoundsTheWritesOfAPrimaryThatIsCutOff() {
    for (boolean fencing : new boolean[] {true, false}) {
      try (TestWorld world =
          world(config(null, failover(fencing, true), Duration.ZERO), 2, Duration.ofMillis(1))) {
        runIntoAHeartbeat(world);
        cut(world, "shop-1", "shop-2");
        cut(world, "shop-1", "shop-monitor");
        world.runFor(Duration.ofSeconds(14));
        assertThat(world.gauge("database_primary")).isEqualTo(1);
        world.runFor(Duration.ofSeconds(26));
        assertThat(world.gauge("database_primary")).isEqualTo(fencing ? 1 : 2);
        world.engine().liftLinkFaults("");
        world.runFor(Duration.ofSeconds(30));

        assertThat(world.gauge("database_primary")).isEqualTo(1);
        // For 5 s and the retry timeout of 10 s, or until the promotion after 25 + 2 + 5 s.
        assertThat((double) world.count("database_writes_lost_total"))
            .isCloseTo(WRITES * (fencing ? 15 : 32), within(5.0));
      }
    }
  }

  /**
   * A cut between zones leaves the old primary with a replica, which goes on asking it. When it
   * ends, the old primary discards writes that this replica has, too.
   */
  @Test
  void aReplicaOnTheOldPrimarysSideFollowsTheNewOne() {
    try (TestWorld world =
        world(config(null, failover(true, true), Duration.ZERO), 3, Duration.ofMillis(1))) {
      world.runFor(Duration.ofSeconds(25));
      for (String here : List.of("shop-1", "shop-3")) {
        cut(world, here, "shop-2");
        cut(world, here, "shop-monitor");
      }
      world.runFor(Duration.ofSeconds(33));
      world.engine().liftLinkFaults("");
      world.runFor(Duration.ofSeconds(30));

      assertThat(world.engine().failure()).isNull();
      assertThat(world.gaugeOf("shop-2", "database_primary")).isEqualTo(1);
      assertThat(world.gauge("database_primary")).isEqualTo(1);
    }
  }

  @Test
  void aPrimaryThatReplicasReachOutlastsACutOffMonitor() {
    try (TestWorld world =
        world(config(null, failover(false, true), Duration.ZERO), 3, Duration.ofMillis(1))) {
      world.runFor(Duration.ofSeconds(25));
      List.of("shop-1", "shop-2", "shop-3").forEach(host -> cut(world, host, "shop-monitor"));
      world.runFor(Duration.ofSeconds(60));
      world.engine().liftLinkFaults("");
      world.runFor(Duration.ofSeconds(30));

      assertThat(world.gaugeOf("shop-1", "database_primary")).isEqualTo(1);
      assertThat(world.count("database_writes_lost_total")).isZero();
    }
  }

  private static void cut(TestWorld world, String one, String other) {
    HostSet here = new HostSet.Named(Set.of(one));
    HostSet there = new HostSet.Named(Set.of(other));
    LinkFault.Effect gone = new LinkFault.Swallow();
    String name = one + " " + other;
    world.engine().applyLinkFault(name, new LinkFault(here, there, gone));
    world.engine().applyLinkFault(name + " back", new LinkFault(there, here, gone));
  }

  @Test
  void anOldPrimaryThatMayNotRejoinStaysOut() {
    try (TestWorld world =
        world(config(null, failover(true, false), Duration.ZERO), 2, Duration.ofMillis(1))) {
      world.runFor(Duration.ofSeconds(25));
      world.engine().crashHost("shop-1");
      world.runFor(Duration.ofSeconds(40));
      world.engine().bootHost("shop-1");
      world.runFor(Duration.ofSeconds(20));
      long before = world.count("database_changes_applied_total");
      world.runFor(Duration.ofSeconds(20));

      assertThat(world.count("database_changes_applied_total")).isEqualTo(before);
    }
  }

  /**
   * Poisson writes of one row, each applied for 100 ms one after the other: a read misses one while
   * the replica is busy, which is the share rate × time to apply (M/D/1), whatever its queue.
   */
  @Test
  void readsAreStaleWhileTheReplicaIsBusy() {
    double perSecond = 4;
    Duration apply = Duration.ofMillis(100);
    DatabaseConfig config = config(null, null, apply);
    NetworkPlan near = TestWorld.WITHOUT_RETRANSMITS;
    try (TestWorld world =
        TestWorld.start(
            TestWorld.settings(1, 1, near, true),
            TestWorld.entry("shop", new DatabaseModel(), config, 2),
            TestWorld.entry(
                "writers",
                new LoadModel(),
                load("shop/writer", "/write", perSecond, Arrivals.POISSON),
                1),
            TestWorld.entry(
                "readers",
                new LoadModel(),
                load("shop/reader", "/read", 50, Arrivals.POISSON),
                1))) {
      world.runFor(Duration.ofMinutes(30));

      double reads = world.count("database_queries_total", "query=\"/read\"");
      double expected = perSecond * apply.toMillis() / 1000;
      assertThat(world.count("database_stale_reads_total") / reads)
          .isCloseTo(expected, within(0.03));
    }
  }
}
