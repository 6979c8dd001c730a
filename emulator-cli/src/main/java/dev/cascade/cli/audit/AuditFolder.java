package dev.cascade.cli.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.run.Shell;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.folder.JunitXml;
import dev.cascade.run.result.ResultMapper;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Withholding;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.text.Masking;
import java.nio.file.Path;
import java.util.List;

/**
 * The files of an audit: its result in five formats, and for each finding a scenario and a remedy.
 */
public record AuditFolder(Path path, AuditReport report) {
  public static final String JSON = "audit.json";
  public static final String PAGE = "audit.html";
  public static final String MARKDOWN = "audit.md";
  public static final String SARIF = "audit.sarif";

  /** The key of the JSON that holds the audited system, for use as a baseline. */
  public static final String SYSTEM = "systemText";

  /** The name of the scenario that repeats a finding; ranks count from 1. */
  public static String scenarioName(int rank) {
    return "finding-" + rank + ".yaml";
  }

  /** The name of the values file with a finding's remedy. */
  public static String remedyName(int rank) {
    return "remedy-" + rank + ".yaml";
  }

  /** The name of the patch with a finding's remedy, which only some remedies have. */
  public static String patchName(int rank) {
    return "remedy-" + rank + ".patch";
  }

  /** A remedy as a diff of the user's files; empty if it has none. */
  static String diff(Remedy remedy) {
    return remedy.patch() == null ? "" : remedy.patch().diff();
  }

  /** The name of a finding's Chaos Mesh experiment, which only some findings have. */
  public static String chaosName(int rank) {
    return "finding-" + rank + ".chaos.yaml";
  }

  /** The command that repeats a finding. */
  String repeat(int rank) {
    return "./cascade run " + Shell.quoted(path.resolve(scenarioName(rank)).toString());
  }

  /** All files, not written yet. */
  public WholeFiles files() {
    List<ChaosMesh> experiments = ChaosMesh.of(report);
    WholeFiles files = new WholeFiles(WholeFiles.OTHER_OUT);
    for (int rank = 1; rank <= report.findings().size(); rank++) {
      Finding finding = report.findings().get(rank - 1);
      files.add(path.resolve(scenarioName(rank)), Withholding.saved(finding.scenarioText(), path));
      for (Remedy remedy : finding.remedies()) {
        files.add(path.resolve(remedyName(rank)), Masking.masked(remedy.valuesText()));
        if (!diff(remedy).isEmpty()) {
          files.add(path.resolve(patchName(rank)), diff(remedy));
        }
      }
      String experiment = experiments.get(rank - 1).text();
      if (experiment != null) {
        files.add(path.resolve(chaosName(rank)), Masking.masked(experiment));
      }
    }
    return files
        .add(path.resolve(JSON), RunJson.text(json()))
        .add(path.resolve(PAGE), AuditPage.of(this))
        .add(path.resolve(MARKDOWN), Masking.masked(AuditMarkdown.of(report)))
        .add(path.resolve(SARIF), AuditSarif.of(this))
        .add(path.resolve(JunitXml.FILE), AuditJunit.of(this));
  }

  /** The report, with the paths of its files. */
  public ObjectNode json() {
    ObjectNode json = RunJson.MAPPER.valueToTree(report);
    List<ChaosMesh> experiments = ChaosMesh.of(report);
    json.set(SYSTEM, RunJson.unmasked(Withholding.saved(report.systemText(), path)));
    json.put("folder", path.toString());
    json.put("page", path.resolve(PAGE).toString());
    json.put("markdown", path.resolve(MARKDOWN).toString());
    json.put("sarif", path.resolve(SARIF).toString());
    json.put("junit", path.resolve(JunitXml.FILE).toString());
    for (int rank = 1; rank <= report.findings().size(); rank++) {
      ObjectNode finding = (ObjectNode) json.path("findings").path(rank - 1);
      finding.put("scenario", path.resolve(scenarioName(rank)).toString());
      String reason = experiments.get(rank - 1).reason();
      finding.put("chaosMesh", reason == null ? path.resolve(chaosName(rank)).toString() : null);
      finding.put("chaosMeshNote", reason);
      // These two have the form that they have in a run's results.
      Finding found = report.findings().get(rank - 1);
      finding
          .putArray("mechanism")
          .addAll(found.mechanism().stream().map(ResultMapper::tree).toList());
      finding.putArray("lines").addAll(found.lines().stream().map(ResultMapper::tree).toList());
      List<Remedy> remedies = found.remedies();
      for (int i = 0; i < remedies.size(); i++) {
        ObjectNode remedy = (ObjectNode) finding.path("remedies").path(i);
        remedy.put("values", path.resolve(remedyName(rank)).toString());
        if (remedy.path("patch") instanceof ObjectNode patch) {
          boolean isWritten = !diff(remedies.get(i)).isEmpty();
          patch.put("path", isWritten ? path.resolve(patchName(rank)).toString() : null);
        }
      }
    }
    return json;
  }
}
