package dev.cascade.study.sensitivity;

import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioProblem;
import dev.cascade.study.sweep.Point;
import dev.cascade.study.sweep.RunOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The effects of trying the alternatives of some values of a scenario, one at a time.
 *
 * @param effects those that change a verdict first, then by their largest change
 * @param runs the number of runs that ended
 * @param planned the number of runs that all changes take
 */
public record Sensitivity(List<Effect> effects, int runs, int planned) {
  public Sensitivity {
    effects = List.copyOf(effects);
  }

  private record Change(GuessedValue guess, String word, String value) {}

  /**
   * Runs the emulation as it is and with each change, with the same seeds.
   *
   * @param values the values to change, such as {@link Scenario#guesses}
   */
  public static Sensitivity of(
      Runner runner, Emulation base, List<GuessedValue> values, List<Long> seeds) {
    List<Variant> variants = new ArrayList<>(List.of(Variant.of("as it is", base)));
    List<Change> changes = new ArrayList<>();
    List<Effect> effects = new ArrayList<>();
    for (GuessedValue guess : values) {
      guess
          .alternatives()
          .forEach(
              (word, value) -> {
                try {
                  variants.add(
                      Variant.with(
                          base, guess.paths().stream().map(path -> path + "=" + value).toList()));
                  changes.add(new Change(guess, word, value));
                } catch (ScenarioException invalid) {
                  effects.add(impossible(new Change(guess, word, value), invalid));
                }
              });
    }
    if (changes.isEmpty()) {
      return new Sensitivity(effects, 0, 0); // nothing to compare with the base
    }
    List<List<RunOutcome>> outcomes =
        runner.run(variants, seeds, Evaluation.VERDICT, run -> RunOutcome.of(run.result()));
    Point unchanged = new Point(List.of(), outcomes.get(0));
    for (int i = 0; i < changes.size(); i++) {
      Point changed = new Point(List.of(), outcomes.get(i + 1));
      if (!changed.outcomes().isEmpty() && !unchanged.outcomes().isEmpty()) {
        effects.add(effect(changes.get(i), unchanged, changed));
      }
    }
    effects.sort(Effect::compareByEffect);
    int runs = outcomes.stream().mapToInt(List::size).sum();
    return new Sensitivity(effects, runs, variants.size() * seeds.size());
  }

  private static Effect effect(Change change, Point unchanged, Point changed) {
    GuessedValue guess = change.guess();
    return Effect.of(
        guess.path(),
        guess.value(),
        change.word(),
        change.value(),
        guess.note(),
        unchanged,
        changed);
  }

  private static Effect impossible(Change change, ScenarioException invalid) {
    GuessedValue guess = change.guess();
    String problem =
        invalid.problems().stream()
            .findFirst()
            .map(ScenarioProblem::message)
            .orElse("It is not a scenario.");
    return new Effect(
        guess.path(),
        guess.value(),
        change.word(),
        change.value(),
        guess.note(),
        problem,
        Map.of(),
        Map.of());
  }

  /** How many of these values change a verdict. */
  public long turning(List<GuessedValue> values) {
    List<String> paths = values.stream().map(GuessedValue::path).toList();
    return effects.stream()
        .filter(effect -> !effect.turned().isEmpty())
        .map(Effect::path)
        .filter(paths::contains)
        .distinct()
        .count();
  }
}
