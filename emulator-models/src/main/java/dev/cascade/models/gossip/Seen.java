package dev.cascade.models.gossip;

import java.util.Arrays;

/**
 * One bit for each fact that can no longer change anything at an agent, which rejects most rumors
 * without a look at the table. It is a cache: a missing bit costs time and changes no result.
 */
final class Seen {
  private final Marks marks;
  private long[] words = new long[0];

  /** The mark of the first bit. */
  private int first;

  Seen(Marks marks) {
    this.marks = marks;
  }

  boolean contains(Update update) {
    int bit = update.mark - first;
    int word = bit >>> 6; // very large for marks of earlier windows
    return word < words.length && (words[word] & 1L << bit) != 0;
  }

  /** See {@link Memberlist#prefetch}. */
  int prefetch() {
    return words.length;
  }

  void add(Update update) {
    int mark = marks.of(update);
    if (first != marks.first()) {
      first = marks.first();
      clear();
    }
    int bit = mark - first;
    int word = bit >>> 6;
    if (word >= words.length) {
      words = Arrays.copyOf(words, word + word / 4 + Long.BYTES);
    }
    words[word] |= 1L << bit;
  }

  void clear() {
    Arrays.fill(words, 0);
  }
}
