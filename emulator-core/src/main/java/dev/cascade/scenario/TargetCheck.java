package dev.cascade.scenario;

import dev.cascade.fault.Fault;
import dev.cascade.fault.FaultText;
import dev.cascade.fault.Target;
import dev.cascade.node.Address;
import dev.cascade.node.Reference;
import dev.cascade.node.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks the workloads and processes that faults name, in a topology without errors. */
final class TargetCheck {
  private final TopologySketch topology;
  private final Workloads workloads;

  TargetCheck(Scenario scenario) {
    topology = new TopologySketch(scenario);
    workloads = new Workloads(topology);
  }

  /** Whether the target names a workload, such as a deployment. */
  boolean isWorkload(Target target) {
    return workloads.of(target) != null;
  }

  /** The full names of all workloads. */
  List<String> workloads() {
    return workloads.names();
  }

  /** Why a fault cannot be aimed at one of its targets; null if it can. */
  @Nullable String problem(Fault fault, Target target) {
    List<Workloads.Found> found = workloads.all(target);
    if (fault instanceof Fault.Slow && found.size() <= 1) {
      List<String> servers =
          found.isEmpty() ? topology.selected(target) : List.of(found.get(0).name());
      if (!servers.isEmpty() && servers.stream().noneMatch(topology::takesSlowdown)) {
        return "The target (%s) runs no service, database, cache or worker, so the fault (slow) would have no effect. Maybe delay, latency or cpu?"
            .formatted(FaultText.hosts(target));
      }
    }
    if (topology.roleOf(target) != null) {
      return null;
    }
    if (found.isEmpty()) {
      return fault.takesProcesses() || target.process() == null
          ? ofProcess(target)
          : "The target (%s) names a process, but the fault (%s) affects whole hosts. Maybe %s?"
              .formatted(
                  FaultText.hosts(target),
                  fault.action(),
                  target.name() == null ? "leave it out" : '"' + target.name() + '"');
    }
    List<String> names = found.stream().map(Workloads.Found::name).toList();
    if (names.size() > 1) {
      return "Several entries have a workload of this name. Maybe one of: %s?"
          .formatted(String.join(", ", names));
    }
    return fault.takesProcesses()
        ? null
        : "The target (%s) is a workload, but the fault (%s) affects whole hosts. Maybe \"%s\"?"
            .formatted(names.get(0), fault.action(), Reference.owner(names.get(0)));
  }

  /** The error for a process that the target's hosts are known not to start. */
  private @Nullable String ofProcess(Target target) {
    String process = target.process();
    if (process == null) {
      return null;
    }
    String top = process.replaceFirst("/.*", "");
    List<String> selected = topology.selected(target);
    TreeSet<String> known = new TreeSet<>();
    for (String entry : selected) {
      if (topology.booted(entry).isEmpty()
          || !topology.of(entry).hasHostsOfAll()
          || topology.of(entry).startedLater().stream().anyMatch(top::startsWith)) {
        return null;
      }
      known.addAll(topology.booted(entry));
    }
    if (known.isEmpty() || known.contains(top)) {
      return null;
    }
    String entry = selected.get(0);
    if (topology.parts(entry).contains(process)) {
      return ofService(entry, process);
    }
    return "The process (%s) runs on no host of the target.%s"
        .formatted(process, hint(target, top, known));
  }

  /** The model tells neither the processes of this service, nor the hosts that have it. */
  private String ofService(String entry, String service) {
    List<Address> first = topology.of(entry).addresses(service);
    return "The target (%s) is a service that faults cannot follow. Maybe \"%s\" for all its hosts%s?"
        .formatted(
            Reference.name(entry, service),
            entry,
            first.isEmpty()
                ? ""
                : ", or \"%s\", which has it at the start".formatted(first.get(0).host()));
  }

  private String hint(Target target, String process, Set<String> booted) {
    String host = target.name() + "-" + process;
    List<String> selected = topology.selected(target);
    if (selected.stream().flatMap(topology::hosts).anyMatch(one -> one.name().equals(host))) {
      return " Maybe the host \"" + host + "\"?";
    }
    List<String> own = new ArrayList<>();
    selected.forEach(entry -> own.addAll(workloads.names(entry)));
    List<String> labels =
        own.stream().map(name -> String.valueOf(Reference.service(name))).toList();
    Optional<String> near = Suggestion.nearest(process, labels);
    if (own.isEmpty() || (near.isEmpty() && Suggestion.nearest(process, booted).isPresent())) {
      return Suggestion.maybe(process, booted);
    }
    int best = near.map(labels::indexOf).orElse(0);
    String entry = Reference.owner(own.get(best));
    return " Maybe %s, or one of its processes, such as \"%s\"?"
        .formatted(
            near.isPresent() || own.size() == 1
                ? "the workload \"%s\"".formatted(own.get(best))
                : "a workload (%s)".formatted(String.join(", ", own)),
            Reference.name(entry, topology.processesOf(entry, labels.get(best)).get(0) + 1));
  }
}
