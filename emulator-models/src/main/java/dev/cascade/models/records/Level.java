package dev.cascade.models.records;

/** Severity of a log line, named as in SLF4J. */
public enum Level {
  TRACE,
  DEBUG,
  INFO,
  WARN,
  ERROR
}
