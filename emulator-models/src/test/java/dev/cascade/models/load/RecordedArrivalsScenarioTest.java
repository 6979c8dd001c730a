package dev.cascade.models.load;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.Fault;
import dev.cascade.node.RealClients.Arrival;
import dev.cascade.node.RealClients.Kind;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.scenario.Exposed;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.study.cause.Ablation;
import dev.cascade.testkit.EmulationTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EmulationTest(value = "real-clients/shop.yaml", set = "duration=20s")
class RecordedArrivalsScenarioTest {
  private static Emulation exposed(Emulation emulation) {
    return emulation.with(Exposed.patch(emulation.scenario(), "api"));
  }

  private static Arrival at(int second, Kind kind, String path) {
    return new Arrival(ofSeconds(second).toNanos(), "api-clients", kind, 1, path);
  }

  /** One request to a paused server, whose client leaves after 2 s. */
  private static Scenario impatient(Emulation emulation) {
    String pause = "{name: stop, at: 1s, action: pause, target: api/server, duration: 10s}";
    return exposed(emulation.with(ScenarioPatch.EMPTY.add("method", pause)))
        .scenario()
        .arrivals(List.of(at(3, Kind.REQUEST, "/orders/7"), at(5, Kind.LEFT, "")));
  }

  @Test
  void serverStillWorksForAClientThatHasLeft(Emulation emulation) {
    Emulation replay = Emulation.of(impatient(emulation));
    replay.run();

    assertThat(replay.counter("http_client_requests_total{outcome=\"timeout\"}")).isEqualTo(1);
    assertThat(replay.counter("http_server_requests_total{path=\"/orders/{id}\"}")).isEqualTo(1);
    assertThat(replay.value("quantile(1.0, 'http_client_request_duration_seconds')"))
        .isBetween(1.98, 2.02); // the histogram's precision is 1 %
  }

  @Test
  void seesAClientThatLeavesInTheSameInstant(Emulation emulation) {
    for (int seed = 1; seed <= 8; seed++) {
      Scenario scenario = exposed(emulation).withSeed(seed).scenario();
      Emulation replay =
          Emulation.of(
              scenario.arrivals(List.of(at(3, Kind.REQUEST, "/orders/7"), at(3, Kind.LEFT, ""))));
      replay.run();
      assertThat(replay.counter("http_client_requests_total{outcome=\"timeout\"}")).isEqualTo(1);
    }
  }

  @Test
  void limitsTheRateOfAnEndpointWithAPattern(Emulation plain) {
    Emulation emulation =
        plain.with(
            ScenarioPatch.EMPTY
                .set("load.users.rate", "100/s")
                .set("topology.api.endpoints.order.rateLimit", "{rate: 10/s, burst: 1}"));
    emulation.run();

    // Three replicas admit at most 10 a second and one burst each.
    assertThat(emulation.counter("http_client_requests_total{outcome=\"success\"}"))
        .isBetween(1.0, 3 * (10 * 20 + 1.0));
  }

  @Test
  void refusesOtherSeedsAndRemedies(Emulation emulation) {
    Emulation replay = Emulation.of(impatient(emulation));

    for (Emulation changed : List.of(replay.withSeed(2), replay.withMitigation("more"))) {
      assertThatThrownBy(changed::run)
          .isInstanceOf(UnsupportedScenarioException.class)
          .hasMessageContaining("Recorded arrivals cannot react");
    }
  }

  @Test
  void provesNoCause(Emulation emulation) {
    RunResult result = Emulation.of(impatient(emulation)).run();

    assertThat(new Ablation(result, Ablation.UNLIMITED).leastRuns()).isZero();
    assertThat(Ablation.answer(result, Ablation.UNLIMITED).sentences())
        .anyMatch(one -> one.contains("recorded arrivals cannot react"));
  }

  @Test
  void countedFaultFailsThatManyRequestsOnAnyShards(Emulation emulation) {
    String fault = "{name: few, at: 1s, action: error, target: api, path: /orders/*, count: 5}";
    ScenarioPatch patch = ScenarioPatch.EMPTY.set("load.users.rate", "50/s").add("method", fault);

    for (int shards : new int[] {1, 3}) {
      Emulation run = emulation.with(patch).options(RunOptions.DEFAULT.shards(shards));
      run.run();
      assertThat(run.value("sum(total('http_client_requests_failed'))")).isEqualTo(5);
    }
  }

  @Test
  void injectedFaultIsAStepThatRepeats(Emulation plain) {
    Emulation emulation = plain.with(ScenarioPatch.EMPTY.set("load.users.rate", "50/s"));
    emulation.start().advanceTo(ofSeconds(5)).inject(Fault.Errors.next(2, "api", 503));
    RunResult result = emulation.inject(Fault.Errors.next(1, "api", 500)).runToEnd();

    assertThat(emulation.value("sum(total('http_client_requests_failed'))")).isEqualTo(3);
    Scenario read = emulation.file().patched(ScenarioPatch.EMPTY).scenario();
    assertThat(Emulation.of(read).run().recording().traceHash())
        .isEqualTo(result.recording().traceHash());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "load.api-clients.retries | {max: 2} | cannot be set for real clients",
        "load.api-clients.timeout | 1s | cannot be set for real clients",
        "load.api-clients.replicas | 2 | has one host",
        "topology.api.endpoints.order.response.status | 204 | cannot be sent with the status",
        "topology.api.endpoints.order.response.headers | {Content-Length: x} | sets itself",
        "topology.api.endpoints.order.response.headers | {a: \"x\\r\\nb: y\"} | cannot carry"
      })
  void rejectsSettingsThatCannotWork(String path, String value, String why, Emulation emulation) {
    assertThatThrownBy(() -> exposed(emulation).with(ScenarioPatch.EMPTY.set(path, value)))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(why);
  }
}
