package dev.cascade.study.story;

import dev.cascade.random.Hash64;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a system does by itself, again and again. A message is like those of its way and size if it
 * has their bytes wherever they all agree.
 */
final class Rounds {
  static final Rounds NONE = new Rounds(List.of());

  /** Bytes that recur for longer hold no clock, which shows minutes at least. */
  private static final long CONSTANT_NANOS = 61_000_000_000L;

  /** Rounds that show a period. */
  private static final int PERIODIC_MIN = 3;

  private final List<Round> all;
  private final Map<Shape, Round> constant = new LinkedHashMap<>();
  private final Map<Shape, Round> varying = new LinkedHashMap<>();

  /** The little that is kept of a row. */
  record Sample(long timeNanos, long way, long restBytes, String content, Kind kind) {
    static Sample of(StoryRow row) {
      Kind kind = !row.isWork() ? Kind.ROUTINE : Changes.mayChange(row) ? Kind.CHANGE : Kind.READ;
      return new Sample(row.seen().timeNanos(), row.way(), row.restBytes(), row.content(), kind);
    }

    private Shape exact() {
      return new Shape(way, content.length(), restBytes, content);
    }

    private Shape rough() {
      return new Shape(way, content.length(), restBytes, "");
    }
  }

  /** The weight of a message, in rising order. */
  enum Kind {
    ROUTINE,
    READ,
    CHANGE
  }

  private record Shape(long way, int length, long restBytes, String content) {}

  /**
   * One message of a job, in all its rounds.
   *
   * @param job equal for the rounds of one way whose bytes vary, whatever their sizes
   * @param free the places at which the rounds differ
   */
  record Round(long job, Sample first, BitSet free, List<Long> timesNanos) {
    private static Round of(List<Sample> samples, boolean isConstant) {
      Sample first = samples.get(0);
      String content = first.content();
      BitSet free = new BitSet();
      for (Sample other : isConstant ? List.<Sample>of() : samples) {
        for (int i = 0; i < content.length(); i++) {
          if (!free.get(i) && content.charAt(i) != other.content().charAt(i)) {
            freeWordAt(i, content, free);
          }
        }
      }
      return new Round(
          isConstant ? Hash64.combine(first.way(), Hash64.of(content)) : first.way(),
          first,
          free,
          samples.stream().map(Sample::timeNanos).sorted().toList());
    }

    /** The first digits of a counter and some of an id agree only by chance. */
    private static void freeWordAt(int place, String content, BitSet free) {
      int from = place;
      int to = place + 1;
      while (from > 0 && isInWord(content.charAt(from - 1)) && isInWord(content.charAt(from))) {
        from--;
      }
      while (to < content.length()
          && isInWord(content.charAt(to))
          && isInWord(content.charAt(to - 1))) {
        to++;
      }
      free.set(from, to);
    }

    private static boolean isInWord(char next) {
      return next < 128 && Character.isLetterOrDigit(next);
    }

    private boolean fits(String content) {
      for (int i = free.nextClearBit(0); i < content.length(); i = free.nextClearBit(i + 1)) {
        if (content.charAt(i) != first.content().charAt(i)) {
          return false;
        }
      }
      return true;
    }

    /** One long gap is no period: a burst and a late redo have it too. */
    private boolean goesOnAt(long endNanos) {
      int count = timesNanos.size();
      long lastNanos = timesNanos.get(count - 1);
      long halfWaitNanos = (endNanos - lastNanos) / 2;
      long longGaps =
          IntStream.range(1, count)
              .filter(i -> timesNanos.get(i) - timesNanos.get(i - 1) >= halfWaitNanos)
              .count();
      return longGaps >= PERIODIC_MIN - 1
          && halfWaitNanos <= (lastNanos - timesNanos.get(0)) / (count - 1);
    }
  }

  private Rounds(List<Round> all) {
    this.all = all;
    for (Round round : all) {
      if (round.job == round.first.way()) {
        varying.put(round.first.rough(), round);
      } else {
        constant.put(round.first.exact(), round);
      }
    }
  }

  /** Takes samples in the order of their times. */
  static Rounds of(List<Sample> samples) {
    List<Round> rounds = new ArrayList<>();
    List<Sample> others = new ArrayList<>();
    for (List<Sample> equal : grouped(samples, Sample::exact).values()) {
      if (equal.get(equal.size() - 1).timeNanos() - equal.get(0).timeNanos() > CONSTANT_NANOS) {
        rounds.add(Round.of(equal, true));
      } else {
        others.addAll(equal);
      }
    }
    grouped(others, Sample::rough).values().forEach(like -> rounds.add(Round.of(like, false)));
    return new Rounds(rounds);
  }

  private static <T, K> Map<K, List<T>> grouped(List<T> items, Function<T, K> key) {
    return items.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  /** Keeps those that have a period, and have not stopped before a time. */
  Rounds goingOnAt(long endNanos) {
    return new Rounds(all.stream().filter(round -> round.goesOnAt(endNanos)).toList());
  }

  Rounds plus(Rounds other) {
    List<Round> both = new ArrayList<>(all);
    both.addAll(other.all);
    return new Rounds(both);
  }

  Optional<Round> like(Sample sample) {
    return Optional.ofNullable(constant.get(sample.exact()))
        .or(
            () ->
                Optional.ofNullable(varying.get(sample.rough()))
                    .filter(round -> round.fits(sample.content())));
  }

  /**
   * Whether a job has a round in a span, and is not known to have one in each period.
   *
   * @param endNanos the time until which a further round would be known
   */
  boolean hasRareRoundIn(long fromNanos, long untilNanos, long endNanos, Duration period) {
    return grouped(all, Round::job).values().stream()
        .filter(job -> job.getFirst().first.kind() != Kind.ROUTINE)
        .map(job -> job.stream().flatMap(one -> one.timesNanos.stream()).sorted().toList())
        .filter(times -> times.stream().anyMatch(time -> fromNanos <= time && time <= untilNanos))
        .anyMatch(times -> isRare(times, endNanos, period.toNanos()));
  }

  private static boolean isRare(List<Long> times, long endNanos, long periodNanos) {
    return times.getLast() - times.getFirst() < periodNanos / 2
        || endNanos - times.getLast() > periodNanos
        || IntStream.range(1, times.size())
            .anyMatch(i -> times.get(i) - times.get(i - 1) > periodNanos);
  }

  /** The longest wait, from a time on, for the next round of a job of some kind. */
  Duration longestPeriod(long fromNanos, Predicate<Kind> isWanted) {
    long longest = 0;
    for (List<Round> job : grouped(all, Round::job).values()) {
      long before = fromNanos;
      for (long time : job.stream().flatMap(one -> one.timesNanos.stream()).sorted().toList()) {
        longest =
            isWanted.test(job.get(0).first.kind()) ? Math.max(longest, time - before) : longest;
        before = time;
      }
    }
    return Duration.ofNanos(longest);
  }
}
