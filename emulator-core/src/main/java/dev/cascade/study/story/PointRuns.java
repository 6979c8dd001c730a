package dev.cascade.study.story;

import dev.cascade.run.remote.Admission;
import dev.cascade.run.remote.RunPool;
import dev.cascade.run.remote.Workers;
import dev.cascade.study.story.StoryRun.Outcome;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Makes the runs of a story's points in the order in which one thread asks for them, and the next
 * ones meanwhile, in this JVM and in others. Only a pass is taken from another JVM: any run that a
 * user will read is repeated here.
 */
final class PointRuns implements AutoCloseable {
  private final StorySearch search;
  private final RunPool pool;

  /** Points that are begun for each thread. With workers, a slow one must not hold up the rest. */
  private final int lead;

  private final CompletableFuture<FirstRuns> own = new CompletableFuture<>();
  private final Map<Point, Future<Result>> begun = new LinkedHashMap<>();
  private List<Point> points = List.of();
  private volatile boolean hasRunWithMishaps;
  private volatile boolean isClosed;

  /**
   * The result of a point.
   *
   * @param run null if it holds, and another JVM has run it
   */
  record Result(StoryDigest digest, @Nullable StoryRun run) {}

  /** What a worker is asked for; see {@link StorySearch#run}. */
  record Request(int number, @Nullable Duration rest) {}

  /** Uses this JVM alone. */
  PointRuns(StorySearch search, int threads) {
    this.search = search;
    this.pool = RunPool.here(threads);
    this.lead = 1;
  }

  /** Lets workers begin with the runs without a fault, while this JVM makes them too. */
  PointRuns(StorySearch search, StoryRecipe recipe, Workers workers, RunPool.Listener listener) {
    this.search = search;
    this.lead = 2;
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

  /**
   * Names the points that will be taken, and waits until the first workers are admitted or refused.
   *
   * @param first the result of {@link StorySearch#list}
   */
  void begin(StoryRun first, List<Point> wanted) {
    points = wanted;
    if (lead > 1) {
      own.complete(FirstRuns.of(search, first));
      pool.awaitAdmissions();
    }
  }

  /**
   * Returns the result of a point, or throws what its run has thrown.
   *
   * @param rest as for {@link StorySearch#run}; the same for the following points of its sort
   */
  Result take(Point point, @Nullable Duration rest) {
    int index = points.indexOf(point);
    points.subList(index, Math.min(points.size(), index + lead * pool.size())).stream()
        .takeWhile(one -> one.looksAhead() == point.looksAhead())
        .forEach(one -> begun.computeIfAbsent(one, any -> submit(one, rest)));
    try {
      Result result = Objects.requireNonNull(begun.get(point)).get();
      begun.remove(point);
      return result;
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw failed.getCause() instanceof RuntimeException defect
          ? defect
          : new IllegalStateException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new CancellationException("The thread was interrupted while it waited for a point.");
    }
  }

  private Future<Result> submit(Point point, @Nullable Duration rest) {
    return pool.submitAssigned(
        point.name(),
        StoryMessages.write(new Request(point.number(), rest)),
        answer -> passIn(StoryMessages.read(answer, StoryDigest.class)),
        answer ->
            runHere(
                point, rest, answer.map(bytes -> StoryMessages.read(bytes, StoryDigest.class))));
  }

  /** A pass keeps the log of one run with mishaps. */
  private Optional<Result> passIn(StoryDigest digest) {
    return digest.outcome() == Outcome.HOLDS && (hasRunWithMishaps || digest.mishaps().isEmpty())
        ? Optional.of(new Result(digest, null))
        : Optional.empty();
  }

  private Result runHere(Point point, @Nullable Duration rest, Optional<StoryDigest> elsewhere) {
    if (isClosed) {
      throw new CancellationException("The story has ended.");
    }
    StoryRun run = search.run(point, rest);
    StoryDigest digest = StoryDigest.of(run);
    if (run.outcome() == Outcome.HOLDS
        && elsewhere
            .filter(other -> other.outcome() != Outcome.REFUSED && !other.equals(digest))
            .isPresent()) {
      run =
          run.inconclusive(
              "Its run in another JVM has other bytes or another verdict. Maybe a program reads something from outside the emulation?");
    } else if (run.outcome() == Outcome.HOLDS && !digest.mishaps().isEmpty()) {
      hasRunWithMishaps = true;
    }
    return new Result(StoryDigest.of(run), run);
  }

  /** Frees the workers, and waits for the runs in this JVM whose results nobody has taken. */
  @Override
  public void close() {
    isClosed = true;
    own.cancel(false);
    pool.close();
    pool.awaitJobs();
    begun.clear();
  }
}
