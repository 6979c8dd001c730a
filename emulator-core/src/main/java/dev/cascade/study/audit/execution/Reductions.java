package dev.cascade.study.audit.execution;

import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.reduce.Slices;
import dev.cascade.study.audit.reduce.Thinning;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Outline;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the smaller system on which an experiment is run: a {@link Slices slice}, {@link Thinning
 * thinned} as far as its undisturbed run is like that of the audited system
 * (docs/reference/audit/large-systems.md).
 */
public final class Reductions {
  /** The requests a second that a typical load keeps: 5 % of them in 10 s are three. */
  private static final double MIN_PER_SECOND = 6;

  /** Our choices: a path may get slower by this factor, or by this share of a time-out. */
  private static final double SLOWER = 1.5;

  private static final double TIMEOUT_SHARE = 0.1;

  /**
   * A system to run in place of another.
   *
   * @param factor by which its load and limits are divided
   */
  public record Reduced(AuditedSystem subject, int factor) {}

  private record Cut(AuditedSystem subject, List<String> hit) {}

  private final AuditedSystem audited;
  private final Observation usual;
  private final Function<AuditedSystem, @Nullable Observation> undisturbed;
  private final Map<AuditedSystem, Slices> slices = new LinkedHashMap<>();
  private final Map<Cut, Optional<AuditedSystem>> cuts = new LinkedHashMap<>();
  private final Map<AuditedSystem, Thinning> thinnings = new LinkedHashMap<>();
  private final Map<Reduced, Optional<AuditedSystem>> thinned = new LinkedHashMap<>();

  /** Equal texts are one system, so a change repeats only the runs that it is part of. */
  private final Map<String, Optional<AuditedSystem>> byText = new TreeMap<>();

  /** The factor that fits each slice of the audited system; 0 if not even the slice itself does. */
  private final Map<AuditedSystem, Integer> fitting = new LinkedHashMap<>();

  /**
   * Prepares the choices.
   *
   * @param usual the audited system's undisturbed run at full size
   * @param undisturbed runs a system as it is; null if the budget is spent
   */
  Reductions(
      AuditedSystem audited,
      Observation usual,
      Function<AuditedSystem, @Nullable Observation> undisturbed) {
    this.audited = audited;
    this.usual = usual;
    this.undisturbed = undisturbed;
  }

  /** The reduction of the audited system, or of a version of it, for an experiment. */
  Reduced of(AuditedSystem subject, Experiment experiment) {
    List<String> hit = experiment.parts();
    int most = fittingFactor(hit);
    if (most == 0) {
      hit = List.of();
      most = fittingFactor(hit);
    }
    AuditedSystem slice = most == 0 ? null : slice(subject, hit);
    // Rounding would decide whether pools add up to more than a limit.
    return slice == null
        ? new Reduced(subject, 1)
        : thinned(slice, experiment.family() == Experiment.Family.FULL_POOLS ? 1 : most, subject);
  }

  /** The likely work of an experiment, given the events of a run at full size. */
  public double work(Experiment experiment, double events) {
    AuditedSystem slice = Objects.requireNonNullElse(slice(audited, experiment.parts()), audited);
    double share = slice.outline.hopsPerSecond() / Math.max(1, audited.outline.hopsPerSecond());
    return Cost.work(events * share / thinning(slice).factor(most(experiment.parts())), slice);
  }

  /** Selects the experiments that can meet a difference from an older version. */
  public Predicate<Experiment> meetingChangesFrom(AuditedSystem old) {
    return slices(audited).meetingChanges(slices(old));
  }

  private Slices slices(AuditedSystem subject) {
    return slices.computeIfAbsent(subject, Slices::new);
  }

  private int fittingFactor(List<String> hit) {
    AuditedSystem slice = slice(audited, hit);
    if (slice == null) {
      return 0;
    }
    Integer known = fitting.get(slice);
    for (double most = known == null ? most(hit) : 0; known == null; ) {
      Reduced reduced = thinned(slice, most, audited);
      Observation seen = undisturbed.apply(reduced.subject());
      if (seen == null) {
        return reduced.factor(); // no run follows
      }
      if (reduced.subject().equals(audited) || isAlike(seen, slice.outline)) {
        known = reduced.factor();
      } else if (reduced.factor() == 1) {
        known = 0;
      }
      most = reduced.factor() / 2.0;
    }
    fitting.put(slice, known);
    return known;
  }

  /** The factor that leaves the median of the loads which meet these parts enough requests. */
  private double most(List<String> hit) {
    List<Double> own = perSecond(hit);
    List<Double> rates = own.isEmpty() ? perSecond(List.of()) : own;
    return rates.isEmpty() ? 1 : rates.get(rates.size() / 2) / MIN_PER_SECOND;
  }

  /** The rates of the flows that pass one of these parts, or of all; the lowest first. */
  private List<Double> perSecond(List<String> hit) {
    return usual.flows().stream()
        .filter(
            counts ->
                hit.isEmpty() || !Collections.disjoint(audited.outline.usedBy(counts.flow()), hit))
        .map(Observation.Counts::perSecond)
        .sorted()
        .toList();
  }

  private boolean isAlike(Observation seen, Outline slice) {
    double timeout =
        slice.calls.stream().mapToDouble(CallSite::timeoutSeconds).min().orElse(Timetable.FAULT);
    return !BaselineCheck.failsMoreOften(seen, usual)
        && seen.flows().stream()
            .allMatch(
                counts -> {
                  Observation.Counts real = usual.of(counts.flow());
                  double p95 = real == null ? 0 : real.usualLatency().p95Seconds();
                  return counts.usualLatency().p95Seconds()
                      <= Math.max(SLOWER * p95, p95 + TIMEOUT_SHARE * timeout);
                });
  }

  private @Nullable AuditedSystem slice(AuditedSystem subject, List<String> hit) {
    return cuts.computeIfAbsent(
            new Cut(subject, hit),
            any -> {
              Slices own = slices(subject);
              return hit.isEmpty() || !subject.outline.parts.keySet().containsAll(hit)
                  ? read(own.whole())
                  : read(own.around(hit)).or(() -> read(own.whole()));
            })
        .orElse(null);
  }

  private Thinning thinning(AuditedSystem slice) {
    return thinnings.computeIfAbsent(slice, Thinning::new);
  }

  /** The thinned slice; the system itself, with its runs, if nothing is gained. */
  private Reduced thinned(AuditedSystem slice, double most, AuditedSystem system) {
    int factor = thinning(slice).factor(most);
    Optional<AuditedSystem> thin =
        thinned.computeIfAbsent(
            new Reduced(slice, factor),
            any -> {
              try {
                return factor == 1
                    ? Optional.empty()
                    : read(slice.document().patched(thinning(slice).by(factor)));
              } catch (ScenarioException unfit) {
                return Optional.empty();
              }
            });
    boolean isWhole = slice.outline.parts.size() == system.outline.parts.size();
    return thin.map(one -> new Reduced(one, factor))
        .orElseGet(() -> new Reduced(isWhole ? system : slice, 1));
  }

  /** Empty if the models refuse it; a larger system is run then. */
  private Optional<AuditedSystem> read(ScenarioDocument document) {
    return byText.computeIfAbsent(
        document.text(),
        text -> {
          try {
            return Optional.of(audited.other(text));
          } catch (ScenarioException unfit) {
            return Optional.empty();
          }
        });
  }
}
