package dev.cascade.study.story;

import dev.cascade.run.remote.Admission;
import dev.cascade.run.remote.RunPool;
import dev.cascade.run.remote.Workers;
import dev.cascade.study.story.StoryRun.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the runs of a story's points, in this JVM and in others. Only a pass is taken from another
 * JVM: any run that a user will read is repeated here.
 */
final class PointRuns implements AutoCloseable {
  private final StorySearch search;
  private final RunPool pool;
  private final boolean hasWorkers;
  private final CompletableFuture<FirstRuns> own = new CompletableFuture<>();
  private final AtomicInteger passesElsewhere = new AtomicInteger();
  private volatile boolean hasRunWithMishaps;
  private volatile boolean isClosed;

  /**
   * What a worker is asked for; see {@link StorySearch#run}.
   *
   * @param isQuick whether it may begin from a prepared start
   */
  record Request(int number, @Nullable Duration rest, boolean isQuick) {
    StoryRun runIn(StorySearch search) {
      Point point =
          search.points().stream().filter(one -> one.number() == number).findFirst().orElseThrow();
      return isQuick ? search.quickStart().run(point, rest) : search.run(point, rest);
    }
  }

  /** Uses this JVM alone. */
  PointRuns(StorySearch search, int threads) {
    this.search = search;
    this.pool = RunPool.here(threads);
    this.hasWorkers = false;
  }

  /** Lets workers begin with the runs without a fault, while this JVM makes them too. */
  PointRuns(StorySearch search, StoryRecipe recipe, Workers workers, RunPool.Listener listener) {
    this.search = search;
    this.hasWorkers = true;
    this.pool = RunPool.forAssignment(workers, admissionFor(recipe, own), listener);
  }

  private static Admission admissionFor(StoryRecipe recipe, CompletableFuture<FirstRuns> own) {
    return new Admission() {
      @Override
      public byte[] terms() {
        return StoryMessages.write(recipe);
      }

      @Override
      public boolean await() {
        return own.handle((runs, cancelled) -> cancelled == null).join();
      }

      @Override
      public Optional<String> objection(byte[] answer) {
        return own.join().differenceOf(StoryMessages.read(answer, FirstRuns.class));
      }
    };
  }

  /** Waits until the first workers are admitted or refused. */
  void begin() {
    if (hasWorkers) {
      own.complete(FirstRuns.of(search, search.first()));
      pool.awaitAdmissions();
    }
  }

  /** The runs that are made at once. */
  int size() {
    return pool.size();
  }

  /** The jobs that keep all threads busy. With workers, a slow one must not hold up the rest. */
  int jobsAtOnce() {
    return hasWorkers ? 2 * size() : size() + 1;
  }

  /** The points that have held in another JVM; empty if none takes part. */
  OptionalInt passesElsewhere() {
    return hasWorkers ? OptionalInt.of(passesElsewhere.get()) : OptionalInt.empty();
  }

  Future<PointVerdict> submit(Point point, @Nullable Duration rest, boolean isQuick) {
    Request request = new Request(point.number(), rest, isQuick);
    return pool.submitAssigned(
        point.name(),
        StoryMessages.write(request),
        answer -> passIn(StoryMessages.read(answer, StoryDigest.class)),
        answer ->
            runHere(request, answer.map(bytes -> StoryMessages.read(bytes, StoryDigest.class))));
  }

  <T> Future<T> submitHere(Supplier<T> job) {
    return pool.submitHere(
        () -> {
          requireOpen();
          return job.get();
        });
  }

  private void requireOpen() {
    if (isClosed) {
      throw new CancellationException("The story has ended.");
    }
  }

  private Optional<PointVerdict> passIn(StoryDigest digest) {
    if (digest.outcome() != Outcome.HOLDS || needsLog(digest)) {
      return Optional.empty();
    }
    passesElsewhere.incrementAndGet();
    return Optional.of(PointVerdict.of(digest));
  }

  /** A pass keeps the log of one run with mishaps, which must be one from zero. */
  private boolean needsLog(StoryDigest digest) {
    return !hasRunWithMishaps && !digest.mishaps().isEmpty();
  }

  private PointVerdict runHere(Request request, Optional<StoryDigest> elsewhere) {
    requireOpen();
    StoryRun run = request.runIn(search);
    StoryDigest digest = StoryDigest.of(run);
    if (run.outcome() != Outcome.HOLDS) {
      return PointVerdict.ofOwn(run);
    } else if (elsewhere
        .filter(other -> other.outcome() != Outcome.REFUSED && !other.equals(digest))
        .isPresent()) {
      return PointVerdict.ofOwn(
          run.inconclusive(
              "Its run in another JVM has other bytes or another verdict. Maybe a program reads something from outside the emulation?"));
    } else if (!needsLog(digest)) {
      return PointVerdict.of(digest);
    } else if (digest.isPrepared()) {
      return runHere(new Request(request.number, request.rest, false), Optional.empty());
    }
    hasRunWithMishaps = true;
    return PointVerdict.ofOwn(run);
  }

  /** Frees the workers, and waits for the runs in this JVM whose results nobody has taken. */
  @Override
  public void close() {
    isClosed = true;
    own.cancel(false);
    pool.close();
    pool.awaitJobs();
  }
}
