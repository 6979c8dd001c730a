package dev.cascade.study.sweep;

import dev.cascade.property.MeanInterval;
import dev.cascade.property.Result;
import dev.cascade.run.result.Toll;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One level, or a pair of levels, and its runs.
 *
 * @param at the level of each parameter
 * @param outcomes one for each seed that was run to its end
 */
public record Point(List<SweptValue> at, List<RunOutcome> outcomes) {
  public Point {
    at = List.copyOf(at);
    outcomes = outcomes.stream().filter(RunOutcome::isWhole).toList();
  }

  /** The level of the first parameter. */
  public SweptValue level() {
    return at.get(0);
  }

  /** Counts the runs by their result for a property. */
  public Votes votes(String property) {
    return new Votes(
        count(property, Result.HOLDS),
        count(property, Result.VIOLATED),
        count(property, Result.UNKNOWN));
  }

  private int count(String property, Result result) {
    return (int)
        outcomes.stream()
            .filter(
                outcome -> outcome.properties().getOrDefault(property, Result.UNKNOWN) == result)
            .count();
  }

  /** The mean share of the users' requests that failed, 0 to 1; null without requests. */
  public @Nullable Double failedShare() {
    List<Double> shares = new ArrayList<>();
    for (RunOutcome outcome : outcomes) {
      Toll toll = outcome.toll();
      Double share = toll == null ? null : toll.failedShare();
      if (share != null) {
        shares.add(share);
      }
    }
    return shares.isEmpty() ? null : (Double) MeanInterval.of(shares).mean();
  }

  /** The numbers of a measurement, of the runs that have one. */
  public List<Double> numbers(String measurement) {
    List<Double> numbers = new ArrayList<>();
    for (RunOutcome outcome : outcomes) {
      Double number = outcome.measurements().get(measurement);
      if (number != null) {
        numbers.add(number);
      }
    }
    return numbers;
  }

  /** Mean and band of a measurement; null if no run has a number. */
  public @Nullable MeanInterval band(String measurement) {
    List<Double> numbers = numbers(measurement);
    return numbers.isEmpty() ? null : MeanInterval.of(numbers);
  }
}
