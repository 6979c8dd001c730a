package dev.cascade.models.sparta;

/** How a worker's result is committed to the allocation. */
public enum CommitPolicy {
  /**
   * The last commit wins at each instance: a result computed from an older version overwrites newer
   * commits, and so does an allocation from a peer.
   */
  LAST_WRITER_WINS,
  /**
   * Only the first instance commits, and only results computed from its latest version; stale
   * results are recomputed. Peers accept only newer versions.
   */
  COMPARE_AND_SET,
  /**
   * The first instance has the only worker, which handles all pending services in one job. Versions
   * begin with an epoch, which grows whenever it starts. Peers take only newer versions.
   */
  SINGLE_WRITER;

  /** Whether only the first instance commits. */
  boolean centralCommit() {
    return this != LAST_WRITER_WINS;
  }

  /** Whether an allocation from a peer replaces the local one. */
  boolean accepts(Allocation held, Allocation received) {
    return this == LAST_WRITER_WINS || received.version() > held.version();
  }

  /** Whether a proposal may be committed. */
  boolean commits(Allocation latest, long base) {
    return this != COMPARE_AND_SET || latest.version() == base;
  }

  /** Returns the version of a commit computed from the given base. */
  long versionAfter(Allocation latest, long base) {
    return (this == LAST_WRITER_WINS ? base : latest.version()) + 1;
  }
}
