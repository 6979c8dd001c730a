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

  /** Decoding news or intents, and comparing them with the table. */
  long news(int count) {
    return count * newsNanos;
  }

  /**
   * Accepting news, intents or table entries, and queuing them as broadcasts.
   *
   * @param queued mean length of the queue that they enter
   */
  long changes(int count, int queued) {
    long uncached = Math.max(0, queued - CACHED_BROADCASTS);
    long scanned = queued - uncached + (long) (uncached * UNCACHED_RATIO);
    return count * (changeNanos + scanned * scanNanos);
  }

  /**
   * Filling packets with broadcasts.
   *
   * @param queued length of the queues of news and of intents together
   */
  long sends(int packets, int queued) {
    return sortNanos * packets * queued;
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
