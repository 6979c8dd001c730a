package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.analysis.capacity.CapacityPlan;
import dev.cascade.analysis.capacity.StepHosts;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.RunningOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Paint;
import dev.cascade.cli.text.StepText;
import dev.cascade.cli.text.Table;
import dev.cascade.node.HostInfo;
import dev.cascade.random.DurationText;
import dev.cascade.run.Blueprint;
import dev.cascade.run.DryRun;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.FaultReach;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.Withholding;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows what a run would do, and does nothing. */
@Command(
    name = "plan",
    description = "Shows topology, timeline and expected load without running.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class PlanCommand implements Callable<Integer> {
  /** Hosts named for one step; the JSON has all. */
  private static final int HOSTS_SHOWN = 12;

  @Mixin ScenarioOptions which = new ScenarioOptions();
  @Mixin RunningOptions how = new RunningOptions();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    Scenario scenario = how.variant(which.readToRun(output));
    which.warnOfOverridden(how.mitigations(), output);
    DryRun.of(scenario);
    Blueprint blueprint = Blueprint.of(scenario);
    if (output.format == OutputOptions.Format.yaml) {
      output.screen().out().print(Withholding.printed(scenario.merged()));
      output.screen().out().flush();
    } else if (output.isText()) {
      print(scenario, blueprint);
    } else {
      output.print(json(scenario, blueprint));
    }
    return ExitCode.AS_EXPECTED.code;
  }

  private void print(Scenario scenario, Blueprint blueprint) {
    PrintWriter out = output.screen().out();
    Paint paint = output.paint();
    out.println("  " + paint.bold("TOPOLOGY"));
    Table topology = new Table();
    for (TopologyEntry<?> entry : scenario.topology()) {
      topology.row(
          "+ " + entry.name(),
          entry.model().name(),
          Figures.count(entry.replicas(), "replica"),
          Figures.count(hosts(entry, blueprint), "host"),
          entry.zones().isEmpty() ? "" : "zones " + String.join(", ", entry.zones()));
    }
    out.print(topology.text("    "));
    timeline(scenario, paint, out);
    estimates(scenario, paint, out);
    out.println();
    wrap(
        "  Plan: %s, %s, %s, %s, %s; %s of virtual time, seed %d."
            .formatted(
                Figures.count(blueprint.hosts().size(), "host"),
                Figures.count(scenario.method().size() + scenario.rollbacks().size(), "step"),
                Figures.count(scenario.properties().size(), "property"),
                Figures.count(scenario.measurements().size(), "measurement"),
                Figures.count(scenario.mitigations().size(), "mitigation"),
                DurationText.format(scenario.timing().duration()),
                scenario.timing().seed()),
        8,
        out);
    out.flush();
  }

  private static void wrap(String line, int hang, PrintWriter out) {
    Wrapping.of(line, hang).forEach(out::println);
  }

  private static long hosts(TopologyEntry<?> entry, Blueprint blueprint) {
    return blueprint.hosts().stream().map(HostInfo::entry).filter(entry.name()::equals).count();
  }

  private static void timeline(Scenario scenario, Paint paint, PrintWriter out) {
    if (scenario.method().isEmpty() && scenario.rollbacks().isEmpty()) {
      return;
    }
    out.println();
    out.println("  " + paint.bold("TIMELINE"));
    Table table = new Table();
    List<MethodStep> steps = new ArrayList<>(scenario.method());
    steps.addAll(scenario.rollbacks());
    StepHosts hosts = new StepHosts(scenario);
    FaultReach reach = new FaultReach(scenario);
    for (MethodStep step : steps) {
      table.row(
          "~ " + when(step),
          step.name(),
          StepText.words(step)
              + hosts
                  .of(step)
                  .filter(hit -> reach.roleOf(hit.target()) == null)
                  .map(PlanCommand::words)
                  .orElse(""));
    }
    out.print(table.wrapped("    ", Wrapping.COLUMNS));
  }

  /** Names the hosts that a fault hits, unless its target is the name of the only one. */
  private static String words(StepHosts.Hit hit) {
    if (hit.workload() != null) {
      return "";
    }
    String words =
        hit.hosts().isEmpty() ? "; hits no initial host" : "; hits " + names(hit.hosts());
    if (hit.hosts().size() == 1 && hit.hosts().get(0).name().equals(hit.target().name())) {
      words = "";
    }
    return words
        + (hit.hosts().size() < hit.candidates() ? ", drawn from " + hit.candidates() : "")
        + (hit.spared().isEmpty() ? "" : "; quorums that survive: " + names(hit.spared()));
  }

  /** Lists the quorums and control planes first: they are the ones that a reader overlooks. */
  private static String names(List<HostInfo> hosts) {
    String names =
        hosts.stream()
            .sorted(Comparator.comparing(host -> host.name().matches(".*-[0-9]+")))
            .limit(HOSTS_SHOWN)
            .map(HostInfo::name)
            .collect(Collectors.joining(", "));
    return hosts.size() > HOSTS_SHOWN
        ? names + " and " + (hosts.size() - HOSTS_SHOWN) + " more"
        : names;
  }

  private static String when(MethodStep step) {
    if (step.trigger() instanceof MethodStep.At at) {
      return DurationText.format(at.time());
    }
    MethodStep.When when = (MethodStep.When) step.trigger();
    return DurationText.format(when.after())
        + " after "
        + when.condition()
        + (when.times() > 1 ? ", up to " + when.times() + " times" : "");
  }

  private static void estimates(Scenario scenario, Paint paint, PrintWriter out) {
    List<String> sentences = estimates(scenario);
    if (!sentences.isEmpty()) {
      out.println();
      out.println("  " + paint.bold("EXPECTED LOAD"));
      sentences.forEach(sentence -> wrap("    - " + sentence, 6, out));
    }
    new CapacityOutput(CapacityPlan.of(scenario)).print(paint, out);
  }

  private static List<String> estimates(Scenario scenario) {
    return scenario.topology().stream()
        .flatMap(entry -> estimates(entry).stream())
        .distinct()
        .toList();
  }

  private static <C> List<String> estimates(TopologyEntry<C> entry) {
    return entry.model().estimates(entry.name(), entry.config(), entry.replicas());
  }

  private static ObjectNode json(Scenario scenario, Blueprint blueprint) {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("scenario", scenario.metadata().name());
    json.put("seed", scenario.timing().seed());
    scenario.active().forEach(json.putArray("mitigations")::add);
    json.put("hosts", blueprint.hosts().size());
    ArrayNode topology = json.putArray("topology");
    for (TopologyEntry<?> entry : scenario.topology()) {
      topology
          .addObject()
          .put("name", entry.name())
          .put("model", entry.model().name())
          .put("replicas", entry.replicas())
          .put("hosts", hosts(entry, blueprint));
    }
    ArrayNode timeline = json.putArray("timeline");
    StepHosts hosts = new StepHosts(scenario);
    for (MethodStep step : scenario.method()) {
      ArrayNode names =
          timeline
              .addObject()
              .put("name", step.name())
              .put("when", when(step))
              .put("what", StepText.words(step))
              .putArray("hosts");
      hosts.of(step).ifPresent(hit -> hit.hosts().forEach(host -> names.add(host.name())));
    }
    new CapacityOutput(CapacityPlan.of(scenario)).addTo(json);
    estimates(scenario).forEach(json.putArray("expectedLoad")::add);
    return json;
  }
}
