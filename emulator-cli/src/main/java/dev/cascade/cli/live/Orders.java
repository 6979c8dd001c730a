package dev.cascade.cli.live;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Queue of the pages' commands, which the session's one thread performs in turn. */
final class Orders {
  /** Timeout for a command's result, and for joining the session thread on close. */
  static final long PATIENCE_SECONDS = 60;

  private static final int WAITING_MAX = 32;

  private final BlockingQueue<Order<?>> waiting = new ArrayBlockingQueue<>(WAITING_MAX);

  /** A task and its future result. */
  private record Order<T>(Supplier<T> work, CompletableFuture<T> result) {
    void perform() {
      try {
        result.complete(work.get());
      } catch (RuntimeException | Error failed) {
        result.completeExceptionally(failed);
      }
    }
  }

  /** Lets the session's thread do something, and waits for it. */
  <T> T give(Supplier<T> work) {
    Order<T> order = new Order<>(work, new CompletableFuture<>());
    if (!waiting.offer(order)) {
      throw new RefusedException(503, "Too many requests at once. Maybe retry in a moment?");
    }
    try {
      return order.result().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IllegalStateException(failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new RefusedException(503, "The server is about to end.");
    } catch (TimeoutException slow) {
      throw new RefusedException(503, "The run is too busy to answer. Maybe again in a minute?");
    }
  }

  /** Runs the oldest queued command; returns false if none arrives in time. */
  boolean performNext(long patienceNanos) throws InterruptedException {
    @Nullable Order<?> next = waiting.poll(patienceNanos, TimeUnit.NANOSECONDS);
    if (next != null) {
      next.perform();
    }
    return next != null;
  }

  /** Wakes the session thread if it is idle. */
  void wake() {
    waiting.offer(new Order<>(() -> true, new CompletableFuture<>()));
  }
}
