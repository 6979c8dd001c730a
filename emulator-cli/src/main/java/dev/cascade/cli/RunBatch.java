package dev.cascade.cli;

import dev.cascade.run.Emulation;
import dev.cascade.run.remote.RunPool;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Executes several runs in parallel, in this and other JVMs. They share no state, so each gives the
 * same result as it would alone.
 */
final class RunBatch {
  private final List<Emulation> emulations;
  private final RunPool pool;
  private volatile boolean stopped;

  /** Runs in a pool, which is closed at the end. */
  RunBatch(List<Emulation> emulations, RunPool pool) {
    this.emulations = List.copyOf(emulations);
    this.pool = pool;
  }

  /**
   * Applies the job to each emulation when the pool schedules it. Ctrl-C stops active runs and
   * starts no more. Results are in run order and omit runs that never started.
   */
  <T> List<T> run(BiFunction<Emulation, RunPool.Turn, T> job) {
    Interrupts interrupts = Interrupts.onFirst(this::stop);
    try {
      if (emulations.size() == 1) {
        return List.of(job.apply(emulations.get(0), Emulation::run));
      }
      return runAtOnce(job);
    } finally {
      pool.close();
      interrupts.close();
    }
  }

  void stop() {
    stopped = true;
    emulations.forEach(Emulation::stop);
  }

  private <T> List<T> runAtOnce(BiFunction<Emulation, RunPool.Turn, T> job) {
    try {
      List<Future<@Nullable T>> futures = new ArrayList<>();
      for (Emulation emulation : emulations) {
        futures.add(pool.submit(turn -> stopped ? null : job.apply(emulation, turn)));
      }
      List<T> results = new ArrayList<>();
      for (Future<@Nullable T> future : futures) {
        T result = future.get();
        if (result != null) {
          results.add(result);
        }
      }
      return results;
    } catch (ExecutionException failed) {
      stop();
      throw failed.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(failed.getCause());
    } catch (InterruptedException interrupted) {
      stop();
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }
}
