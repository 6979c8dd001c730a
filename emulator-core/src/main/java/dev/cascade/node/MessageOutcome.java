package dev.cascade.node;

/** What a server's message says of the request that it answers. */
public enum MessageOutcome {
  /** It is a request, a push, or an interim reply. */
  NONE,
  /** It is a reply in which the decoder sees no error. */
  OK,
  /** It is an error. That does not prove that the request had no effect. */
  REFUSED
}
