package dev.cascade.study.audit.result;

/** A weakness that a linter reads from a manifest, without any run. */
public enum Lint {
  PRE_STOP("no preStop"),
  /** No probe asks the program; a sidecar may have one of its own. */
  READINESS("no app readiness probe"),
  SINGLE_REPLICA("single replica");

  public final String words;

  Lint(String words) {
    this.words = words;
  }
}
