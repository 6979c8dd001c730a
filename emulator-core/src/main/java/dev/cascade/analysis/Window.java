package dev.cascade.analysis;

import dev.cascade.engine.census.Census.Bin;
import dev.cascade.engine.census.Census.Row;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The time from one instant of a run up to another, and what the census has counted in it. */
record Window(long fromNanos, long toNanos) {
  /** Factor by which a rate must exceed that of the healthy period to count as a change. */
  private static final double GROWN = 2;

  /** Occurrences beyond that which chance may give something that also happens in health. */
  private static final int CHANCE = 5;

  double seconds() {
    return Math.max(1, toNanos - fromNanos) / 1e9;
  }

  Stream<Bin> bins(List<Row> rows) {
    return rows.stream()
        .flatMap(row -> row.bins().stream())
        .filter(bin -> bin.firstNanos() >= fromNanos && bin.firstNanos() < toNanos);
  }

  List<Bin> sortedBins(List<Row> rows) {
    return bins(rows).sorted(Comparator.comparingLong(Bin::firstNanos)).toList();
  }

  long count(List<Row> rows) {
    return bins(rows).mapToLong(Bin::count).sum();
  }

  double perSecond(List<Row> rows) {
    return count(rows) / seconds();
  }

  /** The mean of the rows' durations; 0 if they have none here. */
  double meanSeconds(List<Row> rows) {
    return bins(rows).mapToDouble(Bin::micros).sum() / 1e6 / Math.max(1, count(rows));
  }

  /** The part in which rows were far more frequent than in the healthy period; null if none. */
  @Nullable Window risen(List<Row> rows, Window healthy, long binNanos) {
    double allowed = GROWN * healthy.perSecond(rows);
    Excess excess = excess(rows, allowed, binNanos);
    double usual =
        allowed == 0 ? 0 : CHANCE + GROWN * healthy.excess(rows, allowed, binNanos).count;
    return excess.count > usual ? excess.window : null;
  }

  private record Excess(Window window, double count) {}

  /** The part with most occurrences above a rate, as Page's cumulative sum finds it. */
  private Excess excess(List<Row> rows, double perSecond, long binNanos) {
    Excess best = new Excess(this, 0);
    long start = 0;
    long count = 0;
    for (Bin bin : sortedBins(rows)) {
      long binStart = bin.firstNanos() / binNanos * binNanos;
      if (count == 0 || count <= perSecond * (binStart - start) / 1e9) {
        start = bin.firstNanos();
        count = 0;
      }
      count += bin.count();
      Window part = new Window(start, binStart + binNanos);
      double above = count - perSecond * Math.max(part.seconds(), binNanos / 1e9);
      best = above > best.count ? new Excess(part, above) : best;
    }
    return best;
  }
}
