package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.random.Hash64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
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

  /** Crash points that are noted; a search needs nine runs for each. */
  public static final int CRASH_POINTS_MAX = 500;

  /** Elements of logs that one run may read; some tens of milliseconds. */
  private static final int ELEMENTS_MAX = 2_000_000;

  /**
   * Words of a text that tell its kind; a guess at a logger's prefix and the start of its format.
   */
  private static final int WORDS_MAX = 16;

  /** The first processes whose starts are kept. */
  private static final int PROCESSES_MAX = 1_000;

  private final Map<Address, Long> starts = new LinkedHashMap<>();
  private final HostComparison comparison = new HostComparison();
  private final Map<Long, Sighting> sightings = new LinkedHashMap<>();
  private final Map<Integer, Sighting> crashPoints = new LinkedHashMap<>();
  private final TurnShapes turns = new TurnShapes(this::add);
  private final long fromNanos;
  private long untilNanos;
  private long elements;
  private @Nullable String changedHost;
  private long changedNanos;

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

  /** Whether a new crash point would be noted. */
  public boolean takesCrashPoints(long nowNanos) {
    return nowNanos > fromNanos && nowNanos < untilNanos && crashPoints.size() < CRASH_POINTS_MAX;
  }

  public boolean hasCrashPoint(int point) {
    return crashPoints.containsKey(point);
  }

  /** A host has reached a new crash point. */
  public void addCrashPoint(long nowNanos, String host, int point) {
    crashPoints.put(point, new Sighting(Sighting.Source.CRASH_POINTS, point, nowNanos, host));
  }

  /** The patterns so far. */
  public List<Sighting> sightings() {
    settle();
    turns.end();
    return Stream.concat(sightings.values().stream(), crashPoints.values().stream()).toList();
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

  /** Hashes the first words of a text, without those that have a digit, as times and ids do. */
  static long kindOf(String text) {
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
