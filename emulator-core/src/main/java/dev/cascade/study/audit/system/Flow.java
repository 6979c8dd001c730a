package dev.cascade.study.audit.system;

import java.util.Collection;
import java.util.Comparator;

/** The requests of one load for one path, or the messages of one queue. */
public record Flow(String load, String path) implements Comparable<Flow> {
  /** No path of a request, which begins with a slash. */
  private static final String MESSAGES = "messages";

  public static Flow ofMessages(String node) {
    return new Flow(node, MESSAGES);
  }

  /** Whether it stands for the messages of the node that {@link #load} names. */
  public boolean hasMessages() {
    return path.equals(MESSAGES);
  }

  @Override
  public int compareTo(Flow other) {
    return Comparator.comparing(Flow::load).thenComparing(Flow::path).compare(this, other);
  }

  /** The path, with its load unless no other of these flows has that path. */
  public String words(Collection<Flow> all) {
    return hasMessages() || all.stream().filter(flow -> flow.path.equals(path)).count() > 1
        ? load + " " + path
        : path;
  }
}
