package dev.cascade.models.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.Engine;
import dev.cascade.engine.EngineSettings;
import dev.cascade.engine.RecordedEvent;
import dev.cascade.models.balancer.BalancerConfig;
import dev.cascade.models.balancer.BalancerModel;
import dev.cascade.models.balancer.LbPolicy;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.FallbackCost;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.load.LoadModel;
import dev.cascade.models.load.Stage;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.ServiceConfig;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.TestWorld;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Rate;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replica count follows the load without losing requests. */
@Slow
class AutoscalerScenarioTest {
  /** One core, 10 ms of CPU: a replica does 100/s, and is at its target of 50 % with 50/s. */
  private static final ServiceConfig SHOP =
      new ServiceConfig(
          50,
          QueueSpec.of(1000),
          List.of(Endpoint.cpu("/", DurationDistribution.constant(Duration.ofMillis(10)))),
          1,
          CpuDiscipline.PROCESSOR_SHARING);

  private static LoadConfig steps(String target, Stage... stages) {
    return LoadConfig.ramping(target, "/", stages[0].target().level(), List.of(stages))
        .arrivals(LoadConfig.Arrivals.CONSTANT);
  }

  private static Stage stay(double perSecond, int seconds) {
    return new Stage(new Rate(perSecond), Duration.ofSeconds(seconds));
  }

  private static Stage step(double perSecond) {
    return new Stage(new Rate(perSecond), Duration.ZERO);
  }

  /** Queues all requests that arrive while replicas start; Envoy's default would shed some. */
  private static final BalancerConfig PROXY =
      BalancerConfig.of("shop", LbPolicy.ROUND_ROBIN).bounds(10_000, Duration.ofSeconds(15));

  private static TestWorld world(
      EngineSettings settings, AutoscalerConfig autoscaler, LoadConfig load) {
    return TestWorld.start(
        settings,
        TestWorld.entry("shop", new ServiceModel(), SHOP, 2),
        TestWorld.entry("scaler", new AutoscalerModel(), autoscaler, 1),
        TestWorld.entry("proxy", new BalancerModel(), PROXY, 1),
        TestWorld.entry("users", new LoadModel(), load, 1));
  }

  private static EngineSettings settings(int shards) {
    return TestWorld.settings(1, shards, TestWorld.WITHOUT_RETRANSMITS, shards > 1);
  }

  private static final AutoscalerConfig CPU =
      AutoscalerConfig.of("shop", 1, 10, ScalingMetric.CPU, 0.5);

  private static List<String> hosts(TestWorld world) {
    return world.engine().hosts("shop").stream().map(HostInfo::name).toList();
  }

  private static List<String> scalings(Engine engine) {
    return engine.takeEvents().stream()
        .filter(event -> event.name().equals("service-scaled"))
        .map(RecordedEvent::fields)
        .map(fields -> fields.get("from") + ">" + fields.get("to"))
        .toList();
  }

  /** 90/s of two replicas' 100/s are 45 % of their cores, within a tenth of the target. */
  @Test
  void leavesAloneWhatIsNearTheTarget() {
    try (TestWorld world = world(settings(1), CPU, LoadConfig.atRate("proxy", "/", 95))) {
      world.runFor(Duration.ofMinutes(20));

      assertThat(hosts(world)).containsExactly("shop-1", "shop-2");
      assertThat(world.gauge("autoscaler_utilization")).isBetween(0.45, 0.55);
    }
  }

