package dev.cascade.models.planted.audit;

import java.util.stream.LongStream;

/** Chooses the cases of a test by a system property, as in {@code 1..50}. */
final class Sample {
  private Sample() {}

  static LongStream of(String property, String byDefault) {
    String[] range = System.getProperty(property, byDefault).split("\\.\\.", -1);
    return LongStream.rangeClosed(
        Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]));
  }
}
