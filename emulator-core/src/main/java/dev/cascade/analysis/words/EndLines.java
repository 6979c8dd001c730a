package dev.cascade.analysis.words;

import dev.cascade.analysis.harm.Aftermath;
import dev.cascade.analysis.series.DoneStep;
import dev.cascade.analysis.series.RunSeries;
import dev.cascade.analysis.series.Span;
import dev.cascade.analysis.series.UserRequests;
import dev.cascade.analysis.series.Words;
import dev.cascade.node.Phrase;
import dev.cascade.node.Reference;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Episode.End;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.graph.SystemGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The end of an episode, or the lack of one, as labelled lines. Without a trial, they state only
 * order.
 */
final class EndLines {
  /** A gap in which this many failures were due is no chance. */
  private static final int FAILURES_DUE = 10;

  static final String BETWEEN = "those are ";

  private static final int STEPS_TOLD = 3;

  /** Up to this many steps, a second line names those that the first only counts. */
  private static final int STEPS_NAMED = 10;

  /** The time within which an end directly follows an event; a guess. */
  private static final Duration SOON = Duration.ofSeconds(5);

  private EndLines() {}

  /**
   * Returns the lines; none if the line of the harm says all.
   *
   * @param subject the episode in a word or two
   */
  static List<Line> of(
      RunSeries run, Episode episode, Aftermath aftermath, List<DoneStep> steps, String subject) {
    DoneStep lastCause = aftermath.lastCause();
    List<Line> lines = new ArrayList<>();
    Episode.LoadCut cut = episode.loadCut();
    Duration over = lastCause == null ? null : lastCause.over();
    if (episode.end().kind() == End.Reason.NONE) {
      if (lastCause != null && over != null && episode.to().minus(over).toSeconds() >= 1) {
        lines.add(
            Line.of(
                Label.END,
                Rank.CAVEAT,
                "no recovery in the %s after `%s` ended"
                    .formatted(Words.time(episode.to().minus(over)), lastCause.name())));
      }
    } else if (cut == null) {
      Optional<Line> event = lastEvent(run, episode, subject);
      event.ifPresent(lines::add);
      List<String> repairs = namesOf(steps, step -> step.intervenesIn(episode));
      if (event.isEmpty()
          && episode.end().kind() == End.Reason.STEP
          && !episode.end().proved()
          && repairs.size() > 1) {
        lines.addAll(after(subject, repairs, episode.to()));
      } else if (event.isEmpty() || !yieldsToWords(episode.end())) {
        String text =
            (event.isEmpty() ? subject + " ends " : "that is ")
                + when(episode)
                + earlierEndOfFailures(run, episode);
        lines.add(
            Line.of(Label.END, event.isEmpty() ? Rank.MAJOR : Rank.MINOR, text)
                .withTime(episode.to()));
      }
    } else {
      lines.addAll(ofCutLoad(run, episode, cut, steps));
    }
    if (lastCause != null && !episode.sustainedBy().isEmpty()) {
      List<String> signs =
          episode.sustainedBy().stream().map(one -> measured(one, aftermath)).toList();
      Span tail = aftermath.tail();
      boolean hasLoop =
          episode.mechanism().stream().anyMatch(fact -> fact.part() == Fact.Part.LOOP);
      lines.add(
          Line.of(
              Label.END,
              hasLoop ? Rank.MINOR : Rank.MAJOR,
              Words.period(run.time(tail.after()), run.time(tail.last()), false)
                  + ", "
                  + Words.listed(signs, "and")));
    }
    refusal(run, episode).ifPresent(text -> lines.add(Line.of(Label.NOTE, Rank.MAJOR, text)));
    return lines;
  }

  /** Slowness can outlast the failures, whose end then had another reason. */
  private static String earlierEndOfFailures(RunSeries run, Episode episode) {
    Duration at = episode.end().at();
    if (at == null || episode.failed() == 0 || episode.loads().isEmpty()) {
      return "";
    }
    UserRequests requests = run.requests(episode.loads());
    Span span = run.span(episode.from(), episode.to());
    int last = span.last();
    while (last > span.after() && requests.failed(last - 1, last) == 0) {
      last--;
    }

    double due = (double) episode.failed() / Math.max(1, span.ticks()) * (run.tick(at) - last);
    return due >= FAILURES_DUE ? "; the failures end before, at " + Words.time(run.time(last)) : "";
  }

