package dev.cascade.engine.check;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The types of state that one condition has asked for, in a run.
 *
 * @param all without those that it only forbids by {@code neverHad}
 * @param current those of which it has read the current states
 * @param counted those of which it may count the publishes, by {@code ever} or {@code unique}
 * @param wholeKeys those that it last tested by {@code agree} with {@link WholeKeys a whole key}
 */
record ReadTypes(
    Set<Class<?>> all, Set<Class<?>> current, Set<Class<?>> counted, Set<Class<?>> wholeKeys) {
  ReadTypes() {
    this(
        new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
  }
}
