package dev.cascade.importer.patch;

import dev.cascade.importer.Reading;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Overlay;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.study.audit.remedy.RemedyCheck;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.AuditReportCopy;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.FindingCopy;
import dev.cascade.study.audit.result.Place;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyCopy;
import dev.cascade.study.audit.result.RemedyPatch;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Relates a scenario to the user's own files, which it only reads (docs/reference/audit/files.md).
 */
public final class UserFiles {
  private final ScenarioReader reader;
  private final Path scenarioFile;

  /** The spec as the scenario's file has it. */
  private final Mapping written;

  /** Null unless it was imported from files that can still be read. */
  private @Nullable Reading reading;

  /** Why the files of an import cannot be read; empty if they can, or it has none. */
  private String problem = "";

  /** Reads a scenario's file, and again the files from which it was imported. */
  public UserFiles(Path scenarioFile, ScenarioReader reader) {
    this(scenarioFile, reader, false);
  }

  private UserFiles(Path scenarioFile, ScenarioReader reader, boolean isUnderReview) {
    this.reader = reader;
    this.scenarioFile = scenarioFile;
    this.written =
        ScenarioDocument.parse(scenarioFile.toString(), ScenarioSource.file(scenarioFile).text())
            .spec();
    try {
      if (isUnderReview && !Reading.staysInRepository(scenarioFile)) {
        problem =
            "There is no patch, as the imported files lie outside the repository. Maybe audit without --baseline?";
      } else {
        reading = Reading.of(scenarioFile, reader).orElse(null);
      }
    } catch (ImportException | ScenarioException | InvalidPathException unusable) {
      problem =
          "There is no patch, as the imported files cannot be read again. Maybe import them anew?";
    }
  }

  /**
   * The report with the place of each finding, and the patch of each remedy.
   *
   * @param isUnderReview whether the judged change may have chosen the scenario's sources
   */
  public static AuditReport added(
      AuditReport report,
      Path scenarioFile,
      ScenarioReader reader,
      boolean isUnderReview,
      Runner runner) {
    if (!Files.isRegularFile(scenarioFile) || report.findings().isEmpty()) {
      return report;
    }
    Audited audited =
        new UserFiles(scenarioFile, reader, isUnderReview).new Audited(report, runner);
    return AuditReportCopy.of(report)
        .findings(report.findings().stream().map(audited::added).toList())
        .build();
  }

  /**
   * The place of a path of the scenario, such as {@code topology.web.replicas}: in the imported
   * files if they have the setting or its service, and else in the scenario.
   */
  public Place place(String path) {
    ScenarioPath setting = ScenarioPath.of(written, path);
    return Optional.ofNullable(reading)
        .flatMap(files -> Owner.of(setting, files, Texts.unedited(files.view())))
        .flatMap(Places::of)
        .orElseGet(() -> Places.at(scenarioFile, setting.location().line()));
  }

  /**
   * The diff that gives paths of the scenario these values; empty unless it was imported from
   * files. Import has read the values back from it, but nothing was run.
   *
   * @param settings in the syntax of a file; {@code null} as a text removes a setting
   */
  public Optional<RemedyPatch> patch(Map<String, String> settings) {
    return Optional.ofNullable(reading)
        .map(files -> patch(new Patching(files, files.spec(), settings), false, ""));
  }

  private static RemedyPatch patch(Patching patching, boolean isConfirmed, String verdict) {
    Set<Path> files = patching.texts().edited().keySet();
    Path here = Overlay.real(Path.of(""));
    Path folder =
        files.stream().allMatch(file -> file.startsWith(here))
            ? here
            : rootOf(files, patching.reading());
    List<String> note = new ArrayList<>(List.of(verdict));
    if (!patching.sharers().isEmpty()) {
      note.add(
          "It also changes what shares the value: %s."
              .formatted(String.join(", ", patching.sharers())));
    }
    if (!folder.equals(here)) {
      note.add("Apply it in %s.".formatted(Places.shown(folder)));
    }
    return new RemedyPatch(
        patching.texts().diff(folder),
        List.copyOf(patching.edits),
        files.stream().map(Places::shown).toList(),
        isConfirmed,
        List.copyOf(patching.byHand),
        String.join(" ", note).strip());
  }

