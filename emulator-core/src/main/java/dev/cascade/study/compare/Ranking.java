package dev.cascade.study.compare;

import dev.cascade.property.MeanInterval;
import dev.cascade.run.result.RemedyResult;
import dev.cascade.run.result.Toll;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.compare.Lead.Criterion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Variants of a scenario, the best first: by the number of violated properties, then by the harm to
 * the loads against their original demand, by the time with a violation, and by how long the
 * incident lasted. Variants whose runs differ in length from the base's come last.
 *
 * @param measure the kind of harm that is shown
 * @param rows a row for each variant, the best first
 */
public record Ranking(Measure measure, List<Row> rows) {
  /** Differences below 0.1 percentage points count as ties. */
  public static final double TIE = 0.001;

  /** Minimum relative improvement for a mitigation to count as helpful. */
  private static final double HELP_MIN = 0.1;

  /** Minimum rise of a load's unserved share that counts as harm shifted to it. */
  private static final double SHIFT_MIN = 0.01;

  public Ranking {
    rows = List.copyOf(rows);
  }

  /** A kind of harm, as a share from 0 to 1. */
  public enum Measure {
    /** The share of the original demand that failed or was never sent, as the mean over loads. */
    FAILED_REQUESTS,
    /** The share of time in which a property was violated; used where all requests are served. */
    VIOLATED_TIME,
    /** {@link Score#harm}; used where all requests are served, and no property shows the harm. */
    HARM
  }

  /**
   * One variant over all seeds.
   *
   * @param variant its name
   * @param harm its harm in the ranking's measure
   * @param scores its runs
   * @param isComparable whether its runs are as long as those of the base
   */
  public record Row(String variant, MeanInterval harm, List<Score> scores, boolean isComparable) {
    public Row {
      scores = List.copyOf(scores);
    }

    /** The number of its runs. */
    public int runs() {
      return scores.size();
    }

    /** The number of runs in which the incident ended or never began. */
    public int ended() {
      return (int) scores.stream().filter(score -> score.lasted() != null).count();
    }

    /** The mean duration of the incident; null unless it ended in every run. */
    public @Nullable Duration lasted() {
      return ended() < runs()
          ? null
          : scores.stream()
              .map(score -> Objects.requireNonNull(score.lasted()))
              .reduce(Duration.ZERO, Duration::plus)
              .dividedBy(runs());
    }

    /** The properties that a run violates. */
    public List<String> violated() {
      return inAnyRun(Score::violated);
    }

    /** The properties that a run avoids violating by turning load down. */
    public List<String> evaded() {
      return inAnyRun(Score::evaded);
    }

    /** The other properties that a run could not judge. */
    public List<String> unknown() {
      return inAnyRun(Score::unknown);
    }

    private List<String> inAnyRun(Function<Score, List<String>> names) {
      return scores.stream().flatMap(score -> names.apply(score).stream()).distinct().toList();
    }

    /** The number of its properties that rank it. */
    public int properties() {
      return scores.get(0).properties();
    }

    /** Whether it has properties, and all of them hold in every run, at the original demand. */
    public boolean holds() {
      return properties() > 0 && mean(Criterion.PROPERTIES) == 0 && unknown().isEmpty();
    }

    /** Whether a run keeps users out instead of serving them. */
    public boolean locksOut() {
      return scores.stream().anyMatch(Score::locksOut);
    }

    /** The harm to a load, on average. */
    public LoadHarm load(String name) {
      return new LoadHarm(
          name,
          mean(score -> score.load(name).unserved()),
          mean(score -> score.load(name).turnedDown()),
          scores.stream().anyMatch(score -> score.load(name).staysDown()));
    }

    /** The harm besides requests that were not served, on average. */
    public Toll.OtherHarm otherHarm() {
      return new Toll.OtherHarm(
          mean(score -> score.otherHarm().slow()),
          mean(score -> score.otherHarm().late()),
          mean(score -> score.otherHarm().lost()));
    }

    /** Whether that harm is enough to break a tie. */
    public boolean hasOtherHarm() {
      return mean(Criterion.HARM) - mean(Criterion.UNSERVED) >= TIE;
    }

    /** The mean of a criterion over its runs. */
    public double mean(Criterion criterion) {
      return mean(criterion::of);
    }

    private double mean(ToDoubleFunction<Score> number) {
      return scores.stream().mapToDouble(number).average().orElse(0);
    }
  }

  /** Ranks variants that have at least one run each, with the same seeds in the same order. */
  public static Ranking of(Map<String, List<RemedyResult>> variants) {
    Map<String, Map<Long, RemedyResult>> bySeed = new LinkedHashMap<>();
    variants.forEach(
        (name, runs) -> {
          Map<Long, RemedyResult> numbered = new LinkedHashMap<>();
          runs.forEach(run -> numbered.put((long) numbered.size(), run));
          bySeed.put(name, numbered);
        });
    return bySeed(bySeed);
  }

