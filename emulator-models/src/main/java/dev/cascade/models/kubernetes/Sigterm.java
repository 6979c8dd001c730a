package dev.cascade.models.kubernetes;

/** A program's reaction to SIGTERM. */
public enum Sigterm {
  /** Exits at once, aborting open requests; the signal's default action. */
  EXIT,
  /** Refuses new connections, finishes open requests, then exits. */
  FINISH,
  /** Keeps serving until killed, like uWSGI, which treats the signal as a reload. */
  IGNORE
}
