package dev.cascade.cli;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.remote.RunPool;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes many runs in parallel, in this and other JVMs. Unlike {@link RunBatch}, it creates each
 * run on demand and discards it after evaluation, so only active runs use memory. The first Ctrl-C
 * stops the active runs and starts no more.
 */
final class Crew implements AutoCloseable {
  private final RunOptions options;
  private final RunPool pool;
  private final Set<Emulation> underWay = ConcurrentHashMap.newKeySet();
  private final Interrupts interrupts;
  private volatile boolean stopped;
  private volatile boolean enough;

  /** Runs on the cores of this JVM. */
  Crew(RunOptions options) {
    this(options, RunPool.of(options, null, RunPool.Listener.NONE));
  }

  /** Runs in a pool, which is closed with the crew. */
  Crew(RunOptions options, RunPool pool) {
    this.options = options;
    this.pool = pool;
    this.interrupts = Interrupts.onFirst(this::stop);
  }

  /**
   * A run and the function that evaluates its result.
   *
   * @param maker creates the emulation
   * @param look extracts the data to keep from the result
   */
  record Job<T>(Supplier<Emulation> maker, Function<RunResult, T> look) {}

  /** Whether a stop was requested. */
  boolean isStopped() {
    return stopped;
  }

  void stop() {
    stopped = true;
    underWay.forEach(Emulation::stop);
  }

  /**
   * Runs the jobs and returns their results in order, omitting jobs that were stopped or never
   * started.
   */
  <T> List<T> run(List<Job<T>> jobs) {
    List<Future<@Nullable T>> futures = new ArrayList<>();
    for (Job<T> job : jobs) {
      futures.add(pool.submit(turn -> one(job, turn)));
    }
    List<T> results = new ArrayList<>();
    try {
      for (Future<@Nullable T> future : futures) {
        T result = future.get();
        if (result != null) {
          results.add(result);
        }
      }
    } catch (ExecutionException failed) {
      stop();
      throw failed.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(failed.getCause());
    } catch (InterruptedException interrupted) {
      stop();
      Thread.currentThread().interrupt();
    }
    return results;
  }

  /**
   * Runs jobs lazily, a few ahead, and passes their results to {@code goOn} in order. When that
   * returns false, active runs are abandoned.
   *
   * @param deadlineNanos when to stop, on the {@link System#nanoTime} clock
   * @return false if the deadline ended it
   */
  <T> boolean stream(Iterator<Job<T>> jobs, long deadlineNanos, Predicate<T> goOn) {
    ArrayDeque<Future<@Nullable T>> ahead = new ArrayDeque<>();
    try {
      while (true) {
        while (!stopped && jobs.hasNext() && ahead.size() < 2 * pool.size()) {
          Job<T> job = jobs.next();
          ahead.add(pool.submit(turn -> one(job, turn)));
        }
        Future<@Nullable T> first = ahead.poll();
        if (first == null) {
          return true;
        }
        T result = first.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (result != null && !goOn.test(result)) {
          return true;
        }
      }
    } catch (TimeoutException late) {
      return false;
    } catch (ExecutionException failed) {
      stop();
      throw failed.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(failed.getCause());
    } catch (InterruptedException interrupted) {
      stop();
      Thread.currentThread().interrupt();
      return true;
    } finally {
      enough = true;
      underWay.forEach(Emulation::stop);
    }
  }

  private <T> @Nullable T one(Job<T> job, RunPool.Turn turn) {
    if (stopped || enough) {
      return null;
    }
    try (Emulation emulation = job.maker().get().options(options)) {
      underWay.add(emulation);
      if (stopped || enough) { // a stop may have raced with the lines above
        emulation.stop();
      }
      try {
        RunResult result = turn.run(emulation);
        return (stopped || enough) && !result.end().ending().isWhole()
            ? null
            : job.look().apply(result);
      } finally {
        underWay.remove(emulation);
      }
    }
  }

  @Override
  public void close() {
    pool.close();
    interrupts.close();
  }
}
