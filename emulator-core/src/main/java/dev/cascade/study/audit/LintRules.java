package dev.cascade.study.audit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells the outages whose cause a linter would find. */
final class LintRules {
  private LintRules() {}

  /** Returns null if a mechanism says more. */
  static @Nullable Lint of(Spot spot, Outline outline) {
    if (spot.kind() != Kind.DIRECT || !spot.smallest().upsets().stuck().isEmpty()) {
      return null;
    }
    List<Lint> causes =
        switch (spot.family()) {
          case ROLLOUT -> List.of(Lint.PRE_STOP, Lint.READINESS);
          case SLOW_START -> List.of(Lint.READINESS);
          case DRAIN -> List.of(Lint.SINGLE_REPLICA, Lint.PRE_STOP, Lint.READINESS);

          case WHOLE ->
              spot.needsPart() && !Ranking.defeatsFallback(spot, outline)
                  ? List.of(Lint.SINGLE_REPLICA)
                  : List.of();
          default -> List.of();
        };
    List<Part> pods =
        outline.parts.values().stream()
            .filter(Part::isPod)
            .filter(
                part ->
                    spot.part() != null
                        ? part.name().equals(spot.part().name())
                        : spot.victims().stream()
                            .anyMatch(flow -> outline.usedBy(flow).contains(part.name())))
            .toList();
    return causes.stream()
        .filter(lint -> pods.stream().anyMatch(pod -> isIn(lint, pod)))
        .findFirst()
        .orElse(null);
  }

  private static boolean isIn(Lint lint, Part pod) {
    return switch (lint) {
      case PRE_STOP -> !pod.outer().get(Key.PRE_STOP).isGiven();
      case READINESS -> !pod.outer().get(Key.READINESS).isGiven();
      case SINGLE_REPLICA -> pod.replicas() == 1 && !pod.outer().get(Key.REPLICAS).isGuess();
    };
  }
}
