package dev.cascade.cli.text;

import dev.cascade.property.MonitorState;
import dev.cascade.random.DurationText;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.Progress;
import dev.cascade.run.RunListener;
import dev.cascade.run.Slowdown;
import dev.cascade.run.folder.RunLog;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows a run's progress: a block redrawn in place on a terminal, otherwise periodic lines. */
public final class ProgressView implements RunListener {
  private static final long LINE_EVERY_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long DRAW_EVERY_NANOS = Duration.ofMillis(200).toNanos();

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
  public void onProgress(Progress progress) {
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
      draw(progress, rate, now);
    } else {
      err.println(line(progress, rate, now));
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

  /** Erases the progress block. */
  public void done() {
    screen.eraseProgress();
  }

  private String line(Progress progress, double rate, long now) {
    return "%s: %s of %s%s, %s events/s%s"
            .formatted(
                title,
                brief(progress.time()),
                brief(progress.duration()),
                progress.control() ? " (control run)" : "",
                count(rate),
                stateWords(progress.properties()))
        + ", "
        + factor(progress, now);
  }

  private void draw(Progress progress, double rate, long now) {
    StringBuilder block = new StringBuilder();
    double part = (double) progress.time().toNanos() / progress.duration().toNanos();
    int full = (int) Math.min(BAR, Math.round(part * BAR));
    block.append(
        "  cascade  %s%s%n  [%s>%s]  %s / %s  %s  %s events/s  %s%n"
            .formatted(
                title,
                progress.control() ? "  (control run)" : "",
                "=".repeat(full),
                "-".repeat(BAR - full),
                brief(progress.time()),
                brief(progress.duration()),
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
      return ", %d properties violated".formatted(violated.size());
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
