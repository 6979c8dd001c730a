package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.option.OutputOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An audit imports a folder, and the same folder of a git revision. */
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
    git("init", "-q");
    git("add", ".");
    git(
        "-c",
        "user.name=A",
        "-c",
        "user.email=a@example.com",
        "-c",
        "commit.gpgsign=false",
        "commit",
        "-qm",
        "Add the shop");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(repository.resolve(name).resolve("..").normalize());
    Files.writeString(repository.resolve(name), text);
  }

  private void git(String... words) throws Exception {
    ProcessBuilder git =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(words)).toList());
    git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    assertThat(git.directory(repository.toFile()).start().waitFor()).isZero();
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
    git("apply", Path.of(report.at("/folder").asText()).resolve("remedy-1.patch").toString());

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
            "nginx.conf: import takes nothing from the changed lines.");
  }

  @Test
  void committedValuesHoldForBothSides() throws IOException {
    write("compose.yaml", COMPOSE.replace("CONCURRENCY=4", "CONCURRENCY=2"));
    write(".cascade/values.yaml", "topology.web.workers: 8\n");

    assertThat(audit(repository, "HEAD", 0).at("/comparison/changes")).isEmpty();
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
}
