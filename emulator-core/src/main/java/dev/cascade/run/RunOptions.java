package dev.cascade.run;

import dev.cascade.engine.EngineSettings.Clock;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a scenario is run. In virtual time what happens in the run does not depend on it, but where
 * it ends may.
 *
 * @param shards threads that share the hosts
 * @param checked whether every message across hosts passes through its serialized form
 * @param pace how fast virtual time may pass
 * @param timeLimit wall-clock time after which the run is aborted; null for no limit
 * @param failFast whether the run ends with the first property that deviates from what was expected
 * @param clock virtual time, or the wall clock with concurrency decided by the machine
 * @param shardsMax maximum number of shards that the run may switch to if that is faster
 */
@RecordBuilder
public record RunOptions(
    int shards,
    boolean checked,
    Pace pace,
    @Nullable Duration timeLimit,
    boolean failFast,
    Clock clock,
    int shardsMax) {
  /** One shard, as fast as it goes, to the end. */
  public static final RunOptions DEFAULT = new RunOptions(1, false, Pace.MAX, null, false);

  public RunOptions {
    if (shards < 1) {
      throw new IllegalArgumentException("There must be at least one shard, not " + shards + ".");
    }
    shardsMax = Math.max(shards, shardsMax);
    if (timeLimit != null && (timeLimit.isNegative() || timeLimit.isZero())) {
      throw new IllegalArgumentException("The time limit (" + timeLimit + ") must be positive.");
    }
    if (clock == Clock.REAL && !pace.isMax() && pace.factor() != 1) {
      throw new IllegalArgumentException(
          "A run in real time follows the wall clock and cannot have another speed (%s). Maybe run it in virtual time at that speed?"
              .formatted(pace));
    }
  }

  /** Creates options for a run in virtual time. */
  public RunOptions(
      int shards, boolean checked, Pace pace, @Nullable Duration timeLimit, boolean failFast) {
    this(shards, checked, pace, timeLimit, failFast, Clock.VIRTUAL, shards);
  }

  /** The same with another number of shards. */
  public RunOptions shards(int newShards) {
    return RunOptionsCopy.of(this).shards(newShards).shardsMax(newShards).build();
  }

  /** The same, with as many shards as the machine has cores where that is faster, else with one. */
  public RunOptions fittingShards() {
    int cores = Runtime.getRuntime().availableProcessors();
    return RunOptionsCopy.of(this).shards(1).shardsMax(cores).build();
  }

  /** The same with every message across hosts passing through its serialized form, or not. */
  public RunOptions checked(boolean newChecked) {
    return RunOptionsCopy.of(this).checked(newChecked).build();
  }

  /** The same at another pace. */
  public RunOptions pace(Pace newPace) {
    return RunOptionsCopy.of(this).pace(newPace).build();
  }

  /** The same with another limit on the wall clock. */
  public RunOptions timeLimit(@Nullable Duration newTimeLimit) {
    return RunOptionsCopy.of(this).timeLimit(newTimeLimit).build();
  }

  /** The same, ending with the first deviation, or not. */
  public RunOptions failFast(boolean newFailFast) {
    return RunOptionsCopy.of(this).failFast(newFailFast).build();
  }

  /**
   * Returns a copy that runs in real time with one shard per core; call {@link #shards(int)}
   * afterwards for another number. The machine decides the order of concurrent events, so such a
   * run cannot be repeated exactly.
   */
  public RunOptions realTime() {
    int cores = Runtime.getRuntime().availableProcessors();
    return RunOptionsCopy.of(this).shards(cores).clock(Clock.REAL).shardsMax(cores).build();
  }

  /** Whether it runs by the wall clock. */
  public boolean isRealTime() {
    return clock == Clock.REAL;
  }
}
