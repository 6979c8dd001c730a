package dev.cascade.cli.audit;

import dev.cascade.cli.text.Figures;
import dev.cascade.random.DurationText;
import dev.cascade.study.audit.execution.AuditListener;
import dev.cascade.study.audit.execution.Cost;
import dev.cascade.study.audit.experiment.Kind;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Tells an audit's cost, stages, first suspects and the time that is left. */
public final class AuditProgress implements AuditListener {
  /** A long stage gets a line this often. */
  private static final Duration EVERY = Duration.ofSeconds(30);

  /** Suspects that get a line; a large system has hundreds. */
  private static final int MAX_SUSPECTS = 20;

  /**
   * The time for an event once the JVM is warm; a guess between the 1 and 4 µs of imported systems.
   * A short first run mostly measures the compiler.
   */
  private static final double WARM_NANOS = 2_500;

  /** The runs after which their own pace is a better guide. */
  private static final int PACED_AFTER = 32;

  private final Consumer<String> out;
  private final LongSupplier clock;
  private final int threads;
  private final @Nullable Duration limit;
  private final long startNanos;

  private @Nullable Cost cost;
  private long costNanos;
  private long printedNanos;
  private double nanosPerWork;
  private double work;
  private int runs;
  private int suspects;
  private String stage = "";

  /**
   * Prepares the lines.
   *
   * @param clock nanoseconds on the wall clock
   * @param threads the runs that are done at once
   * @param limit the time from now after which the audit ends; null for none
   */
  public AuditProgress(
      Consumer<String> out, LongSupplier clock, int threads, @Nullable Duration limit) {
    this.out = out;
    this.clock = clock;
    this.threads = threads;
    this.limit = limit;
    this.startNanos = clock.getAsLong();
  }

  @Override
  public void onCost(Cost first) {
    cost = first;
    costNanos = clock.getAsLong();
    nanosPerWork = Math.min(WARM_NANOS, (costNanos - startNanos) / first.firstWork()) / threads;
    double all = nanosPerWork * (first.experimentsWork() + first.restWork());
    print(
        "%s%s need about %s. With findings and remedies, at most %d runs need %s.%s"
            .formatted(
                Figures.count(first.experiments(), "single fault"),
                first.isReduced() ? ", on smaller systems," : "",
                time(nanosPerWork * first.experimentsWork()),
                first.budget(),
                time(all),
                limit != null
                    ? " The audit ends after %s.".formatted(time((double) limit.toNanos()))
                    : all > Duration.ofMinutes(5).toNanos()
                        ? " --for 5m or --only PART would limit that."
                        : ""));
  }

  @Override
  public void onRun(int allRuns, double allWork) {
    runs = allRuns;
    work = allWork;
    long now = clock.getAsLong();
    if (cost != null && runs > PACED_AFTER && work > cost.firstWork()) {
      nanosPerWork = (now - costNanos) / (work - cost.firstWork());
    }
    if (cost != null && now - printedNanos >= EVERY.toNanos()) {
      onStage(stage, runs);
    }
  }

  @Override
  public void onStage(String words, int allRuns) {
    stage = words;
    if (cost == null) {
      print(words);
      return;
    }
    double planned = cost.firstWork() + cost.experimentsWork() + cost.restWork();
    double ofRuns = (double) (cost.budget() - allRuns) / cost.budget();
    // Runs that take more work than was planned must not make the time run out before they do.
    double left = nanosPerWork * Math.max(planned - work, ofRuns * Math.min(planned, work));
    if (limit != null) {
      left = Math.min(left, (double) (limit.toNanos() - (clock.getAsLong() - startNanos)));
    }
    print(
        "[%d of at most %d runs, up to %s left] %s"
            .formatted(allRuns, cost.budget(), time(left), words));
  }

  @Override
  public void onSuspect(Kind kind, String trigger) {
    if (++suspects <= MAX_SUSPECTS) {
      out.accept("  suspect (%s): %s".formatted(kind.label(), trigger));
    } else if (suspects == MAX_SUSPECTS + 1) {
      out.accept("  further suspects are not shown");
    }
  }

  private void print(String line) {
    printedNanos = clock.getAsLong();
    out.accept(line);
  }

  /** An estimate, rounded up to ten seconds or to a minute. */
  private static String time(double nanos) {
    int step = nanos < 110e9 ? 10 : 60;
    return DurationText.format(
        Duration.ofSeconds(step * Math.max(1, (long) Math.ceil(nanos / 1e9 / step))));
  }
}
