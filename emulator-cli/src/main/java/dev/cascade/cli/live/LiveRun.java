package dev.cascade.cli.live;

import dev.cascade.engine.WorkCounts;
import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.Readings;
import dev.cascade.property.MonitorState;
import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.Progress;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.graph.SystemGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** An active run. One branch can hand it to another, which continues from the same point. */
final class LiveRun implements AutoCloseable {
  /** The longest that a command waits while the run follows the wall clock. */
  private static final long MOMENT_NANOS = 200_000_000;

  private final Emulation emulation;
  private final Readings readings;
  private final MetricIndex metrics;
  private final Ear ear;
  private final ServiceLatencies latencies;
  private final HostCpu cpu = new HostCpu();
  private WorkCounts workBefore = WorkCounts.none();

  /** Collects the run's updates on the thread that advances it. */
  private static final class Ear implements RunListener {
    private final List<JournalEntry> journal = new ArrayList<>();
    private Map<String, MonitorState> properties = new LinkedHashMap<>();

    @Override
    public void onProgress(Progress progress) {
      properties = progress.properties();
    }

    @Override
    public void onJournal(JournalEntry entry) {
      journal.add(entry);
    }
  }

  private LiveRun(Emulation emulation, MetricIndex metrics, Ear ear) {
    this.metrics = metrics;
    this.emulation = emulation;
    this.readings = new Readings(emulation.series(), 0);
    this.ear = ear;
    this.latencies =
        new ServiceLatencies(SystemGraph.of(emulation.scenario()), metrics, readings.store());
  }

  /** Creates the run, paused before its first event. */
  static LiveRun begin(Scenario scenario) {
    return begin(scenario, emulation -> {});
  }

  /** The same with the real ports that a caller opens. */
  static LiveRun begin(Scenario scenario, Consumer<Emulation> opening) {
    Ear ear = new Ear();
    Emulation emulation = Emulation.of(scenario).listener(ear);
    opening.accept(emulation);
    return new LiveRun(emulation.start(), new MetricIndex(MetricVocabulary.metrics(scenario)), ear);
  }

  /**
   * Switches to a scenario with additional steps; returns false if the run is already past them.
   */
  boolean goOnAs(Scenario next) {
    return emulation.goOnAs(next);
  }

  Emulation emulation() {
    return emulation;
  }

  boolean isExposed() {
    return emulation.portReport() != null;
  }

  /** Advances to the next tick, or with real clients for a moment; returns whether it ticked. */
  boolean advance() {
    int ticks = readings.store().ticks();
    if (isExposed()) {
      long sampling = emulation.scenario().timing().sampling().toNanos();
      long tick = (nowNanos() / sampling + 1) * sampling;
      emulation.advanceTo(Duration.ofNanos(Math.min(tick, nowNanos() + MOMENT_NANOS)));
    } else {
      emulation.advanceToTick();
    }
    return readings.store().ticks() > ticks;
  }

  long nowNanos() {
    return emulation.now().toNanos();
  }

  boolean isOver() {
    return emulation.isOver();
  }

  /** Returns the finished run's result. This releases the run's state, so read metrics first. */
  RunResult end() {
    return emulation.runToEnd();
  }

  MetricIndex metrics() {
    return metrics;
  }

  Readings readings() {
    return readings;
  }

  /** Returns the state of each property, in order. */
  Map<String, MonitorState> properties() {
    return ear.properties;
  }

  /** Journal entries since the last call. */
  List<JournalEntry> takeJournal() {
    List<JournalEntry> news = List.copyOf(ear.journal);
    ear.journal.clear();
    return news;
  }

  /** Reads the hosts' CPU time, and returns their utilization over a window that ends now. */
  HostCpu readCpu(long windowNanos) {
    cpu.add(nowNanos(), emulation.cpuUse(), windowNanos);
    return cpu;
  }

  /** The histograms that measure each service by now. */
  ServiceLatencies latencies() {
    latencies.update();
    return latencies;
  }

  /** Returns the work since the last call, by request outcome. */
  WorkCounts takeWork() {
    WorkCounts now = emulation.work();
    WorkCounts since = now.less(workBefore);
    workBefore = now;
    return since;
  }

  @Override
  public void close() {
    emulation.stop(); // a viewer may leave before a cost has matched
    emulation.close();
  }
}
