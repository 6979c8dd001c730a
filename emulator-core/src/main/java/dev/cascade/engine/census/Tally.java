package dev.cascade.engine.census;

import dev.cascade.node.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One shard's counts of a sign, by cause and time. */
public final class Tally {
  /** Further words for the failures of a request are counted as one. */
  private static final int FAILURES_MAX = 64;

  /** A status or a word; a text with other numbers would be a new one each time. */
  private static final Pattern WORD = Pattern.compile("[0-9]{1,3}|[^0-9]{1,40}");

  private final Sign sign;
  private final long id;
  private final long route;
  private final long binNanos;
  private final Bins uncaused = new Bins();
  private final Map<Long, Bins> byCause = new TreeMap<>();
  private final Map<String, Tally> outcomes = new TreeMap<>();
  private long lastCause = Census.NO_CAUSE;
  private Bins lastBins = uncaused;

  Tally(Sign sign, long binNanos) {
    this.sign = sign;
    this.id = sign.id();
    this.route = sign.route();
    this.binNanos = binNanos;
  }

  /**
   * Counts an event, and returns the lineage of what follows it. Its last occurrence is no cause.
   */
  public Lineage happened(
      @Nullable Lineage lineage,
      long nowNanos,
      long amount,
      String host,
      Collection<String> about) {
    Lineage cause = unlessOwn(lineage);
    Bins bins = bins(cause);
    if (bins.add(nowNanos, amount, age(cause, nowNanos), host)) {
      bins.about = about.stream().map(String::valueOf).toList();
    }
    return Lineage.of(id, nowNanos);
  }

  /** Counts a message, and returns the lineage that it carries. */
  public @Nullable Lineage sent(@Nullable Lineage cause, long nowNanos, String host, Address to) {
    Lineage passed = cause == null ? null : passed(cause);
    add(passed, nowNanos, age(passed, nowNanos), host, to);
    return sign.repeats() ? Lineage.of(id, nowNanos).through(route) : passed;
  }

  private @Nullable Lineage passed(Lineage cause) {
    if (sign.what() == Sign.What.FORWARDED) {
      return cause.resumed(false);
    }
    return sign.repeats() ? unlessOwn(cause) : cause.through(route);
  }

  private @Nullable Lineage unlessOwn(@Nullable Lineage cause) {
    return cause != null && cause.sign() == id ? null : cause;
  }

  /**
   * Counts the outcome of one of these requests.
   *
   * @param failure empty for a success
   * @return the lineage of what follows the failure, or else the cause. It ends at the next such
   *     request, unless that is a retry
   */
  public @Nullable Lineage ended(
      String failure,
      @Nullable Lineage cause,
      long startNanos,
      long nowNanos,
      String host,
      Address server) {
    Tally outcome = outcomes.get(failure);
    if (outcome == null) {
      outcome =
          outcomes.computeIfAbsent(
              failure.isEmpty()
                      || (WORD.matcher(failure).matches() && outcomes.size() < FAILURES_MAX)
                  ? failure
                  : "error",
              word ->
                  new Tally(
                      sign.as(word.isEmpty() ? Sign.What.ANSWERED : Sign.What.FAILED, word),
                      binNanos));
    }
    outcome.add(cause, nowNanos, nowNanos - startNanos, host, server);
    Lineage next = failure.isEmpty() ? cause : Lineage.of(outcome.id, nowNanos);
    if (next == null) {
      return null;
    }
    Lineage marked = next.through(route);
    return marked == null ? next.resumed(false) : marked;
  }

  private void add(@Nullable Lineage cause, long nowNanos, long nanos, String host, Address to) {
    Bins bins = bins(cause);
    if (bins.add(nowNanos, 1, nanos, host)
        && (sign.what() == Sign.What.FAILED || sign.at().equals(sign.other()))) {
      bins.about = List.of(to.host());
    }
  }

  private static long age(@Nullable Lineage cause, long nowNanos) {
    return cause == null ? 0 : nowNanos - cause.sinceNanos();
  }

  private Bins bins(@Nullable Lineage cause) {
    if (cause == null) {
      return uncaused;
    }
    if (cause.sign() != lastCause) {
      lastCause = cause.sign();
      lastBins = byCause.computeIfAbsent(lastCause, any -> new Bins());
    }
    return lastBins;
  }

  void addTo(List<Census.Row> rows) {
    uncaused.addTo(rows, Census.NO_CAUSE);
    byCause.forEach((cause, bins) -> bins.addTo(rows, cause));
    outcomes.values().forEach(outcome -> outcome.addTo(rows));
  }

  /** The closed bins of a row, and the open one. */
  private final class Bins {
    private final List<Census.Bin> closed = new ArrayList<>(0);
    private long endNanos;
    private long firstNanos;
    private long count;
    private long micros;

    private String firstHost = "";
    private List<String> about = List.of();

    /** Returns whether this occurrence is now the first of its bin. */
    boolean add(long nowNanos, long amount, long nanos, String host) {
      if (nowNanos >= endNanos) {
        addOpenTo(closed);
        endNanos = (nowNanos / binNanos + 1) * binNanos;
        firstNanos = nowNanos;
        count = 0;
        micros = 0;
      }
      micros += amount * (nanos / 1_000);
      boolean isFirst = count == 0 || (nowNanos == firstNanos && host.compareTo(firstHost) < 0);
      count += amount;
      if (isFirst) {
        firstHost = host;
      }
      return isFirst;
    }

    private void addOpenTo(List<Census.Bin> bins) {
      if (count > 0) {
        bins.add(new Census.Bin(firstNanos, count, micros, firstHost, about));
      }
    }

    void addTo(List<Census.Row> rows, long cause) {
      if (count > 0) {
        List<Census.Bin> all = new ArrayList<>(closed);
        addOpenTo(all);
        rows.add(new Census.Row(sign, cause, all));
      }
    }
  }
}
