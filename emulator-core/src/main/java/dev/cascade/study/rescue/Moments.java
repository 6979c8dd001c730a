package dev.cascade.study.rescue;

import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the times at which a remedy was applied and how many runs recovered. Tries a few times
 * across the range, then bisects between neighbours whose results differ.
 */
public final class Moments {
  private static final int COARSE = 5;

  /** The resolution is the time range divided by this, and at least one second. */
  private static final int FINENESS = 32;

  /** Moments are multiples of one of these: nobody acts at 43 minutes and 7 seconds. */
  private static final long[] ROUND_SECONDS = {1, 5, 10, 30, 60, 300, 600, 1800, 3600};

  private final long fromSeconds;
  private final long untilSeconds;
  private final TreeMap<Long, Share> shares = new TreeMap<>();

  /**
   * Results of the runs for one moment.
   *
   * @param recovered number of runs that recovered
   * @param runs total number of runs
   */
  public record Share(int recovered, int runs) {
    /** Whether most recovered. */
    public boolean works() {
      return 2 * recovered > runs;
    }

    /** A sign for a chart: all, some or none recovered. */
    char sign() {
      return recovered == runs ? '█' : recovered > 0 ? '▒' : '·';
    }
  }

  /** Moments from one time to another, both included. */
  public Moments(Duration from, Duration until) {
    this.fromSeconds = from.toSeconds();
    this.untilSeconds = Math.max(from.toSeconds(), until.toSeconds());
  }

  /** The moments to try next; none if the edges are known well enough. */
  public List<Duration> next() {
    TreeSet<Long> next = new TreeSet<>();
    if (shares.isEmpty()) {
      for (int i = 0; i < COARSE; i++) {
        long part = (untilSeconds - fromSeconds) * i / (COARSE - 1);
        next.add(i % (COARSE - 1) == 0 ? fromSeconds + part : round(fromSeconds + part));
      }
    } else {
      Map.Entry<Long, Share> before = shares.firstEntry();
      for (Map.Entry<Long, Share> moment : shares.entrySet()) {
        long gap = moment.getKey() - before.getKey();
        long middle = round(before.getKey() + gap / 2);
        boolean isNew = before.getKey() < middle && middle < moment.getKey();
        boolean differs = moment.getValue().works() != before.getValue().works();
        if (differs && gap > nearestSeconds() && isNew) {
          next.add(middle);
        }
        before = moment;
      }
    }
    return next.stream().map(Duration::ofSeconds).toList();
  }

  private long nearestSeconds() {
    return Math.max(1, (untilSeconds - fromSeconds) / FINENESS);
  }

  /** The nearest round moment between the first and the last. */
  private long round(long seconds) {
    long unit = 1;
    for (long candidate : ROUND_SECONDS) {
      unit = candidate <= nearestSeconds() ? candidate : unit;
    }
    long rounded = (seconds + unit / 2) / unit * unit;
    return Math.max(fromSeconds, Math.min(untilSeconds, rounded));
  }

  /** Records the results of the runs for a moment. */
  public void add(Duration moment, int recovered, int runs) {
    if (runs > 0) {
      shares.put(moment.toSeconds(), new Share(recovered, runs));
    }
  }

  /** All that was tried, in the order of time. */
  public Map<Duration, Share> tried() {
    TreeMap<Duration, Share> tried = new TreeMap<>();
    shares.forEach((seconds, share) -> tried.put(Duration.ofSeconds(seconds), share));
    return tried;
  }

  /** The last moment at which it still works; null if it never does. */
  public @Nullable Duration lastThatWorks() {
    return shares.descendingMap().entrySet().stream()
        .filter(moment -> moment.getValue().works())
        .findFirst()
        .map(moment -> Duration.ofSeconds(moment.getKey()))
        .orElse(null);
  }

  /** The first moment after {@link #lastThatWorks}, where it is too late; null if there is none. */
  public @Nullable Duration tooLate() {
    Duration last = lastThatWorks();
    Long next = last == null ? null : shares.higherKey(last.toSeconds());
    return next == null ? null : Duration.ofSeconds(next);
  }

  /** Whether it works up to a moment and no more after it. */
  public boolean isMonotonic() {
    boolean worked = true;
    for (Share share : shares.values()) {
      if (share.works() && !worked) {
        return false;
      }
      worked = share.works();
    }
    return true;
  }

  /** At which moments the system recovers, in a few words. */
  public String words() {
    if (shares.isEmpty()) {
      return "not tried";
    }
    Duration last = lastThatWorks();
    if (last == null) {
      return shares.values().stream().allMatch(share -> share.recovered() == 0)
          ? "never"
          : "seldom";
    }
    if (tooLate() != null) {
      String until = "until " + DurationText.format(last);
      return isMonotonic() ? until : until + ", not always before";
    }
    boolean isSure = shares.values().stream().allMatch(share -> share.recovered() == share.runs());
    return isSure ? "always" : isMonotonic() ? "mostly" : "now and then";
  }

  /** Draws recovery over time as a line of symbols; each column shows the nearest moment tried. */
  public String bar(int columns) {
    StringBuilder bar = new StringBuilder();
    for (int i = 0; i < columns; i++) {
      long seconds = fromSeconds + (untilSeconds - fromSeconds) * i / Math.max(1, columns - 1);
      Map.Entry<Long, Share> before = shares.floorEntry(seconds);
      Map.Entry<Long, Share> after = shares.ceilingEntry(seconds);
      if (before == null || after == null) {
        bar.append(' ');
      } else {
        boolean nearer = seconds - before.getKey() <= after.getKey() - seconds;
        bar.append((nearer ? before : after).getValue().sign());
      }
    }
    return bar.toString();
  }
}
