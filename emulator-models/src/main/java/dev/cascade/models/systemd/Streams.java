package dev.cascade.models.systemd;

/**
 * Policy for which journald exits the standard output streams survive. The service manager can hold
 * them for the next journald, in the file descriptor store of its unit.
 */
public enum Streams {
  /**
   * No restart keeps them: systemd before 219, and RHEL 7's patched 219 (systemd-rhel7, pull
   * request 49).
   */
  LOST_ON_RESTART,
  /**
   * Streams survive {@code systemctl restart}; a stop and a start, or a crash, lose them: systemd
   * 219 to 232 (systemd issue 4408). CoreOS had 225 and 229 in 2016.
   */
  KEPT_ON_RESTART,
  /** A crash keeps them as well, a stop and a start does not: systemd 233 and later. */
  KEPT_ON_CRASH;

  /** Why journald ends. */
  enum End {
    /** A stop command; starting again takes a separate command. */
    STOP,
    /** A restart command. */
    RESTART,
    /** An unrequested exit. */
    CRASH
  }

  /** Whether the streams survive this kind of exit. */
  boolean survive(End end) {
    return switch (this) {
      case LOST_ON_RESTART -> false;
      case KEPT_ON_RESTART -> end == End.RESTART;
      case KEPT_ON_CRASH -> end != End.STOP;
    };
  }
}
