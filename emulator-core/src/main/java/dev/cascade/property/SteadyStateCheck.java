package dev.cascade.property;

import dev.cascade.metrics.Readings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A steady state whose probes are compiled. */
public final class SteadyStateCheck {
  private final Map<String, Expression> probes = new LinkedHashMap<>();

  /**
   * Compiles all probes.
   *
   * @throws ExpressionException with all errors, each labeled with its probe's name
   */
  public SteadyStateCheck(SteadyState steadyState, Vocabulary vocabulary) {
    List<ExpressionException.Problem> problems = new ArrayList<>();
    for (SteadyState.Probe probe : steadyState.probes()) {
      try {
        probes.put(probe.name(), Expression.condition(probe.expr(), vocabulary));
      } catch (ExpressionException invalid) {
        invalid.problems().forEach(problem -> problems.add(problem.in(probe.name())));
      }
    }
    if (!problems.isEmpty()) {
      throw new ExpressionException(problems);
    }
  }

  /** The longest window of its probes; 0 if they have none. */
  public long longestWindowNanos() {
    return probes.values().stream().mapToLong(Expression::longestWindowNanos).max().orElse(0);
  }

  /** Tests every probe against its worst value in the newest tick. */
  public List<ProbeResult> test(Readings readings) {
    TickView moment = TickView.live(readings, List.of());
    List<ProbeResult> results = new ArrayList<>();
    probes.forEach((name, probe) -> results.add(test(name, probe, moment)));
    return results;
  }

  private static ProbeResult test(String name, Expression probe, TickView moment) {
    Result result =
        switch (probe.judgeOrDoubt(moment).worst()) {
          case TRUE -> Result.HOLDS;
          case UNKNOWN -> Result.UNKNOWN;
          case FALSE -> Result.VIOLATED;
        };
    String reason = result == Result.UNKNOWN ? probe.ambiguityIn(moment.readings()) : null;
    return new ProbeResult(name, result, measured(probe, moment), reason);
  }

  private static @Nullable Double measured(Expression probe, TickView moment) {
    Extreme extreme = Extreme.of(probe, true);
    if (extreme == null) {
      return null;
    }
    extreme.tick(moment);
    return extreme.value();
  }

  /** Whether all hold; unknown if none is violated and not all are known. */
  public static Result of(List<ProbeResult> results) {
    if (results.stream().anyMatch(result -> result.result() == Result.VIOLATED)) {
      return Result.VIOLATED;
    }
    return results.stream().allMatch(result -> result.result() == Result.HOLDS)
        ? Result.HOLDS
        : Result.UNKNOWN;
  }
}
