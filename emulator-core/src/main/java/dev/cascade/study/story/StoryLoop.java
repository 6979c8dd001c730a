package dev.cascade.study.story;

import dev.cascade.run.WallClock;
import dev.cascade.run.remote.RunPool;
import dev.cascade.run.remote.Workers;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes a story from its first run to its verdict. A front calls {@link #list}, {@link #begin},
 * {@link #tryPoint} for each point that it has got, and {@link #finish}.
 */
public final class StoryLoop implements AutoCloseable {
  /** The first line of progress after that of the start. Later ones come ever more seldom. */
  private static final Duration FIRST_PROGRESS = Duration.ofSeconds(5);

  private static final Duration PROGRESS_PERIOD_MAX = Duration.ofMinutes(1);

  private final String title;
  private final StorySearch search;
  private final StoryVerdict verdict;
  private final Consumer<String> warnings;
  private final Consumer<String> progress;
  private final WallClock clock = new WallClock();
  private final Set<String> mishaps = new TreeSet<>();
  private @Nullable PointRuns runs;
  private Duration nextProgress = FIRST_PROGRESS;
  private volatile String counts = "";

  /** Both consumers must take their lines from any thread. */
  public StoryLoop(
      String title,
      StorySystem system,
      StoryTerms terms,
      Consumer<String> warnings,
      Consumer<String> progress) {
    this.title = title;
    this.warnings = warnings;
    this.progress = progress;
    this.search =
        new StorySearch(
            system,
            terms,
            new StorySearch.Listener() {
              @Override
              public void warn(String warning) {
                warnings.accept(warning);
              }

              @Override
              public void onTick(String run, long timeNanos) {
                showProgress("%s is at second %d".formatted(run, timeNanos / 1_000_000_000));
              }
            },
            () -> false);
    this.verdict = new StoryVerdict(search, terms);
  }

  private synchronized void showProgress(String activity) {
    Duration now = clock.elapsed();
    if (now.compareTo(nextProgress) >= 0) {
      nextProgress = now.plus(Collections.min(List.of(now, PROGRESS_PERIOD_MAX)));
      say("After %d s: %s.".formatted(now.toSeconds(), counts.isEmpty() ? activity : counts));
    }
  }

  private void say(String words) {
    Wrapping.ofLines(words).forEach(progress);
  }

  /** Lets other JVMs run points. They begin with the runs without a fault, as this one does. */
  public void share(StoryRecipe recipe, Workers workers) {
    verdict.isShared = true;
    runs =
        new PointRuns(
            search,
            recipe,
            workers,
            new RunPool.Listener() {
              @Override
              public void onLost(int points, String reason) {
                warnings.accept(reason + " The others run its points.");
              }

              @Override
              public void onReturned(String point, String reason) {
                warnings.accept("A worker has handed back a point. " + reason);
              }

              @Override
              public void onRefused(String jvm, String reason) {
                warnings.accept("The worker %s gets no point. %s".formatted(jvm, reason));
              }
            });
  }

  /** Makes the runs without a fault. Returns the one that does not hold, or else the first. */
  public StoryRun list() {
    say(title + " starts its system, and looks for its steps.");
    StoryRun first = search.list();
    warnOf(StoryDigest.of(first), "");
    return first;
  }

  /** Each kind of mishap is told once, as most points would repeat it with another time. */
  private void warnOf(StoryDigest run, String where) {
    run.unused().forEach(warnings);
    run.mishaps().entrySet().stream()
        .filter(one -> mishaps.add(one.getKey()))
        .forEach(one -> warnings.accept(where + one.getValue()));
  }

  /** All points, in their order; none unless {@link #list} holds. */
  public List<Point> points() {
    return search.points();
  }

  /**
   * Returns the points to try.
   *
   * @param selected numbers of points as in 2,5-9, or a part of their names; null for all
   * @param threads the runs that this JVM makes at once, unless it has workers
   * @throws IllegalArgumentException if none is selected
   */
  public List<Point> begin(@Nullable String selected, int threads) {
    List<Point> wanted =
        points().stream().filter(one -> selected == null || isSelected(one, selected)).toList();
    if (wanted.isEmpty()) {
      throw new IllegalArgumentException(
          points().stream()
              .map(one -> "  %d  %s".formatted(one.number(), one.name()))
              .collect(
                  Collectors.joining(
                      "\n",
                      "The story has no point (%s). It has these:\n".formatted(selected),
                      "")));
    }
    runs = runs == null ? new PointRuns(search, threads) : runs;
    runs.begin(search.first(), wanted);
    verdict.want(wanted);
    counts = verdict.headline();
    return wanted;
  }

  private static boolean isSelected(Point point, String selected) {
    if (!selected.matches("\\d{1,9}(-\\d{1,9})?(,\\d{1,9}(-\\d{1,9})?)*")) {
      return point.name().contains(selected)
          || Masking.shown(point.name()).contains(selected)
          || point.isNamed(selected);
    }
    return Stream.of(selected.split(",", -1))
        .map(range -> range.split("-", -1))
        .anyMatch(
            ends ->
                Integer.parseInt(ends[0]) <= point.number()
                    && point.number() <= Integer.parseInt(ends[ends.length - 1]));
  }

  /** The time on the wall clock since the story's start. */
  public Duration elapsed() {
    return clock.elapsed();
  }

  /** Judges a point, and returns its run; empty if it holds, and another JVM has made that. */
  public Optional<StoryRun> tryPoint(Point point) {
    PointRuns.Result result =
        Objects.requireNonNull(runs).take(point, verdict.restFor(point).orElse(null));
    StoryRun run = result.run();
    warnOf(result.digest(), "At point %d: ".formatted(point.number()));
    if (run == null) {
      verdict.addFromElsewhere(point, result.digest().need());
    } else {
      if (run.outcome() == Outcome.VIOLATED && verdict.count(Outcome.VIOLATED) == 0) {
        say(
            "Point %d is violated. A repeat with fresh classes now checks that."
                .formatted(point.number()));
      }
      run = search.checked(run);
      verdict.add(point, run.outcome(), run.need);
    }
    counts = verdict.headline();
    showProgress("");
    return Optional.ofNullable(run);
  }

  /** Returns the lines that explain a run which does not hold. */
  public List<String> failureOf(StoryRun run) {
    Point point = run.point;
    return new StoryFailure(run, point == null ? run : search.listingOf(point.mode())).lines();
  }

  /** Gives a point the text that the page shows for it. */
  public void describe(Point point, String message) {
    verdict.describe(point, message);
  }

  /** Returns the page as it is now. */
  public String page() {
    return StoryPage.of(title, search, verdict);
  }

  /** Ends all runs. A pass is checked with fresh classes first. */
  public StoryVerdict finish() {
    close();
    if (verdict.kind() == StoryVerdict.Kind.HOLDS || verdict.kind() == StoryVerdict.Kind.PARTIAL) {
      search.confirm().ifPresent(verdict::doubt);
    }
    return verdict;
  }

  @Override
  public void close() {
    if (runs != null) {
      runs.close();
    }
  }
}
