package dev.cascade.models.machine;

import java.util.Locale;

/** The state of a systemd unit; its transitions are in {@code models.systemd}. */
public enum UnitState {
  /** It does not run, and nothing is wrong. */
  INACTIVE,
  /** Waiting for its dependencies or running its ExecStartPre= steps. */
  ACTIVATING,
  /** Its main process runs. */
  ACTIVE,
  /** A stop was requested, but the main process still runs. */
  DEACTIVATING,
  /** It has ended, and is started again when its RestartSec is over. */
  AUTO_RESTART,
  /** The unit failed, and stays in this state until it is started or reset. */
  FAILED;

  /** Returns the label used in metrics and events. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
