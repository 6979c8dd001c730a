package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.option.OutputOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command audit: its JSON, its files and its exit codes. */
@Tag("incident")
class AuditTest {
  private static final String SYSTEM =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop}
      spec:
        duration: 1m
        topology:
          - name: web
            model: service
            config:
              threads: 50
              queue: {capacity: 50}
              endpoints: [{name: home, path: /, calls: [{target: ads, timeout: 50ms, fallback: true}]}]
          - {name: ads, model: service, config: {threads: 8, queue: {capacity: 50}, endpoints: [{path: /}]}}
        load: [{name: users, executor: constant-arrival-rate, target: web, path: /, rate: 3/s, timeout: 1s}]
      """;

  @TempDir Path folder = Path.of("");

  private Cli.Said audit(String text, String... more) {
    Cli cli = new Cli(folder);
    return cli.keeping(
        Stream.concat(
                Stream.of("audit", cli.file("shop.yaml", text), "--remedies", "0"), Stream.of(more))
            .toArray(String[]::new));
  }

  @Tag("long")
  @Test
  void earlierAuditServesAsABaselineThatOnlyANewFindingFails() {
    Cli.Said first = audit(SYSTEM, "-o", "json");
    JsonNode finding = OutputOptions.parse(first.out()).at("/findings/0");
    String earlier = new Cli(folder).file("earlier.json", first.out());

    assertThat(first.code()).isZero();
    assertThat(first.err()).contains("suspect (direct): web");
    assertThat(
            List.of(
                finding.at("/kind").asText(),
                finding.at("/faults/0/action").asText(),
                finding.at("/faults/0/target").asText()))
        .containsExactly("direct", "crash", "web");
    assertThat(finding.at("/remedies").isArray()).isTrue();
    assertThat(
            new Cli(folder)
                .keeping("run", finding.at("/scenario").asText(), "--no-report", "--no-causes")
                .code())
        .isZero();
    assertThat(audit(SYSTEM.replace("threads: 8", "threads: 16"), "--baseline", earlier).code())
        .isZero();

    Cli.Said worse =
        audit(SYSTEM.replace("fallback: true", "fallback: false"), "--baseline", earlier);

    assertThat(worse.code()).isEqualTo(1);
    assertThat(worse.out()).contains("ads is a single point of failure (direct, new)");
    assertThat(worse.out().lines().filter(line -> !line.contains(folder.toString())))
        .allMatch(line -> line.length() <= 80);
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "invalid", "other"})
  void baselineThatCannotBeComparedIsInconclusive(String kind) {
    String text =
        kind.equals("other")
            ? SYSTEM
                .replace("name: users", "name: robots")
                .replace("path: /", "path: /x")
                .replace("target: ads,", "target: ads, path: /x,")
            : "spec: [";
    String old =
        kind.equals("missing")
            ? folder.resolve("none.yaml").toString()
            : new Cli(folder).file("old.yaml", text);

    Cli.Said said = audit(SYSTEM, "--baseline", old, "--budget", "10");

    assertThat(said.code()).isEqualTo(3);
    assertThat(said.out()).contains("The baseline cannot be compared");
  }

  @Test
  void cacheServesTheNextAuditAndDropsWhatThatDoesNotUse() throws IOException {
    Path cache = folder.resolve("cache/runs");
    Cli.Said first = audit(SYSTEM, "--only", "ads", "--cache", cache.toString(), "-o", "json");
    Cli.Said again = audit(SYSTEM, "--only", "ads", "--cache", cache.toString(), "-o", "json");
    JsonNode json = OutputOptions.parse(first.out());
    int runs = json.at("/runs").asInt();

    assertThat(first.err()).contains("single faults need about").doesNotContain("from the cache");
    assertThat(again.err()).contains("Took " + runs + " runs from the cache.");
    assertThat(OutputOptions.parse(again.out()).at("/experiments"))
        .isEqualTo(json.at("/experiments"));
    assertThat(json.at("/experiments").findValuesAsText("target")).containsOnly("ads");

    String same = new Cli(folder).file("same.yaml", SYSTEM);
    audit(SYSTEM, "--baseline", same, "--cache", cache.toString());

    assertThat(Files.readAllLines(cache)).as("after an audit without runs").hasSize(1 + runs);

    Cli.Said other =
        audit(
            SYSTEM.replace("3/s", "4/s"),
            "--only",
            "ads",
            "--cache",
            cache.toString(),
            "-o",
            "json");

    assertThat(other.err()).doesNotContain("from the cache");
    assertThat(Files.readAllLines(cache))
        .hasSize(1 + OutputOptions.parse(other.out()).at("/runs").asInt());
  }

  @Tag("long")
  @Test
  void aChangeIsNotJudgedByTheFaultsOfOnlySomeParts() {
    String old = new Cli(folder).file("old.yaml", SYSTEM);

    Cli.Said said =
        audit(SYSTEM.replace("threads: 50", "threads: 40"), "--baseline", old, "--only", "ads");

    assertThat(said.out()).contains("Not judged").doesNotContain("Changed, and not worse");
  }

  @Test
  void cacheOverwritesNoOtherFile() throws IOException {
    String notes = new Cli(folder).file("notes.txt", "mine");

    Cli.Said said = audit(SYSTEM, "--cache", notes);

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains("is no cache");
    assertThat(Files.readString(Path.of(notes))).isEqualTo("mine");
  }

  @Test
  void anAuditWhoseTimeEndsBeforeAnyFindingIsInconclusive() {
    Cli.Said said = audit(SYSTEM, "--for", "1ms");

    assertThat(said.code()).isEqualTo(3);
    assertThat(said.out()).contains("the time ran out");
  }

  @Tag("long")
  @Test
  void headroomSaysThatItRestsOnGuesses() {
    String guessed =
        SYSTEM
            .replace("threads: 50", "threads: $(guessed-threads)")
            .replace("  topology:", "  configuration: {guessed-threads: 50}\n  topology:");

    JsonNode json = OutputOptions.parse(audit(guessed, "-o", "json").out());

    assertThat(json.at("/headroom/0/words").asText()).contains("with assumed threads");
  }

  @Test
  void rejectsAScenarioWithoutALoad() {
    Cli.Said said = audit(SYSTEM.substring(0, SYSTEM.indexOf("  load:")));

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains("Maybe add a load?");
  }
}
