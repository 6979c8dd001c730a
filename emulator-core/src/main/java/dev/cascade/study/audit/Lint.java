package dev.cascade.study.audit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A weakness that a linter reads from a manifest, without any run. */
public enum Lint {
  PRE_STOP("no preStop"),
  READINESS("no readiness probe"),
  SINGLE_REPLICA("single replica");

  public final String words;

  Lint(String words) {
    this.words = words;
  }

  /** Returns null if a mechanism says more. */
  static @Nullable Lint of(Spot spot, Outline outline) {
    if (spot.kind() != Kind.DIRECT || !spot.smallest().upsets().stuck().isEmpty()) {
      return null;
    }
    List<Lint> causes =
        switch (spot.family()) {
          case ROLLOUT -> List.of(PRE_STOP, READINESS);
          case SLOW_START -> List.of(READINESS);
          case DRAIN -> List.of(SINGLE_REPLICA, PRE_STOP, READINESS);

          case WHOLE ->
              spot.needsPart() && !Ranking.defeatsFallback(spot, outline)
                  ? List.of(SINGLE_REPLICA)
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
        .filter(lint -> pods.stream().anyMatch(lint::isIn))
        .findFirst()
        .orElse(null);
  }

  private boolean isIn(Part pod) {
    return switch (this) {
      case PRE_STOP -> !pod.outer().get(Key.PRE_STOP).isGiven();
      case READINESS -> !pod.outer().get(Key.READINESS).isGiven();
      case SINGLE_REPLICA -> pod.replicas() == 1 && !pod.outer().get(Key.REPLICAS).isGuess();
    };
  }
}
