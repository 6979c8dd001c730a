package dev.cascade.analysis.words;

import dev.cascade.analysis.harm.FailureLevels;
import dev.cascade.analysis.harm.Judge;
import dev.cascade.analysis.series.DoneStep;
import dev.cascade.analysis.series.RunSeries;
import dev.cascade.analysis.series.Span;
import dev.cascade.analysis.series.UserRequests;
import dev.cascade.analysis.series.Words;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import dev.cascade.run.result.LoadRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** The harm of an episode as labelled lines. */
final class HarmLines {
  static final String IN_ALL = "in all, ";

  private static final int LOADS_TOLD = 3;

  /** The least time without a success that is told beside the mean; as for a stall. */
  private static final int TOTAL_SECONDS = 5;

  /** A mean share of failures from which it hides no total outage. */
  private static final double NEARLY_ALL = 0.8;

  /** A total outage for less than this share of an episode is no headline. */
  private static final double BRIEF = 0.05;

  /** A usual share of failures from which it is shown. */
  private static final double NOTABLE = 0.01;

  private final RunSeries run;
  private final List<DoneStep> steps;
  private final HarmWords words;
  private final Episode episode;

  /** The time from the end of the previous episode, or of the warm-up, to this one. */
  private final Span calm;

  HarmLines(RunSeries run, List<DoneStep> steps, Episode episode, List<Episode> all) {
    Duration since = Duration.ZERO;
    for (Episode other : all) {
      if (other.to().compareTo(episode.from()) <= 0 && other.to().compareTo(since) > 0) {
        since = other.to();
      }
    }
    this.calm = run.span(since, episode.from());
    this.steps = steps;
    this.run = run;
    this.words = new HarmWords(run);
    this.episode = episode;
  }

  /** Returns the lines of an episode of requests or messages, the main one first. */
  List<Line> lines() {
    Episode.Messages messages = episode.messages();
    if (messages != null) {
      return messages(messages);
    }
    return episode.kind() == Episode.Kind.LATENCY ? slowness() : failures();
  }

  private String period(Duration from, Duration to) {
    return episode.lastsToEnd() && to.equals(episode.to())
        ? "from %s, with no recovery".formatted(Words.time(from))
        : isStoppedAt(to)
            ? "from %s until none is sent".formatted(Words.time(from))
            : Words.period(from, to, false);
  }

  private boolean isStoppedAt(Duration time) {
    Episode.LoadCut cut = episode.loadCut();
    return cut != null && cut.shareLeft() == 0 && time.equals(episode.to());
  }

  private List<Line> messages(Episode.Messages messages) {
    String when = period(episode.from(), episode.to());
    List<Line> lines = new ArrayList<>();
    if (messages.late() > 0 || messages.lost() == 0) {
      lines.add(
          Line.of(
              Label.BACKLOG,
              Rank.ESSENTIAL,
              "up to %s in `%s` %s"
                  .formatted(
                      HarmWords.messageCount(messages.mostWaiting()), messages.node(), when)));
      lines.add(
          Line.of(
              Label.BACKLOG,
              Rank.MINOR,
              "the oldest waits for at least " + Words.time(messages.longestWait())));
    }
    List<String> fates = new ArrayList<>();
    if (messages.lost() > messages.deadLetters()) {
      fates.add("loses " + HarmWords.messageCount(messages.lost() - messages.deadLetters()));
    }
    if (messages.deadLetters() > 0) {
      fates.add(
          "moves %s to its dead-letter queue"
              .formatted(HarmWords.messageCount(messages.deadLetters())));
    }
    if (!fates.isEmpty()) {
      String text =
          "`%s` %s%s"
              .formatted(
                  messages.node(), Words.listed(fates, "and"), lines.isEmpty() ? " " + when : "");
      lines.add(0, Line.of(Label.LOST, Rank.ESSENTIAL, text));
    }
    return lines;
  }

  private List<Line> slowness() {
    LoadRequests worst =
        Collections.max(episode.byLoad(), Comparator.comparing(HarmWords::slowdown));
    List<Line> lines = new ArrayList<>();
    Episode.Stall stall = episode.stall();
    if (stall != null) {
      lines.add(stall(stall));
    }
    if (stall == null || HarmWords.isSlow(worst)) {
      lines.add(slow(worst, Rank.ESSENTIAL, period(episode.from(), episode.to())));
    }
    episode.byLoad().stream()
        .filter(load -> !load.equals(worst) && HarmWords.isSlow(load))
        .limit(LOADS_TOLD)
        .forEach(load -> lines.add(slow(load, Rank.MINOR, "too")));
    if (episode.failed() > 0) {
      lines.add(failuresAmidSlowness(worst));
    }
    return lines;
  }

