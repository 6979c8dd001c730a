package dev.cascade.cli.option;

/** The kind of report page that a run gets. */
public enum PageKind {
  NONE,
  PLAIN,
  /** Explains each violation if repeating the run takes a few seconds at most. */
  FITTING,
  /** Explains each violation by repeating the run. */
  EXPLAINED
}
