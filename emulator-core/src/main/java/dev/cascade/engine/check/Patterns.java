package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.random.Hash64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notes the patterns that a run reaches, so that a search can branch from the rare ones: how the
 * states of its hosts compare, the shapes of its turns, and its kinds of message, event and log
 * line. It only reads, so passing one of its limits makes a search less directed, and changes no
 * run.
 */
public final class Patterns {
  /** Patterns of one run; a small Raft has some hundreds. */
  private static final int SIGHTINGS_MAX = 2_000;

  /** Crash points that are noted; a search needs two to nine runs for each. */
  public static final int CRASH_POINTS_MAX = 500;

  /** Elements of logs that one run may read; some tens of milliseconds. */
  private static final int ELEMENTS_MAX = 2_000_000;

  /**
   * Words of a text that tell its kind; a guess at a logger's prefix and the start of its format.
   */
  private static final int WORDS_MAX = 16;

  private static final Pattern ID =
      Pattern.compile(
          "\\p{XDigit}{8}(?:[-_]\\p{XDigit}{4}){3}[-_]\\p{XDigit}{12}|\\p{XDigit}{8,}|\\d+");

  /** The first processes whose starts are kept. */
  private static final int PROCESSES_MAX = 1_000;

  private final Map<Address, Long> starts = new LinkedHashMap<>();
  private final HostComparison comparison = new HostComparison();
  private final Map<Long, Sighting> sightings = new LinkedHashMap<>();
  private final Map<Integer, Ranked> crashPoints = new LinkedHashMap<>();
  private final Set<Sighting.Source> omissions = new TreeSet<>();
  private final TurnShapes turns = new TurnShapes(this::add);
  private final long fromNanos;
  private long untilNanos;
  private long elements;
  private @Nullable String changedHost;
  private long changedNanos;

  private record Ranked(Sighting point, int rank) {}

  /** Notes the patterns between two times, both excluded. */
  public Patterns(long fromNanos, long untilNanos) {
    this.fromNanos = fromNanos;
    this.untilNanos = untilNanos;
  }

  /** Notes none from this time on. */
  public void endAt(long timeNanos) {
    untilNanos = Math.min(untilNanos, timeNanos);
  }

  /**
   * A process begins a turn.
   *
   * @param type the hash of its message's type
   */
  public void handling(long nowNanos, String host, long type, @Nullable Object message) {
    if (nowNanos < untilNanos) {
      turns.begin(nowNanos, host, type, message);
    } else {
      turns.end();
    }
  }

  /** A process starts, in this turn of its host. */
  public void started(long nowNanos, Address process, long turn) {
    if (nowNanos < untilNanos && (starts.size() < PROCESSES_MAX || starts.containsKey(process))) {
      starts.put(process, turn);
    }
    handling(nowNanos, process.host(), 0, null);
  }

  /** Whether a message's sender has started again since a turn of its host. */
  public boolean hasRestarted(@Nullable Address sender, long turn) {
    return sender != null && starts.getOrDefault(sender, 0L) > turn;
  }

  /** A turn begins whose shape does not count. */
  public void ignoreTurn() {
    turns.end();
  }

  /** The present turn has sent a message. */
  public void sent(String label, Object message) {
    turns.sent(withoutDigits(label), message);
  }

  /** A host has changed a file or a published state. */
  public void changed(long nowNanos, String host, String name, Supplier<@Nullable Object> content) {
    if (nowNanos >= untilNanos || elements > ELEMENTS_MAX) {
      return;
    }
    if (nowNanos != changedNanos) {
      settle();
    }
    Object value = content.get();
    elements += value instanceof List<?> log ? log.size() : 1;
    turns.changed(withoutDigits(name), value);
    comparison.set(host, withoutDigits(name), value);
    changedHost = host;
    changedNanos = nowNanos;
  }

  /** A host has sent a message, used its disk or recorded an event. */
  public void cued(long nowNanos, String host, String label) {
    if (nowNanos > fromNanos && nowNanos < untilNanos) {
      add(withoutDigits(label), nowNanos, host);
    }
  }

  /** A program has printed a line. */
  public void printed(long nowNanos, String host, String line) {
    if (nowNanos > fromNanos && nowNanos < untilNanos) {
      add(kindOf(line), nowNanos, host);
    }
  }

  /** Whether crash points are noted at this time. */
  public boolean takesCrashPoints(long nowNanos) {
    return nowNanos > fromNanos && nowNanos < untilNanos;
  }

  public boolean hasCrashPoint(int point) {
    return crashPoints.containsKey(point);
  }

  /**
   * A host has reached a new crash point; returns whether there was room for it.
   *
   * @param rank the number of earlier points of its name; low ranks are listed first
   */
  public boolean addCrashPoint(long nowNanos, String host, int point, int rank) {
    if (crashPoints.size() == CRASH_POINTS_MAX) {
      omit(Sighting.Source.CRASH_POINTS_OMITTED);
      return false;
    }
    crashPoints.put(
        point, new Ranked(new Sighting(Sighting.Source.CRASH_POINTS, point, nowNanos, host), rank));
    return true;
  }

  /** Notes a reason for which the crash points are not all. */
  public void omit(Sighting.Source reason) {
    omissions.add(reason);
  }

  /** The patterns so far. */
  public List<Sighting> sightings() {
    settle();
    turns.end();
    return Stream.of(
            sightings.values().stream(),
            crashPoints.values().stream()
                .sorted(Comparator.comparingInt(Ranked::rank))
                .map(Ranked::point),
            omissions.stream().map(reason -> new Sighting(reason, 0, 0, "")))
        .flatMap(part -> part)
        .toList();
  }

  /** Compares once for all changes of an instant. */
  private void settle() {
    String host = changedHost;
    if (host != null) {
      comparison.changedPatterns(pattern -> add(pattern, changedNanos, host));
    }
    changedHost = null;
  }

  private void add(long pattern, long timeNanos, String host) {
    add(new Sighting(Sighting.Source.STATES, pattern, timeNanos, host));
  }

  private void add(Sighting sighting) {
    if (sighting.timeNanos() > fromNanos
        && sighting.timeNanos() < untilNanos
        && sightings.size() < SIGHTINGS_MAX) {
      sightings.putIfAbsent(sighting.pattern(), sighting);
    }
  }

  /**
   * Hashes a name without its digits, as a file for each key or entry would make all writes rare.
   */
  public static int withoutDigits(String name) {
    int hash = 0;
    for (int i = 0; i < name.length(); i++) {
      hash = Character.isDigit(name.charAt(i)) ? hash : 31 * hash + name.charAt(i);
    }
    return hash;
  }

  /** Puts a mark in place of each UUID, hash and count in the name of a file, table or topic. */
  public static String withoutIds(String name, String mark) {
    return ID.matcher(name).replaceAll(mark);
  }

  /** Hashes the first words of a text, without those that have a digit, as times and ids do. */
  public static long kindOf(String text) {
    long kind = 0;
    long word = 0;
    int words = 0;
    boolean hasDigit = false;
    for (int i = 0; i <= text.length() && words < WORDS_MAX; i++) {
      char next = i < text.length() ? text.charAt(i) : ' ';
      if (Character.isLetterOrDigit(next)) {
        word = 31 * word + next;
        hasDigit |= Character.isDigit(next);
      } else {
        if (word != 0 && !hasDigit) {
          kind = Hash64.combine(kind, word);
          words++;
        }
        word = 0;
        hasDigit = false;
      }
    }
    return kind;
  }
}
