package dev.cascade.engine.story;

import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The way in which one run tells a story. It is an argument of the story's program, so that a saved
 * run is a scenario like any other.
 *
 * @param isOfFirstStart whether the programs' start is an attempt, which settles before the method
 * @param rest the least time of each full settling; in an idle run, its length
 * @param faultTime the time of the run's fault; zero without one
 * @param restAfterFault the least time of the settling that follows the fault
 * @param ahead is added to that settling, or to each one of a run without a fault
 */
public record StoryPlan(
    Mode mode,
    List<Extra> extras,
    boolean isOfFirstStart,
    Duration rest,
    Duration faultTime,
    Duration restAfterFault,
    Duration ahead,
    Repeats repeats) {
  /** The kinds of run. */
  public enum Mode {
    /** The method is left out. */
    IDLE,
    AS_WRITTEN,
    /** Of two attempts at once, the second leads. */
    SWAPPED,
    /** It begins later, and its ids skip some values. That shows which values of a state vary. */
    VARIED
  }

  /** The work of a run beside the story's own code. */
  public enum Extra {
    /** It reads the stores before the first attempt, and after each settling. */
    READS_STATES,
    /** It makes a failed attempt again. */
    RESENDS,
    /** It sends a request after the check, and reads the stores once more. */
    SENDS_LATER,
    /** It leaves out the first reading, which a run with the same history until then has made. */
    KNOWS_START
  }

  /** A run without a fault, which settles as the story asks. */
  public static StoryPlan of(Mode mode, boolean isOfFirstStart) {
    return new StoryPlan(
        mode,
        List.of(),
        isOfFirstStart,
        RunningStory.REST,
        Duration.ZERO,
        Duration.ZERO,
        Duration.ZERO,
        Repeats.NONE);
  }

  public boolean has(Extra extra) {
    return extras.contains(extra);
  }

  public StoryPlan with(Extra extra, boolean isOn) {
    List<Extra> all =
        Stream.of(Extra.values()).filter(one -> one == extra ? isOn : has(one)).toList();
    return new StoryPlan(
        mode, all, isOfFirstStart, rest, faultTime, restAfterFault, ahead, repeats);
  }

  public StoryPlan resting(Duration time) {
    return new StoryPlan(
        mode, extras, isOfFirstStart, time, faultTime, restAfterFault, ahead, repeats);
  }

  public StoryPlan withFault(Duration time, Duration restAfter) {
    return new StoryPlan(mode, extras, isOfFirstStart, rest, time, restAfter, ahead, repeats);
  }

  public StoryPlan lookingAhead(Duration time) {
    return new StoryPlan(
        mode, extras, isOfFirstStart, rest, faultTime, restAfterFault, time, repeats);
  }

  public StoryPlan repeating(Repeats order) {
    return new StoryPlan(
        mode, extras, isOfFirstStart, rest, faultTime, restAfterFault, ahead, order);
  }

  /** Returns the text that {@link #parse} reads. */
  public String text() {
    return "%s %s %s%s"
        .formatted(
            mode + extras.stream().map(one -> "+" + one).collect(Collectors.joining()),
            isOfFirstStart,
            String.join(
                " ",
                List.of(rest, faultTime, restAfterFault, ahead).stream()
                    .map(DurationText::format)
                    .toList()),
            repeats.text());
  }

  /** Takes a whole text, or a mode alone. */
  public static StoryPlan parse(String text) {
    String[] words = text.split(" ", -1);
    String[] names = words[0].split("\\+", -1);
    Mode mode = Mode.valueOf(names[0]);
    return words.length == 1
        ? of(mode, false)
        : new StoryPlan(
            mode,
            Stream.of(names).skip(1).map(Extra::valueOf).toList(),
            Boolean.parseBoolean(words[1]),
            DurationText.parse(words[2]),
            DurationText.parse(words[3]),
            DurationText.parse(words[4]),
            DurationText.parse(words[5]),
            Repeats.parse(List.of(words).subList(6, words.length)));
  }
}
