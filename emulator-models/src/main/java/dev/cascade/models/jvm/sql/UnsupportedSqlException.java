package dev.cascade.models.jvm.sql;

/** Fails the run. An application could swallow a SQL error, and the verdict would be false. */
public final class UnsupportedSqlException extends RuntimeException {
  private static final long serialVersionUID = 1;

  UnsupportedSqlException(String reason) {
    super(reason);
  }
}
