package dev.cascade.models.gossip;

/**
 * The CPU time of an agent's work, in nanoseconds. The defaults were measured with memberlist
 * 9bdd37b and Serf 4b67f2c, the libraries of Consul 1.2.2, built with Go 1.19, without sockets and
 * on a busy machine; a quiet one may be twice as fast.
 */
final class Costs {
  /** Queued broadcasts that a scan finds in the CPU's cache. */
  private static final int CACHED_BROADCASTS = 2000;

  /** Cost of the others, relative to those: it fits a joiner's merge of 41,000 members in 84 s. */
  private static final double UNCACHED_RATIO = 2.9;

  /**
   * Intents that are accepted, or passed in a scan, in the time of one piece of news: 4.4 and 6.5,
   * measured with Go 1.26. They are not encoded again, and have no names to compare.
   */
  private static final int INTENTS_PER_NEWS = 5;

  private final long packetNanos;
  private final long newsNanos;
  private final long changeNanos;
  private final long entryNanos;
  private final long mergeNanos;
  private final long statusNanos;
  private final long scanNanos;
  private final long sortNanos;

  Costs(GossipConfig config) {
    CostConfig more = config.costs();
    CostConfig.ListQueue list = more.listQueue();
    packetNanos = config.packetCpu().toNanos();
    newsNanos = config.newsCpu().toNanos();
    changeNanos = more.change().toNanos();
    entryNanos = config.entryCpu().toNanos();
    mergeNanos = more.merge().toNanos();
    statusNanos = more.status().toNanos();
    scanNanos = list == null ? 0 : list.scan().toNanos();
    sortNanos = list == null ? 0 : list.sort().toNanos();
  }

  /** Unpacking received packets. */
  long packets(int count) {
    return count * packetNanos;
  }

  /**
   * The protocol's counted work, which this clears.
   *
   * @param queued length of the queue of news
   */
  long take(Effort done, int queued) {
    long rumors = done.staleNews + done.newNews + done.staleIntents + done.newIntents;
    long scanned = done.newsScanned;
    if (queued > CACHED_BROADCASTS) {
      scanned += (long) (scanned * (UNCACHED_RATIO - 1) * (queued - CACHED_BROADCASTS) / queued);
    }
    long nanos =
        rumors * newsNanos
            + (done.newNews * changeNanos + scanned * scanNanos)
            + (done.newIntents * changeNanos + done.intentsScanned * scanNanos) / INTENTS_PER_NEWS
            + (done.newsSorted + done.intentsSorted) * sortNanos;
    done.clear();
    return nanos;
  }

  /** Accepting members of a received table. */
  long changes(int count) {
    return count * changeNanos;
  }

  /** Encoding or decoding the members of a table. */
  long entries(int count) {
    return count * entryNanos;
  }

  /** Comparing the members of a received table with the own. */
  long merges(int count) {
    return count * mergeNanos;
  }

  /** Writing or merging Serf's statuses. */
  long statuses(int count) {
    return count * statusNanos;
  }
}
