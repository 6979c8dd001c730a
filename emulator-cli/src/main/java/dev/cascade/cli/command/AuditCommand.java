package dev.cascade.cli.command;

import dev.cascade.cli.audit.AuditDigest;
import dev.cascade.cli.audit.AuditFolder;
import dev.cascade.cli.audit.AuditProgress;
import dev.cascade.cli.audit.AuditText;
import dev.cascade.cli.audit.GateComment;
import dev.cascade.cli.audit.gate.AcceptedFile;
import dev.cascade.cli.audit.gate.AcceptedOptions;
import dev.cascade.cli.audit.gate.Sides;
import dev.cascade.cli.batch.CommandRunner;
import dev.cascade.cli.option.BinariesOption;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.option.StudyOptions;
import dev.cascade.cli.option.TypedTime;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.importer.patch.UserFiles;
import dev.cascade.run.Emulation;
import dev.cascade.run.Shell;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.folder.StudyFolder;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.AuditReportCopy;
import dev.cascade.study.audit.result.Comparison;
import dev.cascade.text.Wrapping;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Searches a system for outages, and for the changes that prevent them. */
@Command(
    name = "audit",
    description = {
      "Finds a system's weak spots by itself, and remedies for them.",
      "A topology and a load suffice; the scenario's method is left out.",
      "A folder, a manifest or a compose file is imported first."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {"", "  ./cascade audit shop.yaml", "  ./cascade audit . --baseline origin/main"})
public final class AuditCommand implements Callable<Integer> {
  private static final int MIN_BUDGET = 10;

  /** Messages of progress that a terminal shows at once; most take one or two rows. */
  private static final int PROGRESS_LINES = 10;

  private final List<String> progress = new ArrayList<>();

  @Mixin ScenarioOptions which = new ScenarioOptions();

  @Option(
      names = "--baseline",
      paramLabel = "OLD",
      description =
          "A git revision, older files or an older scenario, or an earlier audit's folder or JSON. Exits with 1 only for a finding that is new or worse.")
  @Nullable String baseline;

  @Option(
      names = "--all-findings",
      description =
          "With --baseline, runs a whole audit even without a change, and so also lists the known findings.")
  boolean listsAll;

  @Option(
      names = "--deployment",
      paramLabel = "NAME",
      description = "Which deployment of a folder to take; by default, production.")
  List<String> deployments = new ArrayList<>();

  @Option(
      names = "--budget",
      paramLabel = "RUNS",
      description =
          "Maximum number of runs. Default: "
              + Audit.DEFAULT_BUDGET
              + ", or more if the experiments need it.")
  @Nullable Integer budget;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      description = "Ends after this time on the wall clock, with the findings so far.")
  @Nullable String time;

  @Option(
      names = "--only",
      paramLabel = "PART",
      split = ",",
      description = "Runs only the faults of these services, databases or other parts.")
  List<String> only = new ArrayList<>();

  @Option(
      names = "--full-size",
      description =
          "Does all runs on the true system; a large one is otherwise searched on smaller ones.")
  boolean isFullSize;

  @Option(
      names = "--cache",
      paramLabel = "FILE",
      description =
          "Keeps the runs in this file, so that the next audit repeats only what has changed.")
  @Nullable Path cache;

  @Option(
      names = "--remedies",
      paramLabel = "N",
      description =
          "Seeks remedies only for the first N findings. Default: all that the budget reaches.")
  int remedies = Integer.MAX_VALUE;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed of the search; the scenario's by default.")
  @Nullable Long seed;

  @Mixin AcceptedOptions accepting = new AcceptedOptions();
  @Mixin StudyOptions how = new StudyOptions();
  @Mixin BinariesOption binaries = new BinariesOption();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    if ((budget != null && budget < MIN_BUDGET) || remedies < 0) {
      throw new UsageException(
          remedies < 0
              ? "The --remedies (%d) must not be negative.".formatted(remedies)
              : "The --budget (%d) must be at least %d runs.".formatted(budget, MIN_BUDGET));
    }
    if (which.duration != null) {
      throw new UsageException(
          "An audit chooses the length of its runs. Maybe leave --duration out?");
    }
    Duration limit = TypedTime.orNull(time);
    if (limit != null && limit.isZero()) {
      throw new UsageException("The time of --for must be positive. Maybe 5m?");
    }
    try (Sides sides = new Sides(which, deployments, this::note)) {
      if (baseline != null) {
        sides.requireComparableWith(baseline);
      }
      return audit(sides, limit);
    }
  }

  private int audit(Sides sides, @Nullable Duration limit) {
    long startNanos = System.nanoTime();
    AcceptedFile accepted = accepting.read(which.file(), this::note);
    Emulation system = how.emulation(sides.read(output));
    Audit audit =
        Audit.of(seed == null ? system : system.withSeed(seed))
            .only(only)
            .largeFrom(isFullSize ? Long.MAX_VALUE : Audit.LARGE_EVENTS)
            .allFindings(listsAll)
            .remedies(remedies)
            .accepting(accepted.inForce());
    if (budget != null) {
      audit.budget(budget);
    }
    sides.compare(audit);
    AuditReport report;
    CommandRunner runs = new CommandRunner(how.pool(output), output);
    try (runs) {
      if (cache != null) {
        runs.keepIn(
            cache,
            (isFullSize ? "full size " : "audit ")
                + (seed == null ? system.scenario().timing().seed() : seed));
      } else {
        runs.saveIn(how.runs.folder(system.scenario()), typed(), how.resume);
      }
      runs.reportFailures(run -> which.printed("./cascade audit " + which.typed() + " -v"));
      Duration left = limit == null ? null : limit.minusNanos(System.nanoTime() - startNanos);
      report =
          runs.run(
              runner ->
                  sides.withLastingPlaces(
                      UserFiles.added(
                          sides.completed(run(audit, runner, left)),
                          sides.scenarioFile(),
                          new ScenarioReader(Models.catalog()),
                          baseline != null && !sides.isImported(),
                          runner)));
    }
    // An audit measures harm to users; it must not read as clean when a check has ended its runs.
    AuditReport shown =
        runs.gravest() == ExitCode.DEVIATED
            ? AuditReportCopy.of(report)
                .inconclusive(runs.cutShort() + ". Maybe shrink it with explore?")
                .build()
            : report;
    runs.conclude(() -> printAndSave(system.scenario(), accepted.notedIn(shown)));
    ExitCode verdict =
        !report.regressions().isEmpty()
            ? ExitCode.DEVIATED
            : report.inconclusive() != null ? ExitCode.INCONCLUSIVE : ExitCode.AS_EXPECTED;
    return runs.gravest().or(verdict).code;
  }

  private void printAndSave(Scenario scenario, AuditReport report) {
    StudyFolder place = StudyFolder.reserve(how.runs.folder(), scenario, "audit");
    AuditFolder folder = new AuditFolder(place.path(), report);
    String page = place.path().resolve(AuditFolder.PAGE).toString();
    if (output.isOneScreen()) {
      output.screen().print(AuditDigest.of(report, output.paint()), page);
    } else if (output.isText()) {
      Comparison comparison = report.comparison();
      if (comparison == null || output.verbose || listsAll) {
        output.screen().out().print(AuditText.of(report, output.paint(), output.verbose));
      }
      if (comparison != null) {
        output.screen().out().print(new GateComment(report, comparison).text(output.paint()));
      }
      output.screen().out().flush();
    } else {
      output.print(folder.json());
    }
    place.write(folder.files());
    if (output.isText()) {
      output
          .screen()
          .out()
          .print(output.isOneScreen() ? "  report   " + page + "\n" : AuditText.places(folder));
      output.screen().out().flush();
    }
  }

  /** The command without the options that change no run. */
  private String typed() {
    return "./cascade audit "
        + which.typed()
        + deployments.stream()
            .map(name -> " --deployment " + Shell.quoted(name))
            .collect(Collectors.joining())
        + how.mitigations.typed()
        + (isFullSize ? " --full-size" : "")
        + (listsAll ? " --all-findings" : "")
        + (seed == null ? "" : " --seed " + seed)
        + (baseline == null ? "" : " --baseline " + Shell.quoted(baseline));
  }

  private AuditReport run(Audit audit, Runner runner, @Nullable Duration left) {
    audit.listener(new AuditProgress(this::tell, () -> System.nanoTime(), runner.size(), left));
    return audit.run(runner.timeLimit(left));
  }

  private void note(String sentence) {
    Wrapping.of("  " + sentence, 4).forEach(output.screen().err()::println);
    output.screen().err().flush();
  }

  private synchronized void tell(String line) {
    if (!output.quiet && output.erasesProgress()) {
      progress.add(line);
      if (progress.size() > PROGRESS_LINES) {
        progress.remove(2); // the first two include the estimate of the cost
      }
      int columns = output.screen().errColumns() - 1;
      output
          .screen()
          .showProgress(
              progress.stream().flatMap(one -> Wrapping.of(one, 4, columns).stream()).toList());
    } else if (!output.quiet) {
      Wrapping.of(line, 4).forEach(output.screen().err()::println);
      output.screen().err().flush();
    }
  }
}
