package dev.cascade.study.audit;

import java.util.Collection;
import java.util.Comparator;

/** The requests of one load for one path. */
public record Flow(String load, String path) implements Comparable<Flow> {
  @Override
  public int compareTo(Flow other) {
    return Comparator.comparing(Flow::load).thenComparing(Flow::path).compare(this, other);
  }

  /** The path, with its load unless no other of these flows has that path. */
  public String words(Collection<Flow> all) {
    return all.stream().filter(flow -> flow.path.equals(path)).count() > 1
        ? load + " " + path
        : path;
  }
}
