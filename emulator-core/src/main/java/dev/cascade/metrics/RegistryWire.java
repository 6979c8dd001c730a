package dev.cascade.metrics;

import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.OutBytes;
import dev.cascade.metrics.Instrument.CounterCell;
import dev.cascade.metrics.Instrument.GaugeCell;
import dev.cascade.metrics.Instrument.HistogramCell;
import dev.cascade.node.MetricInfo;
import java.util.ArrayList;
import java.util.List;

/**
 * Transfers one shard's metric updates since the last tick to a mirror registry in the JVM that
 * collects the run's metrics. A series is sent by name once, then by number.
 */
public final class RegistryWire {
  private static final MetricInfo.Kind[] KINDS = MetricInfo.Kind.values();

  private final MetricRegistry registry;
  private final List<Instrument> numbered = new ArrayList<>();

  /** Creates one end: the sender reads its registry, the receiver writes to its own. */
  public RegistryWire(MetricRegistry registry) {
    this.registry = registry;
  }

  /** The registry at this end. */
  public MetricRegistry registry() {
    return registry;
  }

  /** Writes the instruments updated since the last call, and starts a new tick. */
  public void write(OutBytes out) {
    List<Instrument> touched = registry.touched();
    out.number(touched.size());
    for (Instrument instrument : touched) {
      if (instrument.number == 0) {
        numbered.add(instrument);
        instrument.number = numbered.size();
        out.number(0);
        define(instrument, out);
      } else {
        out.number(instrument.number);
      }
      value(instrument, out);
    }
    registry.drained();
  }

  @SuppressWarnings("EnumOrdinal") // read by the same version of this code
  private static void define(Instrument instrument, OutBytes out) {
    SeriesKey key = instrument.key;
    out.number(instrument.kind().ordinal());
    out.text(key.name());
    out.number(key.labelCount());
    for (int i = 0; i < key.labelCount(); i++) {
      out.text(key.labelKey(i));
      out.text(key.labelValue(i));
    }
  }

  private static void value(Instrument instrument, OutBytes out) {
    if (instrument instanceof CounterCell counter) {
      out.number(counter.delta);
    } else if (instrument instanceof GaugeCell gauge) {
      out.fixed(Double.doubleToRawLongBits(gauge.min));
      out.fixed(Double.doubleToRawLongBits(gauge.max));
      out.fixed(Double.doubleToRawLongBits(gauge.last));
      out.number(gauge.hasRestarted ? 1 : 0);
      GaugeChanges changes = gauge.changes;
      out.number(changes == null ? 0 : changes.size());
      for (int i = 0; changes != null && i < changes.size(); i++) {
        out.number(changes.timesNanos.get(i));
        out.fixed(Double.doubleToRawLongBits(changes.values.get(i)));
      }
    } else if (instrument instanceof HistogramCell histogram) {
      BucketDelta delta = histogram.delta();
      out.number(delta.sumNanos());
      out.number(delta.size());
      for (int i = 0; i < delta.size(); i++) {
        out.number(delta.index(i));
        out.number(delta.count(i));
      }
    }
  }

  /** Applies the updates that the other end wrote. */
  public void read(InBytes in) {
    for (long count = in.number(); count > 0; count--) {
      int number = (int) in.number();
      if (number == 0) {
        numbered.add(defined(in));
        number = numbered.size();
      }
      take(numbered.get(number - 1), in);
    }
  }

  private Instrument defined(InBytes in) {
    MetricInfo.Kind kind = KINDS[(int) in.number()];
    String name = in.text();
    String[] labels = new String[2 * (int) in.number()];
    for (int i = 0; i < labels.length; i++) {
      labels[i] = in.text();
    }
    return registry.instrument(SeriesKey.of(name, labels), kind);
  }

  private static void take(Instrument instrument, InBytes in) {
    if (instrument instanceof CounterCell counter) {
      counter.add(in.number());
    } else if (instrument instanceof GaugeCell gauge) {
      gauge.take(
          Double.longBitsToDouble(in.fixed()),
          Double.longBitsToDouble(in.fixed()),
          Double.longBitsToDouble(in.fixed()),
          in.number() == 1);
      for (long count = in.number(); count > 0; count--) {
        gauge.keep(in.number(), Double.longBitsToDouble(in.fixed()));
      }
    } else if (instrument instanceof HistogramCell histogram) {
      long sumNanos = in.number();
      int[] indexes = new int[(int) in.number()];
      long[] counts = new long[indexes.length];
      for (int i = 0; i < indexes.length; i++) {
        indexes[i] = (int) in.number();
        counts[i] = in.number();
      }
      histogram.take(new BucketDelta(indexes, counts, sumNanos));
    }
  }
}
