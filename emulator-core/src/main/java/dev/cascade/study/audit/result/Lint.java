package dev.cascade.study.audit.result;

/** A weakness that a linter reads from a manifest, without any run. */
public enum Lint {
  PRE_STOP("no preStop"),
  READINESS("no readiness probe"),
  SINGLE_REPLICA("single replica");

  public final String words;

  Lint(String words) {
    this.words = words;
  }
}
