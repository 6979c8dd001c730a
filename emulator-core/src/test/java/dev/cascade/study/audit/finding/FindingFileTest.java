package dev.cascade.study.audit.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.result.LoadRequests.Latency;
import dev.cascade.study.audit.execution.Observation.Counts;
import dev.cascade.study.audit.system.Flow;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A finding's property judges slowness as the audit did, so that its scenario repeats (issue 68).
 */
@Tag("incident")
class FindingFileTest {
  /** Two buckets of 50 requests, with these numbers of slow ones. */
  private static Counts slow(int first, int second) {
    List<Integer> none = List.of(0, 0);
    return new Counts(
        new Flow("users", "/"),
        "requests{",
        "durations{",
        new Latency(1, 2, 4),
        List.of(50, 50),
        none,
        List.of(first, second),
        none);
  }

  @ParameterizedTest
  @CsvSource({"30, 30, 0.5, 10s", "30, 0, 0.5, 5s", "15, 15, 0.900, 10s"})
  void medianIsJudgedOverTheTimeInWhichMostWereSlow(
      int first, int second, String share, String window) {
    assertThat(FindingFile.condition(slow(first, second), slow(0, 0), 20, 0, false))
        .startsWith("quantile(" + share + ",")
        .contains("'" + window + "'");
  }
}
