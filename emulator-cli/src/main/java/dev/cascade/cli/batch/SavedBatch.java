package dev.cascade.cli.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.analysis.harm.UserImpact;
import dev.cascade.cli.option.BatchOptions;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.PageKind;
import dev.cascade.cli.option.RunningOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.report.ComparePage;
import dev.cascade.cli.report.RealTimeWords;
import dev.cascade.cli.text.ComparisonText;
import dev.cascade.cli.text.Digest;
import dev.cascade.cli.text.FolderSize;
import dev.cascade.cli.text.RankingText;
import dev.cascade.run.RunResult;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Variant;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.RemedyResult;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import dev.cascade.study.cause.Ablation;
import dev.cascade.study.compare.Comparison;
import dev.cascade.study.compare.VariantResult;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Variants that are run with the same seeds, each run saved in its folder as it ends. */
final class SavedBatch {
  private final ScenarioOptions which;
  private final RunningOptions how;
  private final BatchOptions batch;
  private final OutputOptions output;
  private final Map<String, List<Saved>> saved = new LinkedHashMap<>();
  private volatile @Nullable WriteException problem;

  private Comparison comparison = new Comparison(List.of(), 0);
  private @Nullable CommandRunner runner;
  private List<Long> seeds = List.of();
  private ExitCode code = ExitCode.AS_EXPECTED;

  /**
   * The part of a run that the output needs besides the comparison.
   *
   * @param cost its harm
   * @param users its impact on users
   * @param folder its folder; null if there is none
   * @param json its summary for {@code -o json}, as text, which takes a tenth of a tree's memory
   */
  record Saved(RemedyResult cost, UserImpact users, @Nullable String folder, String json) {
    boolean hasFolder() {
      return folder != null && Files.isDirectory(Path.of(folder));
    }

    String variant() {
      return cost.mitigation();
    }
  }

  SavedBatch(ScenarioOptions which, RunningOptions how, BatchOptions batch, OutputOptions output) {
    if (batch.noRunFolders && how.why) {
      throw new UsageException("--why adds to a run's report, and --no-run-folders writes none.");
    }
    this.which = which;
    this.how = how;
    this.batch = batch;
    this.output = output;
  }

  /**
   * Does the runs.
   *
   * @param command the command that repeats the batch
   * @param repeat the command that repeats one run
   */
  void run(
      Scenario scenario,
      List<Variant> variants,
      List<Long> allSeeds,
      String command,
      BiFunction<Variant, Scenario, String> repeat) {
    seeds = allSeeds;
    PageKind page = how.page();
    how.causesBudget(false); // refuses contradicting options before any run
    Evaluation<Saved> saving =
        Evaluation.of(
                Saved.class,
                (variant, result) ->
                    save(variant, result, repeat.apply(variant, result.scenario()), page))
            .reusableIf(run -> batch.noRunFolders || run.hasFolder());
    try (CommandRunner runs = new CommandRunner(how.pool(output), output)) {
      runner = runs;
      Path folder = how.runs.folder(scenario);
      if (batch.noRunFolders) {
        runs.saveIfPossibleIn(folder, command, batch.resume);
      } else {
        runs.saveIn(folder, command, batch.resume);
      }
      runs.reportFailures(
          run -> which.printed(repeat.apply(run.variant(), run.result().scenario())));
      runs.reportProgress(run -> ", " + run.result().verdict().word());
      comparison = runs.run(runner -> Comparison.of(runner, variants, seeds, saving, this::keep));
      code = runs.gravest().or(ExitCode.of(comparison.verdict()));
    }
  }

  private Saved save(Variant variant, RunResult result, String command, PageKind page) {
    Answer answer = Ablation.answer(result, how.causesBudget(false));
    String folder = null;
    if (!batch.noRunFolders) {
      Instant start = Instant.now().minus(result.end().wallTime());
      try {
        SavedRun run =
            SavedRun.of(how.begin(result.scenario(), start), result, answer, command, page);
        folder = run.folder();
        run.requireSaved();
      } catch (WriteException unwritten) {
        problem = unwritten;
      }
    }
    return new Saved(
        Comparison.cost(variant.name(), answer),
        UserImpact.of(result),
        folder,
        RunJson.line(RunJson.summary(result, answer, folder)));
  }

  private RemedyResult keep(Finished<Saved> run) {
    Saved value = run.value();
    saved
        .computeIfAbsent(run.variant().name(), name -> new ArrayList<>())
        .add(output.isText() ? new Saved(value.cost(), value.users(), value.folder(), "") : value);
    return value.cost();
  }

  Comparison comparison() {
    return comparison;
  }

  ExitCode code() {
    return code;
  }

