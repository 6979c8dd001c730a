package dev.cascade.analysis.words;

import dev.cascade.analysis.harm.Aftermath;
import dev.cascade.analysis.series.RunSeries;
import dev.cascade.analysis.series.StepReach;
import dev.cascade.analysis.series.Words;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunResult;
import dev.cascade.run.TimelineVerdict;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.AnswerCopy;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.EpisodeCopy;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.Line.Rank;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Puts the labelled lines of an answer in order, and derives its sentences from them. */
public final class AnswerLines {
  /** Incidents that are told in full. */
  private static final int INCIDENTS_TOLD = 3;

  static final String UNTESTED = "not tested";

  private final RunSeries run;
  private final StepReach reach;
  private final PropertyWords properties;
  private final Function<Episode, Aftermath> aftermath;

  public AnswerLines(
      RunSeries run,
      StepReach reach,
      PropertyWords properties,
      Function<Episode, Aftermath> aftermath) {
    this.run = run;
    this.reach = reach;
    this.properties = properties;
    this.aftermath = aftermath;
  }

  /** Returns the answer with its lines and sentences. */
  public Answer addTo(Answer facts) {
    List<Line> lines = new ArrayList<>(AnswerWords.openingNotes(run.result()));
    List<String> sentences = new ArrayList<>(Sentences.of(lines));
    List<Incident> incidents = Incident.of(facts.episodes());
    if (incidents.size() > 1) {
      sentences.add("There are %d incidents; the worst comes first.".formatted(incidents.size()));
    }
    List<String> symptoms = new ArrayList<>(properties.sentences(facts.violated()));
    List<Episode> episodes = new ArrayList<>(facts.episodes());
    List<Episode> untold = new ArrayList<>();
    for (int i = 0; i < incidents.size(); i++) {
      Incident incident = incidents.get(i);
      List<Integer> indexes = incident.episodes().stream().map(facts.episodes()::indexOf).toList();
      List<Answer.Violated> violated = properties.leading(incident, facts.violated());
      List<Line> told = of(incident, violated, episodes);
      for (int index : indexes) {
        // The worst episode speaks for its incident, and each other one for itself.
        Episode episode = episodes.get(index);
        List<Line> own =
            index == indexes.get(0) ? told : of(new Incident(List.of(episode)), violated, episodes);
        episodes.set(index, EpisodeCopy.of(episode).sentences(Sentences.of(own)).build());
      }
      if (i < INCIDENTS_TOLD) {
        told.forEach(line -> lines.add(line.withEpisodes(indexes)));
        sentences.addAll(episodes.get(indexes.get(0)).sentences());
        violated.forEach(one -> symptoms.remove(properties.sentence(one)));
      } else {
        untold.addAll(incident.episodes());
      }
    }
    List<Line> notes = new ArrayList<>();
    if (!untold.isEmpty()) {
      notes.add(Line.of(Label.NOTE, Rank.CAVEAT, AnswerWords.others(untold)));
    }
    notes.addAll(AnswerWords.closingNotes(facts, run, properties, symptoms));
    notReached().ifPresent(notes::add);
    lines.addAll(notes);
    sentences.addAll(Sentences.of(notes));
    return AnswerCopy.of(facts)
        .episodes(episodes)
        .sentences(sentences)
        .lines(lines)
        .build()
        .withFixes(recommended(facts));
  }

  private List<Line> of(Incident incident, List<Answer.Violated> violated, List<Episode> all) {
    List<Line> lines = new ArrayList<>();
    for (List<Episode> alike : incident.byVictim()) {
      if (alike.get(0).kind() == Episode.Kind.VIOLATION) {
        for (Answer.Violated one : violated) {
          lines.add(Line.of(Label.VIOLATED, Rank.ESSENTIAL, properties.clause(one)));
        }
      } else {
        List<Line> harm = new HarmLines(run, reach.steps(), alike.get(0), all).lines();
        lines.addAll(harm);
        if (alike.size() > 1) {
          lines.add(Line.of(harm.get(0).label(), Rank.ESSENTIAL, repeats(alike)));
        }
      }
    }
    TriggerLines triggers = new TriggerLines(run, reach, incident.worst());
    lines.addAll(triggers.lines());
    lines.addAll(MechanismLines.of(incident.worst()));
    Episode last = incident.last();
    if (last.kind() == Episode.Kind.VIOLATION) {
      Duration to =
          violated.stream()
              .map(one -> one.lastsToEnd() || one.to() == null ? last.to() : one.to())
              .max(Duration::compareTo)
              .orElse(last.to());
      boolean isKnown =
          !last.lastsToEnd() || violated.stream().anyMatch(properties::isStillViolated);
      if (isKnown && !properties.mayEndByClock(last)) {
        lines.addAll(EndLines.ofViolation(last, to, reach.steps()));
      }
    } else {
      String subject =
          incident.episodes().stream().filter(one -> one.kind() != Episode.Kind.VIOLATION).count()
                  == 1
              ? "it"
              : "the last episode";
      lines.addAll(EndLines.of(run, last, aftermath.apply(last), reach.steps(), subject));
    }
    return lines;
  }

  private static String repeats(List<Episode> alike) {
    return "that is the worst of %d episodes %s"
        .formatted(
            alike.size(),
            Words.period(
                alike.stream().map(Episode::from).min(Duration::compareTo).orElseThrow(),
                alike.stream().map(Episode::to).max(Duration::compareTo).orElseThrow(),
                alike.stream().anyMatch(Episode::lastsToEnd)));
  }

  private List<Line> recommended(Answer facts) {
    if (facts.harm() == null && facts.violated() == null) {
      return List.of();
    }
    return run.result().scenario().mitigations().stream()
        .filter(one -> one.recommended() && facts.untried().contains(one.name()))
        .limit(1)
        .map(
            one ->
                one.name()
                    + (one.description() == null ? "" : ": " + Words.clause(one.description())))
        .map(text -> Line.of(Label.FIX, Rank.MAJOR, text).withFigure(UNTESTED))
        .toList();
  }

  /** Tells the part of the scenario's method and timeline that did not happen. */
  private Optional<Line> notReached() {
    RunResult result = run.result();
    List<String> steps = new ArrayList<>();
    result.scenario().method().forEach(step -> steps.add(step.name()));
    result.recording().journal().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.STEP)
        .forEach(entry -> steps.remove(entry.name()));
    List<TimelineVerdict> timeline = result.findings().timeline();
    List<String> entries =
        timeline.stream()
            .filter(one -> one.finding().measured() == null)
            .map(TimelineVerdict::name)
            .toList();
    List<String> parts = new ArrayList<>();
    if (!steps.isEmpty()) {
      parts.add(
          steps.size() == 1
              ? "the step `%s`".formatted(steps.get(0))
              : "%d of %d steps".formatted(steps.size(), result.scenario().method().size()));
    }
    if (!entries.isEmpty()) {
      parts.add(
          entries.size() == 1
              ? "the timeline's `%s`".formatted(entries.get(0))
              : "%d of %d timeline entries".formatted(entries.size(), timeline.size()));
    }
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Line.of(
                Label.NOTE,
                Rank.CAVEAT,
                "Not reached in this run: %s.".formatted(String.join(", ", parts))));
  }
}