  /** Requests that are no longer sent cannot fail, so the end is when they succeed again. */
  private static List<Line> ofCutLoad(
      RunSeries run, Episode episode, Episode.LoadCut cut, List<DoneStep> steps) {
    End end = episode.end();
    boolean isByStep = end.kind() == End.Reason.LOAD_STOPPED && end.name() != null;
    boolean isStopped = cut.shareLeft() == 0;
    String step = isByStep ? " after `%s`".formatted(end.name()) : "";
    String text =
        isStopped
            ? "no recovery at %s: the requests stop%s".formatted(Words.time(episode.to()), step)
            : "it ends at %s, as the load falls to %s%s; that shows no recovery"
                .formatted(Words.time(episode.to()), Words.percent(cut.shareLeft()), step);
    Line first = Line.of(Label.END, Rank.CAVEAT, text).withTime(episode.to());
    Duration until = cut.until();
    if (until == null) {
      return List.of(first);
    }
    Span back = run.span(until, until.plusSeconds(Aftermath.RATE_SECONDS));
    UserRequests requests = run.requests(episode.loads());
    List<String> repairs =
        namesOf(
            steps,
            one ->
                !one.isFault()
                    && !one.name().equals(end.name())
                    && one.at().compareTo(episode.to()) > 0
                    && one.at().compareTo(until) <= 0);
    String second =
        "%s from %s%s"
            .formatted(
                isStopped && requests.failed(back.after(), back.last()) == 0
                    ? "they succeed"
                    : "the load is back",
                Words.time(until),
                repairs.isEmpty()
                    ? ""
                    : ", after `%s`%s"
                        .formatted(
                            repairs.getFirst(),
                            repairs.size() == 1
                                ? ""
                                : " and %d more".formatted(repairs.size() - 1)));
    return List.of(first, Line.of(Label.END, Rank.CAVEAT, second));
  }

  /**
   * Tells the end of some violations: that there is none, or the operators' steps before it.
   *
   * @param to the end of those that are told, which may lie before the episode's
   */
  static List<Line> ofViolation(Episode episode, Duration to, List<DoneStep> steps) {
    if (episode.lastsToEnd() && to.equals(episode.to())) {
      return List.of(Line.of(Label.END, Rank.MAJOR, "no recovery by the end of the run"));
    }
    List<String> names =
        namesOf(steps, step -> step.intervenesIn(episode) && step.at().compareTo(to) <= 0);
    return names.isEmpty() ? List.of() : after("it", names, to.equals(episode.to()) ? to : null);
  }

  private static List<String> namesOf(List<DoneStep> steps, Predicate<DoneStep> isMeant) {
    return steps.stream().filter(isMeant).map(DoneStep::name).distinct().toList();
  }

  private static List<Line> after(String subject, List<String> steps, @Nullable Duration end) {
    String listed =
        steps.size() <= STEPS_TOLD
            ? Words.names(steps, "and")
            : "`%s`, %d more steps and `%s`"
                .formatted(steps.getFirst(), steps.size() - 2, steps.getLast());
    Line first = Line.of(Label.END, Rank.MAJOR, "%s ends after %s".formatted(subject, listed));
    List<Line> lines = new ArrayList<>(List.of(end == null ? first : first.withTime(end)));
    if (steps.size() > STEPS_TOLD && steps.size() <= STEPS_NAMED) {
      String others = Words.names(steps.subList(1, steps.size() - 1), "and");
      lines.add(Line.of(Label.END, Rank.MAJOR, BETWEEN + others));
    }
    return lines;
  }

