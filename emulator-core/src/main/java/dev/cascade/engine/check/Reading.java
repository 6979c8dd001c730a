package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.node.World;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The states that one test of a condition got. As a world it repeats that test, and throws at a
 * question that the test did not ask.
 *
 * @param agreed the types in which {@code world.agree} or {@code unique} found no conflict
 */
record Reading(Duration now, Map<Query, List<PublishedState>> answers, List<Class<?>> agreed)
    implements World {
  /** A question for the current states of a type, or for all of them. */
  record Query(Class<?> type, boolean isCurrent) {}

  Reading keeping(Predicate<PublishedState> isKept) {
    Map<Query, List<PublishedState>> fewer = new LinkedHashMap<>();
    answers.forEach((query, states) -> fewer.put(query, states.stream().filter(isKept).toList()));
    return new Reading(now, fewer, agreed);
  }

  @Override
  public <T> SortedMap<Address, T> byProcess(Class<T> type) {
    SortedMap<Address, T> values = new TreeMap<>();
    answer(type, true).forEach(state -> values.put(state.process(), type.cast(state.value())));
    return values;
  }

  @Override
  public <T> List<T> ever(Class<T> type) {
    return PublishedStates.view(answer(type, false), state -> type.cast(state.value()));
  }

  private List<PublishedState> answer(Class<?> type, boolean isCurrent) {
    List<PublishedState> states = answers.get(new Query(type, isCurrent));
    if (states == null) {
      throw new Unasked();
    }
    return states;
  }

  @Override
  public <T> boolean agree(Class<T> type, Function<? super T, ?> key) {
    if (!agreed.contains(type)) {
      throw new Unasked();
    }
    return true;
  }

  @Override
  public <T> boolean unique(Class<T> type, Function<? super T, ?> key) {
    return agree(type, key);
  }

  @Override
  public boolean neverHad(Class<?> type) {
    return ever(type).isEmpty();
  }

  @Override
  public <T> void blame(Address process, Class<T> type, Predicate<? super T> test) {}

  /** The condition has passed the point at which it failed, and goes on to other states. */
  static final class Unasked extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
