package dev.cascade.run.batch;

import dev.cascade.run.Emulation;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import dev.cascade.run.remote.RunPool;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The runs of some variants with some seeds. Iterate over it once: runs come in a fixed order,
 * whichever ends first. Closing it abandons the rest, so an analysis may leave as soon as it knows
 * enough.
 */
public final class Batch<T> implements Iterable<Finished<T>>, AutoCloseable {
  /**
   * Runs for each thread that may be ahead of the one that is waited for. Such a run holds only its
   * brief result; with fewer, one long variant would leave the other threads idle.
   */
  static final int AHEAD = 16;

  private final Runner runner;
  private final List<Variant> variants;
  private final List<Long> seeds;
  private final Evaluation<T> evaluation;

  private final ArrayDeque<Future<@Nullable Finished<T>>> ahead = new ArrayDeque<>();
  private final List<Emulation> underWay = new CopyOnWriteArrayList<>();
  private long begun;
  private volatile boolean isClosed;

  Batch(Runner runner, List<Variant> variants, List<Long> seeds, Evaluation<T> evaluation) {
    this.runner = runner;
    this.variants = List.copyOf(variants);
    this.seeds = seeds;
    this.evaluation = evaluation;
  }

  @Override
  public Iterator<Finished<T>> iterator() {
    return Stream.generate(this::next).takeWhile(Objects::nonNull).iterator();
  }

  /** Waits for the next run that was not stopped; null at the end or at the time limit. */
  private @Nullable Finished<T> next() {
    Finished<T> run = null;
    while (run == null && !isClosed && !runner.isOutOfTime()) {
      submitAhead();
      if (!ahead.isEmpty()) {
        run = await(ahead.remove());
      } else if (hasMore()) {
        run = execute(begun++, Emulation::run);
      } else {
        break;
      }
    }
    return run;
  }

  private boolean hasMore() {
    return !isAbandoned() && begun < (long) variants.size() * seeds.size();
  }

  private boolean isAbandoned() {
    return isClosed || runner.isStopped();
  }

  void submitAhead() {
    RunPool pool = runner.pool();
    while (pool != null && hasMore() && ahead.size() < AHEAD * pool.size()) {
      long number = begun++;
      ahead.add(pool.submit(turn -> execute(number, turn)));
    }
  }

  private @Nullable Finished<T> await(Future<@Nullable Finished<T>> run) {
    try {
      return run.get(runner.nanosLeft(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException outOfTime) {
      close();
      return null;
    } catch (ExecutionException failed) {
      close();
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw failed.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(failed.getCause());
    } catch (InterruptedException interrupted) {
      runner.stop();
      close();
      Thread.currentThread().interrupt();
      return null;
    }
  }

  /** Does one run, or finds it in the log; null if it was stopped. */
  private @Nullable Finished<T> execute(long number, RunPool.Turn turn) {
    if (isAbandoned()) {
      return null;
    }
    int index = (int) (number % variants.size());
    Variant variant = variants.get(index);
    long seed = seeds.get((int) (number / variants.size()));
    ResultLog log = runner.log();
    try (Emulation emulation = variant.emulation().apply(seed)) {
      ResultLog.Entry<T> entry = log == null ? null : log.find(variant, emulation, evaluation);
      if (entry == null) {
        RunResult result = run(evaluation.readsRecording() ? emulation : emulation.brief(), turn);
        if (result.end().ending() == Ending.STOPPED || isAbandoned()) {
          return null; // a stop may also have cut its control runs short
        }
        entry = new ResultLog.Entry<>(result.brief(), evaluation.function().apply(variant, result));
        if (log != null) {
          log.save(variant, emulation, entry);
        }
      }
      Finished<T> run = new Finished<>(variant, index, seed, entry.result(), entry.value());
      runner.report(run);
      return run;
    }
  }

  private RunResult run(Emulation emulation, RunPool.Turn turn) {
    underWay.add(emulation);
    try {
      if (isAbandoned()) { // the stop may have come just before the line above
        emulation.stop();
      }
      return turn.run(emulation.inStudy());
    } finally {
      underWay.remove(emulation);
    }
  }

  /**
   * Waits, for at most this long each, until the runs of a closed batch have left their threads.
   */
  public void awaitAbandoned(Duration most) {
    for (Future<?> run : ahead) {
      try {
        run.get(most.toNanos(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException | TimeoutException unwanted) { // nobody asks for its result
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  void stopRuns() {
    underWay.forEach(Emulation::stop);
  }

  @Override
  public void close() {
    isClosed = true;
    stopRuns();
    runner.forget(this);
  }
}
