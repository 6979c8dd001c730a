package dev.cascade.study.story;

import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.RunningStory.Phase;
import dev.cascade.study.story.Point.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/**
 * Points that can share one run, in which their attempt is made again with each one's fault. They
 * have one kind of fault and one peer, and nothing lasts before any of them.
 *
 * @param links in the order of their steps, so that no cache has a step before its fault
 * @param faults their number; the last link gets all that exceed the links
 * @param isInOneTry whether its links are delays that one try outlasts, one after the other
 */
record Chain(List<Point> links, int faults, boolean isInOneTry) {
  /** More than the pools of HikariCP, node-postgres and Apache's HttpClient hold by default. */
  private static final int FAULTS_FOR_LEAKS = 30;

  /** More are split, so that cores share them, and a break loses less; a guess. */
  private static final int LINKS_MAX = 60;

  private record Sort(int attempt, Kind kind, String sender, String receiver) {}

  /** Repeats the last fault, to use up a pool that leaks. Each delay may take a minute. */
  static Chain of(List<Point> links) {
    int least = links.getFirst().kind() == Kind.DELAY ? 0 : FAULTS_FOR_LEAKS;
    return new Chain(List.copyOf(links), Math.max(least, links.size() + 1), false);
  }

  /** Splits delays so that each try ends within the time that a story has. */
  static List<Chain> inOneTry(List<Point> links, Duration delay) {
    int size = (int) RunningStory.PATIENCE.minusSeconds(30).dividedBy(delay);
    return links.stream()
        .gather(Gatherers.windowFixed(Math.clamp(size, 1, LINKS_MAX)))
        .filter(some -> some.size() > 1)
        .map(some -> new Chain(some, some.size(), true))
        .toList();
  }

  Chain withLinks(List<Point> others) {
    return new Chain(others, faults, isInOneTry);
  }

  /** Returns the chains for some points of a run without a fault. */
  static List<Chain> among(List<Point> points, StoryRun listing) {
    Map<Sort, List<Point>> sorts = new LinkedHashMap<>();
    Map<Sort, Long> firstHarms = new LinkedHashMap<>();
    for (Point one : points) {
      if (canBeLink(one, listing)) {
        SeenEffect write = one.step().first();
        Sort sort =
            new Sort(
                one.step().setting.attempts(),
                one.kind(),
                write.sender().name(),
                write.receiver().name());
        if (write.index <= firstHarms.computeIfAbsent(sort, any -> firstHarm(one, listing))) {
          sorts.computeIfAbsent(sort, any -> new ArrayList<>()).add(one);
        }
      }
    }
    List<Chain> chains = new ArrayList<>();
    for (List<Point> links : sorts.values()) {
      links.sort(Comparator.comparing(Point::write, SeenEffect.ORDER));
      links.stream().gather(Gatherers.windowFixed(LINKS_MAX)).map(Chain::of).forEach(chains::add);
    }
    return chains;
  }

  private static boolean canBeLink(Point point, StoryRun listing) {
    StoryRow step = point.step();
    return switch (point.kind()) {
          case LOST_REQUEST, HTTP_503 -> true;
          case DELAY -> listing.watch.proofs().leavesNothing(step); // it arrives in the end
          default -> false;
        }
        && step.first().equals(point.trigger().before())
        && !step.first().identity.equals(Identity.NONE)
        && step.isNew
        && !step.isOfIdleKind
        && step.setting.phase() == Phase.ACTING
        && isInLastAttempt(step, listing.story());
  }

  /** Whether its attempt waits for it, and no other follows before the settling. */
  private static boolean isInLastAttempt(StoryRow step, RunningStory story) {
    List<Attempt> all = story.attempts();
    int number = step.setting.attempts();
    if (number < 1 || number > all.size() || step.setting.rests() >= story.restsEnded()) {
      return false;
    }
    Attempt own = all.get(number - 1);
    return own.kind() == Attempt.Kind.PLAIN
        && step.first().timeNanos() < own.endNanos()
        && (number == all.size()
            || all.get(number).begunNanos() >= story.rests().get(step.setting.rests()).endNanos());
  }

  /** The place of the first write of its attempt that may last. */
  private static long firstHarm(Point point, StoryRun listing) {
    Attempt attempt = listing.story().attempts().get(point.step().setting.attempts() - 1);
    return listing
        .watch
        .proofs()
        .harmsIn(attempt.begunNanos(), Long.MAX_VALUE, row -> isCallOf(point, row))
        .stream()
        .mapToLong(row -> row.first().index)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Whether a row goes between the story and the program that has a point. */
  static boolean isCallOf(Point point, StoryRow row) {
    return row.isOwn() && row.seen().receiver().entry().equals(point.write().sender().entry());
  }

  /** The number of their attempt, from 1. */
  int attempt() {
    return links.getFirst().step().setting.attempts();
  }

  /** The link of a fault, from 0. */
  Point linkOf(int fault) {
    return links.get(Math.min(fault, links.size() - 1));
  }
}
