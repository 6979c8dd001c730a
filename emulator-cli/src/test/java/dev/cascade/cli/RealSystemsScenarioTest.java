package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cascade.cli.option.OutputOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Uncorrected imports of the systems of docs/evidence/real-systems.md, under faults that were
 * measured.
 */
@Tag("incident")
class RealSystemsScenarioTest {
  private static final Path SYSTEMS = Path.of("../emulator-models/src/test/real-systems");
  private static final int OUTAGE_PERCENT = 10;
  private static final int START_SECONDS = 15;
  private static final int PATIENCE_SECONDS = 10;

  @TempDir static Path folder = Path.of("");

  @BeforeAll
  static void importSystems() {
    for (String system : List.of("shop", "parcels")) {
      Cli.Said said =
          new Cli(folder)
              .call(
                  "import",
                  SYSTEMS.resolve(system + "/app").toString(),
                  SYSTEMS.resolve(system + "/traces.jsonl.gz").toString(),
                  "--out",
                  folder.resolve(system).toString());
      assertThat(said.code()).as(said.err()).isZero();
    }
  }

  /** The times are the users' own, in milliseconds, in the busiest period of the saved metrics. */
  @Tag("long")
  @ParameterizedTest
  @CsvSource({"shop, 29, 183", "parcels, 26, 169"})
  void savedMetricsPredictWhatUsersSawAtThePeak(String system, double p50, double p99)
      throws IOException {
    Cli cli = new Cli(folder);
    Path out = folder.resolve(system + "-metrics");
    Cli.Said imported =
        cli.call(
            "import",
            SYSTEMS.resolve(system + "/app").toString(),
            SYSTEMS.resolve(system + "/metrics.json.gz").toString(),
            "--out",
            out.toString());
    assertThat(imported.code()).as(imported.err()).isZero();
    String values =
        """
     measurements:
       p50: quantile(0.5, 'http_client_request_duration_seconds')
       p99: quantile(0.99, 'http_client_request_duration_seconds')
     """;

    Cli.Said run =
        cli.keeping(
            "run",
            out.resolve("scenario.yaml").toString(),
            "--values",
            cli.file("percentiles.yaml", values),
            "--no-report",
            "--no-metric-files",
            "-o",
            "json");

    JsonNode predicted = OutputOptions.parse(run.out()).get("measurements");
    assertThat(1000 * predicted.get("p50").asDouble()).isCloseTo(p50, withinPercentage(25));
    assertThat(1000 * predicted.get("p99").asDouble()).isCloseTo(p99, withinPercentage(25));
  }

  @Tag("long")
  @Test
  void metricsGiveTracedOperationsTheLoadOfThePeak() throws IOException {
    Path out = folder.resolve("both");

    Cli.Said said =
        new Cli(folder)
            .call(
                "import",
                SYSTEMS.resolve("shop/app").toString(),
                SYSTEMS.resolve("shop/traces.jsonl.gz").toString(),
                SYSTEMS.resolve("shop/metrics.json.gz").toString(),
                "--out",
                out.toString());

    assertThat(said.out()).as(said.err()).contains("held-out traces", "  peak ");
    // The rig sent 3,335 requests in those 40 s.
    assertThat(
            new YAMLMapper()
                    .readTree(out.resolve("scenario.yaml").toFile())
                    .at("/spec/load")
                    .findValuesAsText("rate")
                    .stream()
                    .mapToDouble(rate -> Double.parseDouble(rate.replace("/s", "")))
                    .sum())
        .isCloseTo(3335 / 40.0, withinPercentage(5));
  }

