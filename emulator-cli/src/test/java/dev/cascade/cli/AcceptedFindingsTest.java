package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.option.OutputOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accepted findings in whole audits. */
class AcceptedFindingsTest {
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
              endpoints: [{path: /, calls: [{target: ads, timeout: 50ms, fallback: false}]}]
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

  private void accept(String text) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve(".cascade")).resolve("accepted.yaml"), text);
  }

  private static Map<String, String> idsByTitle(JsonNode audit) {
    return audit
        .path("findings")
        .valueStream()
        .collect(
            Collectors.toMap(one -> one.path("title").asText(), one -> one.path("id").asText()));
  }

  @Tag("long")
  @Test
  void idsSurviveAnotherServiceLoadSeedAndName() throws IOException {
    accept(
        "- {id: needed/adds, reason: a, until: 2027-03-31}\n- {id: drain, reason: b, until: 2027-03-31}");
    String changed =
        SYSTEM
            .replace("{name: shop}", "{name: store}")
            .replace("threads: 8", "threads: 9")
            .replace(
                "  topology:\n",
                "  topology:\n    - {name: blog, model: service, config: {threads: 50, queue: {capacity: 9}, endpoints: [{path: /blog}]}}\n")
            .replace(
                "load: [",
                "load: [{name: readers, executor: constant-arrival-rate, target: blog, path: /blog, rate: 5/s, timeout: 1s}, ");

    JsonNode before =
        OutputOptions.parse(audit(SYSTEM, "--today", "2027-01-01", "-o", "json").out());
    JsonNode after = OutputOptions.parse(audit(changed, "--seed", "7", "-o", "json").out());

    assertThat(idsByTitle(before)).containsValues("needed/web", "needed/ads");
    assertThat(idsByTitle(after))
        .containsAllEntriesOf(idsByTitle(before))
        .containsValue("needed/blog");
    assertThat(after.at("/findings/0/id")).isNotEqualTo(before.at("/findings/0/id"));
    assertThat(before.at("/unusedAcceptances/0/words").asText())
        .endsWith("accepted.yaml:1: needed/adds matches no finding. Maybe \"needed/ads\"?");
    assertThat(before.at("/unusedAcceptances/1/words").asText())
        .endsWith("accepted.yaml:2: drain matches no finding. Maybe remove it?");
  }

  @Tag("long")
  @Test
  void newFindingFailsTheGateOnlyOnceItsAcceptanceHasExpired() throws IOException {
    String old =
        new Cli(folder).file("old.yaml", SYSTEM.replace("fallback: false", "fallback: true"));
    accept(
        "- {id: needed/ads, reason: Ads pay the bills., until: 2027-03-31}\n- {id: drain, reason: b, until: 2028-01-01}");

    Cli.Said lastDay = audit(SYSTEM, "--baseline", old, "--today", "2027-03-31");
    Cli.Said dayAfter = audit(SYSTEM, "--baseline", old, "--today", "2027-04-01");

    assertThat(lastDay.code()).isZero();
    assertThat(lastDay.out())
        .containsIgnoringWhitespaces("Accepted until 2027-03-31: Ads pay the bills.")
        .doesNotContain("drain");
    assertThat(dayAfter.code()).isEqualTo(1);
    assertThat(dayAfter.out())
        .contains("id needed/ads")
        .containsIgnoringWhitespaces(
            ":1: needed/ads was accepted until 2027-03-31, and counts again");
  }

  @Tag("long")
  @Test
  void auditThatSkipsExperimentsDoesNotAdviseRemovingAnEntry() throws IOException {
    accept(
        "- {id: needed/web, reason: a, until: 2027-03-31}\n- {id: drain, reason: b, until: 2027-03-31}");

    Cli.Said said = audit(SYSTEM, "--today", "2027-01-01", "--budget", "20");

    assertThat(said.out())
        .contains("accepted   needed/web (until 2027-03-31)")
        .containsIgnoringWhitespaces("drain matches no finding, but this audit may have missed it");
  }

  @Test
  void badFileStopsTheAuditBeforeItsFirstRun() throws IOException {
    accept("- id: needed/ads\n  reason: # why it may stay\n  until: 2027-03-31\n");

    Cli.Said said = audit(SYSTEM);

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains("accepted.yaml:2:3").doesNotContain("runs]");
  }
}
