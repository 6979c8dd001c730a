package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.node.Invariant;
import dev.cascade.node.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The world with one state more, to try whether a condition depends on a state that is missing.
 *
 * @param state null for one that can be counted, but not read
 * @param isRepeat whether it doubles an earlier publish, and is not a current state
 */
record SupposedWorld(
    World real, Address process, Class<?> stateType, @Nullable Object state, boolean isRepeat)
    implements World {

  /** Whether a condition is false here; not if it fails on a state that it cannot read. */
  boolean refutes(Invariant invariant) {
    try {
      return !invariant.condition().test(this);
    } catch (AssertionError refuted) {
      return true;
    } catch (RuntimeException unreadable) {
      return false;
    }
  }

  @Override
  public Duration now() {
    return real.now();
  }

  @Override
  public <T> SortedMap<Address, T> byProcess(Class<T> type) {
    SortedMap<Address, T> all = new TreeMap<>(real.byProcess(type));
    if (type == stateType && !isRepeat) {
      all.put(process, type.cast(state));
    }
    return all;
  }

  @Override
  public <T> List<T> current(Class<T> type) {
    return new ArrayList<>(byProcess(type).values());
  }

  @Override
  public <T> List<T> ever(Class<T> type) {
    List<T> all = real.ever(type);
    if (isRepeat && all.contains(state)) {
      List<T> doubled = new ArrayList<>(all);
      doubled.add(all.indexOf(state), type.cast(state));
      return doubled;
    }
    return type == stateType && all.isEmpty() ? current(type) : all;
  }

  @Override
  public <T> boolean agree(Class<T> type, Function<? super T, ?> key) {
    return real.agree(type, key);
  }

  @Override
  public boolean neverHad(Class<?> type) {
    return ever(type).isEmpty();
  }

  @Override
  public <T> void blame(Address blamed, Class<T> type, Predicate<? super T> test) {}
}
