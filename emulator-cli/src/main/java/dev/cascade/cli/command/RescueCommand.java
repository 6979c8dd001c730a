package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.analysis.harm.UserImpact;
import dev.cascade.cli.batch.CommandRunner;
import dev.cascade.cli.option.JvmsOption;
import dev.cascade.cli.option.ManyRuns;
import dev.cascade.cli.option.MitigationsOption;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ResumeOption;
import dev.cascade.cli.option.RunArgument;
import dev.cascade.cli.option.SeedList;
import dev.cascade.cli.option.TypedTime;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Paint;
import dev.cascade.cli.text.Table;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.property.Result;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunOptions;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.folder.HistoryCheck;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.run.result.PropertyReport;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Remedy;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Timing;
import dev.cascade.scenario.Withholding;
import dev.cascade.study.rescue.Moments;
import dev.cascade.study.rescue.RecoveryCheck;
import dev.cascade.study.rescue.Rescue;
import dev.cascade.study.rescue.RescuePlan;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Finds the latest time at which each mitigation would still have saved a run that went wrong. */
@Command(
    name = "rescue",
    description = {
      "Finds how late each mitigation still ends the outage of a run.",
      "Repeats the run, applying each mitigation at several times."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class RescueCommand implements Callable<Integer> {
  private static final String FILE = "rescue.json";
  private static final int BAR_COLUMNS = 33;
  private static final int TERMINAL_COLUMNS = 80;

  @Mixin RunArgument which = new RunArgument();
  @Mixin private MitigationsOption mitigations = new MitigationsOption();

  @Option(
      names = "--seeds",
      paramLabel = "SEEDS",
      converter = ManyRuns.Counted.class,
      description = "Seeds for each time: 10 is 1..10; also 3..8 or 3,5,8. Default: 3.")
  SeedList seeds = ManyRuns.Counted.upTo(3);

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description = "First moment in emulated time; the first step of the method if absent.")
  @Nullable String from;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Last moment in emulated time; the end of the run if absent.")
  @Nullable String until;

  @Option(
      names = "--within",
      paramLabel = "TIME",
      description =
          "How long the system has to recover after the remedy; a quarter of the run if absent.")
  @Nullable String within;

  @Mixin JvmsOption jvms = new JvmsOption();
  @Mixin ResumeOption resume = new ResumeOption();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    RunFolder run = which.folder();
    RescuePlan plan = plan(run);
    HistoryCheck.require(run, plan.file().scenario());
    String command = "./cascade rescue " + run.path();
    Rescue rescue;
    CommandRunner runs = new CommandRunner(jvms.pool(RunOptions.DEFAULT, output), output);
    try (runs) {
      runs.reportMissedFaults();
      String question =
          List.of(mitigations.names, seeds, plan.from(), plan.until(), plan.within()).toString();
      runs.saveIfPossibleIn(run.path(), "./cascade rescue " + question, resume);
      runs.reportFailures(failed -> command);
      runs.reportProgress(
          one ->
              one.value() instanceof RecoveryCheck.End end && end.healthy()
                  ? ", ends healthy"
                  : ", does not recover");
      rescue = runs.run(runner -> Rescue.of(runner, plan, seeds.all()));
    }

    try {
      runs.conclude(() -> printAndSave(run, plan, rescue));
    } catch (WriteException unsaved) {
      // The exit code stays that of the answer: the run may be somebody else's, and read-only.
      output.screen().err().println("cascade: " + unsaved.getMessage());
      output.screen().err().flush();
    }
    boolean isAnswered = rescue.tried().stream().anyMatch(one -> !one.moments().tried().isEmpty());
    return runs.gravest().or(isAnswered ? ExitCode.AS_EXPECTED : ExitCode.INCONCLUSIVE).code;
  }

  private RescuePlan plan(RunFolder run) {
    run.requireEmulatedClients();
    ScenarioFile file =
        new ScenarioReader(Models.catalog())
            .readToRun(ScenarioSource.file(run.scenarioFile()), Overrides.NONE);
    Timing timing = file.scenario().timing();
    List<String> violated =
        run.results().properties().stream()
            .filter(property -> property.result() == Result.VIOLATED)
            .map(PropertyReport::name)
            .toList();
    RescuePlan plan =
        new RescuePlan(
            file,
            mitigations.names,
            from == null ? firstStep(run, file.scenario()) : TypedTime.of(from),
            until == null ? timing.duration() : TypedTime.of(until),
            within == null ? timing.duration().dividedBy(4) : TypedTime.of(within),
            violated);
    SeriesFile.Content series = run.series();
    if (!plan.recovery()
        .isNeededAfter(UserImpact.of(series.store(), series.infos(), timing.warmup()))) {
      throw new UsageException(
          ("There is nothing to rescue in %s: no property that could recover was violated,"
                  + " and no more than 1 %% of the users' requests failed. Maybe another run?")
              .formatted(run.path()));
    }
    return plan;
  }

  private static Duration firstStep(RunFolder run, Scenario scenario) {
    return run.journal().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.STEP)
        .findFirst()
        .map(entry -> Duration.ofMillis(Math.round(entry.timeNanos() / 1e6)))
        .orElse(scenario.timing().warmup());
  }

  private void printAndSave(RunFolder run, RescuePlan plan, Rescue rescue) {
    ObjectNode json = json(run, plan, rescue);
    if (output.isText()) {
      print(plan, rescue);
    } else {
      output.print(json);
    }
    Path kept = keep(run, plan, rescue, json);
    if (output.isText()) {
      output.screen().out().println("  results  " + kept);
      output.screen().out().flush();
    }
  }

  private void print(RescuePlan plan, Rescue rescue) {
    PrintWriter out = output.screen().out();
    Paint paint = output.paint();
    out.println(
        "  %s  %s  (%s)"
            .formatted(
                paint.bold("RESCUE"),
                plan.file().scenario().metadata().name(),
                Figures.count(seeds.all().size(), "seed")));
    wrapped(
        "  Recovered means: %s that ends %s after the remedy."
            .formatted(plan.recovery().words(), TypedTime.words(plan.within())),
        2,
        out);
    out.println();
    String first = TypedTime.words(plan.from());
    String last = TypedTime.words(plan.until());
    String axis =
        first + " ".repeat(Math.max(1, BAR_COLUMNS - first.length() - last.length())) + last;
    Table table = new Table();
    table.row("applied at", axis, "recovers");
    for (Rescue.Tried one : rescue.tried()) {
      table.row(one.remedy().name(), one.moments().bar(BAR_COLUMNS), one.moments().words());
    }
    out.print(table.text("    "));
    out.println("    █ all seeds recover, ▒ some, · none");
    out.println();
    if (!rescue.lockingOut().isEmpty()) {
      wrapped(
          "  Turning the load down is no recovery: " + String.join(", ", rescue.lockingOut()),
          4,
          out);
    }
    rescue
        .lostMessages()
        .forEach(
            (name, lost) ->
                wrapped(
                    "  With %s, runs that recover lose up to %s."
                        .formatted(name, Figures.count(lost, "message")),
                    4,
                    out));
    List<Remedy> impossible = rescue.notApplicable();
    if (!impossible.isEmpty()) {
      out.println("  Cannot be applied while the system runs:");
      for (Remedy remedy : impossible) {
        wrapped(
            "    %s: %s".formatted(remedy.name(), String.join("; ", remedy.obstacles())), 6, out);
      }
    }
    out.flush();
  }

  private static void wrapped(String line, int hang, PrintWriter out) {
    Wrapping.of(line, hang, TERMINAL_COLUMNS).forEach(out::println);
  }

  private ObjectNode json(RunFolder run, RescuePlan plan, Rescue rescue) {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("run", run.path().toString());
    json.put("recovered", plan.recovery().words());
    json.put("fromSeconds", plan.from().toSeconds());
    json.put("untilSeconds", plan.until().toSeconds());
    json.put("withinSeconds", plan.within().toSeconds());
    seeds.all().forEach(json.putArray("seeds")::add);
    ArrayNode remedies = json.putArray("remedies");
    for (Rescue.Tried tried : rescue.tried()) {
      Remedy remedy = tried.remedy();
      Moments moments = tried.moments();
      ObjectNode one = remedies.addObject().put("name", remedy.name());
      one.put("isMitigation", tried.isMitigation());
      one.put("locksOut", rescue.lockingOut().contains(remedy.name()));
      one.put("lostMessages", rescue.lostMessages().getOrDefault(remedy.name(), 0L));
      remedy.restarted().forEach(one.putArray("restarts")::add);
      Duration last = moments.lastThatWorks();
      Duration late = moments.tooLate();
      one.put("lastThatWorksSeconds", last == null ? null : (Long) last.toSeconds());
      one.put("tooLateSeconds", late == null ? null : (Long) late.toSeconds());
      one.put("isMonotonic", moments.isMonotonic());
      ArrayNode points = one.putArray("moments");
      moments
          .tried()
          .forEach(
              (at, share) ->
                  points
                      .addObject()
                      .put("atSeconds", at.toSeconds())
                      .put("recovered", share.recovered())
                      .put("runs", share.runs()));
    }
    ArrayNode impossible = json.putArray("notApplicable");
    for (Remedy remedy : rescue.notApplicable()) {
      ObjectNode one = impossible.addObject().put("name", remedy.name());
      remedy.obstacles().forEach(one.putArray("reasons")::add);
    }
    return json;
  }

  /**
   * Writes the results to the run folder, plus a scenario per mitigation that applies it at the
   * last time that works.
   */
  private Path keep(RunFolder run, RescuePlan plan, Rescue rescue, ObjectNode json) {
    WholeFiles files = new WholeFiles(WholeFiles.COPY_RUN);
    for (Rescue.Tried one : rescue.tried()) {
      Duration last = one.moments().lastThatWorks();
      if (last != null && one.isMitigation()) {
        String name = one.remedy().name().replaceAll("[^\\p{L}\\p{N}._-]+", "-");
        Scenario future = plan.applied(one.remedy(), last).seed(seeds.all().get(0));
        Path file = run.path().resolve("rescue-" + RunFolderWriter.fileName(name) + ".yaml");
        files.add(file, Withholding.saved(future.merged(), file));
      }
    }
    Path file = run.path().resolve(FILE);
    files.add(file, RunJson.text(json)).write();
    return file;
  }
}
