package dev.cascade.study.sensitivity;

import dev.cascade.property.MeanInterval;
import dev.cascade.property.Result;
import dev.cascade.study.sweep.Point;
import dev.cascade.study.sweep.RunOutcome;
import dev.cascade.study.sweep.Votes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The effect of changing one value, compared between runs with the same seeds.
 *
 * @param path the changed setting
 * @param before its value
 * @param change half or double; other, other-2 and so on for the alternatives that the value names
 * @param after its new value
 * @param note the basis of the guessed value
 * @param problem why the changed scenario is invalid; null if it is valid
 * @param turned properties whose majority result changed
 * @param moved how far each measurement moved, in order
 */
public record Effect(
    String path,
    String before,
    String change,
    String after,
    String note,
    @Nullable String problem,
    Map<String, Turn> turned,
    Map<String, Move> moved) {
  /** A property's votes before and after a change that altered its majority result. */
  public record Turn(Votes from, Votes to) {}

  /**
   * A measurement that moved.
   *
   * @param base the mean without the change
   * @param difference the mean difference between runs of the same seed
   * @param low the lower end of its 95 % interval
   * @param high the upper end
   */
  public record Move(double base, double difference, double low, double high) {
    /** Returns the size of the change relative to the base; infinite for a change from 0. */
    public double relative() {
      return difference == 0 ? 0 : Math.abs(difference / base);
    }

    /**
     * Whether the change is zero or its interval includes zero. A single seed gives no interval.
     */
    public boolean isNoise() {
      return difference == 0 || (low < high && low <= 0 && high >= 0);
    }
  }

  /** Compares runs with and without a change. */
  public static Effect of(
      String path,
      String before,
      String change,
      String after,
      String note,
      Point base,
      Point changed) {
    Map<String, Turn> turned = new LinkedHashMap<>();
    Map<String, Move> moved = new LinkedHashMap<>();
    if (!base.outcomes().isEmpty()) {
      for (String property : base.outcomes().get(0).properties().keySet()) {
        Votes from = base.votes(property);
        Votes to = changed.votes(property);
        Result said = from.majority();
        if (to.runs() > 0 && said != to.majority()) {
          turned.put(property, new Turn(from, to));
        }
      }
      for (String measure : base.outcomes().get(0).measurements().keySet()) {
        Move move = move(base, changed, measure);
        if (move != null) {
          moved.put(measure, move);
        }
      }
    }
    return new Effect(path, before, change, after, note, null, turned, moved);
  }

  private static @Nullable Move move(Point base, Point changed, String measure) {
    Map<Long, Double> bySeed = new LinkedHashMap<>();
    for (RunOutcome outcome : base.outcomes()) {
      Double number = outcome.measurements().get(measure);
      if (number != null) {
        bySeed.put(outcome.seed(), number);
      }
    }
    List<Double> differences = new ArrayList<>();
    List<Double> bases = new ArrayList<>();
    for (RunOutcome outcome : changed.outcomes()) {
      Double number = outcome.measurements().get(measure);
      Double other = bySeed.get(outcome.seed());
      if (number != null && other != null) {
        differences.add(number - other);
        bases.add(other);
      }
    }
    if (differences.isEmpty()) {
      return null;
    }
    MeanInterval band = MeanInterval.of(differences);
    return new Move(MeanInterval.of(bases).mean(), band.mean(), band.low(), band.high());
  }

  /** Returns the largest relative change that is not noise; 0 if there is none. */
  public double greatest() {
    return moved.values().stream()
        .filter(move -> !move.isNoise())
        .mapToDouble(Move::relative)
        .max()
        .orElse(0);
  }

  /** Whether the change alters a verdict or a measurement, or makes the scenario invalid. */
  public boolean isFelt() {
    return problem != null || !turned.isEmpty() || greatest() > 0;
  }

  /** Orders by number of changed verdicts, then by largest change, both descending. */
  public int compareByEffect(Effect other) {
    int turns = Integer.compare(other.turned.size(), turned.size());
    return turns != 0 ? turns : Double.compare(other.greatest(), greatest());
  }
}
