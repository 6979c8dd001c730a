package dev.cascade.cli.audit.gate;

import dev.cascade.cli.audit.AuditFolder;
import dev.cascade.cli.importer.draft.ImportException;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.Home;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.run.Emulation;
import dev.cascade.run.WriteException;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.AuditReport;
import dev.cascade.study.audit.AuditReportCopy;
import dev.cascade.study.audit.Comparison;
import dev.cascade.study.audit.FindingCopy;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The audited system and its baseline. What they need on disk lasts until this is closed. */
public final class Sides implements AutoCloseable {
  private final ScenarioReader reader = new ScenarioReader(Models.catalog());
  private final ScenarioOptions which;
  private final List<String> deployments;
  private final Path path;
  private final boolean isImported;
  private @Nullable Path temporary;
  private Path scenarioFile;
  private List<String> unread = List.of();

  /** Takes a scenario, or files to import; of a folder, the deployments of these names. */
  public Sides(ScenarioOptions which, List<String> deployments) {
    this.which = which;
    this.deployments = List.copyOf(deployments);
    this.path = which.file();
    this.isImported = Sources.areAt(path);
    this.scenarioFile = path;
    if (!deployments.isEmpty() && !Files.isDirectory(path)) {
      throw new UsageException(
          "A --deployment is chosen from a folder, and %s is none. Maybe leave it out?"
              .formatted(path));
    }
  }

  /** The file of the audited scenario, which {@link #read} may have imported. */
  public Path scenarioFile() {
    return scenarioFile;
  }

  /** The audited system with the user's values. */
  public ScenarioFile read(OutputOptions output) {
    if (!isImported) {
      return which.read(output);
    }
    Corrections corrections = corrections();
    Sources sources = sources();
    scenarioFile = sources.imported(reader, corrections.text());
    sources.write(""); // so that an error names the user's own file and line
    ScenarioFile file = reader.read(ScenarioSource.file(scenarioFile), corrections.overrides());
    sources.write(corrections.text());
    return which.experiment == null ? file : file.experiment(which.experiment);
  }

  private Corrections corrections() {
    return isImported ? Corrections.of(path, which.overrides()) : new Corrections(Overrides.NONE);
  }

  private Sources sources() {
    return new Sources(path, deployments, place("new"));
  }

  /** The folder of one side's import; both have the same name. */
  private Path place(String side) {
    return temporary().resolve(side).resolve(Sources.nameOf(path));
  }

  /**
   * Gives an audit its baseline: a file, a folder, a bundled scenario or else a git revision. One
   * that is missing or invalid, as in the pull request that adds a system, is no error.
   */
  public void compare(Audit audit, String baseline) {
    try {
      Path old = find(baseline);
      if (Sources.areAt(old) && !Files.exists(old.resolve(AuditFolder.JSON))) {
        compareSources(audit, old);
      } else {
        audit.against(emulation(reader.readToRun(scenarioAt(old), Overrides.NONE)));
      }
    } catch (ScenarioException invalid) {
      audit.againstUnusable(told(invalid.problems().get(0).toString(), baseline));
    } catch (BaselineException | ImportException unusable) {
      audit.againstUnusable(told(String.valueOf(unusable.getMessage()), baseline));
    } catch (IOException | InvalidPathException unreadable) {
      audit.againstUnusable(
          baseline
              + ": It is neither a scenario nor the whole JSON of an audit, or cannot be read.");
    }
  }

  private Path find(String baseline) throws IOException {
    try {
      return Files.exists(Path.of(baseline)) && !baseline.isEmpty()
          ? Path.of(baseline)
          : Home.find(baseline);
    } catch (UsageException | InvalidPathException noFile) {
      return OldTree.of(path, baseline, temporary().resolve("git"));
    }
  }

  /** A message with the revision in place of its temporary folder. */
  private String told(String message, String baseline) {
    String slash = Pattern.quote(File.separator);
    return temporary == null
        ? message
        : message.replaceAll(
            Pattern.quote(temporary.toString())
                + "%1$s(git|old)%1$s[^/\\\\:]+%1$s?".formatted(slash),
            Matcher.quoteReplacement(baseline + ":"));
  }

  private void compareSources(Audit audit, Path old) throws IOException {
    Corrections corrections = corrections();
    Sources before = sources().at(old, place("old"));
    Path file = before.imported(reader, corrections.text());
    before.write("");
    Emulation system = emulation(corrections.asFarAsTheyFit(reader.read(file)));
    audit.against(system);
    unread = isImported ? UnreadChanges.of(before, sources()) : List.of();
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
    Path folder = temporary;
    return folder == null
        ? report
        : AuditReportCopy.of(report)
            .findings(
                report.findings().stream()
                    .map(
                        finding ->
                            finding.place() != null
                                    && Path.of(finding.place().file())
                                        .toAbsolutePath()
                                        .normalize()
                                        .startsWith(folder)
                                ? FindingCopy.of(finding).place(null).build()
                                : finding)
                    .toList())
            .build();
  }

  private static ScenarioSource scenarioAt(Path old) throws IOException {
    ScenarioSource source =
        ScenarioSource.file(Files.isDirectory(old) ? old.resolve(AuditFolder.JSON) : old);
    return source.text().stripLeading().startsWith("{")
            && source.text().contains('"' + AuditFolder.SYSTEM + '"')
        ? new ScenarioSource(
            source.name(), RunJson.MAPPER.readTree(source.text()).path(AuditFolder.SYSTEM).asText())
        : source;
  }

  private static Emulation emulation(ScenarioFile file) {
    return Emulation.of(file, List.of(), 1);
  }

  private Path temporary() {
    if (temporary == null) {
      try {
        temporary = Files.createTempDirectory("cascade-audit").toRealPath();
      } catch (IOException failed) {
        throw new WriteException(
            "folder",
            Path.of(System.getProperty("java.io.tmpdir")),
            failed,
            "import the files yourself, and audit the scenario");
      }
    }
    return temporary;
  }

  @Override
  public void close() {
    if (temporary != null) {
      try (Stream<Path> all = Files.walk(temporary)) {
        all.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      } catch (IOException gone) {
        temporary = null; // the audit's result matters more than a folder that is left
      }
    }
  }
}
