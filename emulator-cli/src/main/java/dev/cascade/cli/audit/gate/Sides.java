package dev.cascade.cli.audit.gate;

import dev.cascade.cli.audit.AuditFolder;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.Home;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.importer.Planned;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.FileView;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.TemporaryFolder;
import dev.cascade.run.Emulation;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Withholding;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.AuditReportCopy;
import dev.cascade.study.audit.result.Comparison;
import dev.cascade.study.audit.result.FindingCopy;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The audited system and its baseline. What they need on disk lasts until this is closed. */
public final class Sides implements AutoCloseable {
  private final ScenarioReader reader = new ScenarioReader(Models.catalog());
  private final ScenarioOptions which;
  private List<String> deployments;
  private final Path path;
  private final boolean isImported;
  private final FileView view;
  private final Consumer<String> notes;
  private final TemporaryFolder temporary =
      new TemporaryFolder("cascade-audit", "import the files yourself, and audit the scenario");
  private Corrections corrections = new Corrections(Overrides.NONE);
  private Path scenarioFile;
  private @Nullable String comparedWith;
  private @Nullable Planned planned;
  private Consumer<Audit> against = audit -> {};
  private final List<String> unread = new ArrayList<>();

  /**
   * Takes a scenario, or files to import; of a folder, the deployments of these names.
   *
   * @param notes receives a sentence for each file that is left out
   */
  public Sides(ScenarioOptions which, List<String> deployments, Consumer<String> notes) {
    this.notes = notes;
    this.which = which;
    this.deployments = List.copyOf(deployments);
    this.path = which.file();
    this.view = FileView.of(path);
    this.isImported = Sources.areAt(path, view);
    this.scenarioFile = path;
    if (!deployments.isEmpty() && !view.isFolder(path)) {
      throw new UsageException(
          "A --deployment is chosen from a folder, and %s is none. Maybe leave it out?"
              .formatted(path));
    }
  }

  /** Refuses a path that leaves its repository by a link, which the judged change may have made. */
  public void requireComparableWith(String baseline) {
    comparedWith = baseline;
    boolean leaves =
        Stream.iterate(path.toAbsolutePath().normalize(), Objects::nonNull, Path::getParent)
            .filter(folder -> Files.exists(folder.resolve(".git")))
            .limit(1)
            .anyMatch(root -> FileView.of(root).isOutside(path));
    if (leaves && find(baseline).isEmpty()) {
      throw new UsageException(
          "A link leads the audited path (%s) out of its repository. Maybe name its real path?"
              .formatted(path));
    }
  }

  /** The file of the audited scenario, which {@link #read} may have imported. */
  public Path scenarioFile() {
    return scenarioFile;
  }

  /** Whether the audited path has files to import, rather than a scenario. */
  public boolean isImported() {
    return isImported;
  }

  /**
   * The audited system with the user's values. It reads the baseline too, on which these depend.
   */
  public ScenarioFile read(OutputOptions output) {
    ScenarioFile file = isImported ? importNew() : which.read(output);
    if (comparedWith != null) {
      against = comparison(comparedWith);
      file = isImported ? corrected(sources(), corrections) : file;
    }
    return which.experiment == null || !isImported ? file : file.experiment(which.experiment);
  }

  private ScenarioFile importNew() {
    corrections = Corrections.of(path, which.overrides(), notes);
    Sources sources = sources();
    Planned read = sources.planned(reader, corrections, facts -> facts);
    planned = read;
    Consumer<Draft.Note> warnings =
        one -> notes.accept((one.place().isEmpty() ? "" : one.place() + ": ") + one.text());
    corrections = corrections.edited(values -> read.withoutFormerParts(values, warnings));
    sources.imported(reader, corrections, read).warnings().forEach(warnings);
    scenarioFile = sources.scenario();
    view.notes().forEach(note -> notes.accept(note.text()));
    sources.write(""); // so that an error names the user's own file and line
    ScenarioFile file = corrections.appliedTo(ScenarioSource.file(scenarioFile), reader);
    sources.write(corrections.text());
    return file;
  }

  private Sources sources() {
    return new Sources(path, view, deployments, place("new"));
  }

  /** The folder of one side's import; both have the same name. */
  private Path place(String side) {
    return temporary.path().resolve(side).resolve(Sources.nameOf(path, view));
  }

  /** Gives an audit the baseline, if there is one. */
  public void compare(Audit audit) {
    against.accept(audit);
  }

