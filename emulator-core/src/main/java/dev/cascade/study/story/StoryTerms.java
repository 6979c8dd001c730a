package dev.cascade.study.story;

import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.engine.story.StoryPlan.Extra;
import dev.cascade.node.HostInfo;
import dev.cascade.random.DurationText;
import dev.cascade.study.story.Point.Kind;
import dev.cascade.study.story.state.Approvals;
import java.time.Duration;
import java.util.List;

/**
 * The choices of a story's author.
 *
 * @param programs the names of entries or hosts
 * @param only the lasting name of the one point to try; empty for all
 * @param firstStart whether the first start of those programs is an attempt
 * @param delay the longest delay of a message
 * @param hold the longest time for which one of two attempts is held
 * @param outage the time for which a peer is away
 * @param lookAhead the time after a settling in which late work is looked for
 * @param endStates whether they are compared
 * @param isRepeatable whether a failed attempt is made again
 */
public record StoryTerms(
    List<String> programs,
    List<Point.Kind> kinds,
    String only,
    boolean firstStart,
    Duration delay,
    Duration hold,
    Duration outage,
    Duration lookAhead,
    boolean endStates,
    boolean isRepeatable,
    Approvals approvals) {
  // The defaults of its times
  public static final String DELAY = "65s";
  public static final String HOLD = "2s";
  public static final String OUTAGE = "45s";
  public static final String LOOK_AHEAD = "5m";

  /** An attempt that waits for the end of its fault must still end in time. */
  private static final Duration FAULT_MAX = RunningStory.PATIENCE.minusMinutes(1);

  /**
   * Returns the points that a fault gives, by a name such as {@code lost-reply}.
   *
   * @throws IllegalArgumentException if there is no such fault
   */
  public static List<Kind> kindsOf(String fault) {
    return switch (fault) {
      case "kill" -> List.of(Kind.KILL, Kind.KILL_AFTER);
      case "power-cut" -> List.of(Kind.POWER_CUT, Kind.POWER_CUT_AFTER);
      case "lost-request" -> List.of(Kind.LOST_REQUEST);
      case "lost-reply" -> List.of(Kind.LOST_REPLY);
      case "delay" -> List.of(Kind.DELAY, Kind.DELAYED_REPLY);
      case "outage" -> List.of(Kind.OUTAGE);
      case "http-503" -> List.of(Kind.HTTP_503);
      case "sigterm" -> List.of(Kind.SIGTERM, Kind.SIGTERM_AFTER);
      default ->
          throw new IllegalArgumentException(
              "There is no fault (%s). Maybe kill, lost-request, lost-reply, delay, outage, http-503, sigterm or power-cut?"
                  .formatted(fault));
    };
  }

  /** See {@link #time}. */
  public static Duration faultTime(String setting, String text) {
    return time(setting, text, FAULT_MAX);
  }

  /** See {@link #time}. It may be zero. */
  public static Duration lookAhead(String setting, String text) {
    return text.matches("0s?") ? Duration.ZERO : time(setting, text, Duration.ofHours(1));
  }

  /**
   * Reads a time.
   *
   * @param setting begins the message of an error
   * @throws IllegalArgumentException if it is none, or too long
   */
  public static Duration time(String setting, String text, Duration longest) {
    Duration time;
    try {
      time = DurationText.parse(text);
    } catch (IllegalArgumentException malformed) {
      time = Duration.ZERO;
    }
    if (!time.isPositive() || time.compareTo(longest) > 0) {
      throw new IllegalArgumentException(
          "%s (%s) must be a time such as 30s, up to %s."
              .formatted(setting, text, DurationText.format(longest)));
    }
    return time;
  }

  /** The plan of a run without a fault. */
  StoryPlan planOf(StoryPlan.Mode mode) {
    return StoryPlan.of(mode, firstStart && mode != StoryPlan.Mode.IDLE)
        .with(Extra.READS_STATES, endStates)
        .with(Extra.SENDS_LATER, endStates)
        .with(Extra.RESENDS, isRepeatable);
  }

  /** Whether the story wants no fault but its own. */
  boolean hasNoPoints(RunningStory story) {
    return kinds.isEmpty() && only.isEmpty() && !story.hasPair();
  }

  boolean names(HostInfo host) {
    return names(host.entry(), host.name());
  }

  boolean names(String entry, String host) {
    return programs.contains(entry) || programs.contains(host);
  }
}
