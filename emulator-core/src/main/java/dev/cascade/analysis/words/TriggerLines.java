package dev.cascade.analysis.words;

import dev.cascade.analysis.series.DeedWords;
import dev.cascade.analysis.series.DoneStep;
import dev.cascade.analysis.series.RunSeries;
import dev.cascade.analysis.series.Span;
import dev.cascade.analysis.series.StepReach;
import dev.cascade.analysis.series.Words;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The causes of an episode as labelled lines, each with the strength of its evidence. */
final class TriggerLines {
  static final String RECORDED = "recorded";

  private static final int STEPS_TOLD = 3;

  /** A risen load is measured over this first part of an episode. */
  private static final long RISE_SECONDS = 15;

  private final RunSeries run;
  private final StepReach reach;
  private final Episode episode;

  TriggerLines(RunSeries run, StepReach reach, Episode episode) {
    this.run = run;
    this.reach = reach;
    this.episode = episode;
  }

  /**
   * The causes that get a line. Of candidates, those are the ones that the graph reaches, if any.
   * Of many others it is only the likeliest, or the first that did the same.
   */
  private List<String> told() {
    List<String> reached =
        episode.mechanism().stream()
            .filter(fact -> fact.kind() == Fact.Kind.STEP)
            .map(Fact::name)
            .filter(episode.causes()::contains)
            .distinct()
            .toList();
    if (!episode.proved() && reached.isEmpty() && episode.causes().size() >= STEPS_TOLD) {
      String likeliest = reach.step(episode.causes().get(0), episode.from()).deed();
      for (DoneStep step : reach.steps()) {
        if (episode.causes().contains(step.name()) && step.deed().equals(likeliest)) {
          return List.of(step.name());
        }
      }
    }
    return (episode.proved() || reached.isEmpty() ? episode.causes() : reached)
        .stream()
            .filter(name -> episode.proved() || !repeatsDeed(name, reached))
            .limit(STEPS_TOLD)
            .toList();
  }

  /** Whether an earlier one of some steps has done the same. */
  private boolean repeatsDeed(String name, List<String> steps) {
    String deed = reach.step(name, episode.from()).deed();
    return steps.stream()
        .takeWhile(other -> !other.equals(name))
        .anyMatch(other -> reach.step(other, episode.from()).deed().equals(deed));
  }

  /** Whether recorded links lead from a step to the harm. */
  private boolean leadsToHarm(String step) {
    List<Fact> facts = episode.mechanism();
    List<Fact> found = new ArrayList<>(facts.stream().filter(Fact::harms).toList());
    for (int i = 0; i < found.size(); i++) {
      found.get(i).causes().stream()
          .map(cause -> facts.get(cause.fact()))
          .filter(cause -> !found.contains(cause))
          .forEach(found::add);
    }
    return found.stream().anyMatch(one -> one.kind() == Fact.Kind.STEP && one.name().equals(step));
  }

