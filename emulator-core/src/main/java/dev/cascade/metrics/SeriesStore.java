package dev.cascade.metrics;

import dev.cascade.metrics.LiveGauges.Beginning;
import dev.cascade.node.MetricInfo;
import dev.cascade.text.Masking;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The history of all series of a run, over all shards. It is the same however the hosts are spread:
 * longs are added, and a gauge comes from one host. Time and memory per tick are proportional to
 * the changes in it.
 *
 * <p>Tick i covers what happened after tick i - 1, up to and including its own time; tick -1 is the
 * start of the run.
 */
public final class SeriesStore {
  /**
   * Series of one metric above which the text files leave out what a reader can infer. Metrics have
   * more where each of many pods has its own. A lower limit saves little.
   */
  static final int CROWD = 200;

  private final TreeMap<String, TreeMap<SeriesKey, Series>> families = new TreeMap<>();
  private final Map<String, List<Beginning>> beginnings = new TreeMap<>(); // by metric, then time
  private final LongColumn times = new LongColumn();
  private final List<Series> touched = new ArrayList<>();

  /**
   * Collects the updates of all shards since the last tick. The shards must be paused.
   *
   * @param timeNanos virtual time, after that of the last tick
   */
  public void tick(long timeNanos, List<MetricRegistry> shards) {
    int tick = startTick(timeNanos);
    for (MetricRegistry shard : shards) {
      for (Instrument instrument : shard.touched()) {
        Series series = seriesOf(instrument);
        series.gather(instrument);
        touched.add(series);
      }
    }
    // A series that several shards touched is in the list more than once; only its first commit
    // finds something.
    for (Series series : touched) {
      int change = series.changes();
      series.commit(tick);
      if (series.changes() > change) {
        noteBeginning(series, change);
      }
    }
    touched.clear();
    for (MetricRegistry shard : shards) {
      shard.drained();
    }
  }

  private void noteBeginning(Series series, int change) {
    if (series instanceof GaugeSeries gauge && gauge.beginsWith(change)) {
      beginnings
          .computeIfAbsent(gauge.key().name(), name -> new ArrayList<>())
          .add(new Beginning(gauge.tickOf(change), gauge));
    }
  }

  /** Completes a store whose series were filled one after the other, as from a file. */
  void endReading() {
    for (Series series : series()) {
      for (int change = 0; change < series.changes(); change++) {
        noteBeginning(series, change);
      }
    }
    beginnings.values().forEach(ofOne -> ofOne.sort(Comparator.comparingInt(Beginning::tick)));
  }

  /** The beginnings of a metric's gauges, in the order of time; none if it is no gauge. */
  List<Beginning> beginnings(String name) {
    return beginnings.getOrDefault(name, List.of());
  }

  int startTick(long timeNanos) {
    if (timeNanos < 0 || (ticks() > 0 && timeNanos <= times.last())) {
      throw new IllegalArgumentException(
          "The tick at (%d ns) must come after the last one (%d ns)."
              .formatted(timeNanos, times.last()));
    }
    times.add(timeNanos);
    return ticks() - 1;
  }

  private Series seriesOf(Instrument instrument) {
    Series known = instrument.series;
    if (known == null) {
      known = create(instrument.key, instrument.kind());
      instrument.series = known;
    }
    return known;
  }

  Series create(SeriesKey key, MetricInfo.Kind kind) {
    Map<SeriesKey, Series> family = families.computeIfAbsent(key.name(), name -> new TreeMap<>());
    Series present = family.isEmpty() ? null : family.values().iterator().next();
    if (present != null) {
      MetricRegistry.checkSameFamily(present.key(), present.kind(), key, kind);
    }
    return family.computeIfAbsent(
        key,
        missing ->
            switch (kind) {
              case COUNTER -> new CounterSeries(missing);
              case GAUGE -> new GaugeSeries(missing);
              case HISTOGRAM -> new HistogramSeries(missing);
            });
  }

  /** How many ticks there are. */
  public int ticks() {
    return times.size();
  }

  /** The virtual time of a tick; 0 for tick -1. */
  public long timeNanos(int tick) {
    return tick < 0 ? 0 : times.get(tick);
  }

  /** The last tick at or before a time, or -1. */
  public int tickAtOrBefore(long timeNanos) {
    return times.lastAtOrBefore(timeNanos);
  }

  /** All series, by name, then labels. */
  public List<Series> series() {
    List<Series> all = new ArrayList<>();
    families.values().forEach(family -> all.addAll(family.values()));
    return Collections.unmodifiableList(all);
  }

  /** Returns how files show the values of labels: without secrets, and alike in each file. */
  UnaryOperator<String> shownLabels() {
    SequencedSet<String> labels = new LinkedHashSet<>();
    for (Series one : series()) {
      for (int i = 0; i < one.key().labelCount(); i++) {
        labels.add(one.key().labelValue(i));
      }
    }
    return Masking.ofLabels(labels);
  }

  /** The series of one metric, by labels. */
  Collection<Series> family(String name) {
    Map<SeriesKey, Series> family = families.get(name);
    return family == null ? List.of() : family.values();
  }

  /** How many series a metric has. */
  int familySize(String name) {
    return family(name).size();
  }

  /** Whether a series' metric has more than {@link #CROWD} series. */
  boolean isInCrowd(Series series) {
    return familySize(series.key().name()) > CROWD;
  }

  /** The names of all metrics, sorted. */
  public Collection<String> names() {
    return Collections.unmodifiableSet(families.keySet());
  }

  /**
   * Returns one message for each recorded metric that is undeclared, or declared with another kind
   * or other labels. Expressions are checked against declarations, so they could not query such a
   * metric.
   */
  public List<String> misdeclared(Collection<MetricInfo> declared) {
    List<String> complaints = new ArrayList<>();
    for (TreeMap<SeriesKey, Series> family : families.values()) {
      Series first = family.firstEntry().getValue();
      boolean known = declared.stream().anyMatch(info -> describes(info, first));
      if (!known) {
        complaints.add(
            "The metric %s was recorded as %s, and is not declared so. Maybe add it to its model's metrics."
                .formatted(first.key(), first.kind()));
      }
    }
    return complaints;
  }

  private static boolean describes(MetricInfo info, Series series) {
    TreeSet<String> labels = new TreeSet<>(info.labels());
    if (info.kind() == MetricInfo.Kind.GAUGE) {
      labels.add(MetricRegistry.HOST);
    }
    return info.name().equals(series.key().name())
        && info.kind() == series.kind()
        && labels.equals(new TreeSet<>(series.key().labelKeys()));
  }

  /** The series of a key, or null. */
  public @Nullable Series find(SeriesKey key) {
    Map<SeriesKey, Series> family = families.get(key.name());
    return family == null ? null : family.get(key);
  }
}
