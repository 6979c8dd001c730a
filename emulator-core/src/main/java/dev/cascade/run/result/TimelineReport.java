package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Result;
import dev.cascade.property.TimelineFinding;
import dev.cascade.run.RunResult;
import dev.cascade.run.TimelineVerdict;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a post-mortem's timeline beside the run's, as it is saved.
 *
 * @param clock the time in the post-mortem
 * @param kind {@code given} or {@code emergent}
 * @param conclusion whether the result was as expected; null unless it is scored
 */
public record TimelineReport(
    String name,
    @JsonInclude(Include.NON_NULL) @Nullable String description,
    String clock,
    String kind,
    boolean scored,
    @Nullable Duration expected,
    @Nullable Duration measured,
    Duration tolerance,
    Result result,
    @JsonInclude(Include.NON_NULL) @Nullable Match conclusion,
    @Nullable String reason) {

  static List<TimelineReport> of(RunResult result) {
    return result.findings().timeline().stream().map(TimelineReport::of).toList();
  }

  private static TimelineReport of(TimelineVerdict verdict) {
    TimelineFinding finding = verdict.finding();
    return new TimelineReport(
        verdict.name(),
        finding.entry().description(),
        finding.entry().clock().toString(),
        finding.entry().key(),
        verdict.isScored(),
        finding.expected(),
        finding.measured(),
        finding.tolerance(),
        finding.result(),
        verdict.isScored() ? verdict.conclusion().match() : null,
        finding.reason());
  }
}
