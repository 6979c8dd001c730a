package dev.cascade.run;

import dev.cascade.property.MonitorState;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * How far a run has come.
 *
 * @param time virtual time since the start
 * @param duration virtual time at which it will end
 * @param events number of engine events so far, a measure of work
 * @param hosts current number of hosts
 * @param properties state of each property, in scenario order
 * @param control whether this is a control run
 * @param eventsOfJvms event count of each JVM, this one first
 */
public record Progress(
    Duration time,
    Duration duration,
    long events,
    int hosts,
    Map<String, MonitorState> properties,
    boolean control,
    List<Long> eventsOfJvms) {
  public Progress {
    eventsOfJvms = List.copyOf(eventsOfJvms);
  }
}
