package dev.cascade.cli.audit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.run.Version;
import dev.cascade.run.result.RunJson;
import dev.cascade.study.audit.result.Acceptance;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Place;
import dev.cascade.study.audit.result.Remedy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An audit as SARIF 2.1.0; section numbers are those of the OASIS standard. Each finding has a rule
 * of its own, since viewers take an alert's title from its rule.
 */
final class AuditSarif {
  private static final String SCHEMA = "https://json.schemastore.org/sarif-2.1.0.json";

  private final AuditFolder folder;
  private final AuditReport report;

  private AuditSarif(AuditFolder folder) {
    this.folder = folder;
    this.report = folder.report();
  }

  static String of(AuditFolder folder) {
    return RunJson.text(new AuditSarif(folder).log());
  }

  private ObjectNode log() {
    ObjectNode log = RunJson.MAPPER.createObjectNode();
    log.put("$schema", SCHEMA).put("version", "2.1.0");
    ObjectNode run = log.putArray("runs").addObject();
    ObjectNode driver = run.putObject("tool").putObject("driver");
    ArrayNode rules = driver.put("name", "Cascade").put("version", Version.of()).putArray("rules");
    invocation(run.putArray("invocations").addObject());
    ArrayNode results = run.putArray("results");
    for (int rank = 1; rank <= report.findings().size(); rank++) {
      rule(rules.addObject(), report.findings().get(rank - 1));
      result(results.addObject(), rank);
    }
    return log;
  }

  /** Tells a reader that a missing result may not be a repaired finding. */
  private void invocation(ObjectNode invocation) {
    invocation.put("executionSuccessful", report.inconclusive() == null);
    ArrayNode execution = invocation.putArray("toolExecutionNotifications");
    String gap = AuditJunit.gap(report);
    if (!gap.isEmpty()) {
      String level = report.inconclusive() == null ? "warning" : "error";
      text(execution.addObject().put("level", level), "message", gap);
    }
    for (String change : AuditWords.notJudged(report)) {
      text(execution.addObject().put("level", "warning"), "message", "Not judged: " + change);
    }
    ArrayNode configuration = invocation.putArray("toolConfigurationNotifications");
    for (AuditReport.UnusedAcceptance unused : report.unusedAcceptances()) {
      text(configuration.addObject().put("level", "warning"), "message", unused.words());
    }
  }

  private static void rule(ObjectNode rule, Finding finding) {
    rule.put("id", finding.id());
    text(rule, "shortDescription", finding.title());
    text(
        rule,
        "fullDescription",
        "An emulation of the system shows a weak spot: %s."
            .formatted(AuditWords.meaning(finding.kind())));
    text(
        rule,
        "help",
        "%s has the evidence. To keep the finding, add its id (%s) with a reason and a last day to .cascade/accepted.yaml."
            .formatted(AuditFolder.PAGE, finding.id()));
    rule.putObject("properties").putArray("tags").add("reliability").add(finding.kind().word());
  }

  private void result(ObjectNode result, int rank) {
    Finding finding = report.findings().get(rank - 1);
    result.put("ruleId", finding.id()).put("ruleIndex", rank - 1).put("level", level(finding));
    text(result, "message", message(finding, rank));
    location(result.putArray("locations").addObject(), finding.place(), rank);
    // GitHub reads only the second, and would otherwise hash the lines around the place.
    result
        .putObject("partialFingerprints")
        .put("findingId/v1", finding.id())
        .put("primaryLocationLineHash", hash(finding.id()));
    // All results of a run have a state, or none has.
    if (report.hasBaseline() && report.inconclusive() == null) {
      String change = finding.change();
      result.put(
          "baselineState", change == null ? "unchanged" : change.equals("new") ? "new" : "updated");
    }
    ArrayNode suppressions = result.putArray("suppressions");
    Acceptance acceptance = finding.accepted();
    if (acceptance != null) {
      ObjectNode suppression = suppressions.addObject().put("kind", "external");
      suppression.put("status", "accepted").put("justification", acceptance.reason());
      suppression.putObject("properties").put("until", acceptance.until());
    }
  }

  private static String level(Finding finding) {
    if (finding.accepted() != null) {
      return "note";
    }
    if (finding.change() != null) {
      return "error";
    }
    return finding.isPlain() || finding.isUncertain() || !finding.dependsOn().isEmpty()
        ? "note"
        : "warning";
  }

  private static String message(Finding finding, int rank) {
    List<String> sentences = new ArrayList<>(List.of(finding.title() + "."));
    sentences.addAll(finding.sentences());
    for (Remedy remedy : finding.remedies()) {
      sentences.add("Remedy: " + AuditWords.remedy(remedy));
      if (!AuditFolder.diff(remedy).isEmpty()) {
        sentences.add("Its patch is %s.".formatted(AuditFolder.patchName(rank)));
      }
    }
    if (finding.accepted() != null) {
      sentences.add(AuditWords.accepted(finding.accepted()));
    }
    return String.join(" ", sentences);
  }

  /** GitHub needs a file for each result; without a place it is the finding's own scenario. */
  private void location(ObjectNode location, @Nullable Place place, int rank) {
    Path scenario = folder.path().resolve(AuditFolder.scenarioName(rank));
    ObjectNode physical = location.putObject("physicalLocation");
    physical
        .putObject("artifactLocation")
        .put("uri", place == null ? scenario.toUri().toASCIIString() : uri(place.file()));
    physical.putObject("region").put("startLine", place == null ? 1 : Math.max(1, place.line()));
  }

  private static String uri(String file) {
    return URLEncoder.encode(file, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
  }

  private static String hash(String id) {
    return UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).toString().replace("-", "");
  }

  /** Braces would be placeholders (3.11.5), and brackets before a parenthesis a link (3.11.6). */
  private static void text(ObjectNode owner, String key, String words) {
    owner
        .putObject(key)
        .put("text", words.replace("{", "{{").replace("}", "}}").replace("](", "] ("));
  }
}