  /** The last two columns are the known errors: paths with a missed and with an invented outage. */
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop    | nginx-down-0-10       | crash | nginx             | |
          shop    | postgres-pause-0-45   | pause | postgres          | |
          shop    | recs-pause-0-45       | pause | recs              | | /products/id
          shop    | recs-slow-300-45      | slow  | recs              | | /products/id
          shop    | redis-down-0-45       | crash | redis/server      | |
          parcels | postgres-down-0-45    | crash | postgres/database | |
          parcels | tracking-down-0-45    | crash | tracking/server   | | /shipments/id
          parcels | tracking-pause-0-45   | pause | tracking          | /quotes/id |
          parcels | rates-pause-0-45      | pause | rates             | |
          parcels | redis-pause-0-45      | pause | redis             | |
          parcels | bookings-slow-1500-45 | slow  | bookings          | |
          """)
  void outagesAreTheMeasuredOnesExceptForKnownErrors(
      String system,
      String experiment,
      String action,
      String target,
      String missed,
      String invented)
      throws IOException {
    Map<String, Double> real = measured(system, experiment);
    Map<String, Double> emulated = emulated(system, experiment, action, target);

    assertThat(emulated.keySet()).hasSize(6).isEqualTo(real.keySet());
    assertThat(List.of(outagesOnlyIn(real, emulated), outagesOnlyIn(emulated, real)))
        .as("missed and invented; failed percent: real %s, emulated %s", real, emulated)
        .containsExactly(missed == null ? "" : missed, invented == null ? "" : invented);
  }

  private static String outagesOnlyIn(Map<String, Double> one, Map<String, Double> other) {
    List<String> paths = new ArrayList<>(one.keySet());
    paths.removeIf(path -> one.get(path) < OUTAGE_PERCENT || other.get(path) >= OUTAGE_PERCENT);
    return String.join(" ", paths);
  }

  /** Returns the percentage of each path's requests that really failed during the fault. */
  private static Map<String, Double> measured(String system, String experiment) throws IOException {
    List<String> lines = Files.readAllLines(SYSTEMS.resolve(system + "/figures.csv"));
    int column = List.of(lines.get(0).split(",")).indexOf("real_failed_percent");
    Map<String, Double> percent = new TreeMap<>();
    for (String line : lines) {
      String[] cells = line.split(",");
      if (cells[0].equals(experiment)) {
        percent.put(cells[1].replace(":", ""), Double.valueOf(cells[column]));
      }
    }
    return percent;
  }

  /** Returns each path's failed requests, in percent of those expected during the fault. */
  private static Map<String, Double> emulated(
      String system, String experiment, String action, String target) throws IOException {
    String[] name = experiment.split("-");
    int seconds = Integer.parseInt(name[3]);
    Path scenario = folder.resolve(system + "/scenario.yaml");
    JsonNode loads = new YAMLMapper().readTree(scenario.toFile()).at("/spec/load");
    StringBuilder values =
        new StringBuilder(
            """
            duration: %ds
            method: [{name: fault, at: %ds, duration: %ds, action: %s, target: %s%s}]
            measurements:
            """
                .formatted(
                    START_SECONDS + seconds + PATIENCE_SECONDS,
                    START_SECONDS,
                    seconds,
                    action,
                    target,
                    action.equals("slow") ? ", extra: " + name[2] + "ms" : ""));
    for (int i = 0; i < loads.size(); i++) {
      values.append(
          "  failed_%d: orElse(sum(total('http_client_requests_failed{load=\"%s\"}')), 0)\n"
              .formatted(i, loads.get(i).get("name").asText()));
    }

    Cli cli = new Cli(folder);
    Cli.Said said =
        cli.keeping(
            "run",
            scenario.toString(),
            "--values",
            cli.file(system + "-" + experiment + ".yaml", values.toString()),
            "--no-causes",
            "--no-why",
            "--no-report",
            "--no-metric-files",
            "-o",
            "json");
    assertThat(said.code()).as(said.err()).isBetween(0, 1);

    JsonNode failed = OutputOptions.parse(said.out()).get("measurements");
    Map<String, Double> percent = new TreeMap<>();
    for (int i = 0; i < loads.size(); i++) {
      double perSecond = Double.parseDouble(loads.get(i).get("rate").asText().replace("/s", ""));
      percent.put(
          loads.get(i).get("path").asText(),
          Math.rint(100 * failed.get("failed_" + i).asDouble() / (perSecond * seconds)));
    }
    return percent;
  }
}