  /** They are counted from the first to the last, which may be a short burst. */
  private Line failuresAmidSlowness(LoadRequests worst) {
    boolean isOne = episode.byLoad().size() == 1;
    UserRequests all = isOne ? requests(worst) : run.requests(episode.loads());
    Span span = FailureLevels.trimmed(all, run.span(episode.from(), episode.to()));
    long failed = all.failed(span.after(), span.last());
    long ended = all.ended(span.after(), span.last());
    return Line.of(
        failed < HarmWords.COUNTED ? Label.ERRORS : Label.ofFailures((double) failed / ended),
        Rank.MAJOR,
        "%s of %s requests%s fail %s"
            .formatted(
                Words.count(failed),
                Words.count(ended),
                isOne ? words.of(worst) : words.of(episode.loads()),
                Words.period(run.time(span.after()), run.time(span.last()), false)));
  }

  /** A stall may be that of a single path, while others are served. */
  private Line stall(Episode.Stall stall) {
    Span span = run.span(stall.from(), stall.to());
    List<String> load = List.of(stall.load());
    String which = words.of(load);
    if (hasSuccess(run.requests(load), span)) {
      for (LoadRequests part : episode.byLoad()) {
        if (part.load().equals(stall.load()) && !hasSuccess(requests(part), span)) {
          which = words.of(part);
        }
      }
    }
    return Line.of(
        Label.OUTAGE,
        Rank.ESSENTIAL,
        "requests%s %s: none succeeds %s"
            .formatted(
                which,
                run.requests(load).failed(span.after(), span.last()) > 0 ? "hang or fail" : "hang",
                period(stall.from(), stall.to())));
  }

  private static boolean hasSuccess(UserRequests requests, Span span) {
    return requests.ended(span.after(), span.last()) > requests.failed(span.after(), span.last());
  }

  private Line slow(LoadRequests load, Rank rank, String when) {
    Line line = Line.of(Label.SLOW, rank, "requests%s are slow %s".formatted(words.of(load), when));
    LoadRequests.Latency now = load.latency();
    LoadRequests.Latency usual = load.usualLatency();
    if (now == null || usual == null || !Judge.isSlow(now, usual)) {
      return line;
    }
    return line.withFigure(
        Judge.isMedianSlow(now, usual)
            ? "median %s → %s"
                .formatted(Words.seconds(usual.medianSeconds()), Words.seconds(now.medianSeconds()))
            : "p95 %s → %s"
                .formatted(Words.seconds(usual.p95Seconds()), Words.seconds(now.p95Seconds())));
  }

  /** Failures are counted up to the last one, so that later slowness does not dilute them. */
  private List<Line> failures() {
    Duration to = Objects.requireNonNullElse(episode.lastFailure(), episode.to());
    Span span = run.span(episode.from(), to);
    List<LoadRequests> loads =
        episode.byLoad().stream()
            .map(load -> episode.lastFailure() == null ? load : countedIn(span, load))
            .sorted(
                Comparator.comparing((LoadRequests load) -> Label.ofFailures(load.failedShare()))
                    .thenComparing(load -> !lasts(span, load))
                    .thenComparing(load -> -load.failedShare()))
            .toList();
    LoadRequests worst = loads.get(0);
    Duration until = worst.failed() == 0 || lasts(span, worst) ? to : lastRequest(span, worst);
    Optional<Line> total = total(worst, span);
    Label label = Label.ofFailures(worst.failedShare());
    List<Line> lines = new ArrayList<>();
    boolean leads = total.filter(line -> line.rank() == Rank.ESSENTIAL).isPresent();
    lines.add(failed(worst, leads && worst.failed() < worst.requests() ? IN_ALL : "", until));
    total.ifPresent(line -> lines.add(leads ? 0 : 1, line));
    List<LoadRequests> others = new ArrayList<>(loads.subList(1, loads.size()));
    others.removeIf(load -> load.failed() == 0);
    Optional<LoadRequests> lasting =
        others.stream().filter(load -> !until.equals(to) && lasts(span, load)).findFirst();
    lasting.ifPresent(load -> lines.add(failed(load, "", to)));
    lasting.ifPresent(others::remove);
    if (!others.isEmpty()) {
      String when = until.equals(to) || lasting.isPresent() ? "" : " " + period(episode.from(), to);
      lines.add(
          Line.of(
              label, Rank.MAJOR, "also failing%s: %s".formatted(when, HarmWords.shares(others))));
    }
    Duration slowFrom = episode.slowFrom();
    if (episode.lastFailure() != null) {
      String when = period(Objects.requireNonNullElse(slowFrom, to), episode.to());
      LoadRequests slowest =
          Collections.max(episode.byLoad(), Comparator.comparing(HarmWords::slowdown));
      Span later = run.span(Objects.requireNonNullElse(slowFrom, to), episode.to());
      lines.add(
          slow(timedIn(later, slowest), episode.lastsToEnd() ? Rank.ESSENTIAL : Rank.MAJOR, when));
    } else {
      Optional<LoadRequests> meanwhile =
          loads.stream()
              .filter(load -> load.failedShare() < HarmWords.FEW_FAILURES && HarmWords.isSlow(load))
              .findFirst();
      if (slowFrom != null && !hangsFirst()) {
        lines.add(slowest(slowFrom, meanwhile.isPresent() ? to : episode.from()));
      } else {
        String when = until.equals(to) ? "in that time" : period(episode.from(), to);
        meanwhile.ifPresent(load -> lines.add(slow(load, Rank.MAJOR, when)));
      }
    }
    return lines;
  }

