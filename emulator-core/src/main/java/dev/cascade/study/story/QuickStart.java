package dev.cascade.study.story;

import dev.cascade.study.story.Point.Kind;
import dev.cascade.study.story.StoryRun.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Makes the runs of a story from a {@link PreparedStart}, if it has the same steps and result there
 * as from zero. Only passes count: any other run is made again from zero.
 */
final class QuickStart {
  /** A start with fewer changes has no migrations to speak of; a guess. */
  private static final int CHANGES_MIN = 20;

  /** Preparing costs four runs, and saves half of each later one at best. */
  private static final int POINTS_MIN = 16;

  /** Those that need a run, with the default faults. */
  private static final int POINTS_PER_STEP = 3;

  private final StorySearch fromZero;
  private final StorySearch.Listener listener;

  /** The points from the prepared start, by their lasting names. */
  private final Map<String, Point> twins = new TreeMap<>();

  private @Nullable CompletableFuture<PreparedStart> early;
  private @Nullable StorySearch prepared;
  private volatile @Nullable String problem;

  QuickStart(StorySearch fromZero, StorySearch.Listener listener) {
    this.listener = listener;
    this.fromZero = fromZero;
  }

  boolean paysFor(int points) {
    return points >= POINTS_MIN && fromZero.canGainByPreparing(CHANGES_MIN);
  }

  /** Begins the first start on another thread, if a story with so many steps will probably ask. */
  synchronized void prepareBeside(int steps) {
    if (early == null && paysFor(steps * POINTS_PER_STEP)) {
      early = StoryRunner.begin(fromZero::prepare, true);
    }
  }

  /** Waits for that thread, whose run ends with the story. */
  synchronized void awaitEnd() {
    if (early != null) {
      var unused = early.handle((_, _) -> true).join();
    }
  }

  /** Says why it was tried in vain. */
  Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  /** See {@link StorySearch#run(Point, Duration)}. */
  StoryRun run(Point point, @Nullable Duration rest) {
    return prepared()
        .flatMap(search -> twinOf(point).map(twin -> search.run(twin, rest)))
        .filter(run -> run.outcome() == Outcome.HOLDS)
        .orElseGet(() -> fromZero.run(point, rest));
  }

  StoryRun run(Chain chain, Duration rest) {
    StorySearch search = prepared().orElse(null);
    List<Point> links = chain.links().stream().flatMap(link -> twinOf(link).stream()).toList();
    return search == null || links.size() < chain.links().size()
        ? fromZero.run(chain, rest)
        : search.run(chain.withLinks(links), rest);
  }

  /**
   * Two jobs of one instant may swap their places, and their points then run from zero. So does a
   * power cut, which could lose what the first start has not synced.
   */
  private Optional<Point> twinOf(Point point) {
    return Optional.ofNullable(twins.get(point.lastingName()))
        .filter(twin -> twin.kind() != Kind.POWER_CUT && twin.kind() != Kind.POWER_CUT_AFTER)
        .filter(twin -> twin.step().plainName().equals(point.step().plainName()));
  }

  /** The first caller prepares, and the others wait for it. */
  private synchronized Optional<StorySearch> prepared() {
    if (prepared == null && problem == null) {
      PreparedStart start = early == null ? fromZero.prepare() : early.join();
      problem = start.problem().orElse(null);
      if (problem == null) {
        StorySearch other = fromZero.from(start);
        other.points().forEach(point -> twins.put(point.lastingName(), point));
        problem = differenceOf(other).map("after a restart of all programs, "::concat).orElse(null);
        prepared = problem == null ? other : null;
      }
      problem().ifPresent(why -> listener.tell("Each run begins from zero, as " + why));
    }
    return Optional.ofNullable(prepared);
  }

  private Optional<String> differenceOf(StorySearch other) {
    if (other.points().isEmpty()) {
      return Optional.of(
          "the story does not hold without a fault. Maybe a stub forgets what it was told at the first start?");
    } else if (other.farRun().outcome() != fromZero.farRun().outcome()
        || !other.first().plan.equals(fromZero.first().plan)) {
      return Optional.of("the story's work ends at another time.");
    } else if (fromZero
        .states()
        .filter(states -> !states.expects(other.first().story()))
        .isPresent()) {
      return Optional.of("the request leaves other rows, keys, messages or calls.");
    } else if (twins.size() < other.points().size()) {
      return Optional.of("two points cannot be told apart.");
    }
    return firstDifference(factsOf(fromZero), factsOf(other));
  }

  /** All that a fault can meet: the new steps in their order with their replies, and the others. */
  private static List<String> factsOf(StorySearch search) {
    List<String> facts = new ArrayList<>();
    search.listings().values().forEach(run -> facts.addAll(run.course()));
    search.points().stream()
        .map(Point::step)
        .distinct()
        .filter(StoryRow::isWork)
        .map(StoryRow::plainName)
        .sorted()
        .forEach(facts::add);
    return facts;
  }

  private static Optional<String> firstDifference(List<String> own, List<String> others) {
    int at = 0;
    while (at < own.size() && at < others.size() && own.get(at).equals(others.get(at))) {
      at++;
    }
    return own.equals(others)
        ? Optional.empty()
        : Optional.of(
            "the story has %s in place of %s. If a cache is the cause, maybe send a request like the attempt's before it?"
                .formatted(quoted(others, at), quoted(own, at)));
  }

  private static String quoted(List<String> facts, int at) {
    return at < facts.size() ? '"' + facts.get(at) + '"' : "nothing";
  }
}
