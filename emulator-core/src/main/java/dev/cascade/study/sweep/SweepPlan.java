package dev.cascade.study.sweep;

import dev.cascade.study.StudyException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The question of a sweep.
 *
 * @param varied the settings to vary: one, or two for a map
 * @param seeds the seeds run at each level
 * @param measures the measurements to report
 * @param properties the properties to find edges of; empty for all
 * @param until the precision down to which edges are bisected; null for a grid
 * @param down whether a load goes up and down again within each run
 * @param hold with {@code down}, how long a level lasts; null for a quarter of the scenario
 */
public record SweepPlan(
    List<Levels> varied,
    List<Long> seeds,
    List<String> measures,
    List<String> properties,
    @Nullable String until,
    boolean down,
    @Nullable Duration hold) {

  /** More runs than this suggests a typo. */
  private static final int RUNS_MAX = 100_000;

  /** Checks that the parts go together, and throws a {@link StudyException} otherwise. */
  public SweepPlan {
    varied = List.copyOf(varied);
    seeds = List.copyOf(seeds);
    measures = List.copyOf(measures);
    properties = List.copyOf(properties);
    if (varied.isEmpty()) {
      throw new StudyException(
          "Nothing is varied. Maybe --set configuration.rate=10/s..100/s:10/s?");
    }
    if (varied.size() > 2) {
      throw new StudyException(
          "There are %d ranges, and at most two can be swept. Maybe give one a single value?"
              .formatted(varied.size()));
    }
    if (until == null) {
      varied.forEach(SweepPlan::checkStep);
    } else {
      checkSearch(varied, until, down);
    }
    if (hold != null && !down) {
      throw new StudyException("The option --hold requires --down. Maybe add that?");
    }
    if (down && (varied.size() > 1 || varied.get(0).all().size() < 2)) {
      throw new StudyException("With --down exactly one range is needed, with two levels or more.");
    }
    long runs = seeds.size();
    for (Levels levels : varied) {
      runs *= Math.max(1, down ? 1 : levels.all().size());
    }
    if (runs > RUNS_MAX) {
      throw new StudyException(
          "That would be %d runs, and the limit is %d. Maybe longer steps, fewer seeds, or --until 1%%?"
              .formatted(runs, RUNS_MAX));
    }
  }

  private static void checkStep(Levels levels) {
    if (!levels.hasStep()) {
      throw new StudyException(
          "The range of (%s) has no step. Maybe --set %s, or --until 1%% to search it?"
              .formatted(levels.path(), levels.withStep()));
    }
  }

  private static void checkSearch(List<Levels> varied, String until, boolean down) {
    if (varied.size() > 1 || down) {
      throw new StudyException(
          "A search (--until) needs exactly one range and no --down. Maybe leave out %s?"
              .formatted(down ? "--down" : "one of the ranges"));
    }
    Levels levels = varied.get(0);
    if (!levels.isRange()) {
      throw new StudyException(
          "A search (--until) needs a range to halve, and (%s) has a list. Maybe 1/s..10/s?"
              .formatted(levels.path()));
    }
    levels.tolerance(until, levels.coarse().get(0));
  }

  /** The {@code path=value} settings for a level of each varied setting. */
  public List<String> settings(List<SweptValue> levels) {
    return IntStream.range(0, varied.size())
        .mapToObj(i -> varied.get(i).setting(levels.get(i)))
        .toList();
  }

  /** The lowest level of each varied setting. */
  public List<SweptValue> first() {
    return varied.stream()
        .map(levels -> (levels.hasStep() ? levels.all() : levels.coarse()).get(0))
        .toList();
  }

  /** Every level, or every pair of levels. */
  List<List<SweptValue>> grid() {
    List<List<SweptValue>> grid = new ArrayList<>();
    for (SweptValue level : varied.get(0).all()) {
      if (varied.size() == 1) {
        grid.add(List.of(level));
      } else {
        varied.get(1).all().forEach(other -> grid.add(List.of(level, other)));
      }
    }
    return grid;
  }
}