  private Line slowest(Duration from, Duration to) {
    LoadRequests slowest =
        episode.byLoad().stream()
            .map(load -> timedIn(run.span(from, to), load))
            .max(Comparator.comparing(HarmWords::slowdown))
            .orElseThrow();
    return slow(slowest, Rank.MAJOR, period(from, to));
  }

  private Line failed(LoadRequests load, String opening, Duration to) {
    LoadRequests before = countedIn(calm, load);
    String text =
        "%s%s%s %s %s"
            .formatted(
                opening,
                words.part(load).toLowerCase(Locale.ROOT),
                words.of(load),
                load.timedOut() == load.failed() ? "time out" : "fail",
                period(episode.from(), to));
    return Line.of(Label.ofFailures(load.failedShare()), Rank.ESSENTIAL, text)
        .withFigure(
            load.usualFailedShare() < NOTABLE || before.requests() == 0
                ? ""
                : "%s in the %s before"
                    .formatted(
                        Words.percent(before.failedShare()),
                        Words.time(episode.from().minus(run.time(calm.after())))));
  }

  private Duration lastRequest(Span span, LoadRequests load) {
    UserRequests all = requests(load);
    int tick = span.last();
    while (tick > span.after() + 1 && all.ended(tick - 1, tick) == 0) {
      tick--;
    }
    return run.time(tick);
  }

  /** A load's line gives the whole period only if it still sends in the last quarter. */
  private boolean lasts(Span span, LoadRequests load) {
    return load.failed() > 0
        && requests(load).ended(span.last() - Math.max(1, span.ticks() / 4), span.last()) > 0;
  }

  private UserRequests requests(LoadRequests load) {
    return run.only(load.path()).requests(List.of(load.load()));
  }

  private LoadRequests countedIn(Span span, LoadRequests load) {
    UserRequests all = requests(load);
    return new LoadRequests(
        load.load(),
        load.path(),
        all.ended(span.after(), span.last()),
        all.failed(span.after(), span.last()),
        all.unanswered(span.after(), span.last()),
        load.failedShareBefore(),
        load.usualFailedShare(),
        load.latency(),
        load.usualLatency());
  }

  private LoadRequests timedIn(Span span, LoadRequests load) {
    return new LoadRequests(
        load.load(),
        load.path(),
        load.requests(),
        load.failed(),
        load.timedOut(),
        load.failedShareBefore(),
        load.usualFailedShare(),
        run.latency(run.only(load.path()).durations(load.load()), span),
        load.usualLatency());
  }

  /** Whether requests hung well before the first one failed. */
  private boolean hangsFirst() {
    Episode.Stall stall = episode.stall();
    return stall != null && stall.from().plusSeconds(TOTAL_SECONDS).compareTo(episode.from()) <= 0;
  }

  /** The later step with which a time began. */
  private Optional<DoneStep> stepAt(Duration begin) {
    Duration tick = run.tickLength();
    Duration slack = tick.multipliedBy(2);
    return steps.stream()
        .filter(step -> step.at().compareTo(episode.from().plus(slack)) > 0)
        .filter(
            step ->
                step.at().compareTo(begin.minus(slack)) >= 0
                    && step.at().compareTo(begin.plus(tick)) < 0)
        .min(Comparator.comparing(step -> step.at().minus(begin).abs()));
  }

  /**
   * A time without any success, if the share or the start of the failures would hide it. If it
   * began with an operator's step, it is part of the repair and no headline.
   */
  private Optional<Line> total(LoadRequests load, Span span) {
    Episode.Stall stall = episode.stall();
    if (stall != null && hangsFirst()) {
      return Optional.of(stall(stall));
    }
    UserRequests all = requests(load);
    Span longest = new Span(span.after(), span.after());
    int after = span.after();
    for (int tick = after + 1; tick <= span.last(); tick++) {
      long failed = all.failed(tick - 1, tick);
      if (all.ended(tick - 1, tick) > failed || all.failed(after, tick) == 0) {
        after = tick;
      } else if (failed > 0 && tick - after > longest.ticks()) {
        longest = new Span(after, tick);
      }
    }
    if (load.failedShare() >= NEARLY_ALL
        || run.seconds(longest) < TOTAL_SECONDS
        || all.failed(longest.after(), longest.last()) < HarmWords.COUNTED) {
      return Optional.empty();
    }
    Optional<DoneStep> step = stepAt(run.time(longest.after()));
    boolean isMinor =
        step.filter(one -> one.intervenesIn(episode)).isPresent()
            || longest.ticks() < BRIEF * span.ticks();
    return Optional.of(
        Line.of(
            Label.OUTAGE,
            isMinor ? Rank.MINOR : Rank.ESSENTIAL,
            "all %ss%s fail %s%s"
                .formatted(
                    HarmWords.noun(run),
                    words.of(load),
                    period(run.time(longest.after()), run.time(longest.last())),
                    step.map(one -> ", right after `%s`".formatted(one.name())).orElse(""))));
  }
}
