package dev.cascade.analysis.limit;

import dev.cascade.analysis.series.RunSeries;
import dev.cascade.analysis.series.Span;
import dev.cascade.metrics.Series;
import dev.cascade.node.Awaited;
import dev.cascade.node.Holder;
import dev.cascade.node.Occupancy;
import dev.cascade.node.OccupancyMeter.Measure;
import dev.cascade.node.OccupancyMeter.SampleKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The samples of one limited thing in a span, over all its replicas.
 *
 * @param node its node in the graph
 */
public record LimitUse(String node, Fullness fullness, Span span) {

  public Awaited.Limit limit() {
    return fullness.limit();
  }

  public Map<SampleKey, Series> series() {
    return fullness.samples();
  }

  public Occupancy.Kind kind() {
    return limit().kind();
  }

  /** Whether it limits a node's threads: all of them, or those of one kind of work. */
  public boolean limitsThreads() {
    return kind() == Occupancy.Kind.THREADS || kind() == Occupancy.Kind.BULKHEAD;
  }

  /** Whether it is the threads, or a lock, of a JVM program. */
  public boolean isOfProgram() {
    return series().keySet().stream().anyMatch(key -> ThreadWords.isThread(key.holder()));
  }

  public LimitUse in(Span other) {
    return new LimitUse(node, fullness, other);
  }

  public long sum(Measure measure, Predicate<SampleKey> test) {
    return RunSeries.increase(fullness.select(measure, test), span);
  }

  /** The mean of a tick. */
  double mean(Measure measure, Predicate<SampleKey> test) {
    return (double) sum(measure, test) / Math.max(1, span.ticks());
  }

  /** The share of the ticks in which some replica was full. */
  double fullShare() {
    return RunSeries.share(span, fullness::isFullAt);
  }

  /**
   * The share of its units that were held while work waited; 1 if none waited. Work also waits for
   * units that nobody holds, such as connections that cannot be opened.
   */
  double heldShareWhileAwaited() {
    List<Series> waiters = fullness.select(Measure.WAITING, SampleKey::isFull);
    List<Series> holders = fullness.select(Measure.HELD, SampleKey::isFull);
    List<Series> capacities = fullness.select(Measure.CAPACITY, SampleKey::isFull);
    long held = 0;
    long units = 0;
    for (int tick = span.after() + 1; tick <= span.last(); tick++) {
      Span one = new Span(tick - 1, tick);
      if (RunSeries.increase(waiters, one) > 0) {
        held += RunSeries.increase(holders, one);
        units += RunSeries.increase(capacities, one);
      }
    }
    return units == 0 ? 1 : (double) held / units;
  }

  /** Whether it was full nearly only in the second half of the span, as when a backlog drains. */
  boolean isFullOnlyLate() {
    Span firstHalf = new Span(span.after(), span.after() + span.ticks() / 2);
    return firstHalf.ticks() > 0 && 2 * in(firstHalf).fullShare() < fullShare();
  }

  /** The share of the ticks in which some work took a unit. */
  double takenShare() {
    List<Series> taken = fullness.select(Measure.TAKEN, key -> true);
    return RunSeries.share(span, tick -> RunSeries.increase(taken, new Span(tick - 1, tick)) > 0);
  }

  /** The most replicas with some state in one tick. */
  long mostReplicas(Predicate<SampleKey> test) {
    List<Series> replicas = fullness.select(Measure.REPLICAS, test);
    long most = 0;
    for (int tick = span.after() + 1; tick <= span.last(); tick++) {
      most = Math.max(most, RunSeries.increase(replicas, new Span(tick - 1, tick)));
    }
    return most;
  }

  /** The units of a replica that was full; 0 if it has no fixed number. */
  long capacity() {
    return sum(Measure.CAPACITY, SampleKey::isFull)
        / Math.max(1, sum(Measure.REPLICAS, SampleKey::isFull));
  }

  /** The share of the thing that some holders had while it was full. */
  public double share(Predicate<SampleKey> test) {
    long whole =
        Math.max(sum(Measure.CAPACITY, SampleKey::isFull), sum(Measure.HELD, SampleKey::isFull));
    return (double) sum(Measure.HELD, test.and(SampleKey::isFull)) / Math.max(1, whole);
  }

  public double shareOf(Holder holder) {
    return share(key -> key.holder().equals(holder));
  }

  /** The work that was most of what waited for it, or was turned away. */
  public Optional<Holder> mostOfQueue() {
    long all = queued(_ -> true);
    return works().stream()
        .filter(one -> 2 * queued(key -> key.holder().equals(one)) > all)
        .findFirst();
  }

  private long queued(Predicate<SampleKey> test) {
    return sum(Measure.WAITING, test) + sum(Measure.REFUSED, test);
  }

  /** All that ever held it or waited for it. */
  public List<Holder> works() {
    return series().keySet().stream().map(SampleKey::holder).distinct().toList();
  }

  /** Those who held it while it was full, the largest first. */
  public List<Holder> holders() {
    return works().stream()
        .filter(one -> shareOf(one) > 0)
        .sorted(Comparator.comparingDouble(one -> -shareOf(one)))
        .toList();
  }

  /**
   * What some holders waited for in at least half of their time; null if there is no such thing.
   */
  public @Nullable Awaited awaitedBy(Predicate<SampleKey> test) {
    long all = sum(Measure.HELD, test);
    for (SampleKey key : series().keySet()) {
      Awaited awaited = key.awaited();
      if (awaited != null
          && all > 0
          && 2 * sum(Measure.HELD, test.and(other -> awaited.equals(other.awaited()))) >= all) {
        return awaited;
      }
    }
    return null;
  }
}
