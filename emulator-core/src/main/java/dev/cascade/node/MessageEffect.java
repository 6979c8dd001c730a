package dev.cascade.node;

/** What a client's message does to the data of its server. */
public enum MessageEffect {
  /** It touches no data: a login, a ping, BEGIN, a setting of the session, or any reply. */
  NONE,
  READS,
  /** A change or an unknown statement in a transaction; it lasts only if a later one commits. */
  STAGES,
  COMMITS,
  ABORTS,
  /** A change that lasts by itself. */
  CHANGES,
  /** It counts as a change that lasts. */
  UNKNOWN
}
