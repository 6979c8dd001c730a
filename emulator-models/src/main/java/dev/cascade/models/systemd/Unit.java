package dev.cascade.models.systemd;

import dev.cascade.models.machine.UnitState;
import dev.cascade.node.Cause;

/** A unit that is loaded: its state, and what is known of its processes. */
final class Unit {
  final UnitFile file;
  final Starts starts;
  UnitState state = UnitState.INACTIVE;

  /** Index of the running ExecStartPre= step; the step count once all are done. */
  int step;

  /** Unique number of the current start, used to ignore stale exits and timers. */
  long life;

  /** The cause of its last exit, until it runs again. A start by its socket follows from that. */
  Cause endedBy = Cause.NONE;

  /** The {@code life} whose process was missing at the last poll; 0 if none. */
  long missed;

  /** Whether the unit is waiting for its dependencies. */
  boolean waits;

  /** Whether a start is queued behind the current stop. */
  boolean startsAgain;

  /** A connection waits at its socket. */
  boolean awaited;

  Unit(UnitFile file) {
    this.file = file;
    this.starts = new Starts(file.limit());
  }

  boolean is(UnitState other) {
    return state == other;
  }

  /** Whether the unit is active, activating or waiting to restart. */
  boolean isUp() {
    return state == UnitState.ACTIVE
        || state == UnitState.ACTIVATING
        || state == UnitState.AUTO_RESTART;
  }

  /** The name of the process that runs now, or would. */
  String process() {
    return state == UnitState.ACTIVATING && step < file.before().size()
        ? file.process() + "-" + file.before().get(step).name()
        : file.process();
  }
}