  /**
   * A request takes 1 ms of CPU, plus 20 ms for the fallback of a call that times out. Without the
   * fallback a replica would be 2 % busy.
   */
  @Test
  void seesWhatFallbacksCost() {
    Call failing =
        Call.of("nowhere", "/other", Duration.ofMillis(10))
            .optional(
                new FallbackCost(
                    DurationDistribution.constant(Duration.ofMillis(20)),
                    DurationDistribution.constant(Duration.ZERO)));
    Endpoint page =
        Endpoint.cpu("/", DurationDistribution.constant(Duration.ofMillis(1))).calls(failing);
    ServiceConfig shop =
        new ServiceConfig(
            50, QueueSpec.of(1000), List.of(page), 1, CpuDiscipline.PROCESSOR_SHARING);
    ServiceConfig nowhere =
        new ServiceConfig(
            1,
            QueueSpec.of(1),
            List.of(Endpoint.cpu("/other", DurationDistribution.constant(Duration.ofMillis(50)))),
            1,
            CpuDiscipline.PROCESSOR_SHARING);
    try (TestWorld world =
        TestWorld.start(
            settings(1),
            TestWorld.entry("nowhere", new ServiceModel(), nowhere, 1),
            TestWorld.entry("shop", new ServiceModel(), shop, 2),
            TestWorld.entry("scaler", new AutoscalerModel(), CPU, 1),
            TestWorld.entry(
                "proxy", new BalancerModel(), BalancerConfig.of("shop", LbPolicy.ROUND_ROBIN), 1),
            TestWorld.entry("users", new LoadModel(), LoadConfig.atRate("proxy", "/", 48), 1))) {
      world.runFor(Duration.ofMinutes(2));

      // 24/s at 21 ms each on two replicas: 50.4 %, with Poisson noise (360 requests in 15 s).
      assertThat(world.gauge("autoscaler_utilization")).isBetween(0.42, 0.6);
    }
  }

  /**
   * 240/s need ceil(240 / 50) = 5 replicas. The first polls find two saturated and scale to four.
   * Those stay saturated until the backlog clears, so the autoscaler overshoots and returns to five
   * after the stabilization window.
   */
  @Test
  void followsALoadThatRisesByTheFormula() {
    try (TestWorld world = world(settings(1), CPU, steps("proxy", stay(90, 60), step(240)))) {
      world.runFor(Duration.ofSeconds(60));
      assertThat(hosts(world)).hasSize(2);

      // A poll within 15 s sees part of the step, the next all of it; then 30 s to start.
      world.runFor(Duration.ofSeconds(15 + 15 + 30 + 1));
      assertThat(world.gauge("autoscaler_ready_replicas")).isGreaterThanOrEqualTo(4);
      world.runFor(Duration.ofMinutes(3));
      assertThat(world.gauge("autoscaler_ready_replicas")).isBetween(5.0, 8.0);
      world.runFor(Duration.ofMinutes(6));
      assertThat(world.gauge("autoscaler_ready_replicas")).isEqualTo(5);
      assertThat(world.gauge("autoscaler_utilization")).isBetween(0.47, 0.49);
      assertThat(world.gauge("balancer_hosts")).isEqualTo(5);
      assertThat(world.count("http_client_requests_failed")).isZero();
    }
  }

  /**
   * A new replica's host is idle until it serves. The proxy learns of it 30 s after the decision,
   * through the agent and the autoscaler: three messages of 1 ms.
   */
  @Test
  void aNewReplicaServesAfterItsStartTimeAndNotBefore() {
    try (TestWorld world = world(settings(1), CPU, steps("proxy", stay(90, 60), step(240)))) {
      world.runFor(Duration.ofSeconds(60));
      while (world.gauge("autoscaler_desired_replicas") == 2) {
        world.runFor(Duration.ofSeconds(1));
      }
      world.runFor(Duration.ofSeconds(28));
      assertThat(world.gauge("balancer_hosts")).isEqualTo(2);
      world.runFor(Duration.ofMillis(2_010));
      assertThat(world.gauge("balancer_hosts")).isEqualTo(4);
    }
  }

  /** Scales down only after sustained lower load, and loses no request doing so. */
  @Test
  void takesReplicasAwayAfterTheWindowAndDrainsThem() {
    try (TestWorld world =
        world(settings(1), CPU, steps("proxy", stay(90, 300), step(40), stay(40, 1)))) {
      world.runFor(Duration.ofSeconds(300));
      // Two replicas stay until recommendations from before the step leave the 300 s window.
      world.runFor(Duration.ofSeconds(290));
      assertThat(world.gauge("balancer_hosts")).isEqualTo(2);
      world.runFor(Duration.ofSeconds(30));
      assertThat(world.gauge("balancer_hosts")).isEqualTo(1);
      assertThat(hosts(world)).hasSize(2); // it still drains
      world.runFor(Duration.ofSeconds(45));
      assertThat(hosts(world)).containsExactly("shop-1");

      assertThat(world.count("http_client_requests_failed")).isZero();
      assertThat(scalings(world.engine())).containsExactly("2>1");
    }
  }

