package dev.cascade.models.service;

import dev.cascade.models.call.CallClient;
import dev.cascade.models.call.CallEnding;
import dev.cascade.models.call.Transactions;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Cost;
import dev.cascade.node.WorkerPool;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of one request as a sequence of parallel groups, until all are done or a call
 * without a fallback fails. A started group is always awaited in full.
 */
final class CallSequence {
  private final List<CallStep> steps;
  private final long deadlineNanos;
  private final long key;
  private final WorkerPool.Worker worker;

  private Transactions.@Nullable Transaction transaction;
  private @Nullable String held; // the pool whose connection the transaction holds
  private int next;
  private int open;
  private HttpResponse response = HttpResponse.OK;

  /**
   * Creates the call sequence of a request.
   *
   * @param deadlineNanos the client's deadline; negative if unknown or ignored
   * @param key the request's key, passed on to its calls
   */
  CallSequence(List<CallStep> steps, long deadlineNanos, long key, WorkerPool.Worker worker) {
    this.steps = steps;
    this.deadlineNanos = deadlineNanos;
    this.key = key;
    this.worker = worker;
  }

  /**
   * Makes the calls while holding one pooled connection; answers 503 if it gets none.
   *
   * @param pool name of the pool
   */
  void runIn(
      String pool, ActorRef<Transactions.Command> transactions, Consumer<HttpResponse> whenDone) {
    Transactions.Transaction begun =
        new Transactions.Transaction(
            deadlineNanos,
            worker.await(
                connected -> {
                  if (connected) {
                    run(response -> end(transactions, response, whenDone));
                  } else {
                    whenDone.accept(HttpResponse.SERVICE_UNAVAILABLE);
                  }
                }));
    transaction = begun;
    held = pool;
    transactions.tell(new Transactions.Begin(begun));
  }

  private void end(
      ActorRef<Transactions.Command> transactions,
      HttpResponse response,
      Consumer<HttpResponse> whenDone) {
    transactions.tell(new Transactions.End(Objects.requireNonNull(transaction, "it has begun")));
    whenDone.accept(response);
  }

  /** Makes the calls, then passes the resulting response to the callback. */
  void run(Consumer<HttpResponse> whenDone) {
    while (open == 0 && next < steps.size() && response.succeeded()) {
      do {
        start(steps.get(next++), whenDone);
      } while (next < steps.size() && steps.get(next).call().parallel());
    }
    if (open == 0) {
      whenDone.accept(response);
    }
  }

  private void start(CallStep step, Consumer<HttpResponse> whenDone) {
    if (!step.isDue()) {
      return;
    }
    open++;
    Consumer<CallEnding> then =
        worker.await(
            ending -> {
              Cost without =
                  ending != CallEnding.SUCCESS && step.call().fallback()
                      ? step.fallbackCost()
                      : Cost.FREE;
              if (without.isFree()) {
                ended(step, ending, whenDone);
              } else {
                worker.spend(without, () -> ended(step, ending, whenDone));
              }
            });
    boolean isHeld = held != null && step.call().uses(held);
    step.client().tell(new CallClient.Make(deadlineNanos, key, then, isHeld));
  }

  private void ended(CallStep step, CallEnding ending, Consumer<HttpResponse> whenDone) {
    open--;
    if (ending != CallEnding.SUCCESS && !step.call().fallback() && response.succeeded()) {
      response = ending.response();
    }
    if (open == 0) {
      run(whenDone);
    }
  }
}
