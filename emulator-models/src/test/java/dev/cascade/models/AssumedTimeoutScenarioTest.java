package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.run.result.ChainLink;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A chain calls a missing timeout assumed only for the calls that leave it to a guess (issue 68).
 */
class AssumedTimeoutScenarioTest {
  private static final String SYSTEM =
      """
      duration: 1m
      configuration: {guessed-timeout: none}
      topology:
        - name: web
          model: service
          config:
            threads: 4
            queue: {capacity: 10}
            endpoints:
              - {path: /stated, calls: [{target: db, path: /q, timeout: none}]}
              - {path: /guessed, calls: [{target: db, path: /q, timeout: $(guessed-timeout)}]}
              - path: /both
                calls:
                  - {name: first, target: db, path: /q, timeout: none}
                  - {name: second, target: db, path: /q, timeout: $(guessed-timeout)}
        - {name: db, model: service, config: {threads: 10, queue: {capacity: 10}, endpoints: [{path: /q}]}}
      load: [{name: users, executor: constant-arrival-rate, target: web, path: %s, rate: 5/s, timeout: 2s}]
      method: [{name: stop, at: 20s, action: pause, target: db/server, duration: 30s}]
      """;

  @ParameterizedTest
  @CsvSource({
    "/stated, has no timeout.",
    "/guessed, has no timeout (assumed).",
    "/both, has no timeout (assumed for some such calls)."
  })
  void remarkFollowsTheWaitingEndpoint(String path, String ending) {
    assertThat(
            AnswerSearch.of(Scenarios.start(SYSTEM.formatted(path)).runToEnd())
                .episodes()
                .get(0)
                .chain())
        .extracting(ChainLink::sentence)
        .anyMatch(sentence -> sentence.endsWith(ending));
  }
}