  /**
   * Reads the baseline: a file, a folder, a bundled scenario or else a git revision. One that is
   * missing or invalid, as in the pull request that adds a system, is no error.
   */
  private Consumer<Audit> comparison(String baseline) {
    try {
      Optional<Path> named = find(baseline);
      Emulation old = named.isPresent() ? inFiles(named.get()) : atRevision(baseline);
      return audit -> audit.against(old);
    } catch (ScenarioException invalid) {
      return unusable(located(invalid.problems().get(0).toString(), baseline));
    } catch (ImportException unusable) {
      return unusable(
          "Importing %s fails. %s"
              .formatted(baseline, located(String.valueOf(unusable.getMessage()), baseline)));
    } catch (BaselineException unusable) {
      return unusable(String.valueOf(unusable.getMessage()));
    } catch (IOException | InvalidPathException unreadable) {
      return unusable(
          baseline
              + ": It is neither a scenario nor the whole JSON of an audit, or cannot be read.");
    }
  }

  private static Consumer<Audit> unusable(String reason) {
    return audit -> audit.againstUnusable(reason);
  }

  private static Optional<Path> find(String baseline) {
    try {
      return Optional.of(
          Files.exists(Path.of(baseline)) && !baseline.isEmpty()
              ? Path.of(baseline)
              : Home.find(baseline));
    } catch (UsageException | InvalidPathException noFile) {
      return Optional.empty();
    }
  }

  /** A message with the baseline's name in place of its temporary folder. */
  private String located(String message, String baseline) {
    return message.replace(place("old") + File.separator, baseline + ":");
  }

  private Emulation inFiles(Path old) throws IOException {
    FileView oldView = FileView.of(old);
    if (oldView.isFile(old.resolve(AuditFolder.JSON))) {
      return scenario(old.resolve(AuditFolder.JSON));
    }
    return Sources.areAt(old, oldView) ? imported(old, oldView) : scenario(old);
  }

  private Emulation atRevision(String revision) throws IOException {
    OldTree tree = OldTree.of(path, revision);
    if (isImported && tree.isUnchanged()) {
      return emulation(corrected(sources(), corrections));
    }
    FileView oldView = new FileView(tree, List.of(path));
    try {
      if (Sources.areAt(path, oldView)) {
        return imported(path, oldView);
      }
      Path copy = place("old").resolve(String.valueOf(path.getFileName()));
      new ScenarioCopy(oldView, temporary).copy(path, copy);
      return scenario(copy);
    } finally {
      tree.requireComplete(); // a missing file is also the cause of any other failure
      unread.addAll(tree.notJudged());
    }
  }

  private Emulation imported(Path old, FileView oldView) throws IOException {
    Sources before = sources().at(old, oldView, place("old"));
    if (planned == null) {
      before.imported(reader, corrections, before.planned(reader, corrections, facts -> facts));
      return emulation(corrected(before, corrections));
    }
    SourceChanges changes = new SourceChanges(before, sources(), planned, corrections, reader);
    Optional<String> rival = changes.changedRival();
    if (rival.isPresent()) {
      notes.accept(
          "%s is audited alone, as a later file replaces its changed objects."
              .formatted(Shown.name(rival.get())));
      deployments = List.of(rival.get());
      importNew();
      return imported(old, oldView);
    }
    before.imported(reader, changes.old.corrections, changes.old.planned);
    unread.addAll(changes.notJudged);
    corrections = changes.now.corrections;
    return emulation(corrected(before, changes.old.corrections));
  }

  private ScenarioFile corrected(Sources imported, Corrections own) {
    imported.write("");
    ScenarioFile plain = reader.read(imported.scenario());
    imported.write(own.text());
    return own.asFarAsTheyFit(plain);
  }

  private Emulation scenario(Path file) throws IOException {
    return emulation(reader.readToRun(scenarioAt(file), Overrides.NONE));
  }

  /** The report with the changes of the files that reached neither scenario. */
  public AuditReport completed(AuditReport report) {
    Comparison comparison = report.comparison();
    return comparison == null
        ? report
        : AuditReportCopy.of(report).comparison(comparison.alsoNotJudged(unread)).build();
  }

  /** The report without its places in a scenario that was imported only for this audit. */
  public AuditReport withLastingPlaces(AuditReport report) {
    return AuditReportCopy.of(report)
        .findings(
            report.findings().stream()
                .map(
                    finding ->
                        finding.place() != null
                                && temporary.contains(Path.of(finding.place().file()))
                            ? FindingCopy.of(finding).place(null).build()
                            : finding)
                .toList())
        .build();
  }

  private static ScenarioSource scenarioAt(Path old) throws IOException {
    ScenarioSource source = ScenarioSource.file(old);
    boolean isReport =
        source.text().stripLeading().startsWith("{")
            && source.text().contains('"' + AuditFolder.SYSTEM + '"');
    String text =
        isReport
            ? RunJson.MAPPER.readTree(source.text()).path(AuditFolder.SYSTEM).asText()
            : source.text();
    return new ScenarioSource(
        source.name(),
        Withholding.restoredIfUnchanged(
            new ScenarioSource(source.name(), text, source.directory())),
        isReport ? null : source.directory());
  }

  static Emulation emulation(ScenarioFile file) {
    return Emulation.of(file, List.of(), 1);
  }

  @Override
  public void close() {
    temporary.close();
  }
}
