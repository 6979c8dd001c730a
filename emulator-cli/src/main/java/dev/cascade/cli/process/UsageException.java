package dev.cascade.cli.process;

/** A usage error; exit code 2. */
public final class UsageException extends RuntimeException {
  public UsageException(String message) {
    super(message);
  }
}