  /** Ranks variants by their runs of each seed; the one named base has the original demand. */
  static Ranking bySeed(Map<String, Map<Long, RemedyResult>> variants) {
    Map<Long, RemedyResult> base = variants.getOrDefault(Scenario.BASE, Map.of());
    Map<String, List<Score>> scores = new LinkedHashMap<>();
    variants.forEach(
        (name, runs) ->
            scores.put(
                name,
                runs.entrySet().stream()
                    .map(run -> score(run.getKey(), run.getValue(), base, variants.values()))
                    .toList()));
    List<Score> unmitigated =
        scores.getOrDefault(Scenario.BASE, scores.values().stream().flatMap(List::stream).toList());
    Measure measure = measure(unmitigated);
    Criterion shown =
        switch (measure) {
          case FAILED_REQUESTS -> Criterion.UNSERVED;
          case VIOLATED_TIME -> Criterion.VIOLATED_TIME;
          case HARM -> Criterion.HARM;
        };
    List<Row> rows = new ArrayList<>();
    variants.forEach(
        (name, runs) -> {
          List<Score> own = Objects.requireNonNull(scores.get(name));
          rows.add(
              new Row(
                  name,
                  MeanInterval.of(own.stream().map(shown::of).toList()).ofShares(),
                  own,
                  base.isEmpty() || isAsLong(first(runs), first(base))));
        });
    Comparator<Row> order = Comparator.comparing(row -> !row.isComparable());
    for (Criterion criterion : Criterion.values()) {
      order = order.thenComparingLong(row -> Math.round(row.mean(criterion) / TIE));
    }
    rows.sort(order.thenComparing(Row::lasted, Comparator.nullsLast(Comparator.naturalOrder())));
    return new Ranking(measure, rows);
  }

  private static Measure measure(List<Score> scores) {
    if (scores.stream().anyMatch(score -> score.unserved() >= TIE)) {
      return Measure.FAILED_REQUESTS;
    }
    return scores.stream().allMatch(score -> score.violated().isEmpty())
            && scores.stream().anyMatch(score -> score.harm() >= TIE)
        ? Measure.HARM
        : Measure.VIOLATED_TIME;
  }

  private static Score score(
      long seed,
      RemedyResult run,
      Map<Long, RemedyResult> base,
      Collection<Map<Long, RemedyResult>> variants) {
    RemedyResult without = base.isEmpty() ? run : base.getOrDefault(seed, first(base));
    if (base.isEmpty() || !isAsLong(run, without)) {
      return Score.of(seed, run, run.toll(), List.of());
    }
    List<Toll.Load> others = new ArrayList<>();
    for (Map<Long, RemedyResult> runs : variants) {
      RemedyResult other = runs.get(seed);
      if (other != null && isAsLong(other, run)) {
        others.addAll(other.toll().loads());
      }
    }
    return Score.of(seed, run, without.toll(), others);
  }

  private static RemedyResult first(Map<Long, RemedyResult> runs) {
    return runs.values().iterator().next();
  }

  private static boolean isAsLong(RemedyResult one, RemedyResult other) {
    return one.toll().measured().equals(other.toll().measured());
  }

  /** The row of a variant, if it is ranked. */
  public Optional<Row> row(String variant) {
    return rows.stream().filter(row -> row.variant().equals(variant)).findFirst();
  }

  /** The names of the loads that asked for anything in any run. */
  public List<String> loads() {
    return rows.stream()
        .flatMap(row -> row.scores().stream())
        .flatMap(score -> score.loads().stream())
        .map(LoadHarm::load)
        .distinct()
        .sorted()
        .toList();
  }

  /** Whether a load asks for streams, so that its unserved share is one of time. */
  public boolean hasStreams() {
    return rows.stream()
        .flatMap(row -> row.scores().stream())
        .flatMap(score -> score.loads().stream())
        .anyMatch(load -> load.demand() == LoadHarm.Demand.STREAMS);
  }

  /** Whether there is a variant that harms one load more than another. */
  public boolean loadsDiffer() {
    List<String> loads = loads();
    return rows.stream()
        .map(row -> loads.stream().mapToDouble(one -> row.load(one).unserved()).summaryStatistics())
        .anyMatch(shares -> shares.getMax() - shares.getMin() >= SHIFT_MIN);
  }

  /** The mitigations that help, the best first; none where the base is not among the variants. */
  public List<Row> helpful() {
    return row(Scenario.BASE)
        .map(base -> rows.stream().filter(row -> !row.equals(base) && helps(row, base)).toList())
        .orElse(List.of());
  }

  private static boolean helps(Row row, Row without) {
    if (!row.isComparable()) {
      return false;
    }
    for (Criterion criterion : Criterion.values()) {
      double before = without.mean(criterion);
      double less = before - row.mean(criterion);
      if (less <= -TIE) {
        return false;
      }
      if (less >= Math.max(TIE, criterion == Criterion.PROPERTIES ? 0 : HELP_MIN * before)) {
        return true;
      }
    }
    Duration lasted = row.lasted();
    Duration before = without.lasted();
    return lasted != null
        && (before == null || lasted.toNanos() < (1 - HELP_MIN) * before.toNanos());
  }

  /** The loads that a variant harms more than the base does. */
  public List<String> harmedBy(Row row) {
    return row(Scenario.BASE).stream()
        .flatMap(
            base ->
                loads().stream()
                    .filter(
                        load ->
                            row.load(load).unserved() >= base.load(load).unserved() + SHIFT_MIN))
        .toList();
  }

  /** The properties that a variant violates and the base does not. */
  public List<String> brokenBy(Row row) {
    List<String> before = row(Scenario.BASE).orElse(row).violated();
    return row.violated().stream().filter(name -> !before.contains(name)).toList();
  }

  /** The variants behind this one that tie with it, or that the seeds cannot tell from it. */
  public List<Row> closeTo(Row row) {
    return rows.subList(rows.indexOf(row) + 1, rows.size()).stream()
        .filter(
            other -> other.isComparable() && Lead.of(row, other).filter(Lead::isShown).isEmpty())
        .toList();
  }
}
