package dev.cascade.run.diagram;

import dev.cascade.fault.Fault;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.Target;
import dev.cascade.node.HostInfo;
import dev.cascade.node.internal.Failover;
import dev.cascade.random.DurationText;
import dev.cascade.run.Blueprint;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import dev.cascade.run.diagram.SpaceTime.Band;
import dev.cascade.run.method.Method;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Places the steps that a run did before its violation on the processes that they affected. */
final class Bands {
  /** The latest steps that are drawn: as many as a run draws by default. */
  private static final int STEPS_MAX = 24;

  private final Scenario scenario;
  private final List<HostInfo> hosts;
  private final List<JournalEntry> steps;

  Bands(RunResult run, long violationNanos) {
    this.scenario = run.scenario();
    this.hosts = Blueprint.of(scenario).hosts();
    List<JournalEntry> all =
        run.recording().journal().stream()
            .filter(
                entry ->
                    entry.kind() == JournalEntry.Kind.STEP && entry.timeNanos() <= violationNanos)
            .filter(entry -> entry.fields().containsKey("target")) // else it had no effect
            .toList();
    this.steps = all.subList(Math.max(0, all.size() - STEPS_MAX), all.size());
  }

  List<Band> on(List<String> processes) {
    return steps.stream().map(entry -> band(entry, processes)).toList();
  }

  private Band band(JournalEntry entry, List<String> processes) {
    long from = entry.timeNanos();
    String reached = entry.fields().getOrDefault("target", "");
    MethodStep step =
        MetricVocabulary.steps(scenario).stream()
            .filter(one -> one.name().equals(entry.name()))
            .findFirst()
            .orElse(null);
    DrawnFault drawn = step == null ? null : DrawnFault.of(step).orElse(null);
    if (step != null
        && step.deed() instanceof MethodStep.Operate<?, ?> operate
        && operate.parameters() instanceof Failover.Keys keys
        && entry.fields().containsKey(Method.MOVED)) {
      return new Band(
          "at %s for %s: failover from %s %s"
              .formatted(
                  DurationText.instant(Duration.ofNanos(from)),
                  DurationText.brief(keys.duration()),
                  reached,
                  entry.fields().get(Method.MOVED)),
          from,
          from + keys.duration().toNanos(),
          processes.stream().filter(one -> Labels.host(one).equals(reached)).toList(),
          false,
          true);
    } else if (drawn != null && drawn.kind().isAction()) {
      return new Band(
          drawn.words(),
          from,
          from + drawn.length().toNanos(),
          processes.stream().filter(one -> drawn.hosts().contains(Labels.host(one))).toList(),
          false,
          false);
    }
    if (drawn != null
        && drawn.kind().isOfPrograms()
        && drawn.kind() != FaultKind.Type.DNS_FAILURE) {
      long metNanos = FaultWords.metNanos(entry);
      return new Band(
          FaultWords.of(drawn, entry),
          metNanos,
          metNanos + (entry.fields().containsKey(Method.MET) ? drawn.amount() : 0),
          processes.stream().filter(one -> drawn.hosts().contains(Labels.host(one))).toList(),
          drawn.kind() != FaultKind.Type.THREAD_STALL,
          false);
    }
    String at = "at " + DurationText.instant(Duration.ofNanos(from));
    if (step == null || !(step.deed() instanceof MethodStep.Inject inject)) {
      return new Band(
          "%s: %s %s".formatted(at, entry.fields().get("action"), reached),
          from,
          from,
          List.of(),
          false,
          false);
    }
    Fault fault = inject.fault();
    Duration length = Objects.requireNonNullElse(fault.duration(), Duration.ZERO);
    String label =
        DrawnFault.of(step)
            .map(one -> one.words(from))
            .orElse(
                at
                    + (length.isZero() ? "" : " for " + DurationText.brief(length))
                    + ": "
                    + fault.describe());
    List<String> names = List.of(reached.split(", ", -1));
    List<String> affected =
        processes.stream()
            .filter(
                process ->
                    names.contains(process)
                        || names.contains(Labels.host(process))
                        || fault.targets().stream().anyMatch(target -> covers(target, process)))
            .toList();
    long start = step.trigger() instanceof MethodStep.At timed ? timed.time().toNanos() : from;
    return new Band(
        label + FaultWords.place(entry),
        from,
        start + length.toNanos(),
        affected,
        fault instanceof Fault.OnLinks,
        fault instanceof Fault.Crash);
  }

  /**
   * The journal names the hosts that a step has chosen, but not the hosts of each side of a link.
   */
  private boolean covers(Target target, String process) {
    String name = Labels.host(process);
    return target.mode() == Target.Mode.ALL
        && (target.process() == null || process.equals(name + "/" + target.process()))
        && (name.equals(target.name()) // also a host that has joined
            || (target.hosts() != null && target.hosts().contains(name))
            || hosts.stream()
                .anyMatch(host -> host.name().equals(name) && target.matches(host, Map.of())));
  }
}
