package dev.cascade.metrics;

import dev.cascade.metrics.Instrument.CounterCell;
import dev.cascade.metrics.Instrument.GaugeCell;
import dev.cascade.metrics.Instrument.HistogramCell;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All instruments of one shard, used by its thread alone. It holds the updates since the last tick,
 * and {@link SeriesStore#tick} drains them.
 */
public final class MetricRegistry {
  /** The label that tells one host's gauge from another's. */
  static final String HOST = "host";

  private final Map<SeriesKey, Instrument> instruments = new HashMap<>();
  private final Map<String, Instrument> firstOfName = new HashMap<>();
  private final List<Instrument> touched = new ArrayList<>();
  private final Map<HostMetrics, List<Runnable>> samplers = new LinkedHashMap<>();

  private Predicate<String> isTimed = name -> false;
  private @Nullable LongSupplier clock;

  /** Keeps the times at which the gauges of some names change; call before they are created. */
  public void timeGauges(Predicate<String> names, LongSupplier nanos) {
    isTimed = names;
    clock = nanos;
  }

  /** The instruments of one process of a host; close them when it stops. */
  public HostMetrics forHost(String host) {
    return new HostMetrics(this, host);
  }

  void addSampler(HostMetrics owner, Runnable sampler) {
    samplers.computeIfAbsent(owner, any -> new ArrayList<>()).add(sampler);
  }

  void removeSamplers(HostMetrics owner) {
    samplers.remove(owner);
  }

  /** Takes a tick's samples. The shard must be paused. */
  public void sample() {
    samplers.values().forEach(own -> own.forEach(Runnable::run));
  }

  /** The instruments updated since the last tick. */
  List<Instrument> touched() {
    return touched;
  }

  /** Starts a new tick. */
  public void drained() {
    for (Instrument instrument : touched) {
      instrument.drained();
    }
    touched.clear();
  }

  Metrics.Counter counter(SeriesKey key) {
    return (CounterCell) find(key, MetricInfo.Kind.COUNTER, CounterCell::new);
  }

  Metrics.Histogram histogram(SeriesKey key) {
    if (key.label("le") != null) {
      throw new IllegalArgumentException(
          "The histogram %s must not have the label (le): OpenMetrics keeps it for bounds."
              .formatted(key));
    }
    return (HistogramCell) find(key, MetricInfo.Kind.HISTOGRAM, HistogramCell::new);
  }

  GaugeCell gauge(String name, String host, String... labels) {
    for (int i = 0; i < labels.length; i += 2) {
      if (labels[i].equals(HOST)) {
        throw new IllegalArgumentException(
            "The gauge %s must not set the label (host): every gauge has its own host there. Maybe call it node."
                .formatted(name));
      }
    }
    String[] withHost = Arrays.copyOf(labels, labels.length + 2);
    withHost[labels.length] = HOST;
    withHost[labels.length + 1] = host;
    return (GaugeCell) find(SeriesKey.of(name, withHost), MetricInfo.Kind.GAUGE, GaugeCell::new);
  }

  /** The instrument of a series. */
  Instrument instrument(SeriesKey key, MetricInfo.Kind kind) {
    return find(
        key,
        kind,
        switch (kind) {
          case COUNTER -> CounterCell::new;
          case GAUGE -> GaugeCell::new;
          case HISTOGRAM -> HistogramCell::new;
        });
  }

  private Instrument find(
      SeriesKey key,
      MetricInfo.Kind kind,
      BiFunction<SeriesKey, List<Instrument>, Instrument> create) {
    Instrument known = instruments.get(key);
    if (known != null && known.kind() == kind) {
      return known;
    }
    Instrument first = firstOfName.get(key.name());
    if (first != null) {
      checkSameFamily(first.key, first.kind(), key, kind);
    }
    Instrument created = create.apply(key, touched);
    if (created instanceof GaugeCell gauge && isTimed.test(key.name())) {
      gauge.clock = clock;
    }
    instruments.put(key, created);
    firstOfName.putIfAbsent(key.name(), created);
    return created;
  }

  /** Checks that series of one name have the same kind and label keys. */
  static void checkSameFamily(
      SeriesKey known, MetricInfo.Kind knownKind, SeriesKey key, MetricInfo.Kind kind) {
    if (knownKind != kind || !known.hasKeysOf(key)) {
      throw new IllegalArgumentException(
          "The %s %s clashes with the %s %s: one name has one kind and one set of label keys. Maybe give it another name."
              .formatted(word(kind), key, word(knownKind), known));
    }
  }

  private static String word(MetricInfo.Kind kind) {
    return switch (kind) {
      case COUNTER -> "counter";
      case GAUGE -> "gauge";
      case HISTOGRAM -> "histogram";
    };
  }
}
