package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One labelled line of an answer. Programs read its label and rank; its words may change.
 *
 * @param at when it began; null if it has no time, or its text says so
 * @param text a clause, or whole sentences in a note; names may stand in backticks
 * @param figure a count, a change, or the strength of the evidence; may be empty
 * @param episodes indexes of the episodes that make up its incident, the worst first; empty if it
 *     is about the whole run
 * @param number the place of a fact in the order of time, from 1; 0 for other lines
 * @param causes the numbers of the facts that led to it
 * @param fedLater whether those explain only its later part
 * @param branch only in answers of 0.5: whether it does not follow from the line before it,
 *     although both have one label
 */
public record Line(
    Label label,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Duration at,
    String text,
    String figure,
    Rank rank,
    List<Integer> episodes,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean branch,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int number,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> causes,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean fedLater) {

  /** Stands for the trigger among the causes of a line on a screen. */
  public static final int TRIGGER = 0;

  public Line {
    episodes = List.copyOf(episodes);
    causes = List.copyOf(causes);
  }

  /** The subject of a line. */
  public enum Label {
    /** At least a tenth of a load's requests fail, or all of them hang. */
    OUTAGE,
    /** Fewer requests fail. */
    ERRORS,
    SLOW,
    BACKLOG,
    /** Messages are lost, or become dead letters. */
    LOST,
    VIOLATED,
    TRIGGER,
    CHAIN,
    /** The facts of a cycle, and the line that lists them. */
    LOOP,
    SPREAD,
    /** A further change, from which no link leads to the harm. */
    ALSO,
    /** The result of a run in which a link was cut. */
    TESTED,
    END,
    FIX,
    NOTE;

    private static final double OUTAGE_SHARE = 0.1;

    /** The label for a share of failed requests, 0 to 1. */
    public static Label ofFailures(double share) {
      return share < OUTAGE_SHARE ? ERRORS : OUTAGE;
    }

    /** Whether it states the harm, with which an incident begins. */
    public boolean isHarm() {
      return compareTo(TRIGGER) < 0;
    }
  }

  /** The order in which lines get room on a screen. */
  public enum Rank {
    /** Harm, trigger, loop and the best fix. */
    ESSENTIAL,
    /** A reason not to take the other lines at face value. */
    CAVEAT,
    MAJOR,
    MINOR
  }

  /** Returns a line about the whole run, without a time or a figure. */
  public static Line of(Label label, Rank rank, String text) {
    return new Line(label, null, text, "", rank, List.of(), false, 0, List.of(), false);
  }

  /** Returns the lines to show beside sentences: all but those that only repeat one. */
  public static List<Line> besides(List<String> sentences, List<Line> lines) {
    return lines.stream().filter(line -> !sentences.contains(line.text)).toList();
  }

  /** Its text, followed by the numbers of its causes. */
  public String textWithCauses() {
    return causes.isEmpty()
        ? text
        : text
            + (fedLater ? "; later ←" : " ←")
            + String.join(
                ",", causes.stream().map(one -> one == TRIGGER ? "trigger" : "" + one).toList());
  }

  public Line withTime(Duration time) {
    return new Line(label, time, text, figure, rank, episodes, branch, number, causes, fedLater);
  }

  public Line withFigure(String other) {
    return new Line(label, at, text, other, rank, episodes, branch, number, causes, fedLater);
  }

  public Line withEpisodes(List<Integer> indexes) {
    return new Line(label, at, text, figure, rank, indexes, branch, number, causes, fedLater);
  }

  public Line numbered(int own, List<Integer> ofCauses, boolean isFedLater) {
    return new Line(label, at, text, figure, rank, episodes, false, own, ofCauses, isFedLater);
  }

  /** Whether it stands under the label of the line before it. */
  public boolean continues(Line previous) {
    return !branch && number == 0 && previous.number == 0 && sharesLabelWith(previous);
  }

  /** Whether another line has the same label and incident. */
  public boolean sharesLabelWith(Line other) {
    return label == other.label && episodes.equals(other.episodes);
  }
}
