package dev.cascade.models.systemd;

/**
 * Which write to a broken standard output kills a Go program that does not handle SIGPIPE; it
 * depends on the Go that built it.
 */
public enum FatalWrite {
  /** Go before 1.6. */
  TENTH,
  /** Go 1.6 and later. */
  FIRST;

  /** Returns the equivalent unit file setting. */
  public UnitFile.Language language() {
    return this == TENTH ? UnitFile.Language.GO_BEFORE_1_6 : UnitFile.Language.GO_SINCE_1_6;
  }
}
