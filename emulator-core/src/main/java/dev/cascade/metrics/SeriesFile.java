package dev.cascade.metrics;

import dev.cascade.node.MetricInfo;
import dev.cascade.node.Vital;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code series.bin}: a lossless copy of a store, so that a finished run can be queried.
 * The other files round (the latency log, to milliseconds and seconds) or omit data (OpenMetrics
 * the minima and maxima, the CSV the buckets). Numbers have variable length: about two bytes for
 * each bucket that was hit.
 */
public final class SeriesFile {
  private static final String MAGIC = "cascade series 3";

  /** The format without the restarts of gauges. */
  private static final String MAGIC_2 = "cascade series 2";

  /** The format whose metrics have no unit, role and vital. */
  private static final String MAGIC_1 = "cascade series 1";

  private SeriesFile() {}

  /**
   * The file's content.
   *
   * @param store all series
   * @param infos the metric declarations
   */
  public record Content(SeriesStore store, List<MetricInfo> infos) {}

  /** Writes a store and its metric declarations. */
  public static void write(SeriesStore store, List<MetricInfo> infos, OutputStream out) {
    try {
      DataOutputStream data = new DataOutputStream(new UnsharedOutput(out));
      new Writer(store, data).write(infos);
      data.flush();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Reads what {@link #write} wrote. */
  public static Content read(InputStream in) {
    return read(in, List::of);
  }

  /**
   * Reads a file of this or of an earlier format.
   *
   * @param today today's declarations, which give the metrics of the first format their meaning
   */
  public static Content read(InputStream in, Supplier<List<MetricInfo>> today) {
    return read(in, today, store -> {});
  }

  /** The same, with an action for a store whose format lacks the restarts of gauges. */
  public static Content read(
      InputStream in, Supplier<List<MetricInfo>> today, Consumer<SeriesStore> withoutRestarts) {
    try {
      return new Reader(new DataInputStream(new BufferedInputStream(in)))
          .read(today, withoutRestarts);
    } catch (EOFException cut) {
      throw new IllegalArgumentException("the file of series ends too early", cut);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static final class Writer {
    private final SeriesStore store;
    private final DataOutputStream out;
    private final UnaryOperator<String> shown;

    Writer(SeriesStore store, DataOutputStream out) {
      this.store = store;
      this.out = out;
      this.shown = store.shownLabels();
    }

    void write(List<MetricInfo> infos) throws IOException {
      out.writeUTF(MAGIC);
      put(store.ticks());
      for (int tick = 0; tick < store.ticks(); tick++) {
        put(store.timeNanos(tick) - store.timeNanos(tick - 1));
      }
      put(infos.size());
      for (MetricInfo info : infos) {
        put(info);
      }
      List<Series> all = store.series();
      put(all.size());
      for (Series series : all) {
        put(series);
      }
    }

    private void put(MetricInfo info) throws IOException {
      out.writeUTF(info.name());
      out.writeUTF(info.kind().name());
      put(info.labels().size());
      for (String label : info.labels()) {
        out.writeUTF(label);
      }
      out.writeUTF(info.help());
      out.writeUTF(info.unit().name());
      out.writeUTF(info.role().name());
      Vital vital = info.vital();
      out.writeBoolean(vital != null);
      if (vital != null) {
        out.writeUTF(vital.way().name());
        out.writeUTF(vital.words());
        out.writeUTF(vital.part());
        out.writeInt(vital.rank());
        out.writeBoolean(vital.harm());
      }
    }

    private void put(Series series) throws IOException {
      out.writeUTF(series.key().name());
      put(series.key().labelCount());
      for (int i = 0; i < series.key().labelCount(); i++) {
        out.writeUTF(series.key().labelKey(i));
        out.writeUTF(shown.apply(series.key().labelValue(i)));
      }
      out.writeUTF(series.kind().name());
      if (series instanceof GaugeSeries gauge) {
        put(gauge.restarts().size());
        for (int tick : gauge.restarts()) {
          put(tick);
        }
      }
      put(series.changes());
      int before = -1;
      for (int change = 0; change < series.changes(); change++) {
        int tick = series.tickOf(change);
        put(tick - before);
        before = tick;
        if (series instanceof CounterSeries counter) {
          put(counter.totalOf(change) - counter.totalOf(change - 1));
        } else if (series instanceof GaugeSeries gauge) {
          put(gauge.minOf(change, tick));
          put(gauge.maxOf(change, tick));
          put(gauge.lastOf(change));
        } else if (series instanceof HistogramSeries histogram) {
          put(histogram.delta(change));
        }
      }
    }

    private void put(BucketDelta delta) throws IOException {
      put(delta.size());
      int before = 0;
      for (int i = 0; i < delta.size(); i++) {
        put(delta.index(i) - before);
        put(delta.count(i));
        before = delta.index(i);
      }
      put(delta.sumNanos());
    }

    /**
     * Writes an integer as a zigzag varint with low bit 1; other values as 0 and then eight bytes.
     */
    private void put(double value) throws IOException {
      long whole = (long) value;
      boolean exact =
          Double.doubleToRawLongBits((double) whole) == Double.doubleToRawLongBits(value)
              && Math.abs(whole) < 1L << 53;
      if (exact) {
        long zigzag = (whole << 1) ^ (whole >> 63);
        put((zigzag << 1) | 1);
      } else {
        put(0L);
        out.writeLong(Double.doubleToLongBits(value));
      }
    }

    private void put(long value) throws IOException {
      long rest = value;
      while (rest >>> 7 != 0) {
        out.writeByte((int) ((rest & 0x7f) | 0x80));
        rest >>>= 7;
      }
      out.writeByte((int) rest);
    }
  }

  private static final class Reader {
    private final SeriesStore store = new SeriesStore();
    private final DataInputStream in;

    Reader(DataInputStream in) {
      this.in = in;
    }

    Content read(Supplier<List<MetricInfo>> today, Consumer<SeriesStore> withoutRestarts)
        throws IOException {
      String magic = in.readUTF();
      if (!List.of(MAGIC, MAGIC_2, MAGIC_1).contains(magic)) {
        throw new IllegalArgumentException(
            "This is not a file of series (%s), or not of this version. Maybe repeat the run."
                .formatted(MAGIC));
      }
      int ticks = takeInt();
      long time = 0;
      for (int tick = 0; tick < ticks; tick++) {
        time += take();
        store.startTick(time);
      }
      List<MetricInfo> infos = new ArrayList<>();
      MetricIndex known = magic.equals(MAGIC_1) ? new MetricIndex(today.get()) : null;
      int infoCount = takeInt();
      for (int i = 0; i < infoCount; i++) {
        infos.add(info(known));
      }
      int seriesCount = takeInt();
      for (int i = 0; i < seriesCount; i++) {
        series(magic.equals(MAGIC));
      }
      store.endReading();
      if (!magic.equals(MAGIC)) {
        withoutRestarts.accept(store);
      }
      return new Content(store, List.copyOf(infos));
    }

    private MetricInfo info(@Nullable MetricIndex known) throws IOException {
      String name = in.readUTF();
      MetricInfo.Kind kind = kind();
      List<String> labels = new ArrayList<>();
      int count = takeInt();
      for (int i = 0; i < count; i++) {
        labels.add(in.readUTF());
      }
      String help = in.readUTF();
      if (known != null) {
        MetricInfo today = known.of(name, kind);
        return new MetricInfo(
            name, kind, List.copyOf(labels), help, today.unit(), today.role(), today.vital());
      }
      return new MetricInfo(
          name,
          kind,
          List.copyOf(labels),
          help,
          MetricInfo.Unit.valueOf(in.readUTF()),
          MetricInfo.Role.valueOf(in.readUTF()),
          in.readBoolean() ? vital() : null);
    }

    private Vital vital() throws IOException {
      return new Vital(
          Vital.Way.valueOf(in.readUTF()),
          in.readUTF(),
          in.readUTF(),
          in.readInt(),
          in.readBoolean());
    }

    private void series(boolean hasRestarts) throws IOException {
      String name = in.readUTF();
      String[] labels = new String[2 * takeInt()];
      for (int i = 0; i < labels.length; i++) {
        labels[i] = in.readUTF();
      }
      Series series = store.create(SeriesKey.of(name, labels), kind());
      if (hasRestarts && series instanceof GaugeSeries gauge) {
        for (int left = takeInt(); left > 0; left--) {
          gauge.addRestart(takeInt());
        }
      }
      int changes = takeInt();
      int tick = -1;
      for (int change = 0; change < changes; change++) {
        tick += takeInt();
        if (series instanceof CounterSeries counter) {
          counter.append(tick, counter.totalAt(tick) + take());
        } else if (series instanceof GaugeSeries gauge) {
          gauge.append(tick, takeDouble(), takeDouble(), takeDouble());
        } else if (series instanceof HistogramSeries histogram) {
          histogram.append(tick, delta());
        }
      }
    }

    private BucketDelta delta() throws IOException {
      int[] indexes = new int[takeInt()];
      long[] counts = new long[indexes.length];
      int index = 0;
      for (int i = 0; i < indexes.length; i++) {
        index += takeInt();
        indexes[i] = index;
        counts[i] = take();
      }
      return new BucketDelta(indexes, counts, take());
    }

    private MetricInfo.Kind kind() throws IOException {
      return MetricInfo.Kind.valueOf(in.readUTF());
    }

    private double takeDouble() throws IOException {
      long coded = take();
      if (coded == 0) {
        return Double.longBitsToDouble(in.readLong());
      }
      long zigzag = coded >>> 1;
      return (double) ((zigzag >>> 1) ^ -(zigzag & 1));
    }

    private int takeInt() throws IOException {
      return Math.toIntExact(take());
    }

    private long take() throws IOException {
      long value = 0;
      int shift = 0;
      byte read;
      do {
        read = in.readByte();
        value |= (long) (read & 0x7f) << shift;
        shift += 7;
      } while (read < 0);
      return value;
    }
  }
}
