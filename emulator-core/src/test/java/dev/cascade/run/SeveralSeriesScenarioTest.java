package dev.cascade.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.property.Result;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.ScenarioFile;
import org.junit.jupiter.api.Test;

/** A selector that unexpectedly matches several series invalidates one value, not the run. */
class SeveralSeriesScenarioTest {
  private static final String CUT =
      "method: [{name: cut, at: 20s, action: crash, target: b, duration: 10s}]";

  /** Requests end as replies only until a host is gone; then there are other outcomes, too. */
  @Test
  void countersOfSeveralOutcomesAreTheirSum() {
    RunResult result =
        Stage.run(
            Stage.file(
                CUT,
                "measurements: {bare: total('calls_total'), sum: sum(total('calls_total'))}",
                "properties: [{name: some, always: total('calls_total') >= 0}]"));

    assertThat(result.end().ending()).isEqualTo(Ending.COMPLETED);
    assertThat(result.findings().measurements().get("bare"))
        .isPositive()
        .isEqualTo(result.findings().measurements().get("sum"));
    assertThat(result.property("some").result().result()).isEqualTo(Result.HOLDS);
  }

  @Test
  void severalGaugesAreUnknownWithTheReason() {
    RunResult result =
        Stage.run(
            Stage.file(
                "measurements: {clock: gauge('clock_seconds')}",
                "properties: [{name: late, always: gauge('clock_seconds') < 90}]"));

    assertThat(result.end().ending()).isEqualTo(Ending.COMPLETED);
    assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(result.findings().measurements()).containsEntry("clock", null);
    assertThat(result.findings().unmeasured().get("clock"))
        .contains("(clock_seconds) matches several gauges");
    assertThat(result.property("late").result().reason())
        .contains("(clock_seconds) matches several gauges");
    assertThat(RunJson.summary(result, null).path("unmeasured").path("clock").asText())
        .contains("Maybe wrap it in sum");
  }

  @Test
  void validateWarnsOfAGaugeThatSeveralHostsHave() {
    ScenarioFile several = Stage.file("measurements: {clock: gauge('clock_seconds')}");
    ScenarioFile one =
        Stage.file(
            "measurements: {clock: \"gauge('clock_seconds{host='b-1'}')\"}"
                .replace("'b-1'", "\\\"b-1\\\""));

    assertThat(several.warnings())
        .singleElement()
        .satisfies(
            warning ->
                assertThat(warning.message())
                    .contains("(clock_seconds) exists on each of 5 hosts", "Maybe max(gauge(…))"));
    assertThat(one.warnings()).isEmpty();
  }
}
