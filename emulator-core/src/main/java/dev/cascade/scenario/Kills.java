package dev.cascade.scenario;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.fault.TargetCopy;
import dev.cascade.node.Model;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import java.util.List;
import java.util.Optional;

/** Reads the action {@code kill}, which is the crash of a process; no API. */
public final class Kills {
  public static final String ACTION = "kill";

  public static final String SUMMARY =
      "Kills processes, as SIGKILL does: their hosts keep unsynced files. It is the crash of a host/process; for a real program, name only its entry or host.";

  private final SpecReader spec;
  private final TopologyReader topology;

  Kills(SpecReader spec, TopologyReader topology) {
    this.spec = spec;
    this.topology = topology;
  }

  /** Whether a step is one. A model's own action of that name wins, except in a drawn fault. */
  boolean isKill(Mapping step) {
    return ACTION.equals(step.text("action"))
        && (modelOf(step).stream()
                .flatMap(model -> model.actions().stream())
                .noneMatch(action -> action.name().equals(ACTION))
            || (String.valueOf(step.text("name")).startsWith(DrawnSteps.PREFIX)
                && String.valueOf(step.text("target")).contains("/")));
  }

  private Optional<Model<?>> modelOf(Mapping step) {
    Tree target = step.get("target");
    return Optional.ofNullable(
            target instanceof Mapping keys ? keys.text("name") : step.text("target"))
        .flatMap(name -> topology.modelOfPlace(name.split("/", 2)[0]));
  }

  Optional<Fault> read(Mapping step, List<String> otherKeys) {
    Optional<Fault.Crash> crash = spec.binder().bindRest(step, Fault.Crash.class, otherKeys);
    if (crash.isEmpty() || crash.get().target().process() != null) {
      return crash.map(Fault.class::cast);
    }
    Target hosts = crash.get().target();
    String program = topology.entryOfPlace(String.valueOf(hosts.name())).orElse("");
    if (topology.entries().stream()
        .anyMatch(entry -> entry.name().equals(program) && entry.model() instanceof ProgramModel)) {
      return Optional.of(
          new Fault.Crash(TargetCopy.of(hosts).process(program).build(), crash.get().duration()));
    }
    spec.problems()
        .error(
            step.valueLocation("target"),
            "A kill needs a process, or the entry or host of a real program. Maybe target: %s/PROCESS, or action: crash for a whole host?"
                .formatted(hosts.name() == null ? "HOST" : hosts.name()));
    return Optional.empty();
  }
}
