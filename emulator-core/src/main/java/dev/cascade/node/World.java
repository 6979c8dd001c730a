package dev.cascade.node;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** The states that processes have {@linkplain Env#publish published}, as an invariant sees them. */
public interface World {
  /** Emulated time since the start of the run, without any host's skew. */
  Duration now();

  /** The state of this type of each process that is alive and has one. A paused one is alive. */
  <T> SortedMap<Address, T> byProcess(Class<T> type);

  /** The same without their addresses. */
  default <T> List<T> current(Class<T> type) {
    return List.copyOf(byProcess(type).values());
  }

  /**
   * Each publish of this type since the start, oldest first: also repeats, and those of crashed
   * processes.
   */
  <T> List<T> ever(Class<T> type);

  /**
   * Whether all states of this type that ever had the same key were equal: {@code
   * agree(Leader.class, Leader::term)} is one leader a term.
   */
  <T> boolean agree(Class<T> type, Function<? super T, ?> key);

  /**
   * Whether no key was ever published twice, not even with equal states: {@code
   * unique(Charged.class, Charged::order)} charges no order again.
   */
  default <T> boolean unique(Class<T> type, Function<? super T, ?> key) {
    return ever(type).stream().map(key).distinct().count() == ever(type).size();
  }

  /**
   * Whether no state of this type was ever published. Unlike an empty {@link #ever}, that counts as
   * a test.
   */
  boolean neverHad(Class<?> type);

  /**
   * Narrows what a failure shows to the blamed states: here, the latest one of a process that
   * passes a test.
   */
  <T> void blame(Address process, Class<T> type, Predicate<? super T> test);
}
