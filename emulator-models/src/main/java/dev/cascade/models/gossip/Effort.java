package dev.cascade.models.gossip;

/**
 * Counts the protocol's work since the last {@link #clear}, so that the agent can charge CPU time
 * for it. A rumor is new if the agent passes it on or refutes it, and stale otherwise. Entries of
 * exchanged tables count only as insertions.
 */
final class Effort {
  long staleNews;
  long newNews;
  long staleIntents;
  long newIntents;

  /** Length of the queue of news, summed over all insertions. */
  long newsScanned;

  /** Length of the queue of news, summed over the packets that took some. */
  long newsSorted;

  /** Length of the queue of intents, summed over all insertions. */
  long intentsScanned;

  /** Length of the queue of intents, summed over the packets that took some. */
  long intentsSorted;

  void clear() {
    staleNews = 0;
    newNews = 0;
    staleIntents = 0;
    newIntents = 0;
    newsScanned = 0;
    newsSorted = 0;
    intentsScanned = 0;
    intentsSorted = 0;
  }
}
