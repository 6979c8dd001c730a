package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.node.HostInfo;
import dev.cascade.run.Blueprint;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The active faults of each host's hardware, and how those that overlap combine. */
final class HostFaults {
  final Overlap<Double> takenCores;
  final Overlap<Duration> clockOffsets;
  final Overlap<Duration> diskLatencies;
  final Overlap<Double> bandwidths;

  HostFaults(Engine engine, Blueprint blueprint) {
    takenCores =
        new Overlap<>((host, all) -> engine.stealCores(host.name(), all.reduce(0.0, Double::sum)));
    clockOffsets = new Overlap<>((host, all) -> engine.skewClock(host.name(), sum(all)));
    diskLatencies = new Overlap<>((host, all) -> engine.slowDisk(host.name(), sum(all)));
    bandwidths =
        new Overlap<>(
            (host, all) -> {
              double own = blueprint.spec(host).bandwidthBytesPerSecond();
              engine.bandwidth(host.name(), all.reduce(own, Math::min));
            });
  }

  private static Duration sum(Stream<Duration> all) {
    return all.reduce(Duration.ZERO, Duration::plus);
  }

  /** The amounts of one kind of fault, by host and step. */
  static final class Overlap<V> {
    private final Map<String, Map<String, V>> amounts = new TreeMap<>();
    private final BiConsumer<HostInfo, Stream<V>> onChange;

    private Overlap(BiConsumer<HostInfo, Stream<V>> onChange) {
      this.onChange = onChange;
    }

    /** Applies a step's amount to a host, and returns the action that takes it back. */
    Runnable add(HostInfo host, String step, V amount) {
      Map<String, V> byStep = amounts.computeIfAbsent(host.name(), name -> new TreeMap<>());
      byStep.put(step, amount);
      onChange.accept(host, byStep.values().stream());
      return () -> {
        byStep.remove(step);
        onChange.accept(host, byStep.values().stream());
      };
    }
  }
}
