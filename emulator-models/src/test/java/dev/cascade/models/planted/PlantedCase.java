package dev.cascade.models.planted;

import static java.util.stream.Collectors.joining;

import java.util.List;

/**
 * A small scenario with known episodes of harm, for measuring how often a run's answer is right.
 * The truth follows from the utilizations that {@link Planter} chooses, and {@link TruthCheck}
 * tests it against raw counters. Neither uses the analysis.
 *
 * @param seed the seed of the generator, and of the run
 * @param warmup the warm-up in seconds
 * @param duration the length of the run in seconds
 * @param system the sections {@code topology} and {@code load}
 * @param steps causes, their repairs and decoys, by time
 * @param episodes the truth, by time
 */
public record PlantedCase(
    long seed,
    int warmup,
    int duration,
    String system,
    List<Step> steps,
    List<PlantedEpisode> episodes) {

  public static PlantedCase of(long seed) {
    return new Planter(seed).plant();
  }

  /** The whole scenario file. */
  public String yaml() {
    return """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: planted-%s, title: A generated system}
        spec:
        """
            .formatted(seed)
        + spec(steps).indent(2);
  }

  /** The file's {@code spec} with some of the steps. */
  String spec(List<Step> method) {
    return "seed: %s\nduration: %ss\nwarmup: %ss\n".formatted(seed, duration, warmup)
        + system
        + (method.isEmpty() ? "" : "method:\n")
        + method.stream().map(step -> "  - " + step.yaml() + "\n").collect(joining())
        + "properties:\n  - {name: works, always: success() > 80%}\n";
  }
}
