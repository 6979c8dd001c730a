package dev.cascade.engine.check;

import dev.cascade.history.Invocation;
import dev.cascade.history.RecordedOperation;
import dev.cascade.history.RecordedOperation.Point;
import dev.cascade.history.RecordedOperation.Status;
import dev.cascade.history.SequentialOperation;
import dev.cascade.node.Address;
import dev.cascade.random.Hash64;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that the clients of a run invoke. */
public final class OperationLog {
  /** Operations that are kept: some 200 MB. Beyond them the history is undecided. */
  private static final int KEPT_MAX = 1_000_000;

  private final List<Open<?>> all = new ArrayList<>();
  private final LongSupplier clock;
  private final UnaryOperator<Object> copy;
  private final Map<String, Long> abandonedUntil = new TreeMap<>(); // by client, as an order
  private long order;
  private long leftOut;
  private @Nullable RecordedOperation stalled;
  private @Nullable RecordedOperation overdue;

  /**
   * By client: the moments at which it has ended after an operation, and so at most one for each.
   */
  private final Map<String, List<Point>> clientEnds = new TreeMap<>();

  /** The clients that have invoked an operation since their last end. */
  private final Set<String> active = new TreeSet<>();

  /** An operation without a sequential model. */
  public record Unmodelled(String name) implements SequentialOperation<Object, Object> {
    @Override
    public Object object() {
      return this;
    }

    @Override
    public @Nullable Object initial() {
      return null;
    }

    @Override
    public @Nullable Object next(@Nullable Object state) {
      return null;
    }

    @Override
    public @Nullable Object result(@Nullable Object state) {
      return null;
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /**
   * An empty log.
   *
   * @param copy keeps a result from later changes
   */
  public OperationLog(LongSupplier clock, UnaryOperator<Object> copy) {
    this.clock = clock;
    this.copy = copy;
  }

  /** Begins an operation. Nothing is recorded once its client has ended. */
  public <R> Invocation<R> invoke(
      Address client, SequentialOperation<?, R> operation, BooleanSupplier alive) {
    Open<R> open =
        new Open<>(
            new RecordedOperation(
                client.toString(), operation, point(), null, Status.UNKNOWN, null),
            alive);
    if (all.size() == KEPT_MAX) {
      leftOut++;
    } else if (alive.getAsBoolean()) {
      all.add(open);
      active.add(open.recorded.client());
    }
    return open;
  }

  /** Returns the present record of an operation that {@link #invoke} has returned. */
  public static RecordedOperation recordOf(Invocation<?> invocation) {
    return ((Open<?>) invocation).recorded;
  }

  private Point point() {
    return new Point(order++, clock.getAsLong());
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }

  /** All operations, in the order of their invocation. */
  public List<RecordedOperation> history() {
    return all.stream().map(open -> open.recorded).toList();
  }

  /** A client's program has ended, although its process goes on. */
  public void abandon(Address client) {
    abandonedUntil.put(client.toString(), order);
  }

  /** A process or its program has ended, so nobody waits for its open operations. */
  public void ended(Address client) {
    if (!active.isEmpty() && active.remove(client.toString())) {
      clientEnds
          .computeIfAbsent(client.toString(), any -> new ArrayList<>())
          .add(new Point(order, clock.getAsLong()));
    }
  }

  /**
   * The time of an operation's outcome, or else of its client's end; the largest long without one.
   */
  public long awaitedUntil(RecordedOperation one) {
    return Stream.concat(
            Stream.ofNullable(one.ended()),
            clientEnds.getOrDefault(one.client(), List.of()).stream()
                .filter(end -> end.order() > one.invoked().order()))
        .mapToLong(Point::timeNanos)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /** The last operation of each group, if its client lives and it has no outcome yet. */
  public List<RecordedOperation> awaited(Function<RecordedOperation, ?> group) {
    Map<Object, Open<?>> last = new LinkedHashMap<>();
    all.forEach(open -> last.put(group.apply(open.recorded), open));
    return last.values().stream()
        .filter(open -> open.recorded.ended() == null && open.alive.getAsBoolean())
        .map(open -> open.recorded)
        .filter(one -> one.invoked().order() >= abandonedUntil.getOrDefault(one.client(), 0L))
        .toList();
  }

  /** Those that have a sequential model. */
  public List<RecordedOperation> modelled() {
    return history().stream().filter(one -> !(one.operation() instanceof Unmodelled)).toList();
  }

  /** Marks the operation that shows why a client, key or kind makes no progress. */
  public void stalled(RecordedOperation first) {
    stalled = first;
  }

  /** That operation, for a diagram; null if there is none. */
  public @Nullable RecordedOperation stalled() {
    return stalled;
  }

  /** Marks the first operation that has passed its time limit. */
  public void overdue(RecordedOperation first) {
    overdue = first;
  }

  public @Nullable RecordedOperation overdue() {
    return overdue;
  }

  /** A hash of the outcomes and results of all operations. */
  public long resultsHash() {
    long hash = 0;
    for (Open<?> open : all) {
      hash =
          Hash64.combine(
              hash + ValueHash.of(open.recorded.status()), ValueHash.of(open.recorded.result()));
    }
    return hash;
  }

  /** Why the history is not whole; null if it is. */
  public @Nullable String overflow() {
    return leftOut == 0
        ? null
        : "%d operations beyond the first %d were not kept. Maybe a shorter run?"
            .formatted(leftOut, KEPT_MAX);
  }

  private final class Open<R> implements Invocation<R> {
    private final BooleanSupplier alive;
    private RecordedOperation recorded;

    Open(RecordedOperation recorded, BooleanSupplier alive) {
      this.recorded = recorded;
      this.alive = alive;
    }

    @Override
    public void ok(@Nullable R result) {
      end(Status.OK, result == null ? null : copy.apply(result));
    }

    @Override
    public void failed() {
      end(Status.FAILED, null);
    }

    @Override
    public void unknown() {
      end(Status.UNKNOWN, null);
    }

    private void end(Status status, @Nullable Object result) {
      if (recorded.ended() == null && alive.getAsBoolean()) {
        recorded =
            new RecordedOperation(
                recorded.client(),
                recorded.operation(),
                recorded.invoked(),
                point(),
                status,
                result);
      }
    }
  }
}
