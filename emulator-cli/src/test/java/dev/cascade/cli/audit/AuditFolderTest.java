package dev.cascade.cli.audit;

import static dev.cascade.cli.audit.SampleAudits.CART;
import static dev.cascade.cli.audit.SampleAudits.HOME;
import static dev.cascade.cli.audit.SampleAudits.crash;
import static dev.cascade.cli.audit.SampleAudits.finding;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.words.MechanismLines;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.RunJson;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.result.AuditReport.Row;
import dev.cascade.study.audit.result.AuditReportCopy;
import dev.cascade.study.audit.result.Comparison;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.FindingCopy;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyCopy;
import dev.cascade.text.Masking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** The page, the Markdown and the JUnit XML of an audit. */
@Tag("incident")
class AuditFolderTest {
  @TempDir private Path path;

  private SampleAudits audit = new SampleAudits();

  private AuditFolder folder() {
    return new AuditFolder(path, audit.report());
  }

  private String written(String file) throws IOException {
    folder().files().write();
    return Files.readString(path.resolve(file));
  }

  private static List<String> matches(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().map(one -> one.group(1)).toList();
  }

  /** Each test case as its name and the name of its result's element. */
  private List<String> testCases() throws Exception {
    folder().files().write();
    NodeList cases =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(path.resolve("junit.xml").toFile())
            .getElementsByTagName("testcase");
    return IntStream.range(0, cases.getLength())
        .mapToObj(i -> (Element) cases.item(i))
        .map(one -> one.getAttribute("name") + " = " + one.getFirstChild().getNodeName())
        .toList();
  }

  @Test
  void remedyAndChaosExperimentLackSecrets() throws IOException {
    String secret = "sloe-hook-42";
    Masking.hide(secret);
    audit.systemText = ChaosMeshTest.SYSTEM.replace("app=db", "app=" + secret);
    Finding finding = finding("db", null);
    Remedy remedy =
        RemedyCopy.of(finding.remedies().getFirst())
            .valuesText("path: /" + secret)
            .settings(Map.of("topology.db.endpoints./" + secret + ".hold", "1s"))
            .build();
    audit.findings = List.of(FindingCopy.of(finding).remedies(List.of(remedy)).build());

    assertThat(
            List.of(
                written(AuditFolder.remedyName(1)),
                written(AuditFolder.chaosName(1)),
                RunJson.text(remedy)))
        .allSatisfy(text -> assertThat(text).contains(Masking.MASK).doesNotContain(secret));
  }

  private void compareWithBaseline() {
    audit.hasBaseline = true;
    audit.findings = List.of(finding("db", null), finding("cart", "worse"), finding("ads", "new"));
  }

  @Test
  void fewFailuresDoNotReadAsNone() {
    assertThat(List.of(AuditWords.percent(0), AuditWords.percent(0.004), AuditWords.percent(0.21)))
        .containsExactly("0 %", "under 1 %", "21 %");
  }

  @Test
  void jsonAndTerminalNameTheFiles() {
    folder().files().write();

    for (String key : List.of("page", "markdown", "sarif", "junit")) {
      assertThat(Path.of(folder().json().path(key).asText())).isNotEmptyFile();
    }
    assertThat(AuditText.places(folder()))
        .endsWith("  report     " + path.resolve("audit.html") + "\n");
  }

