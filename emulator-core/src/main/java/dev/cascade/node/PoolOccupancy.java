package dev.cascade.node;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reports the use of a pool's workers and bulkheads. Work that waits or is refused counts against
 * its bulkhead if that is full, and otherwise against the workers.
 */
final class PoolOccupancy<R> {
  /** The limit of one kind of work, with the workers that this work holds. */
  private record Bulkhead(int limit, Occupancy occupancy, Set<Occupancy.Hold> holds) {}

  /** The accounts of one kind of work. */
  private record Work(Holder holder, Occupancy.Account workers, @Nullable Bulkhead bulkhead) {
    Occupancy.Account lacking() {
      return bulkhead != null && bulkhead.holds().size() >= bulkhead.limit()
          ? bulkhead.occupancy().of(holder)
          : workers;
    }
  }

  /** Waiters that were reported at the last tick. */
  private record Waiters(Occupancy.Account account, int count) {}

  private final WorkerPool.Service<R> service;
  private final WaitingLine<R> line;
  private final Occupancy workers;
  private final List<Work> byKind = new ArrayList<>();
  private final List<Waiters> reported = new ArrayList<>();

  PoolOccupancy(
      Metrics metrics,
      String node,
      WorkerPool.Service<R> service,
      List<WorkerPool.Kind> kinds,
      int size,
      WaitingLine<R> line) {
    this.service = service;
    this.line = line;
    metrics.onTick(this::sample); // before the occupancies' own
    this.workers = new Occupancy(metrics, node, service.limitKind(), "", size);
    for (WorkerPool.Kind kind : kinds) {
      Holder holder = service.holder(node, kind);
      Bulkhead bulkhead = null;
      if (kind.limit() < size) {
        Occupancy own =
            new Occupancy(metrics, node, Occupancy.Kind.BULKHEAD, kind.name(), kind.limit());
        bulkhead = new Bulkhead(kind.limit(), own, new LinkedHashSet<>());
      }
      byKind.add(new Work(holder, workers.of(holder), bulkhead));
    }
    service.reportsTo(workers);
  }

  Occupancy.Hold take(R work, int kind) {
    Holder holder = service.holderOf(workers.limit().node(), work);
    Occupancy.Hold hold = (holder == null ? byKind.get(kind).workers() : workers.of(holder)).take();
    Bulkhead bulkhead = byKind.get(kind).bulkhead();
    if (bulkhead != null) {
      bulkhead.holds().add(hold);
    }
    return hold;
  }

  void release(Occupancy.Hold hold, int kind) {
    hold.release();
    Bulkhead bulkhead = byKind.get(kind).bulkhead();
    if (bulkhead != null) {
      bulkhead.holds().remove(hold);
    }
  }

  void refused(int kind) {
    byKind.get(kind).lacking().refused();
  }

  private void sample() {
    reported.forEach(waiters -> waiters.account().waiting(-waiters.count()));
    reported.clear();
    for (int kind = 0; kind < byKind.size(); kind++) {
      if (line.size(kind) > 0) {
        reported.add(new Waiters(byKind.get(kind).lacking(), line.size(kind)));
      }
      Bulkhead bulkhead = byKind.get(kind).bulkhead();
      if (bulkhead != null) {
        for (Occupancy.Hold hold : bulkhead.holds()) {
          bulkhead.occupancy().of(hold.holder()).sampled(hold.awaited());
        }
      }
    }
    reported.forEach(waiters -> waiters.account().waiting(waiters.count()));
  }
}
