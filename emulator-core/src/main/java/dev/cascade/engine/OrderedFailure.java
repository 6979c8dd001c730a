package dev.cascade.engine;

import dev.cascade.time.Moment;
import org.jspecify.annotations.Nullable;

/**
 * A failure and its place in the order of events.
 *
 * @param failure the failure
 * @param at its position in the order of events
 * @param misplaced whether only the layout is at fault: the latency between two hosts is below that
 *     between their shards, because one host was added later or does not exist
 */
public record OrderedFailure(RunFailure failure, Moment at, boolean misplaced) {

  /** Returns the earlier of two failures in event order; host names break ties, as at boot. */
  public static @Nullable OrderedFailure first(
      @Nullable OrderedFailure one, @Nullable OrderedFailure other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    int order = other.at.compareTo(one.at);
    boolean isEarlier = order != 0 ? order < 0 : other.host().compareTo(one.host()) < 0;
    return isEarlier ? other : one;
  }

  private String host() {
    int slash = failure.actor().indexOf('/');
    return slash < 0 ? failure.actor() : failure.actor().substring(0, slash);
  }
}
