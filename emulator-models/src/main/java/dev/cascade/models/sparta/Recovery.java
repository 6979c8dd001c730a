package dev.cascade.models.sparta;

import dev.cascade.node.Cost;
import java.time.Duration;
import java.util.Optional;

/** A handler's reaction when a client has a newer version than the instance. */
public enum Recovery {
  /** Replies with the older version and lets the client decide. */
  NONE,
  /** Polls without pause until the instance catches up, logging a line each time. */
  TIGHT_LOOP,
  /** Retries a few times, one second apart, logging a line each time. */
  RETRY;

  /** Number of loop iterations emulated as one step, to make runs cheaper. */
  static final int TURNS_AT_ONCE = 500;

  /** CPU time per iteration, or 5,000 iterations a second on a dedicated core: a guess. */
  private static final Duration TURN = Duration.ofNanos(200_000);

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
  private static final int RETRIES = 5;

  /** Returns the cost of the next retry; empty if the handler gives up. */
  Optional<Cost> next(int turn) {
    return switch (this) {
      case NONE -> Optional.empty();
      case TIGHT_LOOP -> Optional.of(Cost.work(TURN.multipliedBy(TURNS_AT_ONCE)));
      case RETRY -> turn < RETRIES ? Optional.of(Cost.of(TURN, RETRY_AFTER)) : Optional.empty();
    };
  }

  /** Returns the number of log lines per emulated retry. */
  int lines() {
    return switch (this) {
      case NONE -> 0;
      case TIGHT_LOOP -> TURNS_AT_ONCE;
      case RETRY -> 1;
    };
  }
}
