package dev.cascade.analysis.cause;

import dev.cascade.analysis.harm.Focus;
import dev.cascade.analysis.limit.Limits;
import dev.cascade.analysis.series.DoneStep;
import dev.cascade.analysis.series.RunSeries;
import dev.cascade.analysis.series.Span;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the mechanisms of a run's episodes, each with the best baseline that there is. */
public final class Mechanisms {
  private final Records records;
  private final List<DoneStep> steps;
  private final List<Episode> episodes;
  private final List<Signal> signals = new ArrayList<>();

  public Mechanisms(RunSeries run, Limits limits, List<DoneStep> steps, List<Episode> episodes) {
    this.records = new Records(run, new Flows(run), limits);
    this.steps = steps;
    this.episodes = episodes;
    signals.addAll(CountedSignals.of(records.flows()));
    signals.addAll(SampledSignals.of(records));
  }

  /**
   * The mechanism of an episode.
   *
   * @param calm the calm before its harm
   * @param twin the run without its causes; null if none was made
   */
  public Mechanism of(Episode episode, Span calm, @Nullable RunResult twin, Focus focus) {
    RunSeries run = records.run();
    long bin = records.flows().census().binNanos();
    Window healthy = healthy(episode, calm, bin);
    Duration end = episode.to().plus(run.tickLength());
    Duration since = twin == null ? since(episode, healthy.to()) : caused(episode);
    Window window =
        new Window(
            since.toNanos() / bin * bin,
            Math.min(
                (end.toNanos() + bin - 1) / bin * bin, run.result().end().virtualTime().toNanos()));
    Map<String, DoneStep> told = new LinkedHashMap<>();
    for (DoneStep step : steps) {
      boolean isCause =
          episode.causes().contains(step.name())
              || episode.alsoOneOf().contains(step.name())
              || episode.worsenedBy().contains(step.name());
      boolean isDuring = step.at().compareTo(episode.from()) > 0;
      if (step.at().compareTo(window.from()) >= 0
          && step.at().compareTo(episode.to()) <= 0
          && (isCause || isDuring)) {
        told.putIfAbsent(step.name(), step);
      }
    }
    long calmFrom =
        episodes.stream()
            .filter(other -> other.to().compareTo(window.from()) < 0)
            .mapToLong(other -> (other.to().toNanos() / bin + 1) * bin)
            .max()
            .orElse(0);
    Baseline baseline =
        twin == null
            ? new Baseline(records, List.of(), healthy, calmFrom)
            : new Baseline(Records.of(twin), episode.causes(), window, calmFrom);
    return new Mechanism(
        records, signals, episode, window, baseline, List.copyOf(told.values()), focus);
  }

  /** The recorded causes of some loads' failures after the warm-up, which form no episode. */
  public List<Fact> ofSteadyFailures(List<String> loads) {
    RunSeries run = records.run();
    long bin = records.flows().census().binNanos();
    long from = (run.time(run.measured().after()).toNanos() + bin - 1) / bin * bin;
    return SteadyFacts.of(
        records, signals, loads, new Window(from, run.result().end().virtualTime().toNanos()));
  }

  /** The whole bins of the calm, up to the first step. */
  private Window healthy(Episode episode, Span calm, long bin) {
    RunSeries run = records.run();
    // Failures in the first second, while a system starts, leave no calm at all.
    boolean isQuietLater = calm.ticks() == 0;
    for (Episode other : episodes) {
      isQuietLater &=
          other.to().compareTo(episode.from().dividedBy(4)) < 0
              || other.from().compareTo(episode.from()) >= 0;
    }
    long from = run.time(calm.after()).toNanos();
    long to =
        Math.max(run.time(calm.last()).toNanos(), isQuietLater ? episode.from().toNanos() / 2 : 0);
    for (DoneStep step : steps) { // a step can act where the system's graph has no edge
      if (step.at().compareTo(run.result().scenario().timing().warmup()) >= 0) {
        boolean beginsIt =
            episode.causes().contains(step.name())
                && episodes.stream().allMatch(one -> one.from().compareTo(step.at()) >= 0);
        to = beginsIt ? step.at().toNanos() : Math.min(to, step.at().toNanos());
        break;
      }
    }
    // Without a calm after the warm-up, the second half of that is the best there is.
    return new Window((to > from && calm.ticks() > 0 ? from : to / 2) / bin * bin, to / bin * bin);
  }

  /** The time of the first proved cause, or else of the last step before the harm. */
  private Duration caused(Episode episode) {
    Duration caused = episode.from();
    for (DoneStep step : steps) {
      if (step.at().compareTo(episode.from().plus(records.run().tickLength())) <= 0) {
        if (episode.proved() && episode.causes().contains(step.name())) {
          return step.at();
        }
        caused = episode.proved() ? caused : step.at();
      }
    }
    return caused;
  }

  /** The first cause after the calm and after earlier episodes; without one, the end of these. */
  private Duration since(Episode episode, Duration calmEnd) {
    Duration since = calmEnd;
    for (Episode other : episodes) {
      Duration end = other.to().plus(records.run().tickLength());
      if (other.from().compareTo(episode.from()) < 0
          && end.compareTo(caused(episode)) <= 0
          && end.compareTo(since) > 0) {
        since = end;
      }
    }
    for (DoneStep step : steps) {
      if (episode.causes().contains(step.name()) && step.at().compareTo(since) >= 0) {
        // Soon after another episode, the effects of that one's causes may still go on.
        boolean isSequel =
            !episode.proved()
                && !since.equals(calmEnd)
                && step.at().minus(since).compareTo(episode.to().minus(episode.from())) < 0;
        return isSequel || step.at().compareTo(episode.from()) > 0 ? since : step.at();
      }
    }
    return since;
  }
}
