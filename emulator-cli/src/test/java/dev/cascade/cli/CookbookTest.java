package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every recipe in docs/cookbook runs as its page says, and {@code explain} leads to it. */
class CookbookTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Path INDEX = ROOT.resolve("docs/cookbook/README.md");
  private static final Path PAGES = ROOT.resolve("docs/cookbook");
  private static final Path SCENARIOS = ROOT.resolve("examples/cookbook");
  private static final String HOME = "cascade.home";

  /** A command, its exit code if the page names one, and excerpts of its output. */
  private static final String TRANSCRIPT = "\\$ cascade ([^#\\n]+)(?:# exit code (\\d))?\\n([^$]*)";

  private final String homeBefore = System.getProperty(HOME, ".");

  @TempDir Path folder = Path.of("");

  @BeforeEach
  void setHome() {
    System.setProperty(HOME, ROOT.toString());
  }

  @AfterEach
  void restoreHome() {
    System.setProperty(HOME, homeBefore);
  }

  @Tag("incident")
  @ParameterizedTest
  @MethodSource("recipes")
  void recipeRunsAsItsPageSays(String name) throws IOException, ClassNotFoundException {
    String page = Files.readString(page(name));
    assertThat(blocks("yaml", page).get(0))
        .isEqualTo(Files.readString(SCENARIOS.resolve(name + ".yaml")));
    Cli.Said validated = call("validate", "cookbook/" + name);
    assertThat(validated.out() + validated.err())
        .isEqualToIgnoringNewLines("The scenario is valid.");

    String console = String.join("", blocks("console", page)).replace("\\\n", "");
    assertThat(matches(TRANSCRIPT, console)).isNotEmpty().hasSameSizeAs(matches("\\$ ", console));
    for (MatchResult transcript : matches(TRANSCRIPT, console)) {
      checkCommand(transcript, page);
    }
    for (String source : blocks("java", page)) {
      checkJunitClass(source);
    }
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("recipes")
  void expectationsHoldWithOtherSeeds(String name) throws IOException {
    String command = Files.readString(page(name)).contains("mitigations:") ? "compare" : "run";

    Cli.Said said =
        new Cli(folder)
            .keeping(
                command, "cookbook/" + name, "--seeds", "2..20", "--no-report", "--no-run-folders");

    assertThat(said.code()).as(said.out() + said.err()).isZero();
  }

  @Tag("long")
  @Test
  void everyKeywordLeadsToItsRecipe() throws IOException {
    List<MatchResult> rows =
        matches("\\[(.+)]\\(([\\w-]+)\\.md\\) \\| (.+) \\|", Files.readString(INDEX));

    assertThat(rows.stream().map(row -> row.group(2)))
        .containsExactlyInAnyOrderElementsOf(recipes())
        .containsExactlyInAnyOrderElementsOf(namesIn(SCENARIOS));
    for (MatchResult row : rows) {
      Path page = page(row.group(2));
      for (String keyword : row.group(3).split(", ", -1)) {
        assertThat(call("explain", keyword).out()).contains(row.group(1), page.toString());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "grpc, grpc, gRPC server",
    "CronJobs, cron-job, cron job",
    "consumer lag, consumer-lag, Kafka",
    "hpa, hpa, kubernetes.deployments.hpa",
    "load.retries.max, retries, number of retries"
  })
  void explainNamesTheRecipeAfterItsOwnText(String topic, String recipe, String text) {
    Cli.Said said = call("explain", topic);
    JsonNode json = OutputOptions.parse(call("explain", topic, "-o", "json").out());

    assertThat(said.code()).as(said.err()).isZero();
    assertThat(said.out()).containsSubsequence(text, page(recipe).toString());
    assertThat(json.path("recipes").findValuesAsText("page"))
        .containsExactly(page(recipe).toString());
  }

  @ParameterizedTest
  @CsvSource({"weather", "load.retries.mux"})
  void unknownTopicPointsToTheCookbook(String topic) {
    Cli.Said said = call("explain", topic);

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains(INDEX.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "websocket, models/load.md",
    "grafana, reference/run/report.md",
    "helm, reference/import/files.md"
  })
  void unknownTopicNamesThePagesThatUseIt(String word, String page) {
    assertThat(call("explain", word).err()).contains(PAGES.resolveSibling(page).toString());
  }

  @Test
  void installationWithoutTheManualNamesNoPage() {
    System.setProperty(HOME, folder.toString());

    assertThat(call("explain", "grpc").out()).contains("gRPC").doesNotContain("cookbook");
    assertThat(call("explain", "cron").err()).contains("no topic").doesNotContain("cookbook");
  }

  @Test
  void mistypedRecipeGetsASuggestion() {
    Cli.Said said = call("plan", "cookbook/retrys");

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains("no recipe (retrys)", "retries");
  }

  private void checkCommand(MatchResult transcript, String page) throws IOException {
    Cli cli = new Cli(folder);
    List<String> words = new ArrayList<>(List.of(transcript.group(1).strip().split(" +", -1)));
    for (MatchResult file : matches("(?s)as `([\\w.]+)`:\\s+```yaml\\n(.*?)```", page)) {
      String saved = cli.file(file.group(1), file.group(2));
      words.replaceAll(word -> word.equals(file.group(1)) ? saved : word);
    }
    boolean compares = words.get(0).equals("compare");
    if (compares) {
      words.addAll(List.of("-o", "json", "--no-report", "--no-run-folders"));
    } else if (words.get(0).equals("run")) {
      words.addAll(List.of("--no-report", "--no-causes", "--no-why"));
    }

    Cli.Said said = cli.keeping(words.toArray(String[]::new));

    assertThat(said.code())
        .as(transcript.group(1) + said.out() + said.err())
        .isEqualTo(transcript.group(2) == null ? 0 : Integer.parseInt(transcript.group(2)));
    for (MatchResult excerpt : matches("[^…\\s][^…\\n]*", transcript.group(3))) {
      assertThat(said.out()).containsIgnoringWhitespaces(excerpt.group());
    }
    if (compares) {
      assertThat(page.lines().filter(line -> line.startsWith("| ") && !line.startsWith("| ---")))
          .containsExactlyElementsOf(table(RunJson.MAPPER.readTree(said.out())));
    }
  }

  /** The header and a row for each variant, with its properties and its rounded measurements. */
  private static List<String> table(JsonNode runs) {
    List<String> columns = new ArrayList<>(runs.at("/0/properties").findValuesAsText("name"));
    runs.at("/0/measurements").fieldNames().forEachRemaining(columns::add);
    List<String> rows = new ArrayList<>();
    rows.add("| variant | `" + String.join("` | `", columns) + "` |");
    for (JsonNode run : runs) {
      List<String> cells = new ArrayList<>(run.path("properties").findValuesAsText("result"));
      for (JsonNode value : run.path("measurements")) {
        cells.add(value.isNumber() ? Long.toString(Math.round(value.asDouble())) : "unknown");
      }
      rows.add(
          "| `%s` | %s |"
              .formatted(run.at("/ranking/variant").asText(), String.join(" | ", cells)));
    }
    return rows;
  }

  /** Compiles a test class, and lets JUnit run it with the scenarios as its resources. */
  private void checkJunitClass(String source) throws IOException, ClassNotFoundException {
    var tests = Listings.runTests(source, folder, SCENARIOS);

    assertThat(Listings.failures(tests)).isEmpty();
    assertThat(tests.getTestsSucceededCount()).isEqualTo(matches("@Test", source).size());
  }

  private Cli.Said call(String... arguments) {
    return new Cli(folder).call(arguments);
  }

  static List<String> recipes() throws IOException {
    List<String> others = List.of("README", "kubernetes-shop", "second-singleton", "spring-boot");
    return namesIn(PAGES).stream().filter(name -> !others.contains(name)).toList();
  }

  private static List<String> namesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", ""))
          .sorted()
          .toList();
    }
  }

  private static Path page(String recipe) {
    return PAGES.resolve(recipe + ".md");
  }

  private static List<String> blocks(String language, String page) {
    return matches("(?s)```" + language + "\\n(.*?)```", page).stream()
        .map(block -> block.group(1))
        .toList();
  }

  private static List<MatchResult> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().toList();
  }
}