  /** 100 users whose requests hold a thread for 10 ms of CPU: the queue is in the threads. */
  @Test
  void scalesByThreadsInUse() {
    AutoscalerConfig threads = AutoscalerConfig.of("shop", 1, 10, ScalingMetric.THREADS, 0.5);
    try (TestWorld world = world(settings(1), threads, steps("proxy", stay(90, 60), step(240)))) {
      world.runFor(Duration.ofMinutes(5));

      // Overloaded, all 50 threads of a replica are busy; with 3 or more hardly any is.
      assertThat(world.gauge("autoscaler_ready_replicas")).isGreaterThanOrEqualTo(3);
      assertThat(world.count("service_rejected_total")).isZero();
    }
  }

  /** Clients that call the service directly also discover new replicas. */
  @Test
  void usersAndServicesLearnOfNewReplicas() {
    ServiceConfig front =
        ServiceConfig.of(
            100,
            QueueSpec.of(1000),
            List.of(
                Endpoint.cpu("/", DurationDistribution.constant(Duration.ZERO))
                    .calls(Call.of("shop", "/", Duration.ofSeconds(10)))));
    try (TestWorld world =
        TestWorld.start(
            settings(1),
            TestWorld.entry("front", new ServiceModel(), front, 1),
            TestWorld.entry("shop", new ServiceModel(), SHOP, 2),
            TestWorld.entry("scaler", new AutoscalerModel(), CPU, 1),
            TestWorld.entry("direct", new LoadModel(), LoadConfig.atRate("shop", "/", 90), 1),
            TestWorld.entry("users", new LoadModel(), LoadConfig.atRate("front", "/", 90), 1))) {
      world.runFor(Duration.ofMinutes(6));

      assertThat(world.gauge("autoscaler_ready_replicas")).isEqualTo(4); // ceil(180 / 50)
      assertThat(world.gaugeOf("shop-4", "service_threads")).isEqualTo(50);
      assertThat(world.gauge("autoscaler_utilization")).isBetween(0.42, 0.48);
    }
  }

  private static final AutoscalerConfig TWO =
      AutoscalerConfig.of("shop", 2, 10, ScalingMetric.CPU, 0.5);

  /** Slack on top of a limit: the age of the last reply, one poll interval and its timeout. */
  private static final Duration LOOKS = Duration.ofSeconds(15 + 15 + 8);

  private static final Duration UNREACHABLE = TWO.unreachableAfter().plus(LOOKS);
  private static final Duration REPLACED =
      TWO.replaceAfter().plus(LOOKS).plus(TWO.startTime()).plusSeconds(5);

  /** 60/s exceed half of one replica's capacity, but do not justify a third replica. */
  private static TestWorld twoReplicas() {
    return world(settings(1), TWO, LoadConfig.atRate("proxy", "/", 60));
  }

  @Test
  void aDeadReplicaLeavesDiscoveryAndIsReplaced() {
    try (TestWorld world = twoReplicas()) {
      world.runFor(Duration.ofMinutes(1));
      world.engine().crashHost("shop-2");
      world.runFor(Duration.ofSeconds(30));
      assertThat(world.gauge("balancer_hosts")).isEqualTo(2); // it may be back soon

      world.runFor(UNREACHABLE.minusSeconds(30));
      assertThat(world.gauge("autoscaler_ready_replicas")).isEqualTo(1);
      assertThat(world.gauge("balancer_hosts")).isEqualTo(1);
      world.runFor(Duration.ofMinutes(1)); // until its clients have timed out
      long failed = world.count("http_client_requests_failed");

      world.runFor(REPLACED);
      assertThat(world.gauge("autoscaler_ready_replicas")).isEqualTo(2);
      assertThat(world.gauge("balancer_hosts")).isEqualTo(2);
      assertThat(hosts(world)).contains("shop-3");
      assertThat(world.count("http_client_requests_failed")).isEqualTo(failed);

      world.engine().bootHost("shop-2"); // nobody needs it any more
      world.runFor(LOOKS.plus(TWO.terminationGracePeriod()));
      assertThat(hosts(world)).containsExactly("shop-1", "shop-3");
      assertThat(scalings(world.engine())).isEmpty();
    }
  }

  @Test
  void aReplicaThatIsBackInTimeServesAgain() {
    try (TestWorld world = twoReplicas()) {
      world.runFor(Duration.ofMinutes(1));
      world.engine().crashHost("shop-2");
      world.runFor(UNREACHABLE);
      assertThat(world.gauge("balancer_hosts")).isEqualTo(1);

      world.engine().bootHost("shop-2");
      world.runFor(LOOKS);
      assertThat(world.gauge("balancer_hosts")).isEqualTo(2);
      world.runFor(REPLACED);
      assertThat(hosts(world)).containsExactly("shop-1", "shop-2");
    }
  }