  @Test
  void pageLinksOnlyFilesThatExist() throws IOException {
    compareWithBaseline();
    audit.systemText =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata:
          name: shop
          workloads: {cart: {object: deployment/cart, selector: app=cart, container: cart}}
        spec:
          duration: 1m
          configuration: {any: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /}]}}
          topology:
            - {name: db, model: service, config: $(any)}
            - {name: cart, model: service, config: $(any)}
            - {name: ads, model: service, config: $(any)}
        """;

    assertThat(matches(written("audit.html"), "<a href=\"([^#\"]+)\""))
        .contains("finding-1.yaml", "remedy-3.yaml", "finding-2.chaos.yaml", "audit.md")
        .allSatisfy(link -> assertThat(path.resolve(link)).exists());
  }

  @Test
  void baselineInTheJsonHasNoValueOfAProgram() throws IOException {
    audit.systemText = "spec: {topology: [{model: jvm, config: {environment: {KEY: hazel}}}]}";

    assertThat(written("audit.json")).contains("$(withheld:KEY)").doesNotContain("hazel");
  }

  @Test
  void firstChartHasTheTriggerOfTheText() throws IOException {
    Trigger brief = new Trigger("crash", "db", null, Map.of(), 20);
    audit.findings = List.of(FindingCopy.of(finding("db", null)).faults(List.of(brief)).build());

    assertThat(written("audit.html"))
        .containsSubsequence("From 0s to 20s", "own test: from 0s to 45s");
  }

  @Test
  void pageOpensNewAndWorseFindingsFirst() throws IOException {
    compareWithBaseline();

    assertThat(matches(written("audit.html"), "<details class=\"fold\"(.*?\\d)\\."))
        .containsExactly(" open><summary><h3>2", " open><summary><h3>3", "><summary><h3>1");
  }

  @Test
  void matrixGroupsByPartWithTheFirstFindingOnTop() throws IOException {
    Trigger burst = new Trigger("change-rate", "users", null, Map.of(), 45);
    Trigger otherBurst = new Trigger("change-rate", "robots", null, Map.of(), 45);
    audit.experiments =
        List.of(
            new Row("burst", List.of(burst, otherBurst), null, List.of(), null),
            new Row("db down", List.of(crash("db")), Kind.DIRECT, List.of(), 2),
            new Row("a down", List.of(crash("zone:a")), Kind.DIRECT, List.of(), 1),
            new Row("failover", List.of(crash("db/writer")), null, List.of(), null),
            new Row("pair", List.of(crash("db"), burst), null, List.of(), null));

    assertThat(String.join("|", matches(written("audit.html"), "scope=\"row\\w*\">(.*?) ?<")))
        .isEqualTo("Lost zones|a down|db|db down|failover|More load|burst|Two faults at once|pair");
  }

  @Test
  void cellsSayInTextWhatTheirColorsSay() throws IOException {
    Harm lasting = new Harm(CART, 1, 300, true, false, 345);
    Harm passing = new Harm(HOME, 0.25, 10, false, true, 50);
    audit.experiments =
        List.of(
            new Row("a", List.of(crash("db")), Kind.METASTABLE, List.of(lasting, passing), 1),
            new Row("b", List.of(crash("db")), Kind.DIRECT, List.of(lasting), 2));

    assertThat(matches(written("audit.html"), "<td(?! colspan)[^>]*>(.*?)</td>"))
        .map(cell -> cell.replaceAll("<.*?>", ""))
        .containsExactly("25% slow◆", "100% fail►", "", "100% fail");
  }

  @Test
  void markdownHasNewAndWorseFindingsFirstAndFoldsKnownOnes() throws IOException {
    compareWithBaseline();

    assertThat(written("audit.md"))
        .containsSubsequence(
            "2 findings are new or worse",
            "### Finding 2, worse: Faults of cart spread (cascading)",
            "```yaml\ncart.maxConcurrency: 10\n```",
            "### Finding 3, new:",
            "<details><summary>1 known finding</summary>\n\n- Finding 1, known: Faults of db",
            "</details>");
  }

  @ParameterizedTest
  @CsvSource({"1", "200", "5000"})
  void markdownFitsIntoAGitHubCommentAndCountsWhatItOmits(int nameLength) {
    String name = "*".repeat(nameLength);
    audit.name = name;
    audit.inconclusive = name;
    audit.hasBaseline = true;
    audit.findings =
        IntStream.range(0, 600).mapToObj(i -> finding(name, i < 300 ? "new" : null)).toList();
    audit.notes = Collections.nCopies(100, name);

    String markdown = AuditMarkdown.of(audit.report());

    assertThat(markdown).hasSizeLessThan(65_536).endsWith("`audit.html`.\n");
    String open = markdown.substring(0, markdown.indexOf("<details>"));
    int omitted = Integer.parseInt(matches(open, "… and (\\d+) more").get(0));
    assertThat(matches(open, "(Finding \\d+, new)")).hasSize(300 - omitted);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      textBlock =
          """
          up to 60 % for /cart (a-b)  → up to 60 % for /cart (a-b)
          /a_b_/*/[id]                → \\/a\\_b\\_/\\*/\\[id\\]
          <b>&amp; `x` $y$ ~z~        → \\<b\\>\\&amp; \\`x\\` \\$y\\$ \\~z\\~
          see http://a.b or www.c.d   → see http\\://a.b or www\\.c.d
          by @all in #12 :smile:      → by @\u2060all in \\#\u206012 :\u2060smile:
          1. first                    → 1\\. first
          - item                      → \\- item
          """)
  void markdownEscapesMarkupLinksAndMentions(String words, String escaped) {
    assertThat(AuditMarkdown.escaped(words)).isEqualTo(escaped);
  }

  @Test
  void usersTextStaysTextInEveryFile() throws Exception {
    audit = SampleAudits.hostile();

    assertThat(written("audit.html")).doesNotContain("<img", "\u0007");
    String markdown = written("audit.md");
    assertThat(markdown).contains("\n````yaml\n").doesNotContain("\u0007");
    assertThat(markdown.replaceAll("(?s)````yaml.*?\n````\n", ""))
        .doesNotContain("><img", "\n# ", "[a](b)", "```", "@all");
    assertThat(testCases()).hasSize(3);
  }

  @Test
  void newAndWorseFindingsFailAndKnownOnesPass() throws Exception {
    compareWithBaseline();

    assertThat(testCases())
        .containsExactly(
            "the audit is conclusive = system-out",
            "spreads: Faults of db spread = system-out",
            "spreads: Faults of cart spread = failure",
            "spreads: Faults of ads spread = failure");
    assertThat(written("junit.xml")).contains("tests=\"4\" failures=\"2\" skipped=\"0\"");
  }

  @Test
  void findingsAreNoFailuresWithoutABaselineAndHaveUniqueNames() throws Exception {
    audit.findings = List.of(finding("db", null), finding("db", null));

    assertThat(testCases())
        .endsWith(
            "spreads: Faults of db spread = system-out",
            "spreads: Faults of db spread (2) = system-out");
  }

  @Test
  void skippedExperimentsAreNotConclusive() throws Exception {
    audit.experiments =
        Collections.nCopies(9, new Row("db down", List.of(crash("db")), null, List.of(), null));
    audit.skipped = 2;

    assertThat(testCases()).containsExactly("the audit is conclusive = skipped");
    assertThat(written("junit.xml")).contains("Only 9 of 11 experiments have a result.");
  }

  @Test
  void acceptedFindingIsSkippedWithItsReasonEvenIfNew() throws Exception {
    audit.hasBaseline = true;
    audit.findings = List.of(SampleAudits.accepted(finding("db", "new"), "It goes in May."));

    assertThat(testCases()).endsWith("spreads: Faults of db spread = skipped");
    for (String file : List.of("junit.xml", "audit.html")) {
      assertThat(written(file)).contains("Accepted until 2027-03-31: It goes in May.");
    }
    assertThat(folder().json().at("/findings/0/accepted/until").asText()).isEqualTo("2027-03-31");
  }

  @Test
  void changeThatIsNotJudgedPassesInNoFile() throws Exception {
    audit.hasBaseline = true;
    Comparison open = new Comparison(List.of(), List.of(), List.of("The mesh has changed."));

    new AuditFolder(path, AuditReportCopy.of(audit.report()).comparison(open).build())
        .files()
        .write();

    for (String file : List.of("audit.html", "audit.sarif", "junit.xml")) {
      assertThat(path.resolve(file)).content().contains("The mesh has changed.");
    }
    assertThat(path.resolve("junit.xml")).content().contains("skipped=\"1\"");
    assertThat(path.resolve("audit.html")).content().contains("1 change not judged");
  }

  @Test
  void writesAPatchOnlyForARemedyThatHasADiff() throws IOException {
    audit = SampleAudits.shop();

    assertThat(written("remedy-1.patch")).startsWith("--- a/web.yaml\n").endsWith("+threads: 8\n");
    assertThat(folder().json().at("/findings/0/remedies/0/patch/path").asText())
        .isEqualTo(path.resolve("remedy-1.patch").toString());
    assertThat(path.resolve("remedy-4.yaml")).exists();
    assertThat(path.resolve("remedy-4.patch")).doesNotExist();
  }

  @Test
  void mapOfAFindingInALargeSystemHasOnlyItsWay() throws IOException {
    audit = SampleAudits.large();
    String page = written("audit.html");

    String first = matches(page, "(?s)id=\"finding-1\"(.*?)</svg>").get(0);
    assertThat(matches(first, "data-box[^>]*><title>(\\w+)"))
        .containsExactly("users", "web", "recommendationservice0");
    assertThat(page).contains("Left out: 14 other parts.");
  }

  @Test
  void anIncompleteComparisonCallsNoFindingKnown() throws Exception {
    compareWithBaseline();
    audit.inconclusive = "The budget ended.";

    assertThat(testCases())
        .map(one -> one.replaceFirst(".* = ", ""))
        .containsExactly("skipped", "skipped", "failure", "failure");
    for (String file : List.of("audit.html", "audit.md", "junit.xml")) {
      assertThat(written(file).replaceAll("(?s)<script.*", ""))
          .contains("The budget ended.", "undecided")
          .doesNotContain("known");
    }
  }

  @Test
  void linesAndGraphOfAFindingAreWrittenAsThoseOfARun() throws IOException {
    List<Fact> graph =
        List.of(
            new Fact(
                Fact.Kind.LIMIT,
                Fact.Part.LOOP,
                "db",
                "cpu",
                Duration.ofSeconds(30),
                "db is out of CPU",
                "",
                List.of(),
                Fact.Evidence.WAIT,
                false,
                0,
                null));
    audit.findings =
        List.of(
            FindingCopy.of(finding("db", null))
                .mechanism(graph)
                .lines(MechanismLines.of(graph, step -> true))
                .build());

    assertThat(folder().json().at("/findings/0/lines/1/label").asText()).isEqualTo("loop");
    assertThat(folder().json().at("/findings/0/mechanism/0/at").asInt()).isEqualTo(30);
    assertThat(written("audit.html")).contains(">LOOP<", "class=\"causal\"");
  }

  @Test
  void linesInMarkdownStayInsideTheirCodeBlock() throws IOException {
    Line line = Line.of(Line.Label.OUTAGE, Line.Rank.ESSENTIAL, "a\n```\n<b> fails");
    audit.findings = List.of(FindingCopy.of(finding("db", null)).lines(List.of(line)).build());

    assertThat(written("audit.md"))
        .contains("\n````text\nOUTAGE   a?```?<b> fails\n````\n", "In sentences");
  }
}
