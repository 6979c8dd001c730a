package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.option.OutputOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An audit imports a folder, and the same folder of a git revision. */
@Tag("incident")
class GitBaselineTest {
  private static final String COMPOSE =
      """
      services:
        nginx:
          image: nginx
          ports: ["80:80"]
          volumes: ["./nginx.conf:/etc/nginx/conf.d/default.conf"]
        web:
          image: example/shop:1
          command: gunicorn app
          environment:
            - WEB_CONCURRENCY=4
            - COLOR=red
      """;

  private static final String NGINX =
      """
      server {
        location / {
          proxy_pass http://web:8000;
          proxy_read_timeout 20;
          client_max_body_size 1m;
        }
      }
      """;

  @TempDir Path folder = Path.of("");
  private Path repository = Path.of("");

  @BeforeEach
  void commitAShop() throws Exception {
    repository = Files.createDirectory(folder.resolve("shop"));
    write("compose.yaml", COMPOSE);
    write("nginx.conf", NGINX);
    new WorkTree(repository).commit();
  }

  private void write(String name, String text) throws IOException {
    new WorkTree(repository).write(name, text);
  }

  private JsonNode audit(Path sources, String baseline, int code) {
    Cli.Said said =
        new Cli(folder).keeping("audit", sources.toString(), "--baseline", baseline, "-o", "json");
    assertThat(said.code()).as(said.out() + said.err()).isEqualTo(code);
    return OutputOptions.parse(said.out());
  }

  @Test
  void objectionHasAPatchThatRestoresTheFile() throws Exception {
    write("nginx.conf", NGINX.replace("timeout 20", "timeout 5"));

    JsonNode report = audit(repository, "HEAD", 1);
    new WorkTree(repository)
        .git("apply", Path.of(report.at("/folder").asText()).resolve("remedy-1.patch").toString());

    assertThat(report.at("/findings/0/id").asText()).isEqualTo("shorter-timeout/nginx");
    assertThat(report.at("/comparison/notJudged")).isEmpty();
    assertThat(Path.of(report.at("/markdown").asText()))
        .content()
        .containsPattern("nginx.conf:\\d+, timeout of nginx.*: 5s → 20s");
    assertThat(audit(repository, "HEAD", 0).at("/runs").asInt()).isZero();
  }

  @Test
  void acceptedObjectionPasses() throws IOException {
    write("compose.yaml", COMPOSE.replace("CONCURRENCY=4", "CONCURRENCY=2"));
    write(
        ".cascade/accepted.yaml",
        "- {id: fewer-slots/web, reason: Half the load., until: 2999-01-01}\n");

    JsonNode report = audit(repository, "HEAD", 0);

    assertThat(report.at("/findings/0/accepted/reason").asText()).isEqualTo("Half the load.");
    assertThat(report.at("/comparison/notJudged")).isEmpty();
  }

  @Test
  void namesTheVariablesAndFilesThatImportReadsPast() throws IOException {
    write("compose.yaml", COMPOSE.replace("red", "blue"));
    write("nginx.conf", NGINX.replace("1m", "9m"));

    JsonNode report = audit(repository, "HEAD", 0);

    assertThat(report.at("/comparison/notJudged"))
        .extracting(JsonNode::asText)
        .containsExactly(
            "environment.COLOR of web: not emulated.",
            "nginx.conf: import takes nothing from location.client_max_body_size.");
  }

  @Test
  void committedValuesHoldForBothSides() throws IOException {
    write("compose.yaml", COMPOSE.replace("CONCURRENCY=4", "CONCURRENCY=2"));
    write(".cascade/values.yaml", "topology.web.workers: 8\n");

    assertThat(audit(repository, "HEAD", 0).at("/comparison/changes")).isEmpty();
  }

  @Test
  void ignoredFileBelongsToBothSides() throws Exception {
    write(
        "compose.yaml",
        COMPOSE.replace("- WEB_CONCURRENCY=4", "- A=b")
            + "    env_file: [web.env, .env.production]\n");
    write("web.env", "WEB_CONCURRENCY=4\n");
    write(".env.production", "WEB_CONCURRENCY=2\n");
    write(".gitignore", ".env.*\n");
    write(
        "messages.properties",
        IntStream.range(0, 30_000)
            .mapToObj(i -> "label." + i + "=a\n")
            .collect(Collectors.joining()));
    new WorkTree(repository).commit();
    write("README.md", "A change that is no setting.");

    JsonNode report = audit(repository, "HEAD", 0);

    assertThat(report.at("/runs").asInt()).isZero();
    assertThat(Path.of(report.at("/markdown").asText())).isEmptyFile();
  }

