package dev.cascade.models.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.http.Connect;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.KeptRequest;
import dev.cascade.models.world.Specs;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.node.ReplyTo;
import dev.cascade.run.Emulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests whose clients have closed, and threads that wait for clients that have not. */
class ClientsThatLeaveScenarioTest {
  private static final String SERVED = "http_server_requests_total";
  private static final String BUSY = "service_threads_busy";
  private static final String SYNC = "threads: 1, idleConnectionHoldsThread: true";

  private static String front(String keys, String hold) {
    return "- {name: front, model: service, config: {queue: {capacity: 8092}, %s, endpoints: [{path: /, hold: %s}]}}"
        .formatted(keys, hold);
  }

  /** Tomcat 10.1.34 served all that it had queued, although the clients had closed. */
  @ParameterizedTest
  @CsvSource({"false, 8292", "true, 200"})
  void fullQueueIsServedAfterItsClientsLeftUnlessTheServerSkips(boolean skips, int served) {
    try (Bench bench = new Bench(front("threads: 200, skipAbandoned: " + skips, "2s"))) {
      for (int i = 0; i < 200 + 8092; i++) {
        bench.send(Duration.ofSeconds(1), to -> new HttpRequest("/", to));
      }
      bench.run(2 * 42 + 1);

      assertThat(bench.world.count(SERVED)).isEqualTo(served);
      assertThat(bench.world.count("service_rejected_total", "abandoned")).isEqualTo(8292 - served);
    }
  }

  /** Three of ten requests of 1 s begin before the proxy closes them after 2.5 s. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "false | upstreamIdleTimeout: 1m, | 10",
        "true | upstreamIdleTimeout: 1m, | 3",
        "true | '' | 3"
      })
  void theConnectionThatCountsIsTheProxysAndNotTheUsers(boolean skips, String keys, int served) {
    String spec =
        """
        duration: 20s
        topology:
        %s
        - {name: proxy, model: balancer, config: {%s target: front, timeout: 2500ms}}
        load: [{name: users, executor: constant-arrival-rate, target: proxy, path: /, rate: 0/s, timeout: 1m}]
        method: [{name: burst, at: 1s, action: send, target: users, count: 10}]
        """
            .formatted(
                front("threads: 1, keepAliveTimeout: 2m, skipAbandoned: " + skips, "1s"), keys);
    try (Emulation run = Specs.start(spec)) {
      run.advanceTo(Duration.ofSeconds(15));

      assertThat(run.value("sum(total('" + SERVED + "'))")).isEqualTo(served);
    }
  }

  /** The answer leaves after 1 s, and takes the latency to arrive. */
  @ParameterizedTest
  @CsvSource({
    "0, 60000, 1000", // a round trip
    "600, 60000, 1600",
    "8000, 60000, 3000", // at most 2 s
    "8000, 1500, 1500", // until the client's timeout
    "8000, 500, 1000" // which was before the answer
  })
  void syncWorkerWaitsUntilItsClientCloses(int latencyMillis, int timeoutMillis, int heldMillis) {
    try (Bench bench = new Bench(front(SYNC, "1s"))) {
      LinkFault.Effect late = new LinkFault.Delay(Duration.ofMillis(latencyMillis), Duration.ZERO);
      bench
          .world
          .engine()
          .applyLinkFault(
              "late", new LinkFault(new HostSet.Entry("front"), new HostSet.All(), late));
      bench.send(Duration.ofMillis(timeoutMillis), to -> new HttpRequest("/", to));

      bench.world.runFor(Duration.ofMillis(heldMillis - 10));
      assertThat(bench.world.gauge(BUSY)).isEqualTo(1);
      bench.world.runFor(Duration.ofMillis(20));
      assertThat(bench.world.gauge(BUSY)).isZero();
    }
  }

  @Test
  void syncWorkerWaitsTwoSecondsForAFrozenClient() {
    try (Bench bench = new Bench(front(SYNC, "1s"))) {
      bench.send("/", 1);
      bench.world.runFor(Duration.ofMillis(900));
      bench.world.engine().pauseHost("asker-1", true);

      bench.run(2);
      assertThat(bench.world.gauge(BUSY)).isEqualTo(1);
      bench.run(1);
      assertThat(bench.world.gauge(BUSY)).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"workers: 1", "workerTimeout: 1m"})
  void keptConnectionHasItsThreadUntilItIsClosed(String keys) {
    try (Bench bench = new Bench(front(SYNC + ", keepAliveTimeout: 5s, " + keys, "0s"))) {
      List<ReplyTo> id = new ArrayList<>();
      bench.send(
          to -> {
            id.add(to);
            return new Connect(to);
          });
      bench.run(1);
      bench.send(to -> new KeptRequest(new HttpRequest("/", to), id.get(0), false));
      bench.run(1);
      bench.send("/", 1);
      bench.run(1);

      int next = bench.send(to -> new KeptRequest(new HttpRequest("/", to), id.get(0), false));
      bench.run(1);

      assertThat(bench.status(next)).as("it passes the queue").isEqualTo(200);
      assertThat(bench.world.gauge("service_queue_length")).isEqualTo(1);
      assertThat(bench.ask("/")).isEqualTo("200 4s");
    }
  }

  @Test
  void validateWarnsThatEventLoopsAreNotHeld() {
    String spec = "duration: 1s\ntopology:\n" + front(SYNC, "0s");

    assertThat(Specs.warnings(spec)).isEmpty();
    assertThat(Specs.warnings(spec, "topology.front.style=async"))
        .singleElement()
        .asString()
        .contains("The idleConnectionHoldsThread has no effect with style async");
  }
}
