package dev.cascade.study.explore;

import dev.cascade.scenario.edit.ReducibleScenario;
import dev.cascade.scenario.edit.ReducibleScenario.Knob;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a smaller scenario that still fails. Removes halves, quarters and so on of its parts
 * ({@link Halving}) and reduces the remaining values, until nothing more can be removed or the
 * budget is spent.
 */
public final class ScenarioShrinker {
  /** Maximum reductions of one value per pass: a factor of 2^10. */
  private static final int TURNS_MAX = 10;

  /** Whether a smaller scenario still fails. */
  public interface Trial {
    /**
     * Runs a candidate.
     *
     * @return the failure; null if the candidate passes or is invalid
     */
    @Nullable Failing of(ReducibleScenario candidate);

    /** Whether the budget is spent. */
    boolean isOver();
  }

  /**
   * A scenario that fails.
   *
   * @param scenario the scenario with the seed and schedule of a failing run
   * @param violation when that run's property is violated first
   */
  public record Failing(ReducibleScenario scenario, Duration violation) {}

  private final String property;
  private final Trial trial;
  private Failing smallest;

  /**
   * Creates a search that starts from a failing scenario.
   *
   * @param property the property that must remain violated
   */
  public ScenarioShrinker(String property, Failing from, Trial trial) {
    this.property = property;
    this.smallest = from;
    this.trial = trial;
  }

  /** Returns the smallest failing scenario found. */
  public Failing shrink() {
    accept(smallest.scenario().judgedBy(property));
    String before;
    do {
      before = smallest.scenario().text();
      shorten();
      leaveOut(ReducibleScenario::steps, ReducibleScenario::withoutSteps);
      leaveOut(ReducibleScenario::entries, ReducibleScenario::withoutEntries);
      leaveOut(ReducibleScenario::links, ReducibleScenario::withoutLinks);
      leaveOut(ReducibleScenario::configuration, ReducibleScenario::withoutConfiguration);
      turnDown();
      shorten();
    } while (!trial.isOver() && !before.equals(smallest.scenario().text()));
    return smallest;
  }

  private boolean accept(ReducibleScenario candidate) {
    if (trial.isOver() || candidate.text().equals(smallest.scenario().text())) {
      return false;
    }
    Failing failing = trial.of(candidate);
    if (failing == null) {
      return false;
    }
    smallest = failing;
    return true;
  }

  /** Leaves out as many parts at once as it can. */
  private void leaveOut(
      Function<ReducibleScenario, List<String>> parts,
      BiFunction<ReducibleScenario, List<String>, ReducibleScenario> without) {
    Halving.leaveOut(
        () -> parts.apply(smallest.scenario()),
        some -> accept(without.apply(smallest.scenario(), some)),
        trial::isOver);
  }

  private void turnDown() {
    for (Knob knob : smallest.scenario().knobs()) {
      Knob turned = knob;
      for (int turn = 0; turn < TURNS_MAX && turned != null && !trial.isOver(); turn++) {
        turned = turnDown(turned);
      }
    }
  }

  /** Reduces a value; returns null if no smaller value still fails. */
  private @Nullable Knob turnDown(Knob knob) {
    for (String less : knob.less()) {
      if (accept(smallest.scenario().with(knob.path(), less))) {
        return new Knob(knob.path(), less, knob.kind());
      }
    }
    return null;
  }

  /**
   * Ends the run one to two seconds after the violation, on a whole second; failing that, halves
   * its duration.
   */
  private void shorten() {
    Duration now = smallest.scenario().duration();
    if (now == null) {
      return;
    }
    Duration soon = Duration.ofSeconds(smallest.violation().toSeconds() + 2);
    if (soon.compareTo(now) < 0 && accept(smallest.scenario().lasting(soon))) {
      return;
    }
    Duration half = Duration.ofMillis(now.toMillis() / 2);
    if (!half.isZero()) {
      accept(smallest.scenario().lasting(half));
    }
  }
}
