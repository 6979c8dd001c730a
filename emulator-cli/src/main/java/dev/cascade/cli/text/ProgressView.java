package dev.cascade.cli.text;

import dev.cascade.property.MonitorState;
import dev.cascade.random.DurationText;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.Progress;
import dev.cascade.run.RunListener;
import dev.cascade.run.Slowdown;
import dev.cascade.run.folder.RunLog;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows a run's progress: a block redrawn in place on a terminal, otherwise periodic lines. */
public final class ProgressView implements RunListener {
  private static final long LINE_EVERY_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long DRAW_EVERY_NANOS = Duration.ofMillis(200).toNanos();

  private static final long PHASE_EVERY_MILLIS = 1_000;

  /**
   * No time left is given before this share of a run and this time, as a start is slow; guesses.
   */
  private static final double PART_TO_ESTIMATE = 0.02;

  private static final long TIME_TO_ESTIMATE_NANOS = Duration.ofSeconds(3).toNanos();

  /** Leaves room in 80 columns for the figures beside it. */
  private static final int BAR = 20;

  private final Screen screen;
  private final PrintWriter err;
  private final boolean live;
  private final boolean verbose;
  private final String title;
  private final LongSupplier nanoTime;
  private long startNanos;
  private long lastNanos;
  private boolean control;
  private long lastEvents;
  private @Nullable JournalEntry lastStep;
  private @Nullable Timer phase;

  public ProgressView(Screen screen, boolean verbose, String title) {
    this(screen, verbose, title, () -> System.nanoTime()); // the agent warns of a reference
  }

  /**
   * Creates a view with a custom clock.
   *
   * @param nanoTime wall clock in nanoseconds, with any origin
   */
  public ProgressView(Screen screen, boolean verbose, String title, LongSupplier nanoTime) {
    this.err = screen.err();
    this.live = screen.errIsTerminal();
    this.screen = screen;
    this.verbose = verbose;
    this.title = title;
    this.nanoTime = nanoTime;
    this.startNanos = nanoTime.getAsLong();
    this.lastNanos = startNanos;
  }

  @Override
  public synchronized void onProgress(Progress progress) {
    long now = nanoTime.getAsLong();
    if (progress.control() && !control) { // the control run has just started
      startNanos = now;
      lastNanos = now;
      lastEvents = 0;
      lastStep = null;
    }
    control = progress.control();
    if (now - lastNanos < (live ? DRAW_EVERY_NANOS : LINE_EVERY_NANOS)) {
      return;
    }
    double seconds = (now - lastNanos) / 1e9;
    double rate = (progress.events() - lastEvents) / seconds;
    lastNanos = now;
    lastEvents = progress.events();
    if (live) {
      endPhase();
      draw(progress, rate, now);
    } else {
      Wrapping.of(line(progress, now), 2, Wrapping.COLUMNS).forEach(err::println);
      err.flush();
    }
  }

  @Override
  public void onJournal(JournalEntry entry) {
    if (entry.kind() == JournalEntry.Kind.STEP) {
      lastStep = entry;
    }
    if (verbose) {
      err.println(RunLog.line(entry));
    }
  }

  @Override
  public void onSlowdown(Slowdown slowdown) {
    SlowdownText.lines(slowdown).forEach(err::println);
    err.flush();
  }

  /** Returns a listener that shows this view's warnings and no progress. */
  public RunListener warningsOnly() {
    return new RunListener() {
      @Override
      public void onSlowdown(Slowdown slowdown) {
        ProgressView.this.onSlowdown(slowdown);
      }
    };
  }

  /** Shows at a terminal what the command does, with its seconds, until other progress comes. */
  public synchronized void phase(String words) {
    endPhase();
    if (!live) {
      return;
    }
    long sinceNanos = nanoTime.getAsLong();
    Timer own = new Timer("cascade-phase", true);
    phase = own;
    own.schedule(
        new TimerTask() {
          @Override
          public void run() {
            drawPhase(own, words, sinceNanos);
          }
        },
        DRAW_EVERY_NANOS / 1_000_000,
        PHASE_EVERY_MILLIS);
  }

