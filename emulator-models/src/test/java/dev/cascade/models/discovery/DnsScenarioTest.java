package dev.cascade.models.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.autoscaler.AutoscalerConfig;
import dev.cascade.models.autoscaler.AutoscalerModel;
import dev.cascade.models.autoscaler.ScalingMetric;
import dev.cascade.models.balancer.BalancerConfig;
import dev.cascade.models.balancer.BalancerModel;
import dev.cascade.models.balancer.LbPolicy;
import dev.cascade.models.call.Call;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.load.LoadModel;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.ServiceConfig;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.models.service.UsageAgent;
import dev.cascade.models.world.Interval;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.Address;
import dev.cascade.node.IntOrPercent;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Ratio;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that keep the answer of a lookup while the only replica of their target is replaced. */
class DnsScenarioTest {
  private static final Duration TTL = Duration.ofSeconds(60);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int CLIENTS = 200;

  private static final Endpoint PAGE =
      Endpoint.cpu("/", DurationDistribution.constant(Duration.ZERO));
  private static final ServiceConfig SHOP =
      ServiceConfig.of(1000, QueueSpec.of(1000), List.of(PAGE));

  /** A replica that dies is replaced within seconds; its host stays, and refuses connections. */
  private static final AutoscalerConfig SCALER =
      new AutoscalerConfig(
          "shop",
          1,
          1,
          ScalingMetric.CPU,
          IntOrPercent.of(new Ratio(0.5)),
          SECOND,
          new Ratio(0.1),
          Duration.ofMinutes(5),
          SECOND,
          Duration.ofHours(1),
          Duration.ofSeconds(5),
          Duration.ZERO);

  /** Clients that each ask once a second, on hosts of their own. */
  private static TestWorld clients(long seed, Dns dns) {
    return TestWorld.start(
        TestWorld.settings(seed, 1, TestWorld.WITHOUT_RETRANSMITS, false),
        TestWorld.entry("shop", new ServiceModel(), SHOP, 1),
        TestWorld.entry("scaler", new AutoscalerModel(), SCALER, 1),
        TestWorld.entry(
            "users", new LoadModel(), LoadConfig.atRate("shop", "/", CLIENTS).dns(dns), CLIENTS));
  }

  /** Runs until another replica serves, and the name resolves to it. */
  private static void replace(TestWorld world) {
    world.runFor(Duration.ofSeconds(10));
    world.engine().crashProcess(Address.of("shop-1", ServiceModel.PROCESS));
    runUntilReady(world, 0);
    runUntilReady(world, 1);
  }

  private static void runUntilReady(TestWorld world, int replicas) {
    for (int step = 0; world.gauge("autoscaler_ready_replicas") != replicas; step++) {
      assertThat(step).isLessThan(1000);
      world.runFor(Duration.ofMillis(50));
    }
  }

  /** Failures of one client in a time, at one request a second. */
  private static double failures(TestWorld world, Duration time) {
    long before = world.count("http_client_requests_failed");
    world.runFor(time);
    return (double) (world.count("http_client_requests_failed") - before) / CLIENTS;
  }

  /**
   * Phases are random, so the share of clients with the old address falls linearly from 1 to 0 over
   * the time to live T: each fails for 3/8 T in its first half, and for 1/8 T in the second.
   */
  @Slow
  @Test
  void theShareOfFailingClientsFallsLinearlyOverTheTtl() {
    double[] firstHalf = new double[14];
    double[] secondHalf = new double[firstHalf.length];
    for (int run = 0; run < firstHalf.length; run++) {
      try (TestWorld world = clients(run + 1L, Dns.respectingTtl(TTL))) {
        replace(world);
        firstHalf[run] = failures(world, TTL.dividedBy(2));
        secondHalf[run] = failures(world, TTL.dividedBy(2).plusMillis(100)); // and a round trip

        assertThat(failures(world, TTL)).isZero();
      }
    }
    Interval.of(firstHalf).assertHolds(TTL.toSeconds() * 3 / 8.0);
    Interval.of(secondHalf).assertHolds(TTL.toSeconds() / 8.0);
  }