  /** The agent reports the death, as a kubelet does, so no timeout is needed. */
  @Test
  void aServerProcessThatDiedLeavesDiscoveryWithTheNextLook() {
    try (TestWorld world = twoReplicas()) {
      world.runFor(Duration.ofMinutes(1));
      world.engine().crashProcess(Address.of("shop-2", ServiceModel.PROCESS));
      world.runFor(Duration.ofSeconds(16));
      assertThat(world.gauge("balancer_hosts")).isEqualTo(1);

      world.runFor(REPLACED.plus(LOOKS).plus(TWO.terminationGracePeriod()));
      assertThat(hosts(world)).containsExactly("shop-1", "shop-3");
    }
  }

  /** Cut off from replicas and clients for ten minutes, the autoscaler declares none dead. */
  @Test
  void anAutoscalerThatIsCutOffReplacesNobody() {
    try (TestWorld world = twoReplicas()) {
      world.runFor(Duration.ofMinutes(1));
      HostSet scaler = new HostSet.Entry("scaler");
      for (String entry : List.of("shop", "proxy")) {
        HostSet others = new HostSet.Entry(entry);
        world
            .engine()
            .applyLinkFault("to " + entry, new LinkFault(scaler, others, new LinkFault.Swallow()));
        world
            .engine()
            .applyLinkFault(
                "from " + entry, new LinkFault(others, scaler, new LinkFault.Swallow()));
      }
      world.runFor(Duration.ofMinutes(10));
      world.engine().liftLinkFaults("to ");
      world.engine().liftLinkFaults("from ");
      world.runFor(Duration.ofMinutes(1));

      assertThat(hosts(world)).containsExactly("shop-1", "shop-2");
      assertThat(world.gauge("autoscaler_ready_replicas")).isEqualTo(2);
      assertThat(world.count("http_client_requests_failed")).isZero();
    }
  }

  /**
   * For 20 s two replicas are full, which needs ceil(2 x 100 % / 20 %) = 10. One decision makes no
   * more than four of them, the next eight; that the crowd has gone by then changes nothing for
   * five minutes.
   */
  @Test
  void aSpikeIsFollowedToItsHighestRecommendation() {
    AutoscalerConfig eager = AutoscalerConfig.of("shop", 2, 30, ScalingMetric.CPU, 0.2);
    try (TestWorld world =
        world(
            settings(1), eager, steps("proxy", stay(40, 60), step(400), stay(400, 20), step(40)))) {
      world.runFor(Duration.ofSeconds(150));

      assertThat(world.gauge("autoscaler_desired_replicas")).isEqualTo(10);
    }
  }

  /** A restarted autoscaler continues with the existing replicas. */
  @Test
  void aCrashOfTheAutoscalerForgetsNoReplica() {
    try (TestWorld world = world(settings(1), CPU, steps("proxy", stay(90, 60), step(240)))) {
      world.runFor(Duration.ofMinutes(4));
      double before = world.gauge("balancer_hosts");
      assertThat(before).isGreaterThanOrEqualTo(5);

      world.engine().crashHost("scaler-1");
      world.runFor(Duration.ofSeconds(30));
      world.engine().bootHost("scaler-1");
      world.runFor(Duration.ofMinutes(1));

      assertThat(world.gauge("autoscaler_ready_replicas")).isEqualTo(before);
      assertThat(hosts(world)).hasSize((int) before);
      assertThat(world.gauge("balancer_hosts")).isEqualTo(before);
    }
  }

  @Tag("long")
  @Test
  void isTheSameOnThreeShards() {
    LoadConfig load = steps("proxy", stay(90, 30), step(240));
    try (TestWorld one = world(settings(1), CPU, load);
        TestWorld more = world(settings(3), CPU, load)) {
      one.runFor(Duration.ofSeconds(100)); // 30 s, two polls, replica startup and slack
      more.runFor(Duration.ofSeconds(100));

      assertThat(hosts(one)).hasSizeGreaterThan(2);
      assertThat(more.engine().traceHash()).isEqualTo(one.engine().traceHash());
      assertThat(more.engine().hosts()).isEqualTo(one.engine().hosts());
    }
  }
}
