package dev.cascade.study.audit;

import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.config.YamlWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tries the alternatives of the guessed values on a mechanism's path, to see which it depends on.
 */
final class GuessCheck {
  /** The guesses that are varied for one finding. */
  private static final int MAX_GUESSES = 5;

  /** Keys that decide capacity and patience, the likeliest to matter first. */
  private static final List<String> KEYS =
      List.of(
          "replicas",
          "preset",
          "workers",
          "threads",
          "cores",
          "rate",
          "timeout",
          "cpu",
          "queue",
          "maxConnections",
          "exitOnBrokenConnection",
          "startTime");

  final List<GuessedValue> decisive = new ArrayList<>();
  final List<GuessedValue> untested = new ArrayList<>();

  /** Lists the guesses that may matter; none is tested yet. */
  GuessCheck(Spot spot, Subject subject) {
    Outline outline = subject.outline;
    Set<String> names = new TreeSet<>(spot.faulty());
    Stream.ofNullable(spot.part()).forEach(part -> names.add(part.name()));
    boolean isPlain =
        spot.kind() == Kind.DIRECT
            && spot.family() != Disturbance.Family.BURST
            && spot.family() != Disturbance.Family.PAIR
            && spot.family() != Disturbance.Family.GRAY_REPLICA;
    List<String> places = new ArrayList<>();
    if (names.isEmpty()) {
      spot.victims().forEach(flow -> names.addAll(outline.usedBy(flow)));
    }
    names.stream()
        .map(outline::part)
        .filter(Objects::nonNull)
        .forEach(part -> places.add(part.outer().path + "."));
    outline.loads().forEach(load -> places.add(load.call().path + "."));
    subject.scenario().guesses().stream()
        .filter(
            guess ->
                places.stream().anyMatch(guess.path()::startsWith)
                    && rank(guess) >= 0
                    && (!isPlain || rank(guess) == 0))
        .sorted(Comparator.comparing(GuessCheck::rank))
        .forEach(untested::add);
  }

  private static int rank(GuessedValue guess) {
    return KEYS.indexOf(guess.path().substring(guess.path().lastIndexOf('.') + 1));
  }

  void test(Spot spot, Subject subject, Lab lab) {
    for (GuessedValue guess : untested.stream().limit(MAX_GUESSES).toList()) {
      List<Lab.Trial> trials = new ArrayList<>();
      for (String value : guess.alternatives().values()) {
        try {
          trials.add(
              new Lab.Trial(
                  subject.with(
                      guess.paths().stream()
                          .map(path -> YamlWriter.inFlow(path) + ": " + value)
                          .collect(Collectors.joining("\n"))),
                  spot.smallest().disturbance(),
                  lab.seed));
        } catch (ScenarioException unfit) {
          // A value that the scenario refuses cannot be the true one.
        }
      }
      Collection<Effect> effects = lab.glances(trials).values();
      if (effects.size() == trials.size()) {
        untested.remove(guess);
        if (effects.stream().anyMatch(effect -> effect.isValid() && isGone(spot, effect))) {
          decisive.add(guess);
        }
      }
    }
  }

  private static boolean isGone(Spot spot, Effect effect) {
    Kind kind = spot.kind();
    return switch (kind) {
      case METASTABLE -> !effect.isUnsettled();
      case SPREADS -> !effect.spreads();
      case DIRECT ->
          effect.kind() == null || effect.lostSeconds() < 0.6 * spot.smallest().lostSeconds();
    };
  }
}
