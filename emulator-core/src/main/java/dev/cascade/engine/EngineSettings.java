package dev.cascade.engine;

import dev.cascade.engine.census.CensusPlan;
import dev.cascade.engine.check.Scrutiny;
import dev.cascade.network.NetworkPlan;
import dev.cascade.schedule.Schedule;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/**
 * How to run an emulation.
 *
 * @param seed from which every random number is derived
 * @param shards threads that share the hosts; the result does not depend on it
 * @param network the links between the hosts
 * @param checked whether every message between hosts is serialized and read back; its bytes are
 *     then hashed into {@link Engine#wireHistories}
 * @param clock virtual or real time
 * @param schedule chooses the order of concurrent messages; if null, the seed decides and choices
 *     are not tracked
 * @param scrutiny its invariants, and whether values are copied
 * @param census how causes and effects are counted
 */
@RecordBuilder
public record EngineSettings(
    long seed,
    int shards,
    NetworkPlan network,
    boolean checked,
    Clock clock,
    @Nullable Schedule schedule,
    Scrutiny scrutiny,
    CensusPlan census) {
  /** The time source of a run. */
  public enum Clock {
    /** Time jumps from event to event; the history is a function of scenario and seed. */
    VIRTUAL,
    /** Time follows the wall clock; the machine decides the order of concurrent events. */
    REAL
  }

  public EngineSettings {
    if (shards < 1) {
      throw new IllegalArgumentException("There must be at least one shard, not " + shards + ".");
    }
    if (schedule != null && shards > 1) {
      throw new IllegalArgumentException(
          "A schedule (%s) requires one shard, not %d: it orders all messages in flight."
              .formatted(schedule, shards));
    }
    if (schedule != null && clock == Clock.REAL) {
      throw new IllegalArgumentException(
          "A schedule (%s) chooses the order of messages, which in real time the machine decides."
              .formatted(schedule));
    }
  }

  /** Returns a copy that runs by the wall clock. */
  public EngineSettings realTime() {
    return EngineSettingsCopy.of(this).clock(Clock.REAL).build();
  }

  /** Returns a copy with the given schedule. */
  public EngineSettings schedule(@Nullable Schedule newSchedule) {
    return EngineSettingsCopy.of(this).schedule(newSchedule).build();
  }
}
