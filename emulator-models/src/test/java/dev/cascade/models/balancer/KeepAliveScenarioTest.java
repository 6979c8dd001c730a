package dev.cascade.models.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.Entry;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.ConnectionPool;
import dev.cascade.models.http.Retries;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.load.LoadModel;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.ServiceConfig;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.models.world.Interval;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.TestWorld;
import dev.cascade.network.LinkProfile;
import dev.cascade.network.NetworkPlan;
import dev.cascade.node.Address;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.QueueSpec;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Connections that a proxy and a server keep open, each with an idle time-out of its own. */
class KeepAliveScenarioTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final double LATENCY = 0.05;
  private static final NetworkPlan NETWORK =
      NetworkPlan.uniform(LinkProfile.of(Duration.ofMillis(50), Duration.ZERO));

  /** A server that answers at once, after some calls. */
  private static ServiceConfig service(Call... calls) {
    DurationDistribution nothing = DurationDistribution.constant(Duration.ZERO);
    Endpoint endpoint = new Endpoint("/", "/", nothing, nothing, null).calls(calls);
    return ServiceConfig.of(100, QueueSpec.of(0), List.of(endpoint));
  }

  /** One proxy before one server, and one request a second. */
  private static TestWorld world(
      long seed, @Nullable Duration serverTimeout, Duration proxyTimeout) {
    return world(
        seed,
        serverTimeout,
        TestWorld.entry(
            "proxy",
            new BalancerModel(),
            BalancerConfig.of("shop", LbPolicy.ROUND_ROBIN).keepAlive(proxyTimeout),
            1));
  }

  private static TestWorld world(long seed, @Nullable Duration serverTimeout, Entry proxy) {
    return TestWorld.start(
        TestWorld.settings(seed, 1, NETWORK, true),
        TestWorld.entry(
            "shop",
            new ServiceModel(),
            serverTimeout == null ? service() : service().keepAlive(serverTimeout),
            1),
        proxy,
        TestWorld.entry(
            "users",
            new LoadModel(),
            LoadConfig.atRate("proxy", "/", 1).patience(Duration.ofSeconds(20), Retries.NONE),
            1));
  }

  private static long failed(TestWorld world) {
    return world.count("balancer_requests_total", "status=\"50");
  }

  /**
   * The server closes a connection a timeout T after its last answer. The FIN is on its way for the
   * latency L, as is a request: one that is sent less than L before or after the server closes
   * meets a RST. So the time since the request before lies between T and T + 2 L, which has the
   * probability w = exp(-r T) (1 - exp(-2 r L)) for Poisson arrivals at the rate r. The request
   * after a failed one has a new connection, and cannot fail: the share p is w (1 - p).
   */
  @Slow
  @Test
  void aRequestFailsIfItIsSentWithinOneLatencyOfTheServersTimeout() {
    double window = Math.exp(-1) * (1 - Math.exp(-2 * LATENCY));
    double[] shares = new double[14];
    for (int run = 0; run < shares.length; run++) {
      try (TestWorld world = world(run + 1L, SECOND, Duration.ofMinutes(1))) {
        world.runFor(Duration.ofSeconds(4_000));
        shares[run] = (double) failed(world) / world.count("balancer_requests_total");

        assertThat(world.count("http_server_requests_reset_total")).isEqualTo(failed(world));
        assertThat(world.engine().messages().missing()).isZero();
      }
    }
    Interval.of(shares).assertHolds(window / (1 + window));
  }

  /** The same between two services. */
  @Slow
  @Test
  void aCallFailsIfItIsSentWithinOneLatencyOfTheServersTimeout() {
    double window = Math.exp(-1) * (1 - Math.exp(-2 * LATENCY));
    ConnectionPool pool = ConnectionPool.withoutPending(100).idleTimeout(Duration.ofMinutes(1));
    ServiceConfig caller =
        service(Call.of("shop", "/", Duration.ofSeconds(15)).connectionPool(pool));
    double[] shares = new double[14];
    for (int run = 0; run < shares.length; run++) {
      try (TestWorld world =
          world(run + 1L, SECOND, TestWorld.entry("proxy", new ServiceModel(), caller, 1))) {
        world.runFor(Duration.ofSeconds(4_000));
        shares[run] =
            (double) world.count("http_client_calls_failed")
                / world.count("http_client_calls_total");

        assertThat(world.engine().messages().missing()).isZero();
      }
    }
    Interval.of(shares).assertHolds(window / (1 + window));
  }

  @Test
  void metricsAreThoseThatAreDocumented() {
    List<String> documented =
        Stream.concat(new ServiceModel().metrics().stream(), new BalancerModel().metrics().stream())
            .map(MetricInfo::name)
            .toList();
    try (TestWorld world = world(1, SECOND, Duration.ofMinutes(1))) {
      world.runFor(Duration.ofMinutes(10));

      assertThat(
              world.series().stream()
                  .map(series -> series.replaceAll("\\{.*", ""))
                  .filter(name -> name.matches("(balancer_upstream|http_server)_.*")))
          .contains(
              "http_server_connections",
              "http_server_connections_closed_total",
              "http_server_requests_reset_total",
              "balancer_upstream_connections",
              "balancer_upstream_connections_opened_total")
          .isSubsetOf(documented);
    }
  }

  @Test
  void noRequestFailsIfTheProxyClosesFirst() {
    try (TestWorld world = world(1, SECOND.plusMillis(200), SECOND)) {
      world.runFor(Duration.ofHours(1));

      assertThat(world.count("balancer_requests_total")).isGreaterThan(3_000);
      assertThat(failed(world)).isZero();
      assertThat(world.count("http_server_connections_closed_total")).isZero();
      // With Poisson arrivals at 1/s, a share exp(-1) of the gaps exceeds a second.
      assertThat(world.count("balancer_upstream_connections_opened_total"))
          .isBetween(1_000L, 2_000L);
    }
  }

  @Test
  void connectionsThatAreUsedStayOpen() {
    try (TestWorld world = world(1, Duration.ofMinutes(1), Duration.ofMinutes(1))) {
      world.runFor(Duration.ofMinutes(30));

      assertThat(world.gauge("http_server_connections"))
          .isEqualTo(world.gauge("balancer_upstream_connections"));
      // One per concurrent request, plus those reopened after an idle hour or minute.
      assertThat(world.count("balancer_upstream_connections_opened_total")).isLessThan(60);
    }
  }

  /** Its kernel sends the FINs, so that the proxy knows. */
  @Test
  void aServerThatStartsAnewHasNewConnections() {
    try (TestWorld world = world(1, Duration.ofMinutes(1), Duration.ofMinutes(1))) {
      world.runFor(Duration.ofMinutes(1));
      world.engine().crashProcess(Address.of("shop-1", "server"));
      world.engine().startProcess(Address.of("shop-1", "server"));
      world.runFor(Duration.ofMinutes(10));

      assertThat(world.count("http_server_requests_reset_total")).isZero();
      assertThat(failed(world)).isLessThanOrEqualTo(1); // on its way as the server died
    }
  }

  @Test
  void aServerWithoutTimeoutClosesEachConnectionAfterItsRequest() {
    try (TestWorld world = world(1, null, Duration.ofMinutes(1))) {
      world.runFor(Duration.ofMinutes(10));

      assertThat(failed(world)).isZero();
      assertThat(world.count("balancer_upstream_connections_opened_total"))
          .isEqualTo(world.count("balancer_upstream_requests_total"));
    }
  }
}
