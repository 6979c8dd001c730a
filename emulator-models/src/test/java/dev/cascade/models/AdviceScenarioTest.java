package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.service.ServiceConfig;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.Specs;
import dev.cascade.run.Emulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warnings and estimates of validate, plan and run for a small scenario. */
class AdviceScenarioTest {
  private static final String SPEC =
      """
      duration: 5s
      topology:
        - name: web
          model: service
          config:
            threads: 60
            queue: {capacity: 1}
            endpoints: [{path: /buy, calls: [{target: db, path: /, timeout: 1s, %s}]}]
        - {name: db, model: service, config: {threads: 1, queue: {capacity: 9}, endpoints: [{path: /}]}}
      load: [{name: users, executor: constant-arrival-rate, target: web, path: /buy, rate: 5/s}]
      properties:
        - name: works
          always: %s
      """;

  @Test
  void loadsNameAsAPathGetsANotice() {
    assertThat(Specs.read(SPEC.formatted("", "success('users', '2s') > 95%")).notices())
        .singleElement()
        .asString()
        .contains("The path (users) is the name of a load. Maybe /buy?");
    assertThat(Specs.warnings(SPEC.formatted("", "success('/buy', '2s') > 95%"))).isEmpty();
  }

  @Slow
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "retries: {max: 0} | 60.0 | 1.0 s",
        "circuitBreaker: {} | 60.0 | 1.0 s, until the breaker opens",
        "retries: {max: 2} | at most 20.0 | 3.0 s or longer",
        "retries: {max: 2}, totalTimeout: 2s | at most 30.0 | 2.0 s or longer",
        "retries: {max: 2, retryOn: [connect-failure]} | at most 60.0 | 1.0 s or longer",
        "retries: {max: 2, backoff: {base: 1s, max: 1s}} | at most 20.0 | 3.0 s or longer",
        "retries: {max: 2, budget: {ratio: 10%}} | at most 60.0 | 1.0 s or longer"
      })
  void capacityDuringAHangCountsRetries(String call, String rate, String wait) {
    Object web =
        Specs.read(SPEC.formatted(call, "success() > 95%")).scenario().topology().get(0).config();

    assertThat(new ServiceModel().estimates("web", (ServiceConfig) web, 1))
        .contains(
            "If db hangs, web can serve %s requests/s for /buy: each of 60 threads waits %s."
                .formatted(rate, wait));
    assertThat(new ServiceModel().estimates("web", ((ServiceConfig) web).withDeadlines(), 1))
        .anyMatch(one -> one.startsWith("If db hangs and no deadline ends the wait, web can"));
  }

  @Slow
  @ParameterizedTest
  @CsvSource({"'', '', 0", "{path=\"/buy\"}, {path=\"/buy\"}, 0", "{path=\"/by\"}, '', 1"})
  void shareOfZeroGetsANoteOnlyIfALabelMayBeWrong(String part, String whole, int notes) {
    String few =
        "ratio('http_client_requests_failed%s', 'http_client_requests_total%s', '2s') < 5%%"
            .formatted(part, whole);
    try (Emulation healthy = Emulation.of(Specs.read(SPEC.formatted("", few)).scenario())) {
      assertThat(healthy.run().property("works").result().notes()).hasSize(notes);
    }
  }
}
