package dev.cascade.analysis;

import java.util.ArrayList;
import java.util.List;

/** The ticks after one, up to and including another. */
record Span(int after, int last) {
  int ticks() {
    return last - after;
  }

  /** Whether another span overlaps this one, or at most some ticks lie between them. */
  boolean isNear(Span other, int gap) {
    return after - other.last <= gap && other.after - last <= gap;
  }

  /** The least span that covers both. */
  Span and(Span other) {
    return new Span(Math.min(after, other.after), Math.max(last, other.last));
  }

  /** Joins spans, given in order, between which at most some ticks lie. */
  static List<Span> joined(List<Span> spans, int gap) {
    List<Span> joined = new ArrayList<>();
    for (Span span : spans) {
      int end = joined.size() - 1;
      if (end >= 0 && joined.get(end).isNear(span, gap)) {
        joined.set(end, joined.get(end).and(span));
      } else {
        joined.add(span);
      }
    }
    return joined;
  }
}
