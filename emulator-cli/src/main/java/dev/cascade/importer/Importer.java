package dev.cascade.importer;

import dev.cascade.importer.deployment.Manifests;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.FileTree;
import dev.cascade.importer.draft.FileView;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Input;
import dev.cascade.importer.draft.Overlay;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.facts.CommittedFiles;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.importer.fit.Fit;
import dev.cascade.importer.fit.Fitting;
import dev.cascade.importer.metrics.Gauges;
import dev.cascade.importer.metrics.Measured;
import dev.cascade.importer.metrics.Observed;
import dev.cascade.importer.metrics.Subjects;
import dev.cascade.importer.source.SourceTree;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.importer.trace.TraceFiles;
import dev.cascade.importer.trace.Traces;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Tree;
import java.io.File;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the files of a system, writes its scenario, and runs it to see how good it is. */
public final class Importer {
  static final String SCENARIO = "scenario.yaml";

  private final Path out;
  private final ScenarioReader reader;
  private final StackTable table;
  private ValuesFile corrections;
  private boolean followsEarlierScenario = true;
  private final Consumer<String> progress;
  private List<String> deployments = List.of();
  private MetricSources metrics = MetricSources.FILES;
  private UnaryOperator<Tree> editOfFacts = UnaryOperator.identity();

  /** Prepares an import with the bundled stacks. */
  public Importer(Path out, ScenarioReader reader, Consumer<String> progress) {
    this(out, reader, StackTable.BUNDLED, progress);
  }

  /** Prepares an import into a folder; each stage is announced to the progress. */
  public Importer(Path out, ScenarioReader reader, StackTable table, Consumer<String> progress) {
    this.table = table;
    this.corrections = ValuesFile.in(out);
    this.out = out;
    this.reader = reader;
    this.progress = progress;
  }

  /** Takes the deployments of these names from the folders, in place of production. */
  public void choose(List<String> names) {
    deployments = List.copyOf(names);
  }

  /** Takes the metrics from here, in place of the files. */
  public void measureBy(MetricSources sources) {
    metrics = sources;
  }

  /** The file that an import writes, and replaces. */
  public Path scenarioFile() {
    return out.resolve(SCENARIO);
  }

  /**
   * Imports files and folders; a hyphen stands for the standard input.
   *
   * @throws ImportException if a file is unusable; nothing has been written then
   */
  public Imported run(List<Path> sources, InputStream standardInput) {
    FileView view = new FileView(FileTree.DISK, sources);
    corrections =
        new ValuesFile(
            out,
            sources.stream()
                .flatMap(source -> CommittedFiles.nearest(source, "values", view).stream())
                .findFirst()
                .filter(
                    file -> !Overlay.real(file).equals(Overlay.real(out.resolve(ValuesFile.NAME))))
                .flatMap(file -> CommittedFiles.read(file, view))
                .map(ScenarioSource::text)
                .orElse(null));
    return written(plan(sources, standardInput, view, new Overlay(Map.of())), sources);
  }

  /**
   * Reads the files of a view, such as an earlier revision, without its values and with edited
   * facts.
   */
  public Planned planned(Path source, FileView view, UnaryOperator<Tree> edit) {
    editOfFacts = edit;
    followsEarlierScenario = false;
    Overlay overlay = new Overlay(Map.of());
    return new Planned(
        plan(List.of(source), InputStream.nullInputStream(), view, overlay), overlay.opened());
  }

  /** Completes the import of a source. */
  public Imported written(Planned planned, Path source) {
    return written(planned.plan, List.of(source));
  }

  private Imported written(Plan plan, List<Path> sources) {
    Imported imported = new CheckRun(out, reader, table, corrections, progress).written(plan);
    new WholeFiles(WholeFiles.OTHER_OUT)
        .add(
            out.resolve(Recipe.NAME),
            Recipe.of(out, metrics.repeatable(sources), deployments, table.file()).text())
        .write();
    return imported;
  }

  /** All that the files say, before a run has checked it. */
  record Plan(
      FactsFile facts,
      Merge merge,
      Fit fit,
      Demand demand,
      List<Load> loads,
      Placement placement,
      ScenarioText text,
      List<Input> manifests,
      List<Observed> busiest,
      FormerParts former) {}

  /** Reads the files. The message of an unexpected exception may quote them, and is left out. */
  Plan plan(List<Path> sources, InputStream standardInput) {
    return plan(
        sources, standardInput, new FileView(FileTree.DISK, sources), new Overlay(Map.of()));
  }

  Plan plan(List<Path> sources, InputStream standardInput, FileView view, Overlay overlay) {
    try {
      return read(sources, standardInput, view, overlay);
    } catch (ImportException refused) {
      throw view.notes().isEmpty()
          ? refused
          : refused.followedBy(Shown.trusted("\n" + view.notes().get(0).text()));
    } catch (WriteException refused) {
      throw refused;
    } catch (RuntimeException defect) {
      RuntimeException unquoted =
          new IllegalStateException(defect.getClass().getName() + " while reading the files");
      unquoted.setStackTrace(defect.getStackTrace());
      throw unquoted;
    }
  }

