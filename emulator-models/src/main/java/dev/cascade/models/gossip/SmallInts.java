package dev.cascade.models.gossip;

import java.util.Arrays;

/** An array of ints that takes two bytes for each, until one of them needs more. */
final class SmallInts {
  private static final char[] NONE = {};

  private char[] low = NONE;
  private char[] high = NONE;

  int length() {
    return low.length;
  }

  int get(int index) {
    return high.length == 0 ? low[index] : low[index] | high[index] << Character.SIZE;
  }

  void set(int index, int value) {
    low[index] = (char) value;
    if (high.length == 0 && value >>> Character.SIZE != 0) {
      high = new char[low.length];
    }
    if (high.length > 0) {
      high[index] = (char) (value >>> Character.SIZE);
    }
  }

  /** Cuts it off, or fills it up with zeros. */
  void resize(int length) {
    low = Arrays.copyOf(low, length);
    high = high.length == 0 ? NONE : Arrays.copyOf(high, length);
  }
}
