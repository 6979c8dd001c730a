package dev.cascade.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.analysis.UserImpact;
import dev.cascade.cli.sweep.Moments;
import dev.cascade.engine.RunFailure;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.Pace;
import dev.cascade.run.result.Results;
import dev.cascade.run.result.RunJson;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Remedy;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Finds the latest time at which each mitigation would still have saved a run that went wrong. */
@Command(
    name = "rescue",
    description = {
      "Applies the mitigations of a run that went wrong in the middle of it, at several moments:",
      "finds the last moment at which each still helps."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
final class RescueCommand implements Callable<Integer> {
  private static final String FILE = "rescue.json";
  private static final int BAR_COLUMNS = 33;
  private static final int TERMINAL_COLUMNS = 80;

  @Mixin RunArgument which = new RunArgument();
  @Mixin private MitigationsOption mitigations = new MitigationsOption();

  @Option(
      names = "--seeds",
      paramLabel = "SEEDS",
      converter = ManyRuns.Counted.class,
      description = "How many runs of each moment: 10 is 1..10; also 3..8 or 3,5,8. Default: 3.")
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

  @Mixin OutputOptions output = new OutputOptions();

  private final AtomicBoolean hasFailed = new AtomicBoolean();

  /** Search parameters: the times to try and the recovery criterion. */
  private record Question(
      ScenarioFile file, Duration from, Duration until, Duration within, RecoveryCheck recovery) {
    Scenario future(Remedy remedy, Duration at) {
      return file.applied(remedy, at, at.plus(within));
    }
  }

  /** A planned run that applies a remedy at a given time. */
  private record Future(Remedy remedy, Duration at) {}

  @Override
  public Integer call() {
    RunFolder run = which.folder();
    ScenarioFile file =
        new ScenarioReader(Models.catalog())
            .readToRun(ScenarioSource.file(run.scenarioFile()), Overrides.NONE);
    Question question = question(run, file);
    List<Remedy> all = remedies(file);
    Map<Remedy, Moments> tried = new LinkedHashMap<>();
    for (Remedy remedy : withControls(all)) {
      tried.put(remedy, new Moments(question.from(), question.until()));
    }
    boolean isStopped;
    try (Crew crew = new Crew(new RunOptions(1, false, Pace.MAX, null, false))) {
      search(crew, question, tried);
      isStopped = crew.isStopped();
    }
    ObjectNode json = json(run, question, all, tried);
    Path kept = keep(run, question, all, tried, json);
    if (output.isText()) {
      print(question, all, tried, kept);
    } else {
      output.print(json);
    }
    boolean isAnswered = tried.values().stream().anyMatch(moments -> !moments.tried().isEmpty());
    if (hasFailed.get()) {
      return ExitCode.INTERNAL.code;
    }
    return (isStopped
            ? ExitCode.INTERRUPTED
            : isAnswered ? ExitCode.AS_EXPECTED : ExitCode.INCONCLUSIVE)
        .code;
  }

  private Question question(RunFolder run, ScenarioFile file) {
    Results results = run.results();
    Scenario scenario = file.scenario();
    Duration end = scenario.timing().duration();
    Duration first = from == null ? firstStep(run, scenario) : TypedTime.of(from);
    Duration last = until == null ? end : TypedTime.of(until);
    if (last.compareTo(first) < 0) {
      throw new UsageException(
          "The --until (%s) is before the --from (%s)."
              .formatted(TypedTime.words(last), TypedTime.words(first)));
    }
    Duration patience = within == null ? end.dividedBy(4) : TypedTime.of(within);
    var violated = RecoveryCheck.violated(scenario, results);
    if (violated.isEmpty() && !isHurt(run, scenario)) {
      throw new UsageException(
          ("There is nothing to rescue in %s: no property was violated that could be true again,"
                  + " and no more than 1 %% of the users' requests failed. Maybe another run?")
              .formatted(run.path()));
    }
    return new Question(
        file, first, last, patience, new RecoveryCheck(violated, patience.dividedBy(4)));
  }

  private static boolean isHurt(RunFolder run, Scenario scenario) {
    SeriesFile.Content saved = run.series();
return UserImpact.of(saved.store(), saved.infos(), scenario.timing().warmup()).failedRatio() > 0.01;
  }

  private static Duration firstStep(RunFolder run, Scenario scenario) {
    return run.journal().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.STEP)
        .findFirst()
        .map(entry -> Duration.ofMillis(Math.round(entry.timeNanos() / 1e6)))
        .orElse(scenario.timing().warmup());
  }

  private List<Remedy> remedies(ScenarioFile file) {
    List<String> names =
        mitigations.names.isEmpty()
            ? file.mitigations().stream().map(Mitigation::name).toList()
            : mitigations.names;
    if (names.isEmpty()) {
      throw new UsageException(
          "The run's scenario has no mitigations to apply. Maybe it was run with --mitigation,"
              + " which are merged into it? Then rescue a run without.");
    }
    return names.stream().map(file::remedy).toList();
  }

  /** Returns the applicable remedies plus controls: each required restart alone, and no action. */
  private static List<Remedy> withControls(List<Remedy> all) {
    List<Remedy> possible = all.stream().filter(remedy -> remedy.obstacles().isEmpty()).toList();
    Map<List<String>, Remedy> restarts = new LinkedHashMap<>();
    for (Remedy remedy : possible) {
      if (!remedy.restarted().isEmpty()) {
        restarts.putIfAbsent(remedy.restarted(), remedy.restartOnly());
      }
    }
    List<Remedy> tried = new ArrayList<>(possible);
    tried.addAll(restarts.values());
    tried.add(Remedy.nothing());
    return tried;
  }

  private void search(Crew crew, Question question, Map<Remedy, Moments> tried) {
    while (!crew.isStopped()) {
      List<Future> next = new ArrayList<>();
      tried.forEach(
          (remedy, moments) -> moments.next().forEach(at -> next.add(new Future(remedy, at))));
      if (next.isEmpty()) {
        return;
      }
      Map<Integer, Integer> recovered = outcomes(crew, question, next);
      for (int i = 0; i < next.size(); i++) {
        Future future = next.get(i);
        Moments moments = tried.get(future.remedy());
        Integer count = recovered.get(i);
        if (moments != null && count != null) {
          moments.add(future.at(), count, seeds.all().size());
        }
      }
      if (recovered.size() < next.size()) {
        return; // stopped
      }
    }
  }

  /**
   * Returns the number of recovered seeds by index in {@code futures}; empty if any run was
   * stopped.
   */
  private Map<Integer, Integer> outcomes(Crew crew, Question question, List<Future> futures) {
    List<Crew.Job<Boolean>> jobs = new ArrayList<>();
    List<Integer> places = new ArrayList<>();
    for (int i = 0; i < futures.size(); i++) {
      Future future = futures.get(i);
      Scenario scenario = question.future(future.remedy(), future.at());
      for (long seed : seeds.all()) {
        places.add(i);
        jobs.add(
            new Crew.Job<>(
                () -> Emulation.of(scenario.seed(seed)), result -> look(question, future, result)));
      }
    }
    List<Boolean> results = crew.run(jobs);
    Map<Integer, Integer> recovered = new LinkedHashMap<>();
    if (results.size() == jobs.size()) {
      for (int i = 0; i < results.size(); i++) {
        recovered.merge(places.get(i), results.get(i) ? 1 : 0, Integer::sum);
      }
    }
    return recovered;
  }

  private boolean look(Question question, Future future, RunResult result) {
    RunFailure failure = result.end().failure();
    if (failure != null && !hasFailed.getAndSet(true)) {
      String command = "./cascade rescue %s".formatted(which.folder().path());
      FailureReport.print(result, failure, command, output.verbose, output.screen().err());
    }
    boolean isWell = question.recovery().isSeenIn(result, future.at());
    if (!output.quiet) {
      PrintWriter err = output.screen().err();
      synchronized (err) {
        err.println(
            "%s at %s, seed %d: %s"
                .formatted(
                    future.remedy().name(),
                    TypedTime.words(future.at()),
                    result.scenario().timing().seed(),
                    isWell ? "recovers" : "does not recover"));
        err.flush();
      }
    }
    return isWell;
  }

  // ---- output

  private void print(
      Question question, List<Remedy> all, Map<Remedy, Moments> tried, @Nullable Path kept) {
    PrintWriter out = output.screen().out();
    Paint paint = output.paint();
    out.println(
        "  %s  %s  (%s)"
            .formatted(
                paint.bold("RESCUE"),
                question.file().scenario().metadata().name(),
                Figures.count(seeds.all().size(), "seed")));
    wrapped(
        "  Recovered means: %s that ends %s after the remedy."
            .formatted(question.recovery().words(), TypedTime.words(question.within())),
        2,
        out);
    out.println();
    String first = TypedTime.words(question.from());
    String last = TypedTime.words(question.until());
    String axis =
        first + " ".repeat(Math.max(1, BAR_COLUMNS - first.length() - last.length())) + last;
    Table table = new Table();
    table.row("applied at", axis, "recovers");
    tried.forEach(
        (remedy, moments) -> table.row(remedy.name(), moments.bar(BAR_COLUMNS), moments.words()));
    out.print(table.text("    "));
    out.println("    █ all seeds recover, ▒ some, · none");
    out.println();
    List<Remedy> impossible = all.stream().filter(one -> !one.obstacles().isEmpty()).toList();
    if (!impossible.isEmpty()) {
      out.println("  Cannot be applied while the system runs:");
      for (Remedy remedy : impossible) {
        wrapped(
            "    %s: %s".formatted(remedy.name(), String.join("; ", remedy.obstacles())), 6, out);
      }
    }
    if (kept != null) {
      out.println("  results  " + kept);
    }
    out.flush();
  }

  private static void wrapped(String line, int hang, PrintWriter out) {
    Wrapping.of(line, hang, TERMINAL_COLUMNS).forEach(out::println);
  }

  private ObjectNode json(
      RunFolder run, Question question, List<Remedy> all, Map<Remedy, Moments> tried) {
    ObjectNode json = RunJson.MAPPER.createObjectNode();
    json.put("run", run.path().toString());
    json.put("recovered", question.recovery().words());
    json.put("fromSeconds", question.from().toSeconds());
    json.put("untilSeconds", question.until().toSeconds());
    json.put("withinSeconds", question.within().toSeconds());
    seeds.all().forEach(json.putArray("seeds")::add);
    ArrayNode remedies = json.putArray("remedies");
    tried.forEach(
        (remedy, moments) -> {
          ObjectNode one = remedies.addObject().put("name", remedy.name());
          one.put("isMitigation", all.contains(remedy));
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
        });
    ArrayNode impossible = json.putArray("notApplicable");
    for (Remedy remedy : all) {
      if (!remedy.obstacles().isEmpty()) {
        ObjectNode one = impossible.addObject().put("name", remedy.name());
        remedy.obstacles().forEach(one.putArray("reasons")::add);
      }
    }
    return json;
  }

  /**
   * Writes the results to the run folder, plus a scenario per mitigation that applies it at the
   * last time that works.
   */
  private @Nullable Path keep(
      RunFolder run,
      Question question,
      List<Remedy> all,
      Map<Remedy, Moments> tried,
      ObjectNode json) {
    try {
      for (Map.Entry<Remedy, Moments> one : tried.entrySet()) {
        Duration last = one.getValue().lastThatWorks();
        if (last != null && all.contains(one.getKey())) {
          String name = one.getKey().name().replaceAll("[^\\p{L}\\p{N}._-]+", "-");
          Scenario future = question.future(one.getKey(), last).seed(seeds.all().get(0));
          Files.writeString(run.path().resolve("rescue-" + name + ".yaml"), future.merged());
        }
      }
      Path file = run.path().resolve(FILE);
      Files.writeString(file, json.toPrettyString() + "\n");
      return file;
    } catch (IOException failed) {
      output
          .screen()
          .err()
          .println("cascade: The answer cannot be kept in %s.".formatted(run.path()));
      return null;
    }
  }
}