  private Plan read(List<Path> sources, InputStream standardInput, FileView view, Overlay overlay) {
    FactsFile facts =
        new FactsFile(sources, FactsFile.in(out, FileView.of(out)), view, overlay, editOfFacts);
    Draft deployed = new Draft();
    Fit fit = new Fit(new Draft(), List.of());
    Merge merge;
    Demand demand = Demand.NONE;
    Overlaps overlaps;
    List<Input> manifests;
    List<Observed> busiest = List.of();
    try (Inputs inputs = new Inputs(view, overlay)) {
      inputs.add(sources, standardInput, out, deployments);
      progress.accept("reading");
      if (!inputs.manifests.isEmpty()) {
        SourceTree tree = new SourceTree(view, overlay, sources);
        tree.stated.putAll(facts.sourceFolders());
        deployed =
            Manifests.read(inputs.manifests.stream().map(overlay::over).toList(), table, tree);
        facts.quietly(new StatedParts(new Statements(facts, deployed), table)::declare);
        StackLimits.findSlots(deployed, table);
      }
      List<Traces.Request> requests = List.of();
      if (!inputs.traces.isEmpty()) {
        Traces traces =
            TraceFiles.read(inputs.traces, deployed.services.keySet(), table.products());
        requests = traces.requests();
        fit = Fitting.of(traces, Placement.slotsIn(deployed));
      }
      merge = new Merge(deployed, fit.draft());
      Merge names = merge;
      Set<String> fitted = fit.draft().services.keySet();
      UnaryOperator<String> merged = name -> fitted.contains(name) ? names.tracedName(name) : "";
      demand = Demand.of(requests, merged).withRetriesOf(fit.draft());
      overlaps = new Overlaps(requests, merged);
      Subjects subjects = metrics.read(inputs, deployed, fit.draft(), table, progress);
      if (subjects != null) {
        progress.accept("fitting to the metrics");
        Measured measured = Measured.of(subjects);
        if (requests.isEmpty()) {
          merge = new Merge(deployed, measured.draft);
          demand = Demand.of(measured);
          overlaps = new Overlaps(measured);
          busiest = measured.busiest;
        } else {
          busiest = measured.raiseToPeak(merge.draft());
        }
        Gauges.apply(subjects, merge.draft());
      }
      merge.draft().notes.addAll(0, inputs.notes);
      manifests = inputs.manifests;
    }
    if (merge.draft().services.isEmpty()) {
      throw new ImportException(
          sources.isEmpty() ? "metrics" : sources.get(0).toString(),
          "The files describe no service. Maybe add those with the Deployments, or traces?%s",
          Shown.trusted(
              merge.draft().notes.stream()
                  .limit(3)
                  .map(note -> "\n  " + note.place() + ": " + note.text())
                  .collect(Collectors.joining())));
    }
    merge.draft().notes.addAll(0, view.notes());
    return completed(facts, merge, fit, demand, overlaps, manifests, busiest);
  }

  private static String commonFolder(List<Input> inputs) {
    String folder = inputs.isEmpty() ? "" : inputs.get(0).name();
    for (Input input : inputs) {
      while (!folder.isEmpty()
          && !(input.name().startsWith(folder) && folder.endsWith(File.separator))) {
        folder = folder.substring(0, folder.length() - 1);
      }
    }
    return folder;
  }

  private Plan completed(
      FactsFile facts,
      Merge merge,
      Fit fit,
      Demand demand,
      Overlaps overlaps,
      List<Input> manifests,
      List<Observed> busiest) {
    Draft draft = merge.draft();
    Statements stated = new Statements(facts, draft);
    new StatedParts(stated, table).apply();
    StatedLoads.expose(stated);
    FormerParts former = new FormerParts(draft, corrections);
    boolean hasFormerParts = former.restore(stated);
    TracedQueues.settle(draft, demand);
    StatedCalls statedCalls = new StatedCalls(stated);
    Gaps.fillOperations(draft, table, statedCalls);
    Names names = new Names();
    Stream.concat(draft.services.keySet().stream(), draft.groups.keySet().stream())
        .forEach(names::unique);
    List<Load> loads = Loads.of(stated, demand, names);
    Assumptions.addKnownChecks(draft, table);
    statedCalls.applyToChecks();
    double rate = loads.stream().mapToDouble(Load::observed).sum();
    StackLimits.settle(draft, table, corrections, overlaps, rate);
    Proxies.settleIdleTimeouts(draft, table);
    Gaps.fillSettings(
        draft, service -> rate * demand.busySeconds().getOrDefault(service.name, 0.0));
    Guards.tie(draft);
    Assumptions.markWeakCalls(draft);
    Assumptions.markCalls(draft, table);
    Assumptions.addAssumedChecks(draft);
    Assumptions.fitCommandsToLimits(draft);
    new Coverage(draft, loads).note();
    draft.notes.addAll(0, facts.warnings());
    Placement placement = new Placement(draft, loads, names);
    String name =
        Names.plain(String.valueOf(out.toAbsolutePath().normalize().getFileName()), "imported");
    GuessNames guesses =
        new GuessNames(
            corrections,
            followsEarlierScenario ? ValuesFile.text(scenarioFile()) : null,
            hasFormerParts);
    ScenarioText text =
        new ScenarioText(
            name,
            draft,
            placement,
            loads,
            demand,
            new ScenarioText.Context(commonFolder(manifests), corrections, table, stated, guesses));
    return new Plan(facts, merge, fit, demand, loads, placement, text, manifests, busiest, former);
  }
}
