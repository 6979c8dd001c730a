package dev.cascade.engine.check;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The types of state that one condition has asked for, in a run.
 *
 * @param all without those that it only forbids by {@code neverHad}
 * @param current those of which it has read the current states
 * @param wholeKeys those that it has tested by {@code agree} with {@link WholeKeys a whole key}
 */
record ReadTypes(Set<Class<?>> all, Set<Class<?>> current, Set<Class<?>> wholeKeys) {
  ReadTypes() {
    this(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
  }
}
