package dev.cascade.study.story;

import dev.cascade.engine.story.StoryPlan.Mode;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.text.Masking;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One fault at one step of a story. */
public final class Point {
  private final int number;
  private final Mode mode;
  private final Draft draft;
  private final boolean looksAhead;
  private final boolean isBesideChange;

  /** The faults. */
  public enum Kind {
    KILL("kill before", "kill before"),
    /** An idle system may do what follows, such as the periodic commit of an offset. */
    KILL_AFTER("kill after", "kill after"),
    POWER_CUT("power cut before", "power cut before"),
    POWER_CUT_AFTER("power cut after", "power cut after"),
    SIGTERM("SIGTERM before", "SIGTERM before"),
    SIGTERM_AFTER("SIGTERM after", "SIGTERM after"),
    LOST_REQUEST("lost request", "loss of"),
    LOST_REPLY("lost reply", "loss of the reply to"),
    DELAY("delay", "delay of"),
    DELAYED_REPLY("delayed reply", "delay of the reply to"),
    OUTAGE("outage", "outage from"),
    HTTP_503("503", "503 in place of"),
    HOLD("hold", "hold at");

    /** Its name on a page. */
    final String title;

    /** The words before the name of a step. */
    final String words;

    Kind(String title, String words) {
      this.title = title;
      this.words = words;
    }

    /** Whether its program stops right before the step. */
    boolean preventsStep() {
      return this == KILL || this == POWER_CUT;
    }

    /** Whether it ends at a time of its own. */
    boolean lasts() {
      return this == DELAY || this == DELAYED_REPLY || this == HOLD || this == OUTAGE;
    }

    boolean isKillOrLoss() {
      return preventsStep()
          || this == KILL_AFTER
          || this == POWER_CUT_AFTER
          || this == LOST_REQUEST
          || this == LOST_REPLY;
    }
  }

  /**
   * What a point does, and when. Points with equal ones are the same.
   *
   * @param action a {@link Fault} or a {@link Restart}
   * @param before the effect right before which it begins; null if it begins between two turns
   */
  record Trigger(Record action, long timeNanos, @Nullable SeenEffect before) {
    static Trigger before(SeenEffect effect, Fault fault) {
      return new Trigger((Record) fault, effect.timeNanos(), effect);
    }

    /** As a step of a scenario. */
    String yaml() {
      Map<String, @Nullable Object> keys = new LinkedHashMap<>();
      keys.put("at", Duration.ofNanos(timeNanos));
      if (before != null) {
        keys.put("afterEffects", before.effectsBefore((Fault) action));
      }
      RecordWriter.record(action).entries().forEach((key, field) -> keys.put(key, field.value()));
      return YamlWriter.line(RecordWriter.mapping(keys));
    }

    /** Whether it comes after an effect of its run. */
    boolean follows(SeenEffect other) {
      return before == null
          ? other.timeNanos() < timeNanos
          : SeenEffect.ORDER.compare(other, before) < 0;
    }
  }

  /** A host's stop signal and new start, by the action of its model. */
  public record Restart(String action, Target target) {
    static Restart of(String host) {
      return new Restart("rolling-restart", Target.of(host));
    }
  }

  /**
   * A point before it has its place.
   *
   * @param write the effect of its step that gives it its name
   */
  record Draft(
      StoryRow step,
      SeenEffect write,
      Kind kind,
      String name,
      String lastingName,
      Trigger trigger) {}

  Point(int number, Mode mode, Draft draft, boolean looksAhead, boolean isBesideChange) {
    this.number = number;
    this.mode = mode;
    this.draft = draft;
    this.looksAhead = looksAhead;
    this.isBesideChange = isBesideChange;
  }

  /** Returns the numbers of some, as in 2,5-9. */
  static String rangesOf(List<Point> points) {
    BitSet numbers = new BitSet();
    points.forEach(one -> numbers.set(one.number));
    return numbers.stream()
        .filter(number -> !numbers.get(number - 1))
        .mapToObj(
            first ->
                first + (numbers.get(first + 1) ? "-" + (numbers.nextClearBit(first) - 1) : ""))
        .collect(Collectors.joining(","));
  }

  /** Its place in the order in which a story's points are tried, from 1. */
  public int number() {
    return number;
  }

  /** Unique in its story. */
  public String name() {
    return draft.name;
  }

  /** One that outlasts changes of lines and times, as {@code kill before COMMIT #2}. */
  public String lastingName() {
    return draft.lastingName;
  }

  /** Whether a text is its lasting name, also as a failure shows that. */
  boolean isNamed(String text) {
    return lastingName().equals(text) || Masking.shown(lastingName()).equals(text);
  }

  Mode mode() {
    return mode;
  }

  Kind kind() {
    return draft.kind;
  }

  StoryRow step() {
    return draft.step;
  }

  SeenEffect write() {
    return draft.write;
  }

  Trigger trigger() {
    return draft.trigger;
  }

  /** Whether the short story has it. */
  boolean isInShortStory() {
    return isBesideChange || looksAhead || kind() == Kind.HOLD;
  }

  /** Whether it is one of those that find out how long the others must settle. */
  boolean looksAhead() {
    return looksAhead;
  }
}
