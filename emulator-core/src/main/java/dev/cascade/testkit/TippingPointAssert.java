package dev.cascade.testkit;

import dev.cascade.property.Result;
import dev.cascade.run.batch.Variant;
import dev.cascade.study.StudyException;
import dev.cascade.study.sweep.Edge;
import dev.cascade.study.sweep.Levels;
import dev.cascade.study.sweep.Sweep;
import dev.cascade.study.sweep.SweepPlan;
import dev.cascade.study.sweep.Sweeper;
import dev.cascade.study.sweep.SweptValue;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Assertions on the level of a setting at which a property stops holding in most runs. The property
 * must hold at the lowest level, be violated at the highest, and change once.
 */
public final class TippingPointAssert {
  /** How closely a search finds the level; a bound inside of what remains is run itself. */
  private static final String PRECISION = "5%";

  private final Studies studies;
  private final String property;
  private final Levels levels;
  private final Sweep sweep;
  private final Edge edge;

  TippingPointAssert(Studies studies, String property, String range) {
    this.studies = studies;
    this.property = property;
    this.levels =
        Levels.of(range)
            .orElseThrow(
                () ->
                    new StudyException(
                        "The setting (%s) has no range. Maybe load.users.rate=50/s..150/s?"
                            .formatted(range)));
    this.sweep = sweep(levels);
    List<Edge> edges = sweep.edges();
    if (edges.size() != 1 || edges.get(0).from() != Result.HOLDS) {
      throw new AssertionError(
          "Expected the property (%s) to hold at low levels of %s and to be violated at high ones, but found: %s."
              .formatted(property, levels.path(), votes()));
    }
    this.edge = edges.get(0);
  }

  private Sweep sweep(Levels tried) {
    String until = tried.hasStep() ? null : PRECISION;
    SweepPlan plan =
        new SweepPlan(
            List.of(tried), studies.seeds(), List.of(), List.of(property), until, false, null);
    return studies.run(false, new Sweeper(studies.emulation(), plan, "")::run);
  }

  /** Asserts that the property still holds at this level. */
  public TippingPointAssert above(String level) {
    return check(level, Result.HOLDS, "above");
  }

  /** Asserts that the property is already violated at this level. */
  public TippingPointAssert atOrBelow(String level) {
    return check(level, Result.VIOLATED, "at or below");
  }

  /** The levels between which the result changes. */
  public Edge edge() {
    return edge;
  }

  private TippingPointAssert check(String text, Result expected, String where) {
    Levels bound = levels.only(text);
    SweptValue level = bound.all().get(0);
    Result found;
    if (level.value() <= edge.below().value()) {
      found = Result.HOLDS;
    } else if (level.value() >= edge.above().value()) {
      found = Result.VIOLATED;
    } else {
      found = sweep(bound).points().get(0).votes(property).majority();
    }
    if (found == expected) {
      return this;
    }
    String message =
        "Expected the property (%s) to tip over %s %s of %s, but it does between %s and %s: %s. One run at %s:"
            .formatted(
                property, where, level, levels.path(), edge.below(), edge.above(), votes(), level);
    Variant there = Variant.with(studies.emulation(), List.of(levels.path() + "=" + level));
    throw Studies.failure(there.emulation().apply(studies.seeds().get(0)), message);
  }

  private String votes() {
    return sweep.points().stream()
        .map(point -> point.level() + " " + point.votes(property).majority().word())
        .collect(Collectors.joining(", "));
  }
}
