package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.analysis.LoadCheck;
import dev.cascade.cli.ExitCode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.RunningOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Paint;
import dev.cascade.cli.text.StepText;
import dev.cascade.cli.text.Table;
import dev.cascade.cli.text.Wrapping;
import dev.cascade.node.HostInfo;
import dev.cascade.property.Result;
import dev.cascade.random.DurationText;
import dev.cascade.run.Blueprint;
import dev.cascade.run.DryRun;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows what a run would do, and does nothing. */
@Command(
    name = "plan",
    description = "Shows topology, timeline and expected load without running.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class PlanCommand implements Callable<Integer> {
  @Mixin ScenarioOptions which = new ScenarioOptions();
  @Mixin RunningOptions how = new RunningOptions();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    Scenario scenario = how.variant(which.readToRun(output));
    DryRun.of(scenario);
    Blueprint blueprint = Blueprint.of(scenario);
    if (output.format == OutputOptions.Format.yaml) {
      output.screen().out().print(scenario.merged());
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
    for (MethodStep step : steps) {
      table.row("~ " + when(step), step.name(), StepText.words(step));
    }
    out.print(table.wrapped("    ", Wrapping.COLUMNS));
  }

  private static String when(MethodStep step) {
    if (step.trigger() instanceof MethodStep.At at) {
      return DurationText.format(at.time());
    }
    MethodStep.When when = (MethodStep.When) step.trigger();
    return DurationText.format(when.after()) + " after " + when.condition();
  }

  private static void estimates(Scenario scenario, Paint paint, PrintWriter out) {
    List<String> sentences = estimates(scenario);
    if (!sentences.isEmpty()) {
      out.println();
      out.println("  " + paint.bold("EXPECTED LOAD"));
      sentences.forEach(sentence -> wrap("    - " + sentence, 6, out));
    }
    LoadCheck.Result load = LoadCheck.of(scenario);
    if (!load.checks().isEmpty()) {
      out.println();
      out.println(
          "  "
              + paint.bold("LOAD CHECK")
              + "  (worst case: all retries, empty caches; ignores slower calls)");
      load.checks().forEach(check -> wrap("    " + sentence(check, paint), 6, out));
      if (!load.unchecked().isEmpty()) {
        wrap("    not checked: " + String.join(", ", load.unchecked()), 6, out);
      }
    }
  }

  private static String sentence(LoadCheck check, Paint paint) {
    Result fits =
        check.utilization() > 1
            ? Result.VIOLATED
            : check.shareAtWorst() > 1 ? Result.UNKNOWN : Result.HOLDS;
    String rate =
        check.demandPerSecond() == 0
            ? "up to %s/s".formatted(Figures.of(check.demandPerSecondAtWorst()))
            : "%s/s".formatted(Figures.of(check.demandPerSecond()));
    String worse =
        check.demandPerSecond() > 0
                && !percent(check.shareAtWorst()).equals(percent(check.busiest().share()))
            ? ", at worst %s".formatted(percent(check.shareAtWorst()))
            : "";
    return "%s %s: load %s, capacity %s/s, %s of its %s%s"
        .formatted(
            paint.mark(fits),
            check.entry(),
            rate,
            Figures.of(check.capacityPerSecond()),
            percent(check.busiest().share()),
            check.busiest().resource(),
            worse);
  }

  private static String percent(double share) {
    return share < 0.005
        ? "under 1 %"
        : share > 100 ? "over 10000 %" : Figures.of(Math.rint(100 * share)) + " %";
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
    for (MethodStep step : scenario.method()) {
      timeline
          .addObject()
          .put("name", step.name())
          .put("when", when(step))
          .put("what", StepText.words(step));
    }
    ArrayNode checks = json.putArray("loadCheck");
    LoadCheck.Result result = LoadCheck.of(scenario);
    for (LoadCheck check : result.checks()) {
      checks
          .addObject()
          .put("name", check.entry())
          .put("demandPerSecond", check.demandPerSecond())
          .put("demandPerSecondIfAllFail", check.demandPerSecondAtWorst())
          .put("capacityPerSecond", check.capacityPerSecond())
          .put("busiest", check.busiest().resource())
          .put("utilization", check.utilization())
          .put("utilizationAtWorst", check.shareAtWorst());
    }
    result.unchecked().forEach(json.putArray("unchecked")::add);
    estimates(scenario).forEach(json.putArray("expectedLoad")::add);
    return json;
  }
}
