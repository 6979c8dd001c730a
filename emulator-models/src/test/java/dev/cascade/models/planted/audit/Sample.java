package dev.cascade.models.planted.audit;

import java.util.Arrays;
import java.util.stream.LongStream;

/** Chooses the cases of a test by a system property, as in {@code 1..50} or {@code 3,7..9}. */
final class Sample {
  private Sample() {}

  static LongStream of(String property, String byDefault) {
    return Arrays.stream(System.getProperty(property, byDefault).split(",", -1))
        .map(range -> range.split("\\.\\.", -1))
        .flatMapToLong(
            ends ->
                LongStream.rangeClosed(
                    Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
  }
}
