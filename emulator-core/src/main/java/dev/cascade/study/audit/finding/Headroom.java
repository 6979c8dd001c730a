package dev.cascade.study.audit.finding;

import dev.cascade.scenario.graph.Key;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.execution.Observation;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.SingleExperiments;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.result.AuditReport;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the multiple of its load that a system bears. */
public final class Headroom {
  /** Beyond this multiple, or this many requests a second, runs get long. */
  private static final int MAX_FACTOR = 8;

  private static final double MAX_PER_SECOND = 2000;

  private static final int BISECTIONS = 2;
  private static final int RAMP_SECONDS = 20;

  /** Seconds until a lost zone's nodes are noticed and an autoscaler has acted once. */
  private static final int SETTLE_SECONDS = 75;

  private static final int JUDGED_SECONDS = 30;
  private static final double MAX_BAD_SHARE = 0.05;

  private final ExperimentRunner runner;
  private final AuditedSystem subject;
  private final SingleExperiments experiments;

  public Headroom(ExperimentRunner runner, AuditedSystem subject) {
    this.runner = runner;
    this.subject = subject;
    this.experiments = subject.experiments();
  }

  /**
   * The headroom with a zone lost, or none; empty if the budget ends or there is no rate to raise.
   */
  public Optional<AuditReport.Room> with(@Nullable String zone) {
    Optional<AuditReport.Room> brief = inShortRuns(zone);
    if (zone != null || brief.isEmpty()) {
      return brief;
    }
    // A leak or an expiring cache shows only after the short runs have ended.
    int length = runner.times.length(Experiment.NONE, Timetable.LONG_RECOVERY);
    String words = "does not sustain its load for " + Timetable.text(runner.times.start() + length);
    return bears(Experiment.NONE, null, length)
        .flatMap(lasts -> lasts ? brief : Optional.of(room(null, 0, 1, words)));
  }

  /** The same without the long run, so that two systems that both fail late can be compared. */
  public Optional<AuditReport.Room> inShortRuns(@Nullable String zone) {
    if (load(2).triggers().isEmpty()) {
      return Optional.empty();
    }
    int length = (zone != null || scales() ? SETTLE_SECONDS : RAMP_SECONDS + 10) + JUDGED_SECONDS;
    double bears = zone == null ? 1 : 0;
    double fails = Double.POSITIVE_INFINITY;
    int bisections = 0;
    Observation usual = runner.usual(subject, runner.seed, Experiment.NONE);
    double perSecond =
        usual == null ? 0 : usual.flows().stream().mapToDouble(Observation.Counts::perSecond).sum();
    double most = Math.max(2, Math.min(MAX_FACTOR, MAX_PER_SECOND / 2 / perSecond));
    for (double factor = zone == null ? 2 : 1;
        bisections <= BISECTIONS && bears < most && fails > 1; ) {
      Optional<Boolean> isBorne = bears(load(factor), zone, length);
      if (isBorne.isEmpty()) {
        return Optional.empty();
      }
      bears = isBorne.get() ? factor : bears;
      fails = isBorne.get() ? fails : factor;
      bisections += Double.isFinite(fails) ? 1 : 0;
      factor = Double.isFinite(fails) ? (bears + fails) / 2 : 2 * factor;
    }
    String borne =
        "%s its load for %s"
            .formatted(Trigger.factor(bears), Timetable.text(length - RAMP_SECONDS));
    String words =
        bears == 0
            ? "does not sustain its load"
            : Double.isInfinite(fails)
                ? "sustains at least " + borne
                : "sustains %s, but not %s".formatted(borne, Trigger.factor(fails));
    return Optional.of(room(zone, bears, fails, words));
  }

  private AuditReport.Room room(@Nullable String zone, double bears, double fails, String words) {
    return new AuditReport.Room(
        zone,
        bears,
        Double.isFinite(fails) ? fails : null,
        (zone == null ? "It " : "Without zone " + zone + " it ")
            + words
            + (runner.reduces(subject, Experiment.NONE) ? " (not at full size)" : "")
            + (zone == null && restsOnGuesses()
                ? ", with assumed threads, CPU times or rates."
                : "."));
  }

  /**
   * Whether the scenario itself declares its capacity or its load to be a guess, as import does.
   */
  private boolean restsOnGuesses() {
    return subject.guesses().stream()
        .anyMatch(
            guess -> guess.declared() && guess.path().matches(".*\\.(preset|threads|cpu|rate)"));
  }

  private boolean scales() {
    return subject.outline.parts.values().stream()
        .anyMatch(part -> part.outer().get(Key.HPA).isGiven() || !subject.outline.isCalled(part));
  }

  private Experiment load(double factor) {
    return experiments.load(factor, 0, Map.of("over", RAMP_SECONDS + "s"));
  }

  private Optional<Boolean> bears(Experiment load, @Nullable String zone, int length) {
    Observation usual = runner.usual(subject, runner.seed, load);
    Observation seen =
        runner.observed(
            subject, zone == null ? load : SingleExperiments.lostZone(zone, 0).and(load), length);
    if (usual == null || seen == null || seen.problem() != null) {
      return Optional.empty();
    }
    return Optional.of(
        seen.flows().stream()
            .map(counts -> load.equals(Experiment.NONE) ? counts.withoutMissing() : counts)
            .allMatch(
                counts -> {
                  int end = counts.ended().size();
                  int from = end - JUDGED_SECONDS / Timetable.BUCKET;
                  Observation.Counts before = usual.of(counts.flow());
                  double limit =
                      (MAX_BAD_SHARE + (before == null ? 0 : before.badShare()))
                          * Harm.sum(counts.ended(), from, end);
                  return IntStream.range(from, end).map(counts::bad).sum() <= Math.max(2, limit);
                }));
  }
}
