package dev.cascade.analysis.words;

import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.LineLayout;
import dev.cascade.run.result.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes a whole of those lines of an answer for which a screen has room. */
public record ScreenLines(Answer answer) {
  /** When a fact's line gets room among those of its incident, from 1; 0 if it has no place. */
  public int placeOf(Line line) {
    if (line.number() == 0 || line.episodes().isEmpty()) {
      return 0;
    }
    Episode episode = episodeOf(line);
    return episode.mechanism().get(told(episode).get(line.number() - 1)).place();
  }

  /** Whether a line adds further victims, candidates or repairs to the line before it. */
  public static boolean isFurther(Line line) {
    return line.rank() == Line.Rank.MAJOR
        && (line.label().isHarm()
            || line.label() == Label.TRIGGER
            || (line.label() == Label.END && line.text().startsWith(EndLines.BETWEEN)));
  }

  private Episode episodeOf(Line line) {
    return answer.episodes().get(line.episodes().getFirst());
  }

  private static List<Integer> told(Episode episode) {
    return MechanismLines.told(
        episode.mechanism(), step -> MechanismLines.isTrigger(step, episode));
  }

  /**
   * Returns them with arrows that lead from the trigger to the harm, and only to lines among them.
   * A heading or a loop without its facts is left out.
   */
  public List<Line> joined(List<Line> shown, int indent) {
    List<Line> lines = new ArrayList<>();
    for (Line line : shown) {
      if (line.label() == Label.FIX && line.figure().equals(AnswerLines.UNTESTED)) {
        lines.add(Line.of(Label.FIX, line.rank(), "try " + line.text()));
      } else if (line.episodes().isEmpty()) {
        lines.add(line);
      } else {
        List<Line> own =
            shown.stream().filter(one -> one.episodes().equals(line.episodes())).toList();
        new Part(episodeOf(line), own).joined(line, lines, indent).ifPresent(lines::add);
      }
    }
    return lines;
  }

  /** The shown lines of one incident. */
  private static final class Part {
    private final Episode episode;
    private final List<Fact> facts;
    private final List<Integer> told;
    private final List<Line> shown;

    Part(Episode episode, List<Line> shown) {
      this.episode = episode;
      this.facts = episode.mechanism();
      this.told = told(episode);
      this.shown = shown;
    }

    Optional<Line> joined(Line line, List<Line> above, int indent) {
      List<Line> numbered = shown.stream().filter(one -> one.number() > 0).toList();
      if (line.number() > 0) {
        return Optional.of(ofFact(line, indent));
      } else if (line.label() == Label.TRIGGER && line.figure().equals(TriggerLines.RECORDED)) {
        return Optional.of(shorter(line, indent)); // the arrows say the same
      } else if (line.label() == Label.CHAIN) {
        boolean isKnown =
            above.reversed().stream()
                .filter(one -> one.label() == Label.CHAIN)
                .limit(1)
                .anyMatch(one -> one.figure().equals(line.figure()));
        return numbered.isEmpty() || isKnown ? Optional.empty() : Optional.of(line);
      } else if (line.label() == Label.LOOP) {
        List<String> members =
            numbered.stream()
                .filter(one -> one.label() == Label.LOOP)
                .map(one -> String.valueOf(one.number()))
                .toList();
        return Optional.of(
                Line.of(Label.LOOP, line.rank(), MechanismLines.loopOf(members))
                    .withFigure(line.figure())
                    .withEpisodes(line.episodes()))
            .filter(_ -> members.size() > 1);
      }
      return Optional.of(line.equals(wholeHarm()) && isOfUsers(line) ? ofHarm(line) : line);
    }

    /** The arrows are those of all failures, and need not hold for a total outage among them. */
    private Line wholeHarm() {
      return shown.stream()
          .limit(2)
          .filter(line -> line.label().isHarm() && line.text().startsWith(HarmLines.IN_ALL))
          .findFirst()
          .orElse(shown.getFirst());
    }

    private boolean isOfUsers(Line line) {
      return line.label().isHarm() && line.label() != Label.VIOLATED && !episode.loads().isEmpty();
    }

    /** The figure of something new is not worth a row of its own. */
    private Line ofFact(Line line, int indent) {
      int index = told.get(line.number() - 1);
      Fact fact = facts.get(index);
      List<Integer> causes = new ArrayList<>(numbersOf(fact.causes()));
      causes.remove(Integer.valueOf(line.number()));
      Line whole = line.numbered(line.number(), causes, fact.isFedLater(facts, this::isShown));
      Reading reading = fact.reading();
      Reading.Baseline usual = reading == null ? null : reading.baseline();
      boolean isNew = usual == null || usual.value() == 0;
      return isNew ? shorter(whole, indent) : whole;
    }

    private static Line shorter(Line line, int indent) {
      Line bare = line.withFigure("");
      return rows(bare, indent) < rows(line, indent) ? bare : line;
    }

    private static int rows(Line line, int indent) {
      return LineLayout.UNICODE.rows(List.of(line), indent).size();
    }

    /** The users' failed calls are the harm, so its line gets their arrows. */
    private Line ofHarm(Line line) {
      List<Fact.Cause> causes = new ArrayList<>();
      for (int index = 0; index < facts.size(); index++) {
        Fact fact = facts.get(index);
        if (fact.harms() && episode.loads().contains(fact.node())) {
          causes.addAll(
              isShown(index) && fact.causes().isEmpty()
                  ? List.of(new Fact.Cause(index, Fact.Evidence.MESSAGE))
                  : fact.causes());
        }
      }
      return line.numbered(0, numbersOf(causes), false);
    }

    private List<Integer> numbersOf(List<Fact.Cause> causes) {
      return Fact.nearest(causes, facts, this::isShown).stream()
          .map(cause -> told.indexOf(cause.fact()) + 1)
          .distinct()
          .sorted()
          .toList();
    }

    /** A trigger has no number, but a line that begins with its name. */
    private boolean isShown(int index) {
      int number = told.indexOf(index) + 1;
      String start = "`" + facts.get(index).name() + "`";
      return shown.stream()
          .anyMatch(
              line ->
                  number == Line.TRIGGER
                      ? line.label() == Label.TRIGGER && line.text().startsWith(start)
                      : line.number() == number);
    }
  }
}