  private synchronized void drawPhase(Timer own, String words, long sinceNanos) {
    if (own.equals(phase)) {
      long seconds = Duration.ofNanos(nanoTime.getAsLong() - sinceNanos).toSeconds();
      screen.showProgress(
          List.of("  cascade  " + title, "  %s, for %d s".formatted(words, seconds)));
    }
  }

  private void endPhase() {
    if (phase != null) {
      phase.cancel();
      phase = null;
    }
  }

  /** Erases the progress block. */
  public synchronized void done() {
    endPhase();
    screen.eraseProgress();
  }

  private String line(Progress progress, long now) {
    return "%s: %s%s%s"
        .formatted(
            title,
            times(progress, now),
            progress.control() ? " (control run)" : "",
            stateWords(progress.properties()));
  }

  /** The time left supposes that the rest of the run is as fast as its past. */
  private String times(Progress progress, long now) {
    String times = brief(progress.time()) + " of " + brief(progress.duration());
    double part = (double) progress.time().toNanos() / progress.duration().toNanos();
    if (part < PART_TO_ESTIMATE || now - startNanos < TIME_TO_ESTIMATE_NANOS) {
      return times;
    }
    long seconds = Math.max(1, Math.round((now - startNanos) / 1e9 * (1 - part) / part));
    return times + ", about %s left".formatted(DurationText.rounded(Duration.ofSeconds(seconds)));
  }

  private void draw(Progress progress, double rate, long now) {
    StringBuilder block = new StringBuilder();
    double part = (double) progress.time().toNanos() / progress.duration().toNanos();
    int full = (int) Math.min(BAR, Math.round(part * BAR));
    block.append(
        "  cascade  %s%s%n  [%s>%s]  %s%n  speed      %s real time, %s events/s, %s%n"
            .formatted(
                title,
                progress.control() ? "  (control run)" : "",
                "=".repeat(full),
                "-".repeat(BAR - full),
                times(progress, now),
                factor(progress, now),
                count(rate),
                Figures.count(progress.hosts(), "host")));
    if (progress.eventsOfJvms().size() > 1) {
      block.append("  jvms       %s events%n".formatted(shares(progress)));
    }
    if (lastStep != null) {
      block.append(
          "  method     %s %s%n"
              .formatted(brief(Duration.ofNanos(lastStep.timeNanos())), lastStep.name()));
    }
    progress
        .properties()
        .forEach((name, state) -> block.append("  %-10s %s%n".formatted(word(state), name)));
    screen.showProgress(block.toString().lines().toList());
  }

  /** Formats the event count of each JVM. */
  private static String shares(Progress progress) {
    return progress.eventsOfJvms().stream()
        .map(events -> count(events))
        .collect(Collectors.joining(" + "));
  }

  private String factor(Progress progress, long now) {
    double factor = progress.time().toNanos() / (double) Math.max(1, now - startNanos);
    return String.format(Locale.ROOT, factor < 10 ? "%.1fx" : "%.0fx", factor);
  }

  private static String stateWords(Map<String, MonitorState> properties) {
    List<String> violated =
        properties.entrySet().stream()
            .filter(entry -> entry.getValue() == MonitorState.VIOLATED)
            .map(Map.Entry::getKey)
            .toList();
    if (violated.size() > 1) {
      return ", %d violations".formatted(violated.size());
    }
    return violated.isEmpty() ? "" : ", violated: " + violated.get(0);
  }

  private static String word(MonitorState state) {
    return state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static String brief(Duration time) {
    return DurationText.brief(time);
  }

  private static String count(double rate) {
    if (rate >= 1e6) {
      return String.format(Locale.ROOT, "%.1fM", rate / 1e6);
    }
    return rate >= 1e3
        ? String.format(Locale.ROOT, "%.0fk", rate / 1e3)
        : String.format(Locale.ROOT, "%.0f", rate);
  }
}
