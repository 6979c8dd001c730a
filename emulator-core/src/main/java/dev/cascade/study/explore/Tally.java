package dev.cascade.study.explore;

import dev.cascade.property.ClopperPearson;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Statistics over the runs of a search, in their order. A search that stops at a number of hits
 * always ends with a hit; the confidence interval corrects for that.
 */
public final class Tally {
  private static final double MISS = 0.025; // on either side: 95 %

  /** Distinct schedules that are counted, in some tens of megabytes. */
  private static final int ORDERS_MAX = 500_000;

  private final int enough;
  private final List<SearchRun> hits = new ArrayList<>();
  private final TreeSet<Long> orders = new TreeSet<>();
  private int runs;
  private int samples;
  private int sampleHits;
  private boolean endsWithSample;
  private int unjudged;
  private long choices;
  private long messages;
  private double wallSeconds;
  private @Nullable SearchRun first;
  private @Nullable SearchRun last;
  private @Nullable SearchRun failed;

  /**
   * A tally without runs.
   *
   * @param enough number of hits that ends the search; 0 for no limit
   */
  public Tally(int enough) {
    this.enough = enough;
  }

  /** Counts a run; whether the search should go on. */
  public boolean add(SearchRun look) {
    return add(look, true);
  }

  /**
   * Counts a run.
   *
   * @param isSample whether it is independent of the others, and so counts for the rate
   */
  boolean add(SearchRun look, boolean isSample) {
    if (isSample) {
      addToRate(look);
    }
    endsWithSample = isSample;
    first = first == null ? look : first;
    last = look;
    runs++;
    unjudged += look.judged() || look.isHit() ? 0 : 1;
    choices += look.counts().choices();
    messages += look.counts().messages();
    wallSeconds += look.wallSeconds();
    if (orders.size() < ORDERS_MAX) {
      orders.add(look.counts().order());
    }
    if (look.isHit()) {
      hits.add(look);
    }
    failed = look.failed() != null && failed == null ? look : failed;
    return failed == null && !hasEnough();
  }

  /** Counts an independent run for the rate alone. */
  void addToRate(SearchRun look) {
    samples++;
    sampleHits += look.isHit() ? 1 : 0;
  }

  @Nullable SearchRun last() {
    return last;
  }

  /** Whether as many hits were found as were asked for. */
  public boolean hasEnough() {
    return enough > 0 && hits.size() >= enough;
  }

  /** The number of runs that count for the rate: those with a new seed and no branch. */
  public int samples() {
    return samples;
  }

  /** The share of these that matched the search. */
  public double rate() {
    return samples == 0 ? 0 : (double) sampleHits / samples;
  }

  /** Returns the confidence interval of the rate, with at least 95 % coverage. */
  public ClopperPearson interval() {
    if (samples == 0) {
      return new ClopperPearson(0, 1);
    }
    ClopperPearson plain = ClopperPearson.of(sampleHits, samples, MISS, MISS);
    if (!hasEnough() || !endsWithSample) {
      return plain;
    }
    // The stopping rule makes the last run a hit, so the upper bound excludes it.
    double high =
        samples == 1 ? 1 : ClopperPearson.of(sampleHits - 1, samples - 1, MISS, MISS).high();
    return new ClopperPearson(plain.low(), high);
  }

  /**
   * Whether the scheduler had choices and, over several runs, produced different message orders.
   */
  public boolean controlledSomething() {
    return choices > 0 && (runs < 2 || orders.size() > 1);
  }

  /** Returns the runs that matched the search. */
  public List<SearchRun> hits() {
    return List.copyOf(hits);
  }

  /** Returns the number of runs. */
  public int runs() {
    return runs;
  }

  /** Runs that could not be judged. */
  public int unjudged() {
    return unjudged;
  }

  /** Returns the number of distinct schedules. */
  public int schedules() {
    return orders.size();
  }

  /** Returns the total number of scheduling choices. */
  public long choices() {
    return choices;
  }

  /** Returns the total number of scheduled messages. */
  public long messages() {
    return messages;
  }

  /** Time on the wall clock that a run took on average, in seconds. */
  public double secondsPerRun() {
    return runs == 0 ? 0 : wallSeconds / runs;
  }

  /** Returns the first run that failed from a model or engine bug, or null. */
  public @Nullable SearchRun failed() {
    return failed;
  }

  /** Returns the first run, or null. */
  public @Nullable SearchRun first() {
    return first;
  }
}
