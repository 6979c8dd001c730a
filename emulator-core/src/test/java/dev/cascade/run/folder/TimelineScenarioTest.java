package dev.cascade.run.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.property.Conclusion;
import dev.cascade.run.RunResult;
import dev.cascade.run.Stage;
import dev.cascade.run.TimelineVerdict;
import dev.cascade.run.Verdict;
import dev.cascade.testkit.EmulationAssertions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests a post-mortem timeline in a full run: given entries are shown, emergent ones are scored.
 */
class TimelineScenarioTest {
  private static final String CUT =
      "method: [{name: cut, at: 20s, action: partition, target: a, against: b, duration: 10s}]";

  /** Pings are counted over two seconds, so that 2 s after the cut there are none. */
  private static String timeline(String clock, String more) {
    return """
        timeline:
          - {name: link-fails, clock: "09:00", given: event('cut')}
          - {name: silence, clock: "%s", tolerance: 1s, follows: link-fails, emergent: "sum(rate('pings_total{from=~\\"a.*\\",to=~\\"b.*\\"}', '2s')) == 0"%s}
        """
        .formatted(clock, more);
  }

  private static RunResult run(String timeline, String... sections) {
    String[] all = new String[sections.length + 2];
    all[0] = CUT;
    all[1] = timeline;
    System.arraycopy(sections, 0, all, 2, sections.length);
    return Stage.run(Stage.file(all));
  }

  @Test
  void inTimePasses() {
    RunResult result = run(timeline("09:00:03", ""));

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.findings().timeline())
        .extracting(TimelineVerdict::isScored)
        .containsExactly(false, true);
  }

  @Test
  void outOfTimeFails() {
    assertThat(run(timeline("09:00:10", "")).verdict()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void whatIsExpectedToDeviateMay() {
    RunResult result =
        run(timeline("09:00:10", ""), "expect: {base: {silence: {violatedIn: [0.2, 1]}}}");

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void withAMitigationHistoryIsMeantToBeAnother() {
    RunResult result =
        Stage.run(
            Stage.file(
                CUT,
                timeline("09:00:10", ""),
                "mitigations: [{name: fewer, set: {topology.a.replicas: 2}}]"),
            "fewer");

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.findings().timeline()).noneMatch(TimelineVerdict::isScored);
    assertThat(JunitXml.of(result)).contains("name=\"timeline: silence\"><skipped message=");
  }

  /** The JUnit XML report fails when the run does, and states the deviation. */
  @Test
  void whatIsScoredIsATestOfItsOwn() {
    assertThat(JunitXml.of(run(timeline("09:00:10", ""))))
        .contains("tests=\"1\" failures=\"1\" skipped=\"0\"")
        .contains("name=\"timeline: silence\"><failure message=")
        .contains("It came too early.")
        .doesNotContain("link-fails");
    assertThat(JunitXml.of(run(timeline("09:00:03", ""))))
        .contains("tests=\"1\" failures=\"0\" skipped=\"0\"")
        .contains("name=\"timeline: silence\"/>");
  }

  @Test
  void aFailedTestTellsItToo() {
    RunResult late = run(timeline("09:00:10", ""));

    assertThatThrownBy(() -> EmulationAssertions.assertThat(late).passes())
        .hasMessageContaining("Expected the verdict pass, but it was fail.")
        .hasMessageContaining("timeline silence: violated, came at ")
        .hasMessageContaining("expected at 30s within 1s: It came too early.");
  }

  @Test
  void itIsNoPartOfWhatHappens() {
    RunResult with = run(timeline("09:00:03", ""));
    RunResult without = Stage.run(Stage.file(CUT));

    assertThat(with.recording().traceHash()).isEqualTo(without.recording().traceHash());
  }

  /** The link is cut, so {@code uncut} is violated; {@code unharmed} holds. */
  private static RunResult late(String expect) {
    return run(
        timeline("09:00:10", ""),
        """
        properties:
          - {name: uncut, never: event('cut')}
          - {name: unharmed, always: "orElse(sum(total('pings_total')), 0) < 1e9"}
        """,
        "expect: {base: {%s}}".formatted(expect.replace("RATE", "{violatedIn: [0.5, 1]}")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "unharmed: RATE, uncut: any                     | false | PASS",
        "unharmed: RATE, uncut: RATE                    | false | PASS",
        "unharmed: RATE, uncut: violated                | false | PASS",
        "unharmed: holds, uncut: RATE                   | true  | FAIL",
        "unharmed: violated, uncut: any                 | true  | FAIL",
        "unharmed: {violatedIn: [0, 0.5]}, uncut: any   | true  | FAIL",
        "unharmed: RATE, uncut: any, silence: RATE      | true  | PASS",
      })
  void isNotScoredWhereAnOutageByChanceDidNotCome(
      String expect, boolean isScored, Verdict verdict) {
    RunResult result = late(expect);

    assertThat(result.findings().timeline().get(1).isScored()).isEqualTo(isScored);
    assertThat(result.verdict()).isEqualTo(verdict);
  }

  @Test
  void overSeedsOnlyRunsWithTheOutageCount() {
    TimelineVerdict spared = late("unharmed: RATE, uncut: any").findings().timeline().get(1);
    TimelineVerdict late = late("uncut: RATE").findings().timeline().get(1);
    TimelineVerdict inTime = run(timeline("09:00:03", "")).findings().timeline().get(1);

    assertThat(spared.finding().reason()).isEqualTo("Not scored: no or partial outage.");
    assertThat(TimelineVerdict.conclusion(List.of(spared, spared))).isEmpty();
    assertThat(TimelineVerdict.conclusion(List.of(spared, inTime)))
        .map(Conclusion::match)
        .contains(Conclusion.Match.MET);
    assertThat(TimelineVerdict.conclusion(List.of(spared, inTime, late)))
        .map(Conclusion::match)
        .contains(Conclusion.Match.DEVIATED);
  }
}
