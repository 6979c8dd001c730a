package dev.cascade.port;

/** The limits of a port; docs/reference/test-kit/real-clients.md states them. */
final class Limits {
  /** Open connections; a further one gets 503. */
  static final int CONNECTIONS = 10_000;

  /** Bytes of the request line, Netty's default; a longer one gets 414. */
  static final int LINE_BYTES = 4096;

  /** Bytes of all headers, as in Node.js; more get 431. */
  static final int HEADER_BYTES = 16 * 1024;

  /** Bytes of a body; a longer request gets 413, and a longer forwarded response 502. */
  static final int BODY_BYTES = 10 * 1024 * 1024;

  /** Requests that wait behind the open one of their connection; a further one gets 429. */
  static final int PIPELINED = 32;

  /** Bytes of the longest body that a test can read. */
  static final int KEPT_BODY_BYTES = 64 * 1024;

  /** Bytes of all headers and bodies that a test can read; later attempts keep only hashes. */
  static final long KEPT_BYTES = 64 * 1024 * 1024;

  /**
   * Bytes of the requests that the real server has yet to answer, each counted with the most
   * headers; a further one gets 503.
   */
  static final long FORWARDED_BYTES = 256 * 1024 * 1024;

  /** Silence of a real server that ends in 504: the default of nginx's proxy_read_timeout. */
  static final int SERVER_SILENCE_SECONDS = 60;

  /** Bytes that wait in one direction of a TCP connection; the port then stops reading. */
  static final int TUNNEL_BYTES = 1024 * 1024;

  private Limits() {}
}
