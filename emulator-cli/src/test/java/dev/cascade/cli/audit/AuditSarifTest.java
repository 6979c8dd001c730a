package dev.cascade.cli.audit;

import static dev.cascade.cli.audit.SampleAudits.finding;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.cascade.run.result.RunJson;
import dev.cascade.study.audit.result.FindingCopy;
import dev.cascade.study.audit.result.Place;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An audit as SARIF. Every log of these tests is checked against the OASIS schema. */
@Tag("incident")
class AuditSarifTest {
  private static Schema schema;

  private SampleAudits audit = SampleAudits.shop();

  @BeforeAll
  static void readSchema() throws IOException {
    try (InputStream in =
        AuditSarifTest.class.getResourceAsStream("/schema/sarif-schema-2.1.0.json")) {
      schema =
          SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
              .getSchema(in, InputFormat.JSON);
    }
  }

  private JsonNode log() throws IOException {
    String text = AuditSarif.of(new AuditFolder(Path.of("runs", "my audit"), audit.report()));
    assertThat(schema.validate(text, InputFormat.JSON)).isEmpty();
    return RunJson.MAPPER.readTree(text);
  }

  /** A value of each result. */
  private List<String> each(String pointer) throws IOException {
    return log().at("/runs/0/results").valueStream().map(one -> one.at(pointer).asText()).toList();
  }

  @Test
  void schemaRejectsAWrongLevelLineOrUri() throws IOException {
    JsonNode log = log();
    String place = "/runs/0/results/0/locations/0/physicalLocation";
    ((ObjectNode) log.at("/runs/0/results/0")).put("level", "grave");
    ((ObjectNode) log.at(place + "/region")).put("startLine", 0);
    ((ObjectNode) log.at(place + "/artifactLocation")).put("uri", "a b");

    assertThat(schema.validate(log.toString(), InputFormat.JSON)).hasSize(3);
  }

  @Test
  void everyResultHasWhatCodeScanningRequires() throws IOException {
    JsonNode run = log().at("/runs/0");

    assertThat(run.path("results")).hasSize(4);
    for (JsonNode result : run.path("results")) {
      JsonNode rule = run.at("/tool/driver/rules").path(result.path("ruleIndex").asInt());
      assertThat(rule.path("id")).isEqualTo(result.path("ruleId"));
      assertThat(
              List.of(
                  rule.at("/shortDescription/text").asText(),
                  rule.at("/fullDescription/text").asText(),
                  rule.at("/help/text").asText(),
                  result.at("/locations/0/physicalLocation/artifactLocation/uri").asText(),
                  result.at("/partialFingerprints/primaryLocationLineHash").asText()))
          .doesNotContain("");
    }
    assertThat(each("/locations/0/physicalLocation/region/startLine")).startsWith("7");
    assertThat(each("/message/text").get(0)).contains("Its patch is remedy-1.patch.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"deploy/web.yaml", "my app/a+b%20#1?.yaml", "c:ü/[x].yaml", "../up.yaml"})
  void fileNameSurvivesAsARelativeUri(String file) throws IOException {
    audit.findings = List.of(FindingCopy.of(finding("db", null)).place(new Place(file, 3)).build());

    URI uri = URI.create(each("/locations/0/physicalLocation/artifactLocation/uri").get(0));

    assertThat(uri.isAbsolute()).isFalse();
    assertThat(uri.getPath()).isEqualTo(file);
  }

  @Test
  void fingerprintsSurviveOtherRanksPlacesAndWords() throws IOException {
    List<String> before = each("/partialFingerprints/primaryLocationLineHash");
    audit.findings =
        List.of(
            finding("new", null),
            FindingCopy.of(audit.findings.get(0))
                .place(new Place("x.yaml", 99))
                .title("Other")
                .build());

    List<String> after = each("/partialFingerprints/primaryLocationLineHash");

    assertThat(before)
        .doesNotHaveDuplicates()
        .doesNotContain(after.get(0))
        .startsWith(after.get(1));
  }

  @Test
  void onlyRegressionsAreErrorsAndAcceptedFindingsAreSuppressed() throws IOException {
    audit.hasBaseline = true;
    audit.findings =
        List.of(
            finding("a", "new"),
            finding("b", "worse"),
            finding("c", null),
            SampleAudits.plain("d"),
            SampleAudits.accepted(finding("e", "new"), "It goes in May."));

    assertThat(each("/level")).containsExactly("error", "error", "warning", "note", "note");
    assertThat(each("/baselineState"))
        .containsExactly("new", "updated", "unchanged", "unchanged", "new");
    assertThat(each("/suppressions/0/justification"))
        .containsExactly("", "", "", "", "It goes in May.");
  }

  @Test
  void inconclusiveAuditIsNoSuccessAndClaimsNoBaselineState() throws IOException {
    audit = SampleAudits.hostile();

    assertThat(log().at("/runs/0/invocations/0/executionSuccessful").asBoolean(true)).isFalse();
    assertThat(each("/baselineState")).containsOnly("");
    assertThat(each("/message/text")).noneMatch(text -> text.contains("[a](b)"));
  }

  @Test
  void auditWithoutFindingsSaysWhatItSkipped() throws IOException {
    audit = new SampleAudits();
    audit.skipped = 2;

    assertThat(each("/ruleId")).isEmpty();
    assertThat(log().at("/runs/0/invocations/0/toolExecutionNotifications/0/message/text").asText())
        .contains("0 of 2 experiments");
  }

  @Test
  void bracesAreNoPlaceholders() throws IOException {
    audit.findings = List.of(finding("/items/{0}", null));

    assertThat(each("/message/text").get(0)).startsWith("Faults of /items/{{0}} spread.");
  }
}
