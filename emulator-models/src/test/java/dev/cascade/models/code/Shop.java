package dev.cascade.models.code;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.RunFailure;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A server of 50 requests a second, for the code under test. */
final class Shop {
  private static final ScenarioFile FILE =
      new ScenarioReader(
              ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of()))
          .read(
              new ScenarioSource(
                  "shop",
                  """
                  apiVersion: cascade/v1alpha1
                  kind: Scenario
                  metadata: {name: shop}
                  spec:
                    duration: 10s
                    network: {synRetransmits: []}
                    topology:
                      - name: api
                        model: service
                        config:
                          threads: 1
                          cores: 1
                          queue: {capacity: 200}
                          endpoints:
                            - name: order
                              path: "/orders/{id}"
                              cpu: 20ms
                              response: {status: 201, headers: {x-shop: open}, body: "größe"}
                    load:
                      - {name: users, executor: constant-arrival-rate, target: api, path: /orders/1, rate: 25/s}
                    mitigations:
                      - {name: second, set: {topology.api.replicas: 2}}
                  """),
              Overrides.NONE);

  private Shop() {}

  /** The shop with these steps, and one copy of the code in place of its load. */
  static Emulation with(Consumer<Host> code, String... steps) {
    return with(JavaCode.of(code), 1, steps);
  }

  static Emulation with(JavaCode code, int copies, String... steps) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (String step : steps) {
      patch = patch.add("method", step);
    }
    return Emulation.of(FILE, List.of(), 1)
        .with(code.calling("api").entry("users", copies))
        .with(patch);
  }

  /** A request with a time-out of one second. */
  static HttpRequest.Builder order() {
    return HttpRequest.newBuilder(URI.create("http://api/orders/7?a=b"))
        .timeout(Duration.ofSeconds(1));
  }

  /** Runs an emulation that must not fail. */
  static Emulation ran(Emulation emulation) {
    assertThat(emulation.run().end().failure()).isNull();
    return emulation;
  }

  /** Runs an emulation that must fail, and returns the message. */
  static String failureOf(Emulation emulation) {
    RunFailure failure = emulation.run().end().failure();
    assertThat(failure).isNotNull();
    return failure.message();
  }
}