  List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    List<String> told = told();
    if (told.isEmpty()) {
      lines.add(Line.of(Label.TRIGGER, Rank.ESSENTIAL, noStep()));
      Episode.LoadRise rise = episode.loadRise();
      if (rise != null) {
        lines.add(risen(rise));
      }
    }
    told.forEach(name -> lines.add(step(name, Rank.ESSENTIAL).withFigure(evidence(name))));
    List<String> others = episode.causes().stream().filter(name -> !told.contains(name)).toList();
    if (!others.isEmpty()) {
      String names =
          others.size() > STEPS_TOLD ? others.size() + " more steps" : Words.names(others, "and");
      lines.add(
          episode.proved()
              ? Line.of(Label.TRIGGER, Rank.ESSENTIAL, "further causes: " + names)
              : Line.of(Label.TRIGGER, Rank.MAJOR, "not ruled out: " + names + since(others)));
    }
    if (episode.proved() && episode.causes().size() > 1) {
      lines.add(
          Line.of(
              Label.TRIGGER,
              Rank.ESSENTIAL,
              episode.needs() == Episode.Needs.ALL
                  ? "these steps cause it only together"
                  : "each of these steps is enough alone"));
    }
    if (!episode.alsoOneOf().isEmpty()) {
      lines.add(
          Line.of(
              Label.TRIGGER,
              Rank.ESSENTIAL,
              "it also needs " + Words.names(episode.alsoOneOf(), "or")));
    }
    episode
        .worsenedBy()
        .forEach(name -> lines.add(step(name, Rank.MAJOR).withFigure("makes it worse")));
    chance().or(this::withoutCauses).ifPresent(lines::add);
    return lines;
  }

  private String since(List<String> steps) {
    Duration first =
        Collections.min(steps.stream().map(name -> reach.step(name, episode.from()).at()).toList());
    return (steps.size() == 1 ? ", at " : ", from ") + Words.time(first);
  }

  private Line risen(Episode.LoadRise rise) {
    Span span = run.span(episode.from(), episode.to());
    Span start =
        new Span(span.after(), Math.min(span.last(), span.after() + run.ticksIn(RISE_SECONDS)));
    return Line.of(
        Label.TRIGGER,
        Rank.ESSENTIAL,
        "the load `%s` is %s/s %s, and %s/s at first"
            .formatted(
                rise.load(), Words.about(run.sent(rise.load(), start) / run.seconds(start)),
                Words.period(episode.from(), run.time(start.last()), false),
                    Words.about(rise.usualPerSecond())));
  }

  /** The worst result of the trials that proved the causes. */
  private Optional<Line> withoutCauses() {
    List<Episode.Trial> trials =
        episode.trials().stream()
            .filter(one -> episode.causes().containsAll(one.without()))
            .toList();
    if (!episode.proved() || trials.isEmpty()) {
      return Optional.empty();
    }
    double failed = trials.stream().mapToDouble(Episode.Trial::failedShare).max().orElseThrow();
    double left = trials.stream().mapToDouble(Episode.Trial::harmLeft).max().orElseThrow();
    String most = trials.size() > 1 ? "at most " : "";
    String outcome =
        switch (episode.kind()) {
          case ERRORS, TIMEOUTS ->
              "%s of these %ss fail around that time"
                  .formatted(
                      failed == 0 ? "none" : most + Words.percent(failed), HarmWords.noun(run));
          case LATENCY, BACKLOG, LOST_MESSAGES ->
              (left == 0 ? "none" : most + Words.percent(left)) + " of this impact is left";
          case VIOLATION ->
              "`%s` %s in that time"
                  .formatted(episode.property(), left == 0 ? "holds" : "mostly holds");
        };
    String several = episode.needs() == Episode.Needs.ALL ? "any one of the causes" : "the causes";
    String steps = episode.causes().size() == 1 ? Words.names(episode.causes(), "and") : several;
    return Optional.of(
        Line.of(Label.TRIGGER, Rank.MINOR, "without %s, %s".formatted(steps, outcome)));
  }

  private Line step(String name, Rank rank) {
    List<DoneStep> runs = reach.steps().stream().filter(one -> one.name().equals(name)).toList();
    DoneStep step = reach.step(name, episode.from());
    String text =
        runs.size() == 1
            ? step.deed()
            : "%s, %d times in all".formatted(DeedWords.of(step.step()), runs.size());
    // The harm of a fault's end would else seem to come from nowhere.
    Duration undone = step.undone();
    if (runs.size() == 1 && undone != null && undone.compareTo(episode.from()) < 0) {
      text += " until " + Words.time(undone) + repeated(step, undone);
    }
    return Line.of(Label.TRIGGER, rank, "`%s` %s".formatted(name, text)).withTime(step.at());
  }

  /** The next candidate that did the same before the harm, as when a link flaps. */
  private String repeated(DoneStep first, Duration undone) {
    return reach.steps().stream()
        .filter(step -> !episode.proved() && episode.causes().contains(step.name()))
        .filter(step -> step.deed().equals(first.deed()))
        .map(DoneStep::at)
        .filter(at -> at.compareTo(undone) > 0 && at.compareTo(episode.from()) < 0)
        .findFirst()
        .map(at -> ", and again from " + Words.time(at))
        .orElse("");
  }

  private String noStep() {
    if (episode.proved() && !episode.trials().isEmpty()) {
      return episode.worsenedBy().isEmpty()
          ? "it needs no step: it also happens in a run without steps"
          : "it begins in a run without steps too";
    }
    return reach.steps().stream().allMatch(step -> step.at().compareTo(episode.from()) > 0)
        ? "no step came before it"
        : "no earlier step was aimed at anything that it is known to use";
  }

  private String evidence(String step) {
    if (!episode.proved() && episode.trials().isEmpty()) {
      return leadsToHarm(step) ? RECORDED : "not tested";
    } else if (!episode.proved()) {
      return "not proved";
    }
    return episode.trials().stream().allMatch(trial -> trial.seeds() == 1) ? "1 seed" : "proved";
  }

  /** The counts of a trial whose seeds disagree. */
  private Optional<Line> chance() {
    return episode.trials().stream()
        .filter(one -> !episode.proved() || episode.causes().containsAll(one.without()))
        .filter(
            one ->
                one.harmedWith() < one.seeds() || (one.harmed() > 0 && one.harmed() < one.seeds()))
        .max(Comparator.comparing(Episode.Trial::seeds))
        .map(
            one ->
                Line.of(
                    Label.TRIGGER,
                    Rank.CAVEAT,
                    "chance plays a part: %d of %d seeds show it, %d without %s"
                        .formatted(
                            one.harmedWith(),
                            one.seeds(),
                            one.harmed(),
                            Words.names(one.without(), "and"))));
  }
}
