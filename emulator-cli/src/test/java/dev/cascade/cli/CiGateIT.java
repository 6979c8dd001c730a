package dev.cascade.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the steps of action.yml and of the GitLab job in shallow clones of a local repository. */
class CiGateIT {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final String COMPOSE =
      """
      services:
        web:
          image: shop/web
          command: gunicorn --workers 4 --timeout 30 shop.wsgi
          ports: ["8000:8000"]
          environment: {REDIS_AUTH: MARK-value} # ##[warning]MARK-comment
      """;

  private final Map<String, String> environment = new TreeMap<>();
  private final Map<String, String> contexts = new TreeMap<>();
  private @TempDir Path folder;

  private record Ended(int code, String log) {}

  /** The branch halves the workers; main has since raised a timeout, which the branch lacks. */
  @BeforeEach
  void commit() throws Exception {
    Files.writeString(
        Files.createDirectory(folder.resolve("origin")).resolve("compose.yaml"), COMPOSE);
    inOrigin(
        """
        git init -q -b main; git config user.name test; git config user.email test@example.com
        edit() { sed "$1" compose.yaml >next; mv next compose.yaml; git commit -qam edit; }
        git add .; git commit -qm first; git tag first
        git checkout -qb harmless; edit '1s/$/ # all/'
        git checkout -qb broken first; edit 's/ports: /ports: [/'
        git checkout -qb harmful first; edit 's/workers 4/workers 2/'
        git checkout -qb merged first; git merge -q --no-ff -m merge harmful
        git checkout -q main; edit 's/timeout 30/timeout 90/'
        """);
  }

  @Test
  void actionKeepsOneCommentAndOffersSarif() throws Exception {
    try (CommentServer github = new CommentServer(false)) {
      Ended harmful = action(github, "merged", "harmful");
      assertThat(harmful.code()).as(harmful.log()).isEqualTo(1);
      assertThat(harmful.log()).doesNotContain(CommentServer.TOKEN);
      assertThat(github.ofGate())
          .singleElement()
          .asString()
          .contains("fewer-slots/web")
          .doesNotContain("shorter-timeout");
      assertThat(folder.resolve("summary.md")).content().contains("fewer-slots/web");
      assertThat(read(Path.of(contexts.get("steps.gate.outputs.sarif"))).findValuesAsText("uri"))
          .containsExactly("compose.yaml");
      Path reports = Path.of(contexts.get("steps.gate.outputs.reports"));
      assertThat(Path.of(read(reports.resolve("audit.json")).get("page").asText())).exists();
      assertThat(
              read(reports.resolve("audit.json")).at("/findings/0/remedies/0/patch/path").isNull())
          .isTrue();
      assertThat(harmful.log() + github.ofGate())
          .contains("compose.yaml:4, workers of web: 2 → 4")
          .doesNotContain("MARK");
      assertThat(bash(reports, "grep -rl MARK . ../summary.md")).isEqualTo(new Ended(1, ""));

      assertThat(action(github, "broken", "broken").code()).isEqualTo(2);
      assertThat(github.ofGate()).singleElement().asString().contains("could not judge");
      assertThat(contexts).doesNotContainKey("steps.gate.outputs.sarif");

      Ended harmless = action(github, "harmless", "harmless");
      assertThat(harmless.code()).as(harmless.log()).isZero();
      assertThat(github.ofGate()).singleElement().asString().contains("no objection");
    }
  }

  @Test
  void fetchesTheOldFilesOfAPartialCloneAndOfItsSubmodules() throws Exception {
    environment.putAll(
        Map.of(
            "CASCADE",
            "false",
            "CASCADE_BASELINE",
            "HEAD~1",
            "ROOT",
            ROOT.toString(),
            "GIT_ALLOW_PROTOCOL",
            "file"));

    inOrigin(
        """
        git config uploadpack.allowFilter true; git clone -q . ../base
        git submodule -q add "file://$(dirname "$PWD")/base" base
        git -C base checkout -q first; git commit -qam old
        git -C base checkout -q main; echo >>compose.yaml; git commit -qam new
        git clone -q --filter=blob:none --sparse "file://$PWD" ../sparse; cd ../sparse
        git submodule -q update --init --depth 1
        has_file() { GIT_ALLOW_PROTOCOL=none git cat-file -e HEAD~1:compose.yaml; }
        has_commit() { git -C base cat-file -e "$(git rev-parse HEAD~1:base)"; }
        if has_file || has_commit; then exit 1; fi
        "$ROOT"/integrations/gate || true
        has_file; has_commit
        """);
  }

