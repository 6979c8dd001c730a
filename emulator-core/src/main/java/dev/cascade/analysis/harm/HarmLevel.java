package dev.cascade.analysis.harm;

import dev.cascade.analysis.series.RunSeries;
import dev.cascade.analysis.series.Span;
import dev.cascade.analysis.series.UserRequests;
import dev.cascade.property.Result;
import dev.cascade.property.Stretch;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.LoadRequests;
import dev.cascade.run.result.LoadRequests.Latency;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * How much of an episode's kind of harm a run has, in that episode's period and for its loads. The
 * amounts are shares of requests or of time, added over the loads, or lost messages per tick.
 *
 * @param whole the amount in the whole period
 * @param onset the amount in its first seconds
 * @param afterwards the amount in the half minute after it
 * @param failedShare share of the loads' requests that failed in the period
 * @param figure the harm in exactly the period, as {@link Episode.Cut#harm} has it
 * @param isKnown false if the run could not judge the episode's property
 */
public record HarmLevel(
    double whole,
    double onset,
    double afterwards,
    double failedShare,
    double figure,
    boolean isKnown) {

  /** In another run the same harm comes a little earlier or later. */
  private static final Duration SLACK = Duration.ofSeconds(3);

  /** Failures of a queue come in bursts: their variance over that of independent ones; a guess. */
  private static final double BURSTS = 1.5;

  private static final Duration ONSET = Duration.ofSeconds(10);
  private static final Duration AFTERWARDS = Duration.ofSeconds(30);

  /** Measures the harm of some episodes in a run, which must still contain its series. */
  public static List<HarmLevel> of(List<Episode> episodes, RunResult result) {
    RunSeries run = new RunSeries(result);
    return episodes.stream().map(episode -> of(episode, run)).toList();
  }

  /** The time after which a run tells no more of these episodes; empty if all of it may. */
  public static Optional<Duration> horizon(List<Episode> episodes, Duration tick) {
    return episodes.stream().anyMatch(one -> one.property() != null || one.messages() != null)
        ? Optional.empty()
        : episodes.stream()
            .map(one -> one.to().plus(SLACK).plus(AFTERWARDS).plus(tick.multipliedBy(2)))
            .max(Duration::compareTo);
  }

  private static HarmLevel of(Episode episode, RunSeries run) {
    Duration slack = SLACK.compareTo(run.tickLength()) > 0 ? SLACK : run.tickLength();
    Duration from = episode.from().minus(slack);
    Duration to = episode.to().plus(slack);
    Duration onset = episode.from().plus(ONSET);
    Span exact = run.span(episode.from(), episode.to());
    UserRequests requests = run.requests(episode.loads());
    String property = episode.property();
    double failed =
        (double) requests.failed(exact.after(), exact.last())
            / Math.max(1, requests.ended(exact.after(), exact.last()));
    return new HarmLevel(
        amount(episode, run, run.span(from, to)),
        amount(episode, run, run.span(from, onset.compareTo(to) < 0 ? onset : to)),
        amount(episode, run, run.span(to, to.plus(AFTERWARDS))),
        failed,
        switch (episode.kind()) {
          case ERRORS, TIMEOUTS -> failed;
          case LOST_MESSAGES -> amount(episode, run, exact) * 1e9 / run.tickLength().toNanos();
          case LATENCY, BACKLOG, VIOLATION ->
              amount(episode, run, exact) / Math.max(1, episode.byLoad().size());
        },
        property == null || run.result().property(property).result().result() != Result.UNKNOWN);
  }

  private static double amount(Episode episode, RunSeries run, Span span) {
    String property = episode.property();
    if (property != null) {
      return violatedTicks(run.result().property(property), run, span) / Math.max(1, span.ticks());
    }
    Episode.Messages messages = episode.messages();
    if (messages != null) {
      MessageHistory queue = new MessageHistory(run, messages.node());
      // A backlog that is barely one in this run must not be none with the next seed; two thirds is
      // a guess.
      Duration least =
          Collections.min(
              List.of(Judge.BACKLOG, messages.longestWait().multipliedBy(2).dividedBy(3)));
      boolean isBacklog = queue.longestWait(run.measured()).compareTo(least) >= 0;
      return episode.kind() == Episode.Kind.LOST_MESSAGES
          ? (double) queue.lost(span) / Math.max(1, span.ticks())
          : isBacklog ? RunSeries.share(span, queue::isLateAt) : 0;
    }
    double amount = 0;
    for (LoadRequests load : episode.byLoad()) {
      amount +=
          episode.kind() == Episode.Kind.LATENCY
              ? slowTicks(load, run.only(load.path()), span) / Math.max(1, span.ticks())
              : excessShare(load, run.only(load.path()), span);
    }
    return amount;
  }

  private static double violatedTicks(PropertyVerdict verdict, RunSeries run, Span span) {
    double ticks = 0;
    for (Stretch stretch : verdict.result().violations()) {
      int after = Math.max(span.after(), run.tick(stretch.from().minusNanos(1)));
      int last = Math.min(span.last(), run.tick(stretch.to().minusNanos(1)) + 1);
      ticks += Math.max(0, last - after);
    }
    return ticks;
  }

  /** The share of failures beyond the usual; 0 if chance explains them. */
  private static double excessShare(LoadRequests load, RunSeries run, Span span) {
    UserRequests requests = run.requests(List.of(load.load()));
    long ended = requests.ended(span.after(), span.last());
    double usual = load.usualFailedShare() * ended;
    double excess = requests.failed(span.after(), span.last()) - usual;
    return excess > Judge.chance(BURSTS * usual) ? excess / ended : 0;
  }

  /** Ticks of windows in which requests were slow, and of stalls. */
  private static double slowTicks(LoadRequests load, RunSeries run, Span span) {
    Latency usual = load.usualLatency();
    Latency then = load.latency();
    LoadStalls stalls = new LoadStalls(run, load.load(), usual);
    if (usual == null || then == null) {
      return stalls.ticksIn(span);
    }
    boolean isOnlyTail = !Judge.isMedianSlow(then, usual);
    LoadLatency latency = new LoadLatency(run, load.load());
    double ticks = 0;
    for (Span window : latency.windows(span)) {
      Latency now = latency.in(window);
      if (isOnlyTail ? Judge.isSlow(now, usual) : LoadLatency.isClearlySlow(now, usual)) {
        ticks += window.ticks();
      } else {
        ticks += stalls.ticksIn(window);
      }
    }
    return ticks;
  }
}
