package dev.cascade.models.program;

import java.util.List;
import java.util.stream.Stream;

/** Extends the immutable lists of builders; no API. */
public final class Lists {
  private Lists() {}

  public static <T> List<T> plus(List<T> old, List<T> added) {
    return Stream.concat(old.stream(), added.stream()).toList();
  }
}