  /** The saved runs of a variant. */
  List<Saved> runsOf(VariantResult variant) {
    return saved.getOrDefault(variant.name(), List.of());
  }

  /** Prints each run's summary, to which the caller adds fields; one is in memory at a time. */
  void printJson(BiConsumer<Saved, ObjectNode> addFields) {
    output.printAll(
        comparison.variants().stream().flatMap(variant -> runsOf(variant).stream()).toList(),
        run -> {
          ObjectNode json = OutputOptions.parse(run.json());
          addFields.accept(run, json);
          return json;
        });
  }

  /** The seeds for headings; if runs are missing, it counts those that finished. */
  String seedWords() {
    List<Long> done = comparison.seeds();
    if (comparison.finished() == comparison.planned()) {
      return seeds.size() == 1
          ? "seed " + seeds.get(0)
          : "%d seeds, %d to %d".formatted(seeds.size(), seeds.get(0), seeds.get(seeds.size() - 1));
    }
    String runs = "%d of %d runs".formatted(comparison.finished(), comparison.planned());
    return switch (done.size()) {
      case 0 -> runs;
      case 1 -> runs + ", seed " + done.get(0);
      default -> "%s, seeds %d to %d".formatted(runs, done.get(0), done.get(done.size() - 1));
    };
  }

  /**
   * Writes a page with the first run of each variant, next to their folders.
   *
   * @return null if no page is wanted, or a run that it needs has no folder
   */
  @Nullable Path page(String suffix, @Nullable String title, String sentence, String command) {
    if (!how.report() || comparison.variants().isEmpty()) {
      return null;
    }
    List<ComparePage.Shown> shown = new ArrayList<>();
    for (VariantResult variant : comparison.variants()) {
      String first = runsOf(variant).get(0).folder();
      if (first == null) {
        return null;
      }
      RunFolder folder = RunFolder.at(Path.of(first));
      shown.add(new ComparePage.Shown(variant.name(), folder, folder.series()));
    }
    ComparisonText text = new ComparisonText(comparison);
    ComparePage.Findings findings =
        new ComparePage.Findings(
            code.verdict(),
            title,
            sentence,
            command,
            seedWords(),
            comparison.seeds().get(0),
            comparison.ranking(),
            new RankingText(comparison.ranking()).block(),
            text.propertyBlocks(),
            text.measurementBlocks());
    // Named after the first run, whose folder name is unique.
    Path folder = shown.get(0).folder().path();
    Path page = folder.resolveSibling(folder.getFileName() + "-" + suffix);
    new WholeFiles(WholeFiles.OTHER_OUT).add(page, ComparePage.of(findings, shown, page)).write();
    return page;
  }

  /**
   * Prints the result, then writes the page, and says where the files are.
   *
   * @param page writes the page, and returns its path or null
   * @throws WriteException if the page or the folder of a run could not be written
   */
  void conclude(Runnable print, Supplier<@Nullable Path> page) {
    CommandRunner finished = Objects.requireNonNull(runner);
    if (problem != null) {
      finished.noteMissingFolders();
    }
    finished.conclude(
        () -> {
          print.run();
          output.screen().out().flush();
          Path written = null;
          try {
            written = page.get();
          } finally {
            if (output.isText()) {
              printPlaces(written, output.screen().out());
            }
          }
          requireSaved();
        });
  }

  /** Prints a digest, and leaves room for the path of the page with this suffix. */
  void print(Digest digest, String suffix) {
    if (how.time == RunningOptions.Time.real) {
      digest.section(2).sentence(Digest.Priority.DOUBT, RealTimeWords.NOTE_OF_MANY);
    }
    output.screen().print(digest, firstFolder().orElse("") + "-" + suffix);
  }

  /** The impact on users of all runs of a variant. */
  UserImpact users(VariantResult variant) {
    return UserImpact.sum(runsOf(variant).stream().map(Saved::users).toList());
  }

  private Optional<String> firstFolder() {
    return folders().findFirst();
  }

  private Stream<String> folders() {
    return saved.values().stream()
        .flatMap(List::stream)
        .map(Saved::folder)
        .filter(Objects::nonNull);
  }

  private void printPlaces(@Nullable Path page, PrintWriter out) {
    FolderSize.print(folders().map(folder -> RunFolder.at(Path.of(folder))).toList(), out);
    if (page == null || !output.isOneScreen()) {
      firstFolder()
          .ifPresentOrElse(
              folder -> out.println("  results  " + Path.of(folder).getParent()),
              () -> out.print(problem == null ? "" : "  results  could not be kept\n"));
    }
    if (page != null) {
      out.println("  report   " + page);
    }
    out.flush();
  }

  private void requireSaved() {
    WriteException unwritten = problem;
    if (unwritten != null) {
      throw unwritten;
    }
  }
}
