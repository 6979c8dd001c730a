package dev.cascade.engine;

import dev.cascade.time.Moment;
import org.jspecify.annotations.Nullable;

/**
 * A failure and its place in the order of events.
 *
 * @param failure what went wrong
 * @param at where in the order of events
 * @param misplaced whether nothing is wrong but the layout: two hosts are nearer to each other than
 *     their shards, as one came later or is not there
 */
record OrderedFailure(RunFailure failure, Moment at, boolean misplaced) {

  /** Of two failures the first in the order of events; at boot, of host names. */
  static @Nullable OrderedFailure first(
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
