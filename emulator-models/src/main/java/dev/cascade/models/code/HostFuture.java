package dev.cascade.models.code;

import dev.cascade.engine.agent.Sentry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The future of a request, or one derived from it. Its asynchronous stages and time-outs stay on
 * the host, and it refuses to block.
 */
final class HostFuture<T> extends CompletableFuture<T> implements Sentry.OwnStage {
  private final HostScheduler timers;
  private final Sentry sentry;
  private final Runnable abort;

  HostFuture(HostScheduler timers, Sentry sentry, Runnable abort) {
    this.timers = timers;
    this.sentry = sentry;
    this.abort = abort;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new HostFuture<>(timers, sentry, abort);
  }

  @Override
  public Executor defaultExecutor() {
    return timers;
  }

  /** As in the JDK's MinimalFuture, cancel(true) of any derived future aborts the request. */
  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    if (mayInterruptIfRunning && !isDone()) {
      abort.run();
    }
    return super.cancel(mayInterruptIfRunning);
  }

  @Override
  public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
    return unlessDone(() -> completeExceptionally(new TimeoutException()), timeout, unit);
  }

  @Override
  public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
    return unlessDone(() -> complete(value), timeout, unit);
  }

  private CompletableFuture<T> unlessDone(Runnable action, long timeout, TimeUnit unit) {
    Future<?> timer = timers.schedule(action, timeout, unit);
    var unused = whenComplete((result, failure) -> timer.cancel(false));
    return this;
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    requireDone("CompletableFuture.get");
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException {
    return get();
  }

  @Override
  public T join() {
    requireDone("CompletableFuture.join");
    return super.join();
  }

  private void requireDone(String call) {
    if (!isDone()) {
      throw sentry.refuseToBlock(call);
    }
  }
}
