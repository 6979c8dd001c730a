package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Draft;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A values file keeps the meaning that it had in its release (issue 82). */
@Tag("incident")
class FormerValuesTest {
  private static final String SHOP =
      """
      services:
        web:
          image: shop/web
          ports: [80]
          environment: {SESSION_REDIS_URL: 'redis://sessions', EUREKA_URL: 'http://eureka:8761/eureka', %s}
        eureka: {image: shop/eureka, ports: ['8761:8761']}
        sessions: {image: redis}
        cache: {image: redis}
        db: {image: postgres}
      """;
  private static final String STORES = "CACHE_URL: 'redis://cache', DB_URL: 'postgres://db/a'";
  private static final String POD =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{name: web, image: shop/web, ports: [{containerPort: 80}], env: [%s]}]}}}
      """;
  private static final String NEAR = "{name: STOCK_URL, value: 'http://stock:80'}";
  private static final String FAR = "{name: PAY_URL, value: 'https://pay.example.com/v1'}";
  private static final String HEAD =
      "# again keeps them. A line is a path and a value; list items go by their names.";

  @TempDir private Path folder;
  private List<Draft.Note> warnings = List.of();

  /** Imports with some values, and returns the settings without references. A tilde ends a line. */
  private Map<String, Tree.Scalar> settings(String source, String values) throws IOException {
    Path out = Files.createDirectories(folder.resolve("out"));
    Files.writeString(out.resolve("values.yaml"), values.replace("HEAD", HEAD).replace('~', '\n'));
    ScenarioReader reader = new ScenarioReader(Models.catalog());
    ScenarioText text =
        new Importer(out, reader, stage -> {})
            .plan(
                List.of(Files.writeString(folder.resolve("all.yaml"), source)),
                InputStream.nullInputStream())
            .text();
    warnings = text.warnings();
    ScenarioFile file =
        reader.read(Files.writeString(out.resolve("scenario.yaml"), text.with(List.of())));
    Tree.Mapping root =
        ScenarioDocument.parse("", file.patched(ValuesFile.in(out).patch).text()).root();
    Substitution shared =
        new Substitution(
            (Tree.Mapping) Objects.requireNonNull(root.at("spec.configuration")), new Problems());
    return ValueEffects.written(new ScenarioDocument((Tree.Mapping) shared.in(root)));
  }

  private static String sessionsFallback(Map<String, Tree.Scalar> settings) {
    return ValueEffects.text(
        settings, "topology.web.config.endpoints.request.calls.sessions.fallback");
  }

  private static List<String> slowServers(Map<String, Tree.Scalar> settings) {
    return settings.keySet().stream()
        .filter(
            path -> path.startsWith("topology") && ValueEffects.text(settings, path).equals("77ms"))
        .map(path -> path.split("[.-]", -1)[1])
        .sorted()
        .toList();
  }

  /** In 0.4 the sessions were among the optional calls; since 0.5 they are needed. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "HEAD~#                          | true  | as in release 0.4",
        "~# cascade-import: 0.4          | true  | ''",
        "load.eureka-users.rate: 1/s     | true  | as in release 0.4",
        "HEAD~# To add or remove         | false | ''",
        "HEAD~#~# cascade-import: 0.5    | false | ''",
        "~                               | false | If the file is that old"
      })
  void guessHasTheCallsOfItsRelease(String start, String fallback, String warning)
      throws IOException {
    assertThat(
            sessionsFallback(
                settings(
                    SHOP.formatted(STORES),
                    start + "~configuration.guessed-fallback-of-optional: true")))
        .isEqualTo(fallback);
    assertThat(warnings)
        .hasSize(warning.isEmpty() ? 0 : 1)
        .allMatch(note -> note.text().contains(warning));
  }

  @Test
  void guessOf04GainsNoCall() throws IOException {
    var settings = settings(SHOP.formatted(STORES), "HEAD~#~configuration.guessed-fallback: true");

    assertThat(sessionsFallback(settings)).isEqualTo("false");
    assertThat(
            ValueEffects.text(settings, "topology.web.config.endpoints.request.calls.db.fallback"))
        .isEqualTo("true");
  }

  @Test
  void guessThatOnly04HadComesBack() throws IOException {
    String source = SHOP.formatted("A: b").replace("  cache: {image: redis}\n", "");

    assertThat(
            sessionsFallback(
                settings(source, "configuration: {guessed-fallback-of-optional: true}")))
        .isEqualTo("true");
  }

  @ParameterizedTest
  @CsvSource({"HEAD~#, pay stock", "HEAD~#~configuration.guessed-hold-2: 1ms, stock", "~, stock"})
  void holdOf04IsThatOfAllOutsideServers(String start, String slow) throws IOException {
    assertThat(
            slowServers(
                settings(
                    POD.formatted(NEAR + ", " + FAR), start + "~configuration.guessed-hold: 77ms")))
        .containsExactly(slow.split(" ", -1));
  }

  @Test
  void guessKeepsItsSettingsWhenANewOneWouldTakeItsName() throws IOException {
    for (String variables : List.of(FAR, NEAR + ", " + FAR, NEAR + ", " + FAR)) {
      assertThat(
              slowServers(settings(POD.formatted(variables), "configuration.guessed-hold: 77ms")))
          .containsExactly("pay");
    }
  }

  @Test
  void valueBringsItsCallBack() throws IOException {
    String call = "topology.web.config.endpoints.request.calls.eureka";

    assertThat(settings(SHOP.formatted(STORES), "{}")).doesNotContainKey(call + ".target");
    assertThat(settings(SHOP.formatted(STORES), call + ".timeout: 2s"))
        .containsKey(call + ".target");
  }

  @Test
  void valueBringsTheUsersOfAConsoleBack() throws IOException {
    String source =
        POD.formatted("")
            + """
        ---
        {apiVersion: v1, kind: Pod, metadata: {name: admin, labels: {app: admin}}, spec: {containers: [{name: a, image: adminer}]}}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: admin}, spec: {type: NodePort, selector: {app: admin}, ports: [{port: 80}]}}
        """;

    assertThat(settings(source, "{}")).doesNotContainKey("load.admin-users.target");
    assertThat(settings(source, "load.admin-users.rate: 1/s"))
        .containsKey("load.admin-users.target");
  }
}
