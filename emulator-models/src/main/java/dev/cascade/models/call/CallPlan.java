package dev.cascade.models.call;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Occupancy;
import dev.cascade.node.WorkerPool;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** A list of calls whose clients have started; it is run once for each request or job. */
public final class CallPlan {
  /** The pool of which each run holds one connection, and the actor that lends it. */
  record Held(String pool, ActorRef<Transactions.Command> transactions) {}

  private final List<CallStep> steps;
  private final SideThreads side;
  private final @Nullable Held held;

  CallPlan(List<CallStep> steps, SideThreads side, @Nullable Held held) {
    this.steps = steps;
    this.side = side;
    this.held = held;
  }

  CallPlan holding(Held connection) {
    return new CallPlan(steps, side, connection);
  }

  /**
   * Makes the calls for an actor that is no worker of a pool.
   *
   * @param deadlineNanos when the result is no longer wanted; negative if never
   * @param key passed on to the calls; negative if there is none
   * @param whenDone receives success, or the response to the first failure without a fallback. It
   *     runs at once if no call is due, else in the turn of another actor of the process
   */
  public void run(long deadlineNanos, long key, Consumer<HttpResponse> whenDone) {
    run(deadlineNanos, key, Collections.emptySortedMap(), side, null, whenDone);
  }

  /** Makes the calls outside a pool, without a deadline, and reports the waits of a thread. */
  public void run(long key, Occupancy.Hold hold, Consumer<HttpResponse> whenDone) {
    run(HttpRequest.UNKNOWN, key, Collections.emptySortedMap(), side, hold, whenDone);
  }

  /** Makes the calls for a worker, which stays occupied, and passes on its request's headers. */
  public void run(
      long deadlineNanos,
      long key,
      SortedMap<String, String> headers,
      WorkerPool.Worker worker,
      Consumer<HttpResponse> whenDone) {
    if (steps.isEmpty()) {
      whenDone.accept(HttpResponse.OK);
    } else {
      run(deadlineNanos, key, headers, CallThread.of(worker), worker.hold(), whenDone);
    }
  }

  private void run(
      long deadlineNanos,
      long key,
      SortedMap<String, String> headers,
      CallThread thread,
      Occupancy.@Nullable Hold hold,
      Consumer<HttpResponse> whenDone) {
    CallSequence.Request request =
        new CallSequence.Request(
            deadlineNanos, key, headers, held == null ? null : held.pool(), null, side, hold);
    if (held == null) {
      new CallSequence(steps, request, thread, whenDone).run();
    } else {
      new InTransaction(held.transactions(), request, thread, whenDone).begin();
    }
  }

  /** One run that holds a pooled connection; its result is 503 if it gets none. */
  private final class InTransaction {
    private final ActorRef<Transactions.Command> transactions;
    private final Transactions.Transaction transaction;
    private final CallSequence calls;
    private final Consumer<HttpResponse> whenDone;

    InTransaction(
        ActorRef<Transactions.Command> transactions,
        CallSequence.Request request,
        CallThread thread,
        Consumer<HttpResponse> whenDone) {
      this.transactions = transactions;
      this.whenDone = whenDone;

      this.transaction =
          new Transactions.Transaction(request.deadlineNanos(), thread.await(this::begun));
      transaction.hold = request.hold();
      this.calls = new CallSequence(steps, request.in(transaction), thread, this::end);
    }

    void begin() {
      transactions.tell(new Transactions.Begin(transaction));
    }

    private void begun(boolean connected) {
      if (connected) {
        calls.run();
      } else {
        whenDone.accept(HttpResponse.SERVICE_UNAVAILABLE);
      }
    }

    private void end(HttpResponse response) {
      transactions.tell(new Transactions.End(transaction));
      whenDone.accept(response);
    }
  }
}