  private static String measured(Episode.Sustainer sign, Aftermath aftermath) {
    Span tail = aftermath.tail();
    return switch (sign) {
      case RETRIES ->
          "the retries per request average " + Words.about(aftermath.retriesPerRequest(tail));
      case COLD_CACHE -> Words.percent(aftermath.missShare(tail)) + " of cache lookups miss";
      case OPEN_BREAKER ->
          "open circuit breakers reject %s calls"
              .formatted(Words.count(RunSeries.increase(aftermath.rejectedByBreaker(), tail)));
      case BACKLOG ->
          "the requests in servers fall from %s to %s"
              .formatted(
                  Words.count(Math.round(RunSeries.sum(aftermath.work(), tail.after()))),
                  Words.count(Math.round(RunSeries.sum(aftermath.work(), tail.last()))));
    };
  }

  /**
   * Tells the last event on the path in the second half of an episode, of a kind that does not
   * occur afterwards. It stands in for an end that is unknown, has only an event's name, or is no
   * more than an untested step in the first half. If slow requests outlast the failures, it may
   * precede the end of those.
   */
  private static Optional<Line> lastEvent(RunSeries run, Episode episode, String subject) {
    End end = episode.end();
    Duration middle = episode.from().plus(episode.to()).dividedBy(2);
    Duration stepAt = end.kind() == End.Reason.STEP && !end.proved() ? end.at() : null;
    if (!yieldsToWords(end) && (stepAt == null || stepAt.compareTo(middle) >= 0)) {
      return Optional.empty();
    }
    Duration lastFailure = episode.lastFailure();
    return lastEventUpTo(run, episode, episode.to())
        .map(event -> subject + " ends " + event)
        .or(
            () ->
                lastFailure == null || end.kind() != End.Reason.UNKNOWN
                    ? Optional.empty()
                    : lastEventUpTo(run, episode, lastFailure)
                        .map(
                            event ->
                                "the failures end at %s, %s"
                                    .formatted(Words.time(lastFailure), event)))
        .map(text -> Line.of(Label.END, Rank.MAJOR, text).withTime(episode.to()));
  }

  private static boolean yieldsToWords(End end) {
    return end.kind() == End.Reason.UNKNOWN || end.kind() == End.Reason.EVENT;
  }

  /** The same for the part of an episode up to some time, as a clause that relates the two. */
  private static Optional<String> lastEventUpTo(RunSeries run, Episode episode, Duration to) {
    long middleNanos = episode.from().plus(to).dividedBy(2).toNanos();
    Set<String> path = run.pathOf(episode.origins());
    Duration latest = to.plus(chanceGap(run, episode, to));
    Set<Phrase> afterwards = new LinkedHashSet<>();
    Map<String, List<Phrase>> phrases = MetricVocabulary.phrases(run.result().scenario());
    List<JournalEntry> journal = run.result().recording().journal();
    for (int i = journal.size() - 1; i >= 0 && journal.get(i).timeNanos() > middleNanos; i--) {
      JournalEntry entry = journal.get(i);
      Duration at = Duration.ofNanos(entry.timeNanos());
      Phrase phrase = phrase(entry, phrases);
      if (phrase != null && at.compareTo(latest) > 0) {
        afterwards.add(phrase);
      } else if (phrase != null && !afterwards.contains(phrase) && mayBeEnd(entry, episode.end())) {
        String words = words(run, entry, phrase, path);
        if (words != null) {
          // Slowness with a few failures has two causes, and a late event may have ended only one.
          boolean isLoose =
              episode.kind() == Episode.Kind.LATENCY
                  && episode.failed() > 0
                  && at.plus(SOON).compareTo(to) < 0;
          boolean recurs =
              journal.subList(0, i).stream()
                  .filter(earlier -> earlier.timeNanos() > episode.from().toNanos())
                  .filter(earlier -> phrase.equals(phrase(earlier, phrases)))
                  .anyMatch(earlier -> words.equals(words(run, earlier, phrase, path)));
          String clause = since(at, to) + " " + words + (recurs ? " for the last time" : "");
          return isLoose ? Optional.empty() : Optional.of(clause);
        }
      }
    }
    return Optional.empty();
  }

