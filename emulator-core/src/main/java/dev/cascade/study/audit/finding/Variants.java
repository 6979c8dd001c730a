package dev.cascade.study.audit.finding;

import dev.cascade.scenario.ScenarioException;
import dev.cascade.study.audit.experiment.AuditedSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A system with other values for some of its guesses. Findings share them, and so their runs. */
public final class Variants {
  final AuditedSystem original;
  public final List<Guess> guesses;
  private final Map<String, Optional<AuditedSystem>> byValues = new TreeMap<>();

  public Variants(AuditedSystem original) {
    this.original = original;
    this.guesses = Guess.of(original);
  }

  /** Empty if the scenario refuses these values, which then cannot be the true ones. */
  Optional<AuditedSystem> with(List<Guess.Choice> choices) {
    return byValues.computeIfAbsent(
        Guess.Choice.values(choices),
        values -> {
          try {
            return Optional.of(values.isEmpty() ? original : original.with(values));
          } catch (ScenarioException unfit) {
            return Optional.empty();
          }
        });
  }

  /** Shrinks a set that passes a test to the choices that it needs for that. */
  static List<Guess.Choice> fewest(List<Guess.Choice> choices, Predicate<List<Guess.Choice>> test) {
    int half = choices.size() / 2;
    if (half > 0) {
      for (List<Guess.Choice> some :
          List.of(choices.subList(0, half), choices.subList(half, choices.size()))) {
        if (test.test(some)) {
          return fewest(some, test);
        }
      }
    }
    // Both halves are needed, but maybe not all of each. Choices of one question stay together.
    List<Guess.Choice> needed = choices;
    for (String question : choices.stream().map(Variants::question).distinct().toList()) {
      List<Guess.Choice> rest =
          needed.stream().filter(one -> !question(one).equals(question)).toList();
      needed = !rest.isEmpty() && test.test(rest) ? rest : needed;
    }
    return needed;
  }

  private static String question(Guess.Choice choice) {
    Guess guess = choice.guess();
    return guess
        .topic()
        .question(guess.owner(), guess.callee() == null ? null : guess.callee().name());
  }
}
