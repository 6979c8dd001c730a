package dev.cascade.analysis;

import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The causes of an episode as labelled lines, each with the strength of its evidence. */
final class TriggerLines {
  private static final int STEPS_TOLD = 3;

  private final StepReach reach;
  private final Episode episode;

  TriggerLines(StepReach reach, Episode episode) {
    this.reach = reach;
    this.episode = episode;
  }

  /**
   * The causes that get a line. Of candidates, those are the ones that the graph reaches, if any.
   */
  private List<String> told() {
    List<String> reached =
        episode.mechanism().stream()
            .filter(fact -> fact.kind() == Fact.Kind.STEP)
            .map(Fact::name)
            .filter(episode.causes()::contains)
            .distinct()
            .toList();
    return (episode.proved() || reached.isEmpty() ? episode.causes() : reached)
        .stream().limit(STEPS_TOLD).toList();
  }

  /**
   * Whether the mechanism should leave out a step: it has a line here, or trials have cleared it.
   */
  boolean covers(Fact step) {
    return told().contains(step.name())
        || episode.worsenedBy().contains(step.name())
        || (episode.proved() && step.at().compareTo(episode.from()) <= 0);
  }

  List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    List<String> told = told();
    if (told.isEmpty()) {
      lines.add(Line.of(Label.TRIGGER, Rank.ESSENTIAL, noStep()));
      Episode.LoadRise rise = episode.loadRise();
      if (rise != null) {
        lines.add(
            Line.of(
                Label.TRIGGER,
                Rank.ESSENTIAL,
                "the load `%s` had risen from %s/s to %s/s"
                    .formatted(
                        rise.load(),
                        Words.about(rise.usualPerSecond()),
                        Words.about(rise.perSecond()))));
      }
    }
    told.forEach(name -> lines.add(step(name, Rank.ESSENTIAL).withFigure(evidence())));
    List<String> others = episode.causes().stream().filter(name -> !told.contains(name)).toList();
    if (!others.isEmpty()) {
      String names =
          others.size() > STEPS_TOLD ? others.size() + " more steps" : Words.names(others, "and");
      lines.add(
          episode.proved()
              ? Line.of(Label.TRIGGER, Rank.ESSENTIAL, "and " + names)
              : Line.of(Label.TRIGGER, Rank.MAJOR, "not ruled out: " + names));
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
    chance().ifPresent(lines::add);
    return lines;
  }

  private Line step(String name, Rank rank) {
    List<DoneStep> runs = reach.steps().stream().filter(one -> one.name().equals(name)).toList();
    DoneStep step = reach.step(name, episode.from());
    String text =
        runs.size() == 1
            ? step.deed()
            : "%s, %d times in all".formatted(DeedWords.of(step.step()), runs.size());
    return Line.of(Label.TRIGGER, rank, "`%s` %s".formatted(name, text)).withTime(step.at());
  }

  private String noStep() {
    if (episode.proved() && !episode.trials().isEmpty()) {
      return "no step: it also happens in a run without steps";
    }
    return reach.steps().stream().allMatch(step -> step.at().compareTo(episode.from()) > 0)
        ? "no step came before it"
        : "unknown: no earlier step was aimed at anything that it uses";
  }

  private String evidence() {
    if (!episode.proved()) {
      return episode.trials().isEmpty() ? "not tested" : "not proved";
    }
    return CauseWords.hasOneSeed(episode) ? "1 seed" : "proved";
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
