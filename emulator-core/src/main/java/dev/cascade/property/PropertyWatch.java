package dev.cascade.property;

import dev.cascade.metrics.Readings;
import java.util.ArrayList;
import java.util.List;

/** All properties of a run, judged while it goes on. */
public final class PropertyWatch {
  private final Readings readings;
  private final TimelineWatch timeline;
  private final List<PropertyMonitor> monitors = new ArrayList<>();
  private List<Occurrence> sinceLastTick = new ArrayList<>();

  /**
   * Watches a run from its start.
   *
   * @param readings the run's metric readings, from the end of its warm-up
   */
  public PropertyWatch(List<CompiledProperty> properties, Readings readings) {
    this(properties, TimelineWatch.ofNothing(readings), readings);
  }

  /** Watches a run and passes the same events and ticks to a timeline. */
  public PropertyWatch(
      List<CompiledProperty> properties, TimelineWatch timeline, Readings readings) {
    this.readings = readings;
    this.timeline = timeline;
    properties.forEach(property -> monitors.add(new PropertyMonitor(property, readings)));
  }

  /** Handles an event. Events arrive in time order, each before the tick that contains it. */
  public void onEvent(Occurrence occurrence) {
    sinceLastTick.add(occurrence);
    for (PropertyMonitor monitor : monitors) {
      monitor.event(occurrence);
    }
    timeline.event(occurrence);
  }

  /** Evaluates the store's newest tick. */
  public void onTick() {
    int tick = readings.store().ticks() - 1;
    TickView moment = TickView.live(readings, sinceLastTick);
    sinceLastTick = new ArrayList<>();
    long timeNanos = readings.store().timeNanos(tick);
    for (PropertyMonitor monitor : monitors) {
      monitor.tick(moment, timeNanos);
    }
    timeline.tick(moment, timeNanos);
  }

  /** Judges the property at an index anew, only by the events, ticks and windows after a time. */
  public void restartAfter(int index, long timeNanos) {
    monitors.set(index, monitors.get(index).anewFrom(timeNanos + 1));
  }

  /** The current state of each property, in order. */
  public List<MonitorState> states() {
    return monitors.stream().map(PropertyMonitor::state).toList();
  }

  /** The verdicts, in the order of the properties; the run ended with the last tick. */
  public List<PropertyResult> finish() {
    return monitors.stream().map(PropertyMonitor::finish).toList();
  }
}
