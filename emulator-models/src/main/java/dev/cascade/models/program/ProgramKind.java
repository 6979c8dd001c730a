package dev.cascade.models.program;

import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import java.util.List;

/**
 * The names under which a {@link Supervisor} reports one kind of program.
 *
 * @param prefix begins the names of metrics, events and marks on the disk, as {@code jvm}
 * @param subject begins a sentence about one start, as "A JVM"
 * @param stopSignal names the signal that asks the program to end
 */
public record ProgramKind(String prefix, String subject, String stopSignal) {
  private static final String SIGTERM = "SIGTERM";

  /** Creates a kind that gets SIGTERM. */
  public ProgramKind(String prefix, String subject) {
    this(prefix, subject, SIGTERM);
  }

  /** The metrics that the model must declare. */
  public List<MetricInfo> metrics() {
    return List.of(
        MetricInfo.counter(starts(), "Starts of the program, without its set-up.", "node"),
        MetricInfo.counter(
            failures(), "Exits with an error that no %s caused.".formatted(stopSignal), "node"));
  }

  /** The events that the model must declare. */
  public List<EventInfo> events() {
    return List.of(
        new EventInfo(started(), List.of("upgraded"), "The program has started."),
        new EventInfo(
            exited(),
            List.of("status"),
            "It has ended, other than by a fault. "
                + (stopSignal.equals(SIGTERM)
                    ? "SIGTERM gives 143, and the end of the grace 137."
                    : "The end of the grace after %s gives 137.".formatted(stopSignal))));
  }

  String starts() {
    return prefix + "_starts_total";
  }

  String failures() {
    return prefix + "_failures_total";
  }

  String started() {
    return prefix + "-started";
  }

  String exited() {
    return prefix + "-exited";
  }

  /** A mark that outlasts a reboot, and that the program does not see. */
  String setUpMark() {
    return prefix + "-is-set-up";
  }
}
