package dev.cascade.study.audit.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.Imported;
import dev.cascade.importer.Importer;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.result.Line;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Lint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Audits of imported systems claim only what is known, and ask in the owner's terms. */
@Tag("incident")
class ImportedAuditTest {
  private static final ScenarioReader READER = new ScenarioReader(ModelCatalog.load());
  private static final String WEB =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        template:
          spec:
            containers:
              - name: web
                image: shop/web
                ports: [{containerPort: 80}]
                env: [{name: DATABASE_URL, value: "postgres://postgres:5432/shop"}]
                livenessProbe: {httpGet: {path: /live, port: 80}}
      """;
  private static final String PATHS =
      "services: {web: {threads: 4, paths: {/: {rate: 3/s}, /cart: {rate: 1/s, calls: {postgres: {}}}}}}";

  @TempDir Path folder;
  private String files = WEB;

  private Emulation imported(String facts) throws IOException {
    Path out = Files.createTempDirectory(folder, "out");
    Files.writeString(out.resolve("system.yaml"), facts);
    Path manifest = Files.writeString(folder.resolve("web.yaml"), files);
    Imported imported =
        new Importer(out, READER, stage -> {})
            .run(List.of(manifest), InputStream.nullInputStream());
    assertThat(imported.warnings()).as(facts).isEmpty();
    String text = Files.readString(imported.scenario()).replaceFirst("valuesFile:.*", "");
    return Emulation.of(
        READER.read(new ScenarioSource("shop", text), Overrides.NONE), List.of(), 1);
  }

  private AuditReport audit(String facts, String part, int budget) throws IOException {
    try (Runner runner = Runner.onAllCores()) {
      return Audit.of(imported(facts)).only(List.of(part)).budget(budget).remedies(0).run(runner);
    }
  }

  @Test
  void pastedLineStatesTheAlternative() throws IOException {
    AuditedSystem subject = AuditedSystem.of(imported(""));
    Knowledge known = new Knowledge(subject);
    Set<GuessTopic> topics = new TreeSet<>();
    for (Guess guess : Guess.of(subject)) {
      Guess.Choice choice = guess.furthest(true).orElse(guess.choices().get(0));
      String line = FactLine.of(choice, known);
      if (line != null && topics.add(guess.topic())) {
        AuditedSystem stated = AuditedSystem.of(imported(line));
        assertThat(Guess.of(stated))
            .as(line)
            .noneMatch(one -> one.value().path().equals(guess.value().path()));
        assertThat(stated.document().text())
            .as(line)
            .contains(
                guess.key()
                    + ": "
                    + (guess.topic() == GuessTopic.WORK ? "500us" : choice.alternative()));
      }
    }
    assertThat(topics)
        .contains(
            GuessTopic.NEED,
            GuessTopic.PROBE,
            GuessTopic.TIMEOUT,
            GuessTopic.SLOTS,
            GuessTopic.REPLICAS,
            GuessTopic.RATE,
            GuessTopic.WORK);
  }

  @Tag("long")
  @Test
  void cascadeAsksForTheTimeoutOfItsPath() throws IOException {
    AuditReport report = audit(PATHS, "postgres", 100);
    Finding first = report.findings().get(0);

    assertThat(first.id()).isEqualTo("spreads/web");
    assertThat(String.join(" ", first.sentences())).contains("has no timeout (assumed)");
    assertThat(report.questions().get(0).fact())
        .isEqualTo("services: {web: {paths: {/cart: {calls: {postgres: {timeout: 2s}}}}}}");
    assertThat(report.findings())
        .flatMap(Finding::lines)
        .noneMatch(
            line ->
                line.text().matches(".*(web-|cluster/web).*") && line.label() != Line.Label.NOTE);
  }

  @Test
  void realRateAloneNamesNoVictims() throws IOException {
    AuditReport report = audit("services: {web: {rate: 3/s}}", "postgres", 14);

    assertThat(report.caveats())
        .singleElement()
        .asString()
        .contains("calls of web")
        .doesNotContain("rates");
    assertThat(report.findings())
        .filteredOn(Finding::isPlain)
        .singleElement()
        .satisfies(
            one -> {
              assertThat(one.title()).isEqualTo("Requests may depend on postgres");
              assertThat(one.sentences()).noneMatch(sentence -> sentence.contains("%"));
              assertThat(one.isUncertain()).isTrue();
              assertThat(one.untestedGuesses())
                  .isNotEmpty()
                  .noneMatch(
                      guess ->
                          one.dependsOn().stream()
                              .anyMatch(asked -> asked.path().equals(guess.path())));
            });
  }

  @Tag("long")
  @Test
  void assumedSystemGetsNoPairsAndOnlyTheNamedFaults() throws IOException {
    AuditReport report = audit("services: {web: {rate: about 4/s}}", "web", 100);

    assertThat(report.experiments()).allMatch(row -> row.faults().size() == 1);
    assertThat(report.findings())
        .flatMap(Finding::faults)
        .allMatch(fault -> fault.target().equals("cluster/web"));
    assertThat(report.findings()).map(Finding::lint).contains(Lint.PRE_STOP);
    assertThat(report.questions()).noneMatch(one -> one.values().contains("web-lb"));
  }

  @Test
  void estimatedShareIsAskedAsAShareOfItsPath() throws IOException {
    AuditedSystem subject = AuditedSystem.of(imported(PATHS.replace("{}", "{share: about 10%}")));

    assertThat(Guess.of(subject))
        .filteredOn(guess -> guess.topic() == GuessTopic.SHARE)
        .map(guess -> FactLine.of(guess.choices().get(0), new Knowledge(subject)))
        .containsExactly("services: {web: {paths: {/cart: {calls: {postgres: {share: 5%}}}}}}");
  }

  @Test
  void probedPodsGetNoRequestsBeforeTheirStart() throws IOException {
    files =
        WEB.replace("liveness", "readiness").replace("replicas: 2", "strategy: {type: Recreate}");

    assertThat(audit("services: {web: {rate: 2/s}}", "web", 60).findings())
        .map(Finding::title)
        .contains(
            "A rollout leaves web too few ready pods if it starts slowly",
            "A rollout of web stops all its pods at once");
  }

  @Test
  void madeUpControllerIsNoPartOfTheOwner() throws IOException {
    files =
        WEB.replace("  template:\n", "  template:\n    metadata: {labels: {app: web}}\n")
            + """
        ---
        {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
        ---
        {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {ingressClassName: nginx, rules: [{http: {paths: [{path: /, backend: {service: {name: web}}}]}}]}}
        """;

    assertThat(audit("services: {web: {rate: 2/s}}", "ingress", 30).findings())
        .filteredOn(one -> "cluster/ingress".equals(one.part()))
        .isNotEmpty()
        .allMatch(one -> one.isUncertain() && one.lint() == null);
  }

  @Test
  void statedCallIsNoAssumptionBesideGuessedOnes() throws IOException {
    String facts =
        """
        add: {partner: {hold: 10ms}}
        services:
          web:
            threads: 4
            paths:
              /: {rate: about 3/s, calls: [partner]}
              /cart: {rate: about 1/s, calls: [partner, postgres: {timeout: none, optional: false}]}
        """;
    List<Finding> findings = audit(facts, "postgres", 100).findings();

    assertThat(String.join(" ", findings.get(0).sentences()))
        .contains("has no timeout")
        .doesNotContain("(assumed)");
    assertThat(findings)
        .filteredOn(Finding::isPlain)
        .singleElement()
        .matches(one -> !one.isUncertain() && one.dependsOn().isEmpty());
  }

  @Test
  void onlyTheGuessedOfTwoTimeoutsIsMarked() throws IOException {
    Emulation shop = imported("services: {web: {calls: {postgres: {timeout: none}}}}");

    assertThat(NestedTimeouts.of(AuditedSystem.of(shop).outline))
        .singleElement()
        .asString()
        .contains("10s (assumed), but")
        .endsWith("forever.");
  }
}
