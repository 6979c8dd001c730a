package dev.cascade.cli.live;

/** A request that the live server rejects; the message gives the reason. */
final class RefusedException extends RuntimeException {
  private final int status;

  /**
   * A refusal.
   *
   * @param status the HTTP status code
   */
  RefusedException(int status, String message) {
    super(message);
    this.status = status;
  }

  int status() {
    return status;
  }
}
