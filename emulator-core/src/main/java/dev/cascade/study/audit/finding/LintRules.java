package dev.cascade.study.audit.finding;

import dev.cascade.scenario.graph.Key;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.result.Lint;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells the outages whose cause a linter would find. */
public final class LintRules {
  private LintRules() {}

  /** Returns null if a mechanism says more. */
  public static @Nullable Lint of(ConfirmedOutage outage, Outline outline) {
    if (outage.kind() != Kind.DIRECT || !outage.smallest().podEffects().stuck().isEmpty()) {
      return null;
    }
    List<Lint> causes =
        switch (outage.family()) {
          case ROLLOUT ->
              stopsAllFirst(outage.part()) ? List.of() : List.of(Lint.PRE_STOP, Lint.READINESS);
          case SLOW_START -> List.of(Lint.READINESS);
          case DRAIN -> List.of(Lint.SINGLE_REPLICA, Lint.PRE_STOP, Lint.READINESS);

          case WHOLE ->
              outage.needsPart() && !Ranking.defeatsFallback(outage, outline)
                  ? List.of(Lint.SINGLE_REPLICA)
                  : List.of();
          default -> List.of();
        };
    List<Part> pods =
        outline.parts.values().stream()
            .filter(Part::isPod)
            .filter(
                part ->
                    outage.part() != null
                        ? part.name().equals(outage.part().name())
                        : outage.victims().stream()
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

  /** Whether its rollout stops all pods before it starts one, as the strategy Recreate does. */
  static boolean stopsAllFirst(@Nullable Part part) {
    return part != null
        && part.outer().get(Key.ROLLING_UPDATE).get(Key.MAX_UNAVAILABLE).text().equals("100%");
  }
}