  /** An end that names events gets the words of no other. */
  private static boolean mayBeEnd(JournalEntry event, End end) {
    return end.kind() != End.Reason.EVENT
        || List.of(String.valueOf(end.change()).split(", ")).contains(event.name());
  }

  /** The mean time between two failures if it is below a tick: the last one is that early. */
  private static Duration chanceGap(RunSeries run, Episode episode, Duration to) {
    Duration mean = to.minus(episode.from()).dividedBy(Math.max(1, episode.failed()));
    return mean.compareTo(run.tickLength()) < 0 ? mean : Duration.ZERO;
  }

  /** The phrase of an event; null if it is routine. */
  private static @Nullable Phrase phrase(JournalEntry entry, Map<String, List<Phrase>> phrases) {
    return entry.kind() != JournalEntry.Kind.EVENT
        ? null
        : phrases.getOrDefault(entry.name(), List.of()).stream()
            .filter(one -> one.matches(entry.fields()))
            .findFirst()
            .filter(one -> !one.isRoutine())
            .orElse(null);
  }

  /** The words of an event; null unless they are from the model of an entry on the path. */
  private static @Nullable String words(
      RunSeries run, JournalEntry event, Phrase phrase, Set<String> path) {
    SystemGraph.Node node = run.subjectOf(event);
    for (TopologyEntry<?> entry : run.result().scenario().topology()) {
      if (node != null
          && entry.name().equals(node.name())
          && entry.model().phrases().contains(phrase)) {
        String process = event.fields().getOrDefault("process", "").replaceFirst("[^/]*/?", "");
        String self = run.nodeOf(node.name(), process);
        String label = Objects.requireNonNullElse(Reference.service(self), self);
        return path.contains(self)
            ? phrase.filled(event.fields()).replace(Phrase.SELF, label)
            : null;
      }
    }
    return null;
  }

  /**
   * Relates an end to a time, which may lie after it: the last failure can come early by chance.
   */
  private static String since(Duration at, Duration end) {
    Duration delay = end.minus(at);
    return delay.abs().toSeconds() < 1
        ? "as soon as"
        : Words.time(delay.abs()) + (delay.isNegative() ? " before" : " after");
  }

  private static String when(Episode episode) {
    End end = episode.end();
    Duration at = end.at();
    if (at == null) {
      return end.kind() == End.Reason.UNKNOWN
          ? "for a reason that was not found"
          : "about when the load falls";
    }
    String after = since(at, episode.to());
    return switch (end.kind()) {
      case FAULT_ENDED -> "%s `%s` is over".formatted(after, end.name());
      case EVENT -> "%s %s records %s".formatted(after, end.name(), end.change());
      case AUTOSCALER -> "%s %s raises %s".formatted(after, end.name(), end.change());
      default ->
          "%s `%s` runs%s"
              .formatted(
                  after,
                  end.name(),
                  end.proved() ? ", sooner than without that step" : " (not proved)");
    };
  }

  /** Tells the last event on the path if it is a refusal, and the harm lasts to the end. */
  private static Optional<String> refusal(RunSeries run, Episode episode) {
    Set<String> path = run.pathOf(episode.origins());
    String sentence = null;
    for (JournalEntry entry : run.result().recording().journal()) {
      Duration at = Duration.ofNanos(entry.timeNanos());
      if (episode.lastsToEnd()
          && entry.kind() == JournalEntry.Kind.EVENT
          && at.compareTo(episode.from()) >= 0) {
        String host = entry.fields().getOrDefault("process", "").replaceFirst("/.*", "");
        SystemGraph.Node node = run.subjectOf(entry);
        String reason = entry.fields().get("reason");
        if (node != null && path.contains(node.name())) {
          sentence =
              reason != null && entry.name().endsWith("-refused")
                  ? "At %s, %s recorded `%s` (reason: %s)."
                      .formatted(Words.time(at), host, entry.name(), reason)
                  : null;
        }
      }
    }
    return Optional.ofNullable(sentence);
  }
}