  @Test
  void actionRejectsACheckoutWithoutThePullRequest() throws Exception {
    try (CommentServer github = new CommentServer(false)) {
      Ended ended = action(github, "main", "harmful");
      assertThat(ended.code()).as(ended.log()).isEqualTo(3);
      assertThat(ended.log()).contains("lacks the pull request's commits");

      Ended named =
          bash(
              folder.resolve("clone of main"),
              "CASCADE_BASELINE=origin/main \"$GITHUB_ACTION_PATH\"/integrations/gate");
      assertThat(named.log()).contains("lacks the pull request's commits");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"origin/main", "HEAD~1", "first"})
  void fetchesANamedBaselineAndTakesTheCommonAncestor(String baseline) throws Exception {
    Path echo = Files.writeString(folder.resolve("echo"), "#!/bin/sh\necho \"$@\" >&2; exit 2\n");
    assertThat(echo.toFile().setExecutable(true)).isTrue();
    environment.putAll(
        Map.of("CASCADE", echo.toString(), "CASCADE_BASELINE", baseline, "ROOT", ROOT.toString()));

    assertThat(bash(checkOut("harmful"), "\"$ROOT\"/integrations/gate").log())
        .contains("audit --baseline=" + inOrigin("git rev-parse first"));
  }

  @Tag("long")
  @Test
  void gitLabJobWritesItsReportsAndKeepsOneComment() throws Exception {
    JsonNode job = read(ROOT.resolve("integrations/gitlab-ci.yml")).get("cascade");
    job.get("variables")
        .properties()
        .forEach(one -> environment.put(one.getKey(), one.getValue().asText()));
    try (CommentServer gitlab = new CommentServer(true)) {
      environment.putAll(
          Map.of(
              "CI_API_V4_URL",
              gitlab.url(),
              "CI_MERGE_REQUEST_PROJECT_ID",
              "3",
              "CI_MERGE_REQUEST_IID",
              "7",
              "CI_MERGE_REQUEST_DIFF_BASE_SHA",
              inOrigin("git rev-parse first"),
              "CASCADE_TOKEN",
              "expired",
              "ROOT",
              ROOT.toString()));
      Path clone = checkOut("harmful");

      Ended ended = bash(clone, job.at("/script/0").asText().replace("/opt/cascade", "\"$ROOT\""));
      assertThat(ended.code()).as(ended.log()).isEqualTo(1);
      assertThat(ended.log()).contains("fewer-slots/web", "the comment was not posted");
      assertThat(clone.resolve(job.at("/artifacts/reports/junit").asText()))
          .content()
          .contains("<failure");
      JsonNode quality = read(clone.resolve(job.at("/artifacts/reports/codequality").asText()));
      assertThat(quality.at("/0/location"))
          .hasToString("{\"path\":\"compose.yaml\",\"lines\":{\"begin\":4}}");

      environment.put("CASCADE_TOKEN", CommentServer.TOKEN);
      comment("cascade", "");
      assertThat(gitlab.ofGate()).isEmpty();
      comment("cascade", "first");
      String split = "a".repeat(4094) + "→"; // jq 1.6 reads a line in pieces of 4,095 bytes
      comment("staging", split);
      comment("cascade", "/close \"$(id)\" é");
      assertThat(gitlab.ofGate())
          .map(String::strip)
          .containsExactly(
              "<!-- cascade-gate: cascade -->\n /close \"$(id)\" é",
              "<!-- cascade-gate: staging -->\n" + split);
    }
  }

  /**
   * Such a pipeline would hide a failed branch pipeline from "Pipelines must succeed" (issue 62).
   */
  @Test
  void gitLabJobStartsNoPipelineOfItsOwn() throws IOException {
    JsonNode template = read(ROOT.resolve("integrations/gitlab-ci.yml"));

    // gitlabhq/gitlabhq, lib/gitlab/ci/pipeline/chain/populate.rb
    assertThat(template.fieldNames()).toIterable().containsExactly("cascade");
    assertThat(template.at("/cascade/stage").asText()).isEqualTo(".post");
    assertThat(template.at("/cascade/needs")).hasToString("[]");
  }

  @Tag("long")
  @Test
  void gitLabJobJudgesABranchPipelineAndLeavesTheCheckoutClean() throws Exception {
    inOrigin(
        """
        mkdir 'my app'; git mv compose.yaml 'my app'; git commit -qm move
        git checkout -qb late; cd 'my app'
        sed 's/workers 4/workers 2/' compose.yaml >next; mv next compose.yaml; git commit -qam edit
        """);
    JsonNode job = read(ROOT.resolve("integrations/gitlab-ci.yml")).get("cascade");
    assertThat(job.at("/rules/2/if").asText()).isEqualTo("$CI_COMMIT_BRANCH");
    try (CommentServer gitlab = new CommentServer(true)) {
      environment.put("CI_API_V4_URL", gitlab.url());
      environment.put("CI_COMMIT_BRANCH", "late");
      environment.put("CI_DEFAULT_BRANCH", "main");
      environment.put("CI_OPEN_MERGE_REQUESTS", "a/shop!7,b/shop!9");
      environment.put("CASCADE_TOKEN", CommentServer.TOKEN);
      environment.put("ROOT", ROOT.toString());
      Path clone = checkOut("late");

      Ended ended =
          bash(
              clone,
              "CASCADE_TARGET=%s; %s"
                  .formatted(
                      job.at("/rules/2/variables/CASCADE_TARGET").asText(),
                      job.at("/script/0").asText().replace("/opt/cascade", "\"$ROOT\"")));

      assertThat(ended.code()).as(ended.log()).isEqualTo(1);
      assertThat(gitlab.ofGate()).singleElement().asString().contains("fewer-slots/web");
      assertThat(read(clone.resolve("cascade-reports/code-quality.json")).findValuesAsText("path"))
          .containsExactly("my app/compose.yaml");
      assertThat(bash(clone, "git status --porcelain")).isEqualTo(new Ended(0, ""));
    }
  }