  @Test
  void settingThatMovesOutsideIsNeitherQuotedNorJudged() throws IOException {
    write("../outside.env", "NOTE=MARK-outside\nWEB_CONCURRENCY=2\n");
    write(
        "compose.yaml",
        COMPOSE.replace("- WEB_CONCURRENCY=4", "- A=b") + "    env_file: ../outside.env\n");

    Cli.Said said =
        new Cli(folder)
            .keeping(
                "audit",
                repository.toString(),
                "--baseline",
                "HEAD",
                "--budget",
                "10",
                "-o",
                "json");

    assertThat(said.code()).isEqualTo(3);
    assertThat(said.out())
        .contains("../outside.env: only the new side leaves it out")
        .doesNotContain("MARK");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void auditedFolderThatBecomesALinkToTheOutsideIsRefused() throws IOException {
    new WorkTree(repository).write("../other/compose.yaml", COMPOSE).link("deploy", "../other");

    Cli.Said said = new Cli(folder).keeping("audit", repository + "/deploy", "--baseline", "HEAD");

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains("A link leads");
  }

  @Test
  void adviceOnABrokenBaselineNamesRealPaths() throws Exception {
    write("prod/kustomization.yaml", "resources: ['https://example.invalid/base']");
    new WorkTree(repository).commit();
    Files.delete(repository.resolve("prod/kustomization.yaml"));
    write("prod/compose.yaml", "services: {web: {image: shop/web, ports: ['80:80']}}");

    Cli.Said said =
        new Cli(folder)
            .keeping(
                "audit",
                repository + "/prod",
                "--baseline",
                "HEAD",
                "--budget",
                "10",
                "-o",
                "json");

    assertThat(said.out())
        .contains(
            "Importing HEAD fails.",
            "kubectl kustomize " + repository + "/prod | ./cascade import -");
  }

  @Test
  void keyWithoutAValueIsReportedInTheUsersFile() throws IOException {
    write(".cascade/values.yml", "topology.web.workers: 8\nload:\n");

    Cli.Said said = new Cli(folder).keeping("audit", repository.toString());

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err().replaceAll("\\s+", " "))
        .contains("values.yml:2:1: A key without a value")
        .doesNotContain("cascade-audit");
  }

  @Test
  void judgesAFileWithALatin1Comment() throws IOException {
    Files.writeString(
        repository.resolve("nginx.conf"),
        "# Größe\n" + NGINX.replace("timeout 20", "timeout 5"),
        StandardCharsets.ISO_8859_1);

    assertThat(audit(repository, "HEAD", 1).at("/findings/0/id").asText())
        .isEqualTo("shorter-timeout/nginx");
  }

  @Test
  void allFindingsListsTheKnownOnesWithoutAChange() {
    Cli.Said said =
        new Cli(folder)
            .keeping(
                "audit",
                repository.toString(),
                "--baseline",
                "HEAD",
                "--all-findings",
                "--only",
                "web",
                "-o",
                "json");

    assertThat(said.code()).isZero();
    assertThat(OutputOptions.parse(said.out()).at("/findings"))
        .isNotEmpty()
        .noneMatch(finding -> finding.hasNonNull("change"));
  }

  @Test
  void unknownRevisionIsInconclusive() {
    Cli.Said said =
        new Cli(folder)
            .keeping("audit", repository.toString(), "--baseline", "origin/none", "--budget", "10");

    assertThat(said.code()).isEqualTo(3);
    assertThat(said.out().replaceAll("\\s+", " "))
        .contains("no file, folder or git revision (origin/none)");
  }

  @Test
  void folderThatTheRevisionLacksIsInconclusive() throws IOException {
    write("new/compose.yaml", COMPOSE);

    Cli.Said said =
        new Cli(folder)
            .keeping(
                "audit",
                repository.resolve("new").toString(),
                "--baseline",
                "HEAD",
                "--budget",
                "10");

    assertThat(said.code()).isEqualTo(3);
    assertThat(said.out().replaceAll("\\s+", " ")).contains("Maybe this change adds or moves it?");
  }

  @Test
  void namesChangesOfReplacedObjectsAndOfTheLastOfManyUnusedFiles() throws IOException {
    String web =
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 3
          template: {spec: {containers: [{name: web, image: acme/web, ports: [{containerPort: 80}]}]}}
        """;
    for (String side : new String[] {"old", "new"}) {
      for (String name : new String[] {"a", "b", "c"}) {
        write("%s/%s.yaml".formatted(side, name), web);
      }
      for (int i = 10; i <= 70; i++) {
        write("%s/examples/%d.yaml".formatted(side, i), web.replace("web", "web" + i));
      }
    }
    write("new/a.yaml", web.replace("3", "1"));
    write("new/examples/70.yaml", web);

    JsonNode report = audit(repository.resolve("new"), repository.resolve("old").toString(), 0);

    assertThat(report.at("/comparison/notJudged"))
        .extracting(JsonNode::asText)
        .containsExactly(
            "Deployment web in a.yaml: a later object of the same name replaces it. Maybe audit that file alone?",
            "examples/70.yaml: not part of the imported deployment. Maybe choose another with --deployment?");
  }

  @Test
  void judgesAManifestThatItsRivalReplaces() throws IOException {
    String one =
        """
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: %s}
  spec: {template: {spec: {containers: [{name: a, image: acme/a, args: [gunicorn, -w4], ports: [{containerPort: 80}]}]}}}
  """;
    for (String name : new String[] {"old/a", "old/b", "new/b"}) {
      write(name + ".yaml", one.formatted("web") + one.formatted("api"));
    }
    write("new/a.yaml", one.formatted("web").replace("-w4", "-w2") + one.formatted("api"));

    JsonNode report = audit(repository.resolve("new"), repository.resolve("old").toString(), 1);

    assertThat(report.at("/findings/0/id").asText()).isEqualTo("fewer-slots/web");
  }
}
