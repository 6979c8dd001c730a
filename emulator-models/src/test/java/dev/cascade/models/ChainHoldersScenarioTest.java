package dev.cascade.models;

import static dev.cascade.models.world.Specs.read;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.run.Emulation;
import dev.cascade.run.result.ChainLink;
import dev.cascade.run.result.Episode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chain through a limit that several kinds of work hold. */
class ChainHoldersScenarioTest {
  /** Both callees hang, so the paths hold the threads roughly as their rates: three to two. */
  private static final String SPEC =
      """
      duration: 1m
      topology:
        - {name: a, model: service, config: {threads: 50, queue: {capacity: 50}, endpoints: [{path: /, cpu: 1ms}]}}
        - {name: b, model: service, config: {threads: 50, queue: {capacity: 50}, endpoints: [{path: /, cpu: 1ms}]}}
        - name: web
          model: service
          config:
            threads: 20
            queue: {capacity: 500}
            endpoints:
              - {name: a, path: /a, calls: [{target: a, path: /, timeout: 5s}]}
              - {name: b, path: /b, calls: [{name: ask, target: b, path: /, timeout: 5s}]}
      load:
        - {name: most, executor: constant-arrival-rate, target: web, path: /a, rate: 6/s, timeout: 2s}
        - {name: rest, executor: constant-arrival-rate, target: web, path: /b, rate: 4/s, timeout: 2s}
      method:
        - {name: a-hangs, at: 30s, action: pause, target: a, duration: 30s}
        - {name: b-hangs, at: 30s, action: pause, target: b, duration: 30s}
      """;

  private static Episode outage(String... settings) {
    return AnswerSearch.of(Emulation.of(read(SPEC, settings).scenario()).run()).episodes().get(0);
  }

  @Test
  void namesASubstantialHolderThatWaitsElsewhere() {
    Episode outage = outage();
    ChainLink threads = outage.chain().get(0);
    long percent = Math.round(100 * threads.holders().get(1).share());

    assertThat(threads.target()).isEqualTo("a");
    assertThat(threads.holders()).hasSize(2);
    assertThat(threads.sentence())
        .endsWith("Not followed: requests for /b (" + percent + " %), waiting for a call to b.");
    assertThat(outage.mechanism().toString())
        .contains(percent + " % to /b, waiting for a call to b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"load.rest.rate=1/s", "topology.web.endpoints.b.calls.ask.target=a"})
  void addsNothingForASmallHolderOrTheSameCallee(String setting) {
    ChainLink threads = outage(setting).chain().get(0);

    assertThat(threads.holders()).hasSize(2);
    assertThat(threads.sentence()).doesNotContain("Not followed");
  }
}
