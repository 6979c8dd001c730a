package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Direct calls to a cache, and steps that send single requests or scale gradually (issue 31). */
class CacheCallsAndStepsScenarioTest {

  private static final String CACHE =
      """
      duration: 10s
      topology:
        - {name: cart, model: service, config: {threads: 5, queue: {capacity: 5}, endpoints: [{path: /cart, calls: [{target: redis, path: /get}]}]}}
        - {name: redis, model: cache, config: {setCpu: 20ms}}
      load:
        - {name: readers, executor: constant-arrival-rate, target: cart, path: /cart, rate: 0/s, replicas: 2}
        - {name: writers, executor: constant-arrival-rate, target: redis, path: /set, rate: 0/s}
      method:
        - {name: before, at: 1s, action: send, target: readers, count: 3}
        - {name: store, at: 2s, action: send, target: writers}
        - {name: after, at: 3s, action: send, target: readers}
        - {name: restart, at: 4s, action: restart, target: redis}
        - {name: emptied, at: 5s, action: send, target: readers}
      measurements:
        requests: sum(total('http_client_requests_total'))
        failed: orElse(sum(total('http_client_requests_failed')), 0)
        hits: sum(total('cache_gets_total{result="hit"}'))
        misses: sum(total('cache_gets_total{result="miss"}'))
        slowest: quantile(1.0, 'http_client_request_duration_seconds')
      """;

  @Slow
  @Test
  void cacheAnswersHitsAndMissesAndKeepsWhatIsSetUntilItRestarts() {
    Map<String, @Nullable Double> measured = measure(CACHE);

    assertThat(measured)
        .containsEntry("requests", 3.0 + 1 + 1 + 1)
        .containsEntry("failed", 0.0)
        .containsEntry("hits", 1.0)
        .containsEntry("misses", 3.0 + 1);
    assertThat(measured.get("slowest")).as("the setCpu and a round trip").isBetween(0.020, 0.025);
  }

  @Slow
  @Test
  void cacheThatMayNotEvictFailsAWriteWithoutRoom() {
    assertThat(
            measure(
                CACHE,
                "topology.redis.maxMemory=1500B",
                "topology.redis.eviction=noeviction",
                "load.writers.keys={count: 1000000}",
                "method.store.count=3"))
        .containsEntry("failed", 2.0); // one item of 1 kB fits
  }

  @Test
  void scaleAddsPodsAtEqualIntervals() {
    String spec =
        """
        topology:
          - name: cluster
            model: kubernetes
            config:
              node: {registerAfter: 1s, podStart: 100ms}
              deployments: [{name: web, replicas: 1, cores: 0.1, server: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /}]}}]
        duration: 1m
        method: [{name: grow, at: 10s, action: scale, target: cluster, deployment: web, from: 1, replicas: 5, over: 40s}]
        measurements:
          pods: sum(gauge('kubernetes_service_endpoints'))
        """;

    for (int pods = 1; pods <= 5; pods++) { // one more at 20 s, 30 s, 40 s and 50 s
      assertThat(measure(spec, "duration=%ds".formatted(10 * pods + 8)))
          .containsEntry("pods", (double) pods);
    }
  }

  private static Map<String, @Nullable Double> measure(String spec, String... settings) {
    String text =
        "apiVersion: cascade/v1alpha1\nkind: Scenario\nmetadata: {name: direct}\nspec:\n"
            + spec.indent(2);
    return Emulation.of(
            new ScenarioReader(ModelCatalog.load())
                .read(new ScenarioSource("direct.yaml", text), Overrides.set(settings))
                .scenario())
        .run()
        .findings()
        .measurements();
  }
}
