package dev.cascade.study.story;

import dev.cascade.engine.story.RunningStory;
import dev.cascade.node.HostInfo;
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
 */
public record StoryTerms(
    List<String> programs,
    List<Point.Kind> kinds,
    String only,
    boolean firstStart,
    Duration delay,
    Duration hold,
    Duration outage,
    Duration lookAhead) {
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
