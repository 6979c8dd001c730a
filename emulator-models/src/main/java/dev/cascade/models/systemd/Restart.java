package dev.cascade.models.systemd;

/** A unit's restart policy: systemd's Restart=. */
public enum Restart {
  /** Never restarts. */
  NO,
  /** Restarts after an unclean exit; SIGPIPE counts as clean. */
  ON_FAILURE,
  /** Restarts after any exit except a requested stop. */
  ALWAYS;

  /** Whether the unit restarts after this exit. */
  boolean after(Exit exit) {
    return this == ALWAYS || (this == ON_FAILURE && !exit.isClean());
  }
}
