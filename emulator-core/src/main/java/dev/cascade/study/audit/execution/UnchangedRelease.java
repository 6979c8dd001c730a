package dev.cascade.study.audit.execution;

import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.experiment.Trigger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The control of a release experiment: it replaces the same replicas, and changes no setting. Its
 * harm is that of the restart, for which the new version is not blamed.
 *
 * @param run the run of that release
 */
public record UnchangedRelease(Observation run) {
  /** The control of an experiment that needs none; it explains no harm. */
  public static final UnchangedRelease NONE =
      new UnchangedRelease(Observation.failed("it was not run"));

  /** The control of an experiment; empty unless that replaces replicas with a new version. */
  static Optional<Experiment> of(Experiment release) {
    if (release.family() != Experiment.Family.RELEASE
        && release.family() != Experiment.Family.SLOW_START) {
      return Optional.empty();
    }
    return release.triggers().stream()
        .filter(trigger -> trigger.settings().containsKey("set"))
        .findFirst()
        .map(
            trigger ->
                new Experiment(
                    Experiment.Family.ROLLOUT, release.parts(), List.of(unchanged(trigger))));
  }

  /** For pods it equals the audit's own rollout, so the two share a run. */
  private static Trigger unchanged(Trigger release) {
    Map<String, String> settings =
        release.action().equals("rollout") ? Map.of() : Map.of("set", "{}");
    return new Trigger(release.action(), release.target(), null, settings, 0);
  }

  private @Nullable Harm harm(Observation.Counts usual) {
    Observation.Counts counts = run.of(usual.flow());
    return counts == null ? null : Harm.of(counts, usual, false);
  }

  /** The time from the release to the end of its harm to a flow; 0 if it does none. */
  int untilSeconds(Observation.Counts usual) {
    Harm harm = harm(usual);
    return harm == null ? 0 : harm.untilSeconds();
  }

  /** Whether it harms a flow about as much as another release does. */
  boolean explains(Harm other, Observation.Counts usual) {
    Harm harm = harm(usual);
    return harm != null && other.lostSeconds() <= Effect.WORSE_FACTOR * harm.lostSeconds();
  }

  /** The counts of another release, without the harm of the time in which this one has some. */
  Observation.Counts after(Observation.Counts counts, Observation.Counts usual) {
    int buckets = untilSeconds(usual) / Timetable.BUCKET;
    return new Observation.Counts(
        counts.flow(),
        counts.requests(),
        counts.durations(),
        counts.usualLatency(),
        counts.ended(),
        cleared(counts.failed(), buckets),
        cleared(counts.slow(), buckets),
        cleared(counts.missing(), buckets));
  }

  private static List<Integer> cleared(List<Integer> counts, int buckets) {
    return IntStream.range(0, counts.size())
        .mapToObj(i -> i < buckets ? 0 : counts.get(i))
        .toList();
  }
}
