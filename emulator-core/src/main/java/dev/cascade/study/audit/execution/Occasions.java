package dev.cascade.study.audit.execution;

import dev.cascade.metrics.MetricIndex;
import dev.cascade.node.ActsAfter;
import dev.cascade.node.MetricInfo;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioCopy;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The occasions on which settings act, such as the stop of a deployment's pod ({@link ActsAfter}).
 *
 * @param owners the values of the first label, by the name of the counter
 */
record Occasions(Map<String, Set<String>> owners) {
  static final Occasions NONE = new Occasions(Map.of());

  /** Returns those of a run, with an entry for each counter that its models declare. */
  static Occasions of(RunResult result, MetricIndex metrics) {
    Occasions all = new Occasions(new TreeMap<>());
    result.recording().metrics().stream()
        .filter(metric -> metric.role() == MetricInfo.Role.OCCASIONS)
        .forEach(metric -> all.ownersOf(metric.name()));
    metrics
        .series(result.recording().series(), MetricInfo.Role.OCCASIONS)
        .forEach(series -> all.ownersOf(series.key().name()).add(metrics.owner(series)));
    return all;
  }

  /**
   * Returns those on which two scenarios behave differently; empty if they may at any time. It
   * compares the models' records, so presets, defaults and shared values are applied.
   */
  static Optional<Occasions> separating(Scenario one, Scenario other) {
    Occasions found = new Occasions(new TreeMap<>());
    Scenario alike = ScenarioCopy.of(other).merged(one.merged()).metadata(one.metadata()).build();
    return found.cover(one, alike) ? Optional.of(found) : Optional.empty();
  }

  /** Whether a run is known to have had none of these. */
  boolean areAbsentFrom(Occasions run) {
    return owners.entrySet().stream()
        .allMatch(
            one ->
                Collections.disjoint(
                    one.getValue(), run.owners.getOrDefault(one.getKey(), one.getValue())));
  }

  private Set<String> ownersOf(String counter) {
    return owners.computeIfAbsent(counter, any -> new TreeSet<>());
  }

  /** Adds the occasions of all differences; false if one declares none. */
  private boolean cover(@Nullable Object one, @Nullable Object other) {
    if (one instanceof List<?> items && other instanceof List<?> others) {
      return items.size() == others.size()
          && IntStream.range(0, items.size()).allMatch(i -> cover(items.get(i), others.get(i)));
    }
    if (one instanceof Map<?, ?> map && other instanceof Map<?, ?> others) { // the order may matter
      return List.copyOf(map.entrySet()).equals(List.copyOf(others.entrySet()));
    }
    if (!(one instanceof Record) || other == null || one.getClass() != other.getClass()) {
      return Objects.equals(one, other);
    }
    try {
      for (RecordComponent component : one.getClass().getRecordComponents()) {
        Method accessor = component.getAccessor();
        if (!cover(read(accessor, one), read(accessor, other))) {
          ActsAfter after = component.getAnnotation(ActsAfter.class);
          if (after == null) {
            return false;
          }
          ownersOf(after.counter())
              .add(String.valueOf(read(one.getClass().getMethod(after.by()), one)));
        }
      }
      return true;
    } catch (ReflectiveOperationException unreadable) {
      return false;
    }
  }

  private static @Nullable Object read(Method accessor, Object owner)
      throws ReflectiveOperationException {
    accessor.trySetAccessible();
    return accessor.invoke(owner);
  }
}