  @Test
  void logHasNoCommandForTheRunner() throws Exception {
    Path audit =
        Files.writeString(
            folder.resolve("audit"),
            "#!/bin/sh\nprintf '→ a##[error]b ###[group]\\n  ::error::c\\r::error::d\\n' >&2; exit 2\n");
    assertThat(audit.toFile().setExecutable(true)).isTrue();
    environment.putAll(Map.of("CASCADE", audit.toString(), "ROOT", ROOT.toString()));

    Ended ended = bash(folder.resolve("origin"), "\"$ROOT\"/integrations/gate");

    assertThat(ended.code()).isEqualTo(2);
    assertThat(ended.log()).contains("→ a## [error]b ### [group]\n: :error::c ::error::d\n");
  }

  private void comment(String name, String text) throws Exception {
    Files.writeString(folder.resolve("text.md"), text);
    assertThat(bash(folder, "\"$ROOT\"/integrations/comment " + name + " text.md"))
        .isEqualTo(new Ended(0, ""));
  }

  /** Runs the action's scripts as a runner does, with the default inputs. */
  private Ended action(CommentServer github, String checkedOut, String head) throws Exception {
    Path event =
        Files.writeString(
            folder.resolve("event.json"),
            "{\"pull_request\": {\"number\": 7, \"base\": {\"sha\": \"%s\"}, \"head\": {\"sha\": \"%s\"}}}"
                .formatted(inOrigin("git rev-parse main"), inOrigin("git rev-parse " + head)));
    Path outputs = folder.resolve("outputs");
    environment.putAll(
        Map.of(
            "GITHUB_ACTION_PATH", ROOT.toString(),
            "GITHUB_API_URL", github.url(),
            "GITHUB_EVENT_PATH", event.toString(),
            "GITHUB_OUTPUT", outputs.toString(),
            "GITHUB_REPOSITORY", "a/shop",
            "GITHUB_STEP_SUMMARY", folder.resolve("summary.md").toString(),
            "RUNNER_TEMP", folder.toString()));
    contexts.clear();
    contexts.putAll(
        Map.of(
            "github.token",
            CommentServer.TOKEN,
            "github.action_repository",
            "",
            "github.action_ref",
            ""));
    JsonNode action = read(ROOT.resolve("action.yml"));
    action
        .get("inputs")
        .properties()
        .forEach(
            one -> contexts.put("inputs." + one.getKey(), evaluate(one.getValue().get("default"))));

    Path clone = checkOut(checkedOut);
    Ended last = new Ended(0, "");
    for (JsonNode step : action.at("/runs/steps")) {
      if (step.has("run") && last.code() == 0) {
        step.get("env")
            .properties()
            .forEach(one -> environment.put(one.getKey(), evaluate(one.getValue())));
        Files.writeString(outputs, "");
        last = bash(clone, step.get("run").asText());
        for (String line : Files.readAllLines(outputs)) {
          String[] output = line.split("=", 2);
          contexts.put(
              "steps.%s.outputs.%s".formatted(step.get("id").asText(), output[0]), output[1]);
        }
      }
    }
    return last;
  }

  private String evaluate(JsonNode value) {
    String text = value.asText();
    return text.startsWith("${{")
        ? Objects.requireNonNull(contexts.get(text.replaceAll("[${} ]", "")), text)
        : text;
  }

  private Path checkOut(String branch) throws Exception {
    inOrigin("git clone -q --depth 1 -b %1$s \"file://$PWD\" '../clone of %1$s'".formatted(branch));
    return folder.resolve("clone of " + branch);
  }

  private String inOrigin(String script) throws Exception {
    Ended ended = bash(folder.resolve("origin"), script);
    assertThat(ended.code()).as(ended.log()).isZero();
    return ended.log().strip();
  }

  private Ended bash(Path directory, String script) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-e", "-c", script).directory(directory.toFile());
    // The CI that runs this test must get no comment.
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.matches("(GITHUB|RUNNER|CI)_.*|(?i).*_proxy"));
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    String log = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Ended(process.waitFor(), log);
  }

  private static JsonNode read(Path file) throws IOException {
    return new YAMLMapper().readTree(file.toFile());
  }
}
