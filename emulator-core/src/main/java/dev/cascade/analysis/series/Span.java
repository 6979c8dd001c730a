package dev.cascade.analysis.series;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The ticks after one, up to and including another. */
public record Span(int after, int last) {
  public int ticks() {
    return last - after;
  }

  /** Whether another span overlaps this one, or at most some ticks lie between them. */
  public boolean isNear(Span other, int gap) {
    return after - other.last <= gap && other.after - last <= gap;
  }

  /** The least span that covers both. */
  public Span and(Span other) {
    return new Span(Math.min(after, other.after), Math.max(last, other.last));
  }

  /** The parts of this span that none of some others covers, in order. */
  public List<Span> without(List<Span> others) {
    List<Span> parts = new ArrayList<>();
    int from = after;
    for (Span other : others.stream().sorted(Comparator.comparing(Span::after)).toList()) {
      parts.add(new Span(from, Math.min(last, other.after)));
      from = Math.max(from, other.last);
    }
    parts.add(new Span(from, last));
    parts.removeIf(part -> part.ticks() <= 0);
    return parts;
  }

  /** Joins spans, given in order, between which at most some ticks lie. */
  public static List<Span> joined(List<Span> spans, int gap) {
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