  /** The repository of some files, or else the nearest folder with them and the first source. */
  private static Path rootOf(Set<Path> files, Reading reading) {
    Path common = reading.sources().get(0);
    while (!Files.isDirectory(common) || !hasAll(common, files)) {
      common = common.resolve("..").normalize();
    }
    return Stream.iterate(common, folder -> folder != null, Path::getParent)
        .filter(folder -> Files.exists(folder.resolve(".git")))
        .findFirst()
        .orElse(common);
  }

  private static boolean hasAll(Path folder, Set<Path> files) {
    return folder.getParent() == null || files.stream().allMatch(file -> file.startsWith(folder));
  }

  /** The system of one audit, against which patches are checked. */
  private final class Audited {
    private final ScenarioDocument system;
    private final Runner runner;
    private @Nullable RemedyCheck check;

    Audited(AuditReport report, Runner runner) {
      this.system = ScenarioDocument.parse(report.name(), report.systemText());
      this.runner = runner;
    }

    Finding added(Finding finding) {
      String part = finding.part();
      String path =
          !finding.setting().isEmpty()
              ? finding.setting()
              : part == null ? "topology" : ScenarioPath.ofPart(part);
      return FindingCopy.of(finding)
          .place(place(path))
          .remedies(
              finding.remedies().stream()
                  .map(remedy -> RemedyCopy.of(remedy).patch(patchOf(finding, remedy)).build())
                  .toList())
          .build();
    }

    private @Nullable RemedyPatch patchOf(Finding finding, Remedy remedy) {
      Reading files = reading;
      if (files == null) {
        return problem.isEmpty()
            ? null
            : new RemedyPatch("", List.of(), List.of(), false, List.of(), problem);
      }
      Patching patching = new Patching(files, system.spec(), remedy.settings());
      if (patching.texts().edited().isEmpty()) {
        return patch(
            patching,
            false,
            patching.byHand.isEmpty()
                ? "The files have these values already. Maybe values.yaml or --set replaces them, or the import is old?"
                : "");
      }
      Mapping before = files.spec();
      Mapping after = patching.reading().spec();
      if (TreeMerge.areEqual(before, after)) {
        return patch(patching, false, "Not confirmed: your values replace what the patch changes.");
      }
      if (remedy.faults().isEmpty()) { // the gate has run these values as its baseline
        return patch(patching, false, "It puts back the values of the baseline.");
      }
      RemedyCheck.Result result =
          checked(finding, remedy, TreeMerge.of(system.spec(), before, after));
      return patch(
          patching,
          result == RemedyCheck.Result.GONE,
          switch (result) {
            case GONE ->
                "Confirmed: imported with this patch, the system no longer has the finding.";
            case STAYS ->
                patching.byHand.isEmpty()
                    ? "Not confirmed: imported with this patch, the system still has the finding."
                    : "Not confirmed: the patch alone, without the changes by hand, does not end the finding.";
            case HARMS ->
                "Not confirmed: imported with this patch, the system is worse without any fault.";
            case UNDECIDED -> "Not confirmed: the runs with the patched files gave no result.";
          });
    }

    private RemedyCheck.Result checked(Finding finding, Remedy remedy, Mapping spec) {
      long seed = finding.seeds().get(0);
      try {
        check = check != null ? check : new RemedyCheck(emulation(system, seed), runner);
        Mapping root = system.root().with("spec", spec.location(), spec);
        return check.of(finding, remedy, emulation(new ScenarioDocument(root), seed));
      } catch (ScenarioException unfit) {
        return RemedyCheck.Result.UNDECIDED;
      }
    }

    private Emulation emulation(ScenarioDocument document, long seed) {
      return Emulation.of(
          reader.readToRun(
              new ScenarioSource(scenarioFile.toString(), document.text()), Overrides.NONE),
          List.of(),
          seed);
    }
  }
}
