package dev.cascade.schedule;

import dev.cascade.node.WireMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A small message-passing program that fails under some message orders. Each process's behavior is
 * a function of its state, so the same program can run as actors on the engine and be enumerated by
 * {@link Enumerator}.
 *
 * @param depth number of ordering constraints that trigger the bug: the d of PCT
 * @param roles initial process states by name
 * @param wrong tests whether a final state shows the bug
 */
public record Program(
    String name,
    int depth,
    SortedMap<String, Role> roles,
    Predicate<SortedMap<String, Role>> wrong) {

  /** A message between processes. */
  public record Note(String from, String what, int value) implements WireMessage {}

  /** A message and its recipient. */
  public record Send(String to, Note note) {}

  /** A process's next state and the messages that it sends. */
  public record Step(Role next, List<Send> sends) {}

  /** One process's state. */
  public interface Role {
    /** Returns the messages to send at the start. */
    default List<Send> start() {
      return List.of();
    }

    /** Handles a message. */
    Step on(Note note);

    /** Sends messages without changing state. */
    default Step says(Send... sends) {
      return new Step(this, List.of(sends));
    }
  }

  static Send send(String from, String to, String what, int value) {
    return new Send(to, new Note(from, what, value));
  }

  /** Returns the initial messages of all processes, ordered by process name. */
  public List<Send> start() {
    List<Send> sends = new ArrayList<>();
    roles.values().forEach(role -> sends.addAll(role.start()));
    return sends;
  }

  /** The state after one message was handled. */
  static SortedMap<String, Role> after(SortedMap<String, Role> roles, String who, Role next) {
    SortedMap<String, Role> changed = new TreeMap<>(roles);
    changed.put(who, next);
    return changed;
  }

  @Override
  public String toString() {
    return name;
  }
}
