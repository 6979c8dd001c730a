package dev.cascade.study.story;

import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.RunningStory.Phase;
import dev.cascade.study.story.Point.Kind;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Points that can share one run. They have one kind of fault and one peer. Their attempt is made
 * again with each one's fault, so nothing may last before any of them.
 *
 * @param links in the order of their steps, so that no cache has a step before its fault
 * @param faults their number; the last link gets all that exceed the links
 * @param isInOneTry whether its links are delays that a single try outlasts, one after the other
 */
record Chain(List<Point> links, int faults, boolean isInOneTry) {
  /** More than the pools of HikariCP, node-postgres and Apache's HttpClient hold by default. */
  private static final int FAULTS_FOR_LEAKS = 30;

  /** More are split, so that cores share them, and a break loses less; a guess. */
  private static final int LINKS_MAX = 60;

  /** Its delays, and the pauses between its tries, must each fit into a run beside its settling. */
  private static final Duration WAITS_MAX = Duration.ofHours(1);

  private record Sort(int attempt, Kind kind, String sender, String receiver) {
    static Sort of(Point point) {
      SeenEffect write = point.step().first();
      return new Sort(
          point.step().setting.attempts(),
          point.kind(),
          write.sender().name(),
          write.receiver().name());
    }
  }

  /** Repeats the last fault, to use up a pool that leaks. Each delay may take a minute. */
  static Chain of(List<Point> links) {
    int least = links.getFirst().kind() == Kind.DELAY ? 0 : FAULTS_FOR_LEAKS;
    return new Chain(List.copyOf(links), Math.max(least, links.size() + 1), false);
  }

  /** Splits delays into tries of a size. */
  static List<Chain> inOneTry(List<Point> links, int size) {
    return links.stream()
        .gather(Gatherers.windowFixed(Math.clamp(size, 1, LINKS_MAX)))
        .filter(some -> some.size() > 1)
        .map(some -> new Chain(some, some.size(), true))
        .toList();
  }

  /** Makes the chains for those points of one sort before which nothing lasts. */
  static List<Chain> repeating(List<Point> links, StoryRun listing, Duration rest) {
    long firstHarm = firstHarm(links.getFirst(), listing);
    return links.stream()
        .filter(one -> one.step().first().index <= firstHarm)
        // A delayed request arrives in the end.
        .filter(one -> one.kind() != Kind.DELAY || listing.watch.proofs().leavesNothing(one.step()))
        .gather(
            Gatherers.windowFixed(
                Math.clamp(
                    WAITS_MAX.dividedBy(pauseAfter(links.getFirst(), listing, rest)),
                    1,
                    LINKS_MAX)))
        .map(Chain::of)
        .toList();
  }

  /**
   * The time from the end of a link's attempt until that of the story, if it settles for a time.
   */
  static Duration pauseAfter(Point link, StoryRun listing, Duration rest) {
    RunningStory story = listing.story();
    long endNanos = story.attempts().get(link.step().setting.attempts() - 1).endNanos();
    Duration own =
        Duration.ofNanos(story.watchedUntilNanos() - endNanos)
            .truncatedTo(ChronoUnit.SECONDS)
            .plusSeconds(1);
    return own.plus(
        rest.compareTo(listing.plan.rest()) > 0 ? rest.minus(listing.plan.rest()) : Duration.ZERO);
  }

  /** Whether so many faults in a row would have shown a leak. */
  static boolean showsLeaks(int faults) {
    return faults >= FAULTS_FOR_LEAKS - 1;
  }

  Chain withLinks(List<Point> others) {
    return new Chain(others, faults, isInOneTry);
  }

  /** Returns the first chains for some points of a run without a fault. */
  static List<Chain> among(List<Point> points, StoryRun listing, Duration delay, Duration rest) {
    return points.stream()
        .filter(one -> canBeLink(one, listing))
        .sorted(Comparator.comparing(Point::write, SeenEffect.ORDER))
        .collect(Collectors.groupingBy(Sort::of, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(
            links ->
                (canShareOneTry(links, listing, delay)
                        ? inOneTry(links, (int) WAITS_MAX.dividedBy(delay))
                        : repeating(links, listing, rest))
                    .stream())
        .toList();
  }

  /** A job whose rounds are rare would meet each delay alone, but in one try only the first. */
  private static boolean canShareOneTry(List<Point> links, StoryRun listing, Duration delay) {
    return links.getFirst().kind() == Kind.DELAY
        && !listing
            .watch
            .knownBackground()
            .hasRareRoundIn(
                links.getFirst().write().timeNanos(),
                links.getLast().write().timeNanos() + delay.toNanos(),
                delay);
  }

  private static boolean canBeLink(Point point, StoryRun listing) {
    StoryRow step = point.step();
    return List.of(Kind.LOST_REQUEST, Kind.HTTP_503, Kind.DELAY).contains(point.kind())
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
