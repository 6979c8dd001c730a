package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Models;
import dev.cascade.metrics.Selector;
import dev.cascade.property.Result;
import dev.cascade.property.language.Literals;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users' paths and names mean the same in generated expressions and scenarios (issue 46). */
class OddTextTest {
  /** What has a meaning in YAML, references, CEL, selectors, formats or replacements. */
  private static final List<String> PIECES =
      List.of(
          "$(x)", "$$(x)", "$1", "\"", "'", "\\", "\\\\", "\\n", "\n", "\r", "\t", "\u001b",
          "\u0085", "\u2028", " #", "a: b", "a:b", ",", "}", "]", "95%", "%s", ".", "`", "ü", "😀");

  private static final String SHOP =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop}
      spec:
        duration: 20s
        topology:
          - name: web
            model: service
            config: {threads: 4, queue: {capacity: 10}, endpoints: [%s]}
        load:
          - {name: users, executor: constant-arrival-rate, target: web, rate: %d/s, timeout: 1s, paths: [%1$s]}
      """;

  @TempDir private Path folder;

  /** A path with some of the pieces, in an order that the seed decides. */
  private static String path(long seed, int pieces) {
    List<String> shuffled = new ArrayList<>(PIECES);
    Collections.shuffle(shuffled, new Random(seed));
    return "/" + seed + "-" + String.join("", shuffled.subList(0, pieces));
  }

  /** The reader refuses control characters in names, though not in paths. */
  private static String name(String path) {
    return path.replaceAll("[\\p{Cc}\\p{Zl}]", "");
  }

  private static String written(String text) {
    return YamlWriter.inFlow(Substitution.escaped(text));
  }

  private static String shop(List<String> paths) {
    return SHOP.formatted(
        paths.stream()
            .map(path -> "{path: " + written(path) + "}")
            .collect(Collectors.joining(",")),
        3 * paths.size());
  }

  private static Emulation emulation(String text) {
    return Emulation.of(
        new ScenarioReader(Models.catalog()).read(new ScenarioSource("shop", text), Overrides.NONE),
        List.of(),
        1);
  }

  @Test
  void literalsAndThresholdsSelectTheirPath() {
    List<String> paths = IntStream.range(0, 20).mapToObj(seed -> path(seed, 4)).toList();
    StringBuilder properties = new StringBuilder("  properties:\n");
    StringBuilder thresholds = new StringBuilder("  thresholds:\n");
    for (String path : paths) {
      String selector = "http_client_requests_total{path=" + Selector.quoted(path) + "}";
      properties.append(
          "    - {name: %s, sometimes: %s}\n"
              .formatted(
                  written(name(path)),
                  YamlWriter.inFlow("sum(total(" + Literals.of(selector) + ")) > 0")));
      // A tag of k6 has no way to write a double quote.
      String key =
          path.contains("\"")
              ? selector.replace("\\", "\\\\")
              : "http_client_requests_total{path:\"" + path + "\"}";
      if (name(key).equals(key)) {
        thresholds.append("    %s: [count>0]\n".formatted(YamlWriter.inFlow(key)));
      }
    }

    try (Emulation emulation = emulation(shop(paths) + properties + thresholds)) {
      RunResult result = emulation.run();

      assertThat(result.findings().properties())
          .hasSizeGreaterThan(paths.size() + 5)
          .allMatch(property -> property.result().result() == Result.HOLDS);
      assertThat(emulation(result.scenario().merged()).scenario().hash())
          .isEqualTo(result.scenario().hash());
    }
  }

  @Test
  void scenariosAndCommentsReadBackAsTheyWereWritten() {
    for (int seed = 0; seed < 300; seed++) {
      String text = path(seed, 1 + seed % 5).substring(seed % 2 == 0 ? 0 : ("/-" + seed).length());
      String written = ScenarioDocument.parse("in", "key: " + YamlWriter.inFlow(text)).text();

      assertThat(
              ScenarioDocument.parse("out", YamlWriter.comment(text) + written).root().text("key"))
          .isEqualTo(text);
    }
  }

  @Test
  void counterTakesASelectorWithAnApostrophe() {
    try (Emulation emulation = emulation(shop(List.of("/it's")))) {
      emulation.run();

      assertThat(emulation.counter("http_client_requests_total{path=\"/it's\",outcome='success'}"))
          .isPositive();
    }
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void scenarioOfAFindingRepeatsIt(long seed) {
    Audit audit = Audit.of(emulation(shop(List.of(path(seed, PIECES.size()))))).budget(30);
    AuditReport report = audit.remedies(0).run(Runner.inCallingThread());

    assertThat(report.findings()).as("%s", report).isNotEmpty();
    for (Finding finding : report.findings()) {
      try (Emulation repeated = emulation(finding.scenarioText())) {
        RunResult result = repeated.run();

        assertThat(result.findings().properties())
            .singleElement()
            .matches(property -> property.result().result() == Result.VIOLATED);
        assertThat(result.verdict()).isEqualTo(Verdict.PASS);
      }
    }
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void oddNamesSurviveTheCommandsThatDeriveScenarios(long seed) {
    String odd = path(seed, PIECES.size());
    Cli cli = new Cli(folder);
    String file =
        cli.file(
            "shop.yaml",
            shop(List.of(odd))
                + """
                  method:
                    - {name: %1$s, at: 5s, action: crash, target: web, duration: 8s}
                    - {name: %2$s, at: 1s, action: delay, target: web, latency: 1ms, duration: 1s}
                  properties: [{name: %1$s, always: success() > 95%%}]
                """
                    .formatted(written(name(odd)), written(name(odd) + "2")));
    String small = folder.resolve("small.yaml").toString();

    Cli.Said run = cli.keeping("run", file, "--causes", "--no-report", "-o", "json");
    Cli.Said shrink = cli.keeping("shrink", "shop", small, "--shrink-runs", "8");
    Cli.Said shrunk = cli.keeping("run", small, "--no-causes", "--no-report");

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DEVIATED.code);
    assertThat(OutputOptions.parse(run.out()).at("/answer/episodes/0/proved").asBoolean()).isTrue();
    assertThat(shrink.code()).as(shrink.err()).isZero();
    assertThat(shrunk.code()).as(shrunk.err()).isEqualTo(ExitCode.DEVIATED.code);
    assertThat(shrunk.out()).contains("violated");
  }
}
