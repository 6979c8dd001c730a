package dev.cascade.study.story;

import dev.cascade.run.WallClock;
import dev.cascade.run.remote.RunPool;
import dev.cascade.run.remote.Workers;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.state.Approvals;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
  private final StoryTerms terms;
  private final StorySearch search;
  private final StoryVerdict verdict;
  private final Consumer<String> warnings;
  private final Consumer<String> progress;
  private final WallClock clock = new WallClock();
  private final Set<String> mishaps = new TreeSet<>();
  private @Nullable PointRuns runs;
  private @Nullable PointQueue queue;
  private boolean takesAll;
  private boolean hasSeveralPoints;
  private boolean isCheckingViolation;
  private Duration pointsFrom = Duration.ZERO;
  private volatile boolean isClosed;
  private volatile boolean isStopped;
  private Duration nextProgress = FIRST_PROGRESS;
  private volatile boolean hasPoints;

  /**
   * The points that a user asks for, and the way to their verdicts.
   *
   * @param points their numbers as in 2,5-9, or a part of their names; null for all. Chosen points
   *     run alone from zero
   * @param isShort whether only those at and right after lasting changes are wanted
   * @param isAlone whether each point runs alone from zero
   */
  public record Selection(@Nullable String points, boolean isShort, boolean isAlone) {}

  /**
   * The verdict of a point.
   *
   * @param run its own, if a user may want to read that
   * @param brief its failure in a line or two; empty if it holds, or was chosen
   */
  public record Tried(Outcome outcome, @Nullable StoryRun run, List<String> brief) {}

  /** Both consumers must take their lines from any thread. */
  public StoryLoop(
      String title,
      StorySystem system,
      StoryTerms terms,
      Consumer<String> warnings,
      Consumer<String> progress) {
    this.title = title;
    this.terms = terms;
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
              public void tell(String news) {
                say(news);
              }

              @Override
              public void onTick(String run, long timeNanos) {
                if (!hasPoints) {
                  showProgress(
                      () -> "%s is at second %d".formatted(run, timeNanos / 1_000_000_000));
                }
              }
            },
            () -> isClosed);
    this.verdict = new StoryVerdict(search, terms);
  }

  private synchronized void showProgress(Supplier<String> activity) {
    Duration now = clock.elapsed();
    if (now.compareTo(nextProgress) >= 0) {
      nextProgress = now.plus(Collections.min(List.of(now, PROGRESS_PERIOD_MAX)));
      say("After %d s: %s.".formatted(now.toSeconds(), activity.get()));
    }
  }

  private String countsAndTimeLeft() {
    double share = Objects.requireNonNull(queue).doneShare();
    double seconds = clock.elapsed().minus(pointsFrom).toSeconds() * (1 - share) / share;
    return verdict.headline()
        + (isCheckingViolation ? "; one of those is violated, unless its repeat differs" : "")
        + (share == 0
            ? ""
            : seconds < 90
                ? "; about %d s left".formatted(5 * (int) (seconds / 5 + 1))
                : "; about %d minutes left".formatted(Math.round(seconds / 60)));
  }

  private void say(String words) {
    Wrapping.ofLines(words).forEach(progress);
  }

  /** Lets other JVMs run points. They begin with the runs without a fault, as this one does. */
  public void share(StoryRecipe recipe, Workers workers) {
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

  /**
   * Makes the runs without a fault. Returns the one that does not hold, or else the first.
   *
   * @param selection for chosen points these runs come one after the other, as a debugger needs
   * @param threads the runs that this JVM makes at once, unless it has workers
   */
  public StoryRun list(Selection selection, int threads) {
    takesAll = selection.points == null && terms.only().isEmpty();
    say(title + " starts its system, and looks for its steps.");
    StoryRun first = search.list(takesAll && runs == null && threads > 1);
    runs = runs == null ? new PointRuns(search, threads) : runs;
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
   * @throws IllegalArgumentException if none is selected
   */
  public List<Point> begin(Selection selection) {
    String selected = selection.points;
    boolean isShort = selection.isShort && selected == null;
    List<Point> wanted =
        points().stream()
            .filter(
                one ->
                    selected == null ? !isShort || one.isInShortStory() : isSelected(one, selected))
            .toList();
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
    Objects.requireNonNull(runs).begin();
    verdict.want(wanted, isShort);
    hasSeveralPoints = wanted.size() > 1;
    queue = new PointQueue(search, runs, wanted, takesAll && !selection.isAlone, this::onWait);
    pointsFrom = clock.elapsed();
    hasPoints = true;
    return wanted;
  }

  private void onWait() {
    if (isStopped && !isCheckingViolation) {
      throw new CancellationException();
    }
    showProgress(this::countsAndTimeLeft);
  }

  /** Lets {@link #tryPoint} throw a {@link CancellationException}, from any thread. */
  public void stop() {
    isStopped = true;
  }

  public boolean isStopped() {
    return isStopped;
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

  /**
   * Judges a point. The first failure is printed at once, as a build may show it only at its end.
   */
  public Tried tryPoint(Point point) {
    PointQueue points = Objects.requireNonNull(queue);
    PointVerdict judgement = points.take(point);
    warnOf(
        judgement.digest(),
        judgement.way() == PointVerdict.Way.CHAIN
            ? "In a chain: "
            : "At point %d: ".formatted(point.number()));
    StoryRun run = judgement.run();
    Point equal = judgement.equal();
    Outcome outcome = judgement.outcome();
    Causes.Cause cause = null;
    if (run != null) {
      run = checked(run, points);
      outcome = run.outcome();
      cause = outcome.isFailure() ? verdict.causes.add(point, run) : null;
    } else if (equal != null && outcome.isFailure()) {
      outcome = Objects.requireNonNull(verdict.results().get(equal)).outcome();
      cause = outcome.isFailure() ? verdict.causes.add(point, equal) : null;
    }
    verdict.add(point, outcome, judgement, points.hasLookedAhead(point));
    verdict.noteWorkers(Objects.requireNonNull(runs).passesElsewhere());
    if (cause == null || !takesAll) {
      return new Tried(outcome, run, List.of());
    }
    return new Tried(
        outcome,
        point.equals(cause.points().getFirst()) ? run : null,
        cause.linesFor(point, outcome));
  }

  private StoryRun checked(StoryRun run, PointQueue points) {
    isCheckingViolation = run.outcome() == Outcome.VIOLATED;
    if (isCheckingViolation && hasSeveralPoints && verdict.count(Outcome.VIOLATED) == 0) {
      failureOf(run).forEach(progress);
      say("A repeat now checks that, while other points run.");
    }
    StoryRun checked = search.mustRepeat(run) ? points.beside(() -> search.checked(run)) : run;
    isCheckingViolation = false;
    return checked;
  }

  /** Says how a point was judged, as in "in a chain"; empty until it is. */
  public Optional<String> wayOf(Point point) {
    return Optional.ofNullable(verdict.results().get(point)).map(one -> one.judgement().words());
  }

  /** Returns the lines that explain a run which does not hold. */
  public List<String> failureOf(StoryRun run) {
    Point point = run.point;
    return new StoryFailure(run, point == null ? run : search.listingOf(point.mode())).lines();
  }

  /** Returns the entry of the approvals that would accept a run's violation, if one can. */
  public List<String> acceptanceOf(StoryRun run) {
    return Causes.assertionOf(run).map(Approvals::entryFor).orElse(List.of());
  }

  /** Gives a point the text that the page shows for it. */
  public void describe(Point point, String message) {
    verdict.describe(point, message);
  }

  /** Returns the page as it is now. */
  public String page() {
    return StoryPage.of(title, search, verdict);
  }

  /** Ends all runs. The chains end first, and a pass is checked with fresh classes. */
  public StoryVerdict finish() {
    try {
      awaitLastRuns();
    } catch (CancellationException stopped) {
      verdict.doubt("It was interrupted before its last checks.");
    }
    if (queue != null && isStopped) {
      queue.endedChains().forEach(verdict::add);
    }
    close();
    return verdict;
  }

  private void awaitLastRuns() {
    if (queue != null && verdict.untried().isEmpty()) {
      queue.chains().forEach(verdict::add);
    }
    if (verdict.kind() == StoryVerdict.Kind.HOLDS || verdict.kind() == StoryVerdict.Kind.PARTIAL) {
      (queue == null ? search.confirm() : queue.confirm()).ifPresent(verdict::doubt);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    if (runs != null) {
      runs.close();
    }
    search.quickStart().awaitEnd();
  }
}
