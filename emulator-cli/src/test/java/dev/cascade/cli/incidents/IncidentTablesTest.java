package dev.cascade.cli.incidents;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cascade.cli.CommandLineForTests;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.run.folder.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** The tables of {@code docs/incidents} show what {@code .ci/long incidents} has measured. */
class IncidentTablesTest {
  private static final Path PAGES = Path.of("../docs/incidents");
  private static final Path TABLES = Path.of("src/test/resources/incidents/tables.yaml");
  private static final Path MEASURED = TABLES.resolveSibling("measured.yaml");
  private static final String RENEW = "Renew it with .ci/long incidents";
  private static final ObjectMapper MAPPER =
      YAMLMapper.builder().enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS).build();

  private final Map<String, List<Table>> incidents;
  private final List<Table> tables;

  /** Values by run and measure. */
  private final Map<String, Map<String, Double>> measured = new TreeMap<>();

  IncidentTablesTest() throws IOException {
    Object withAliasesResolved = new Yaml().load(Files.readString(TABLES));
    incidents = MAPPER.convertValue(withAliasesResolved, new TypeReference<>() {});
    tables = incidents.values().stream().flatMap(List::stream).toList();
    measured.putAll(new Yaml().load(Files.readString(MEASURED)));
  }

  @Test
  void pagesShowTheMeasurements() throws IOException {
    for (Table table : tables) {
      String page = Files.readString(PAGES.resolve(table.page()));
      assertThat(page).as(RENEW).isEqualTo(table.writtenInto(page, this::recorded));
    }
  }

  @Test
  void measurementsSupportTheVerdicts() {
    assertThat(tables).flatMap(table -> table.contradictions(this::recorded)).isEmpty();
  }

  @Test
  void oneSeedCanContradictAVerdict() {
    List<String> conditions = List.of("all n < base.n * 0.5", "most n = 1", "some n > 5");
    Table.Row row = new Table.Row("fix", "{n}, {n > 5}", conditions);
    Measure n = new Measure(Measure.Kind.LAST, "", null, null, null);
    Table table = new Table("t", "", "s", List.of(1L, 2L, 3L), Map.of("n", n), "", List.of(row));

    assertThat(
            table.contradictions(
                (run, name) -> !run.contains("fix") ? 10 : run.endsWith("3") ? 6 : 1))
        .containsExactly("t needs all n < base.n * 0.5: | 1 to 6, 1 of 3 |\n");
  }

  @Test
  @Tag("incident")
  void variantsLoad() {
    assertThat(runs(tables).keySet().stream().map(run -> run.split(" --seed ", 2)[0]).distinct())
        .isNotEmpty()
        .allSatisfy(variant -> assertThat(call("plan " + variant)).isNotEmpty());
  }

  @Test
  @Tag("incident")
  void aCheapRunMeasuresAsRecorded(@TempDir Path folder) {
    String run = "torn-classifier --seed 1";

    assertThat(measure(run, requireNonNull(runs(tables).get(run)), folder))
        .as(RENEW)
        .isEqualTo(measured.get(run));
  }

  @Test
  @EnabledIfSystemProperty(named = "cascade.incidents", matches = ".+")
  void generate() throws IOException {
    String named = System.getProperty("cascade.incidents");
    List<String> names =
        named.equals("all") ? List.copyOf(incidents.keySet()) : List.of(named.split(" ", -1));
    assertThat(names).as("names of incidents").isSubsetOf(incidents.keySet());
    List<Table> chosen =
        names.stream().flatMap(name -> requireNonNull(incidents.get(name)).stream()).toList();
    Path folder = Path.of(System.getProperty("cascade.incidentRuns"));

    runs(chosen).forEach((run, measures) -> measured.put(run, measure(run, measures, folder)));
    measured.keySet().retainAll(runs(tables).keySet());
    DumperOptions lineForEachRun = new DumperOptions();
    lineForEachRun.setSplitLines(false);
    lineForEachRun.setMaxSimpleKeyLength(1024);
    Files.writeString(
        MEASURED, "# Written by .ci/long incidents.\n" + new Yaml(lineForEachRun).dump(measured));
    for (Table table : chosen) {
      Path page = PAGES.resolve(table.page());
      Files.writeString(page, table.writtenInto(Files.readString(page), this::recorded));
    }

    List<String> contradictions =
        chosen.stream().flatMap(table -> table.contradictions(this::recorded).stream()).toList();
    contradictions.forEach(System.out::print);
    System.out.printf(
        "%d contradictions of a verdict in %d tables (aim: none)%n",
        contradictions.size(), chosen.size());
  }

  private double recorded(String run, String measure) {
    return requireNonNull(
        measured.getOrDefault(run, Map.of()).get(measure),
        () -> "%s lacks %s of %s. %s".formatted(MEASURED, measure, run, RENEW));
  }

  /** Returns the runs that tables read, each once, with the measures that they read. */
  private static Map<String, Map<String, Measure>> runs(List<Table> tables) {
    Map<String, Map<String, Measure>> runs = new TreeMap<>();
    for (Table table : tables) {
      Table.Values noting =
          (run, name) -> {
            runs.computeIfAbsent(run, key -> new TreeMap<>()).put(name, table.measure(name));
            return 0;
          };
      table.markdown(noting);
      table.contradictions(noting);
    }
    return runs;
  }

  /** Makes a run unless the folder has it whole, and reads the measures from it. */
  private static Map<String, Double> measure(
      String run, Map<String, Measure> measures, Path folder) {
    Path out = folder.resolve(run.replaceAll("[^\\w.=]+", "-"));
    Path latest = out.resolve(run.split(" ", 2)[0]).resolve("latest");
    if (!isWhole(latest)) {
      call("run " + run + " --no-causes --no-why --no-report --no-metric-files -q", "--out=" + out);
      assertThat(isWhole(latest)).as("./cascade run %s reaches its end", run).isTrue();
    }
    RunFolder saved = RunFolder.at(latest);
    SeriesFile.Content series = saved.series();
    Map<String, Double> values = new TreeMap<>();
    measures.forEach((name, measure) -> values.put(name, measure.in(saved, series)));
    return values;
  }

  private static boolean isWhole(Path run) {
    return Files.exists(run) && RunFolder.at(run).results().ending().isWhole();
  }

  /** Calls a command as if from the repository's root. */
  private static String call(String command, String... more) {
    String[] words = command.replace(" config/", " ../config/").split(" ", -1);
    words[1] = "../config/scenarios/" + words[1] + ".yaml";
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.addAll(List.of(more));
    return CommandLineForTests.call(arguments.toArray(String[]::new));
  }
}
