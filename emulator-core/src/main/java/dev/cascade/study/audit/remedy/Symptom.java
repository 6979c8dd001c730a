package dev.cascade.study.audit.remedy;

/** A kind of problem that a run showed at a part. {@link Changes} maps each to its changes. */
enum Symptom {
  /** Its work waited for calls that have no time-out. */
  ENDLESS_WAIT(true),
  /** Its work waited for room in a queue. */
  BLOCKED_PUBLISH(true),
  /** Retries or reconnects of its callers added to its work. */
  RETRIES(true),
  CACHE_MISSES(true),
  /** A probe killed it before it had started. */
  KILLED_IN_START(true),
  /** A probe killed it, or took it out of service, while it was only slow or lacked a callee. */
  FAILED_PROBE(true),
  /** New pods got requests before they listened. */
  EARLY_REQUESTS(true),
  /** Pods stopped while requests were open, or still came. */
  EARLY_STOP(true),
  BLOCKED_DRAIN(true),
  /** Its clients' pools add up to more connections than it allows. */
  TOO_MANY_CONNECTIONS(true),
  /** Work that waited for calls held all its threads, or all of a pool. */
  HELD_SLOTS(false),
  /** More work came than it can do. */
  OVERLOAD(false),
  OUT_OF_MEMORY(false),
  /** Callers kept asking a replica that was slow or gone. */
  BAD_REPLICA(false),
  ONLY_REPLICA(false),
  /** Requests waited for calls whose answer they can do without. */
  OPTIONAL_WAIT(false);

  /** Whether its changes remove a cause; the others limit the harm. */
  final boolean isCause;

  Symptom(boolean isCause) {
    this.isCause = isCause;
  }
}