  /**
   * A client looks up a record that the resolver has had for a random part of its time to live T,
   * and keeps it for its own time K: (T + K) / 2 on average, T + K at the most.
   */
  @Tag("long")
  @Test
  void aCacheTimeOfTheClientsOwnAddsToTheTtl() {
    double[] failed = new double[8];
    for (int run = 0; run < failed.length; run++) {
      try (TestWorld world = clients(run + 1L, Dns.fixed(TTL, Dns.JVM_CACHE_TIME))) {
        replace(world);
        failed[run] = failures(world, TTL.plus(Dns.JVM_CACHE_TIME).plusMillis(100));

        assertThat(failures(world, TTL)).isZero();
      }
    }
    Interval.of(failed).assertHolds((60 + 30) / 2.0);
  }

  @Tag("long")
  @Test
  void clientsThatResolveOnceFailUntilTheyAreRestarted() {
    try (TestWorld world = clients(1, Dns.once())) {
      replace(world);
      world.runFor(Duration.ofHours(1));
      assertThat(world.gauge("dns_answer_stale", "target=\"shop\"")).isEqualTo(CLIENTS);
      assertThat(world.count("http_client_requests_total", "outcome=\"success\""))
          .isLessThan(11 * CLIENTS);

      for (int host = 1; host <= CLIENTS; host++) {
        world.engine().crashProcess(Address.of("users-" + host, LoadModel.PROCESS));
        world.engine().startProcess(Address.of("users-" + host, LoadModel.PROCESS));
      }
      world.runFor(SECOND);
      assertThat(world.gauge("dns_answer_stale")).isZero();
      assertThat(failures(world, TTL)).isZero();
    }
  }

  /** A service's calls are clients, too. */
  @Test
  void callsKeepTheAnswerToo() {
    Call call = Call.of("shop", "/", SECOND).dns(Dns.respectingTtl(TTL));
    ServiceConfig front = ServiceConfig.of(100, QueueSpec.of(100), List.of(PAGE.calls(call)));
    try (TestWorld world =
        TestWorld.start(
            1,
            TestWorld.entry("shop", new ServiceModel(), SHOP, 1),
            TestWorld.entry("scaler", new AutoscalerModel(), SCALER, 1),
            TestWorld.entry("front", new ServiceModel(), front, 1),
            TestWorld.entry("users", new LoadModel(), LoadConfig.atRate("front", "/", 50), 1))) {
      replace(world);
      world.runFor(SECOND);
      assertThat(world.gauge("dns_answer_stale", "client=\"front\"")).isEqualTo(1);

      world.runFor(TTL);
      assertThat(world.gauge("dns_answer_stale")).isZero();
      long failed = world.count("http_client_calls_failed");
      world.runFor(TTL);
      assertThat(world.count("http_client_calls_failed")).isEqualTo(failed);
    }
  }

  /** The replica lives, but its agent does not, so that the name resolves to another one. */
  @Test
  void openConnectionsLeadToTheOldAddressWhileTheAnswerIsKept() {
    BalancerConfig proxy =
        BalancerConfig.of("shop", LbPolicy.ROUND_ROBIN)
            .keepAlive(TTL.multipliedBy(10))
            .dns(Dns.respectingTtl(TTL));
    try (TestWorld world =
        TestWorld.start(
            1,
            TestWorld.entry("shop", new ServiceModel(), SHOP.keepAlive(TTL.multipliedBy(20)), 1),
            TestWorld.entry("scaler", new AutoscalerModel(), SCALER, 1),
            TestWorld.entry("proxy", new BalancerModel(), proxy, 1),
            TestWorld.entry("users", new LoadModel(), LoadConfig.atRate("proxy", "/", 10), 1))) {
      world.runFor(Duration.ofSeconds(10));
      world.engine().crashProcess(Address.of("shop-1", UsageAgent.PROCESS));
      runUntilReady(world, 0);
      runUntilReady(world, 1);
      world.runFor(SECOND);
      assertThat(world.gaugeOf("shop-1", "http_server_connections")).isPositive();
      assertThat(world.gaugeOf("shop-2", "http_server_connections")).isZero();

      world.runFor(TTL);
      assertThat(world.gaugeOf("shop-1", "http_server_connections")).isZero();
      assertThat(world.gaugeOf("shop-2", "http_server_connections")).isPositive();
      assertThat(world.count("http_client_requests_failed")).isZero();
    }
  }
}
