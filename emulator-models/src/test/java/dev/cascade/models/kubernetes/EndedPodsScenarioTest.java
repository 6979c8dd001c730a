package dev.cascade.models.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Counts the objects that a run can reach, before and after it has replaced many pods. */
class EndedPodsScenarioTest {
  private static final int REPLACED = 60;

  /** The run's results, and bounded tables: causes of ends, places of drops, sampled requests. */
  private static final String KEPT =
      "dev\\.cascade\\.(metrics\\..*|run\\.JournalEntry|engine\\.(census\\.(Census.Bin|Lineage)|DropSite|RequestSpan))";

  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: ended-pods, title: All pods are replaced again and again}
      spec:
        duration: 20m
        sampling: 30s
        topology:
          - {name: kafka, model: broker, config: {topics: [{name: logs, partitions: 1, retentionBytes: 10kB}]}}
          - name: cluster
            model: kubernetes
            config:
              node: {cores: 4, allocatableCores: 4, podStop: 2s, runtime: {}}
              deployments:
                - name: shop
                  replicas: 10
                  cores: 0.1
                  startup: {cpu: 100ms}
                  sidecars: [{shipper: {broker: kafka, topic: logs, flushInterval: 10s}}]
                  server: {threads: 1, queue: {capacity: 10}, endpoints: [{path: /, cpu: 1ms}]}
        method:
          - {name: replace, when: seconds() >= 30, after: 0s, times: 20, cooldown: 30s, action: delete-pods, target: cluster/shop}
      """;

  @Test
  void endedPodsLeaveOnlyTheirHistory() throws IllegalAccessException {
    Scenario scenario =
        new ScenarioReader(ModelCatalog.load())
            .read(new ScenarioSource("ended-pods.yaml", SCENARIO), Overrides.NONE)
            .scenario();
    try (Emulation run = Emulation.of(scenario).start()) {
      advanceUntilEnded(run, 30);
      Map<String, Integer> before = objectsByClass(run);

      advanceUntilEnded(run, 30 + REPLACED);
      Map<String, Integer> growth = objectsByClass(run);

      assertThat(before).containsEntry(PodActor.class.getName(), 10);
      growth.replaceAll((type, count) -> count - before.getOrDefault(type, 0));
      growth.values().removeIf(count -> count < REPLACED / 2);
      growth.keySet().removeIf(type -> type.matches(KEPT));
      assertThat(growth).isEmpty();
    }
  }

  private static void advanceUntilEnded(Emulation run, int pods) {
    do {
      assertThat(run.isOver()).isFalse();
      run.advanceBy(Duration.ofSeconds(30));
    } while (run.counter("kubelet_pods_ended_total") < pods);
  }

  /** Leaves out arrays and the JDK's classes, of which results consist too. */
  private static Map<String, Integer> objectsByClass(Object root) throws IllegalAccessException {
    Map<String, Integer> counts = new TreeMap<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Object> open = new ArrayDeque<>(List.of(root));
    while (!open.isEmpty()) {
      Object next = open.remove();
      if (!next.getClass().getModule().isNamed() && !next.getClass().isArray()) {
        counts.merge(next.getClass().getName(), 1, Integer::sum);
      }
      for (Object part : partsOf(next)) {
        if (part != null && seen.add(part)) {
          open.add(part);
        }
      }
    }
    return counts;
  }

  private static List<Object> partsOf(Object whole) throws IllegalAccessException {
    List<Object> parts = new ArrayList<>();
    Class<?> type = whole.getClass();
    if (whole instanceof Object[] array) {
      parts.addAll(Arrays.asList(array));
    } else if (type.getModule().isNamed() && whole instanceof Collection<?> items) {
      parts.addAll(items);
    } else if (type.getModule().isNamed() && whole instanceof Map<?, ?> map) {
      parts.addAll(map.keySet());
      parts.addAll(map.values());
    }
    for (; type != null && !type.getModule().isNamed(); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
          field.setAccessible(true);
          parts.add(field.get(whole));
        }
      }
    }
    return parts;
  }
}
