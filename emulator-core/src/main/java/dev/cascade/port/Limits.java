package dev.cascade.port;

/** The limits of a port; docs/testing.md states them. */
final class Limits {
  /** Open connections; a further one gets 503. */
  static final int CONNECTIONS = 10_000;

  /** Bytes of the request line, Netty's default; a longer one gets 414. */
  static final int LINE_BYTES = 4096;

  /** Bytes of all headers, as in Node.js; more get 431. */
  static final int HEADER_BYTES = 16 * 1024;

  /** Bytes of a body, which is read and dropped; more get 413. */
  static final long BODY_BYTES = 10 * 1024 * 1024;

  /** Requests that wait behind the open one of their connection; a further one gets 429. */
  static final int PIPELINED = 32;

  private Limits() {}
}
