package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands in docs/guide/tutorial.md, docs/reference/run/causes.md and
 * docs/reference/scenario/README.md and checks their output. The tutorial's JUnit test is a Maven
 * project, which continuous integration builds from the same page.
 */
class TutorialIT {
  private static final Path DOCS = Path.of("").toAbsolutePath().getParent().resolve("docs");
  private static final Pattern BLOCK =
      Pattern.compile("```(\\w*)\\n(.*?)```", Pattern.DOTALL | Pattern.MULTILINE);
  private static final String PROMPT = "$ ./cascade ";
  private static final String SCENARIO = "shop/shop.yaml";

  @TempDir private Path folder;
  private final StringBuilder printed = new StringBuilder();

  @Test
  void eachCommandPrintsWhatThePageShowsAndItsProseClaims() throws IOException {
    Cli cli = new Cli(folder);
    assertThat(cli.call("init", "shop", "--junit", "--dir", folder.toString()).code()).isZero();
    Files.writeString(folder.resolve(SCENARIO), blocks("guide/tutorial.md", "yaml").get(0));

    assertThat(transcriptsThatHold(cli, "guide/tutorial.md")).isGreaterThan(6);

    String scenario = folder.resolve(SCENARIO).toString();
    printed.append(cli.keeping("run", scenario, "-q", "--no-causes", "--no-report").out());
    String prose =
        Files.readString(DOCS.resolve("guide/tutorial.md"))
            .replaceAll("(?s)```.*?```|\n#+ \\d\\.", "")
            .replaceAll("\\s+", " ");
    for (String claim : claims()) {
      assertThat(prose).contains(claim);
      prose = prose.replace(claim, "");
    }
    assertThat(prose).as("figures that claims() does not check").doesNotContainPattern("\\d");
    assertThat(printed).doesNotContain("is no recovery", "no recovery yet", "not judged");
  }

  /** Returns the tutorial's phrases that have figures, with the figures that were printed. */
  private List<String> claims() {
    long load = whole("database: load (\\d+)/s");
    long capacity = whole("database: load \\S+ capacity (\\d+)/s");
    long worstPercent = whole("at worst (\\d+) %");
    long attempts = worstPercent * capacity / (100 * load);
    long recovers = whole("edge recovers holds at (\\d+)/s");
    long staysDown = whole("edge .*? violated at (\\d+)/s");
    assertThat(capacity / attempts).isBetween(recovers, staysDown);
    return List.of(
        "hangs for %d s".formatted(whole("database/server for (\\d+)s")),
        "gets %d inserts a second and can serve %d,".formatted(load, capacity),
        "be %d %% of the capacity".formatted(worstPercent),
        "costs %s inserts".formatted(figure("inserts_per_order\\.*: (\\d\\.\\d)")),
        "rose from " + figure("in flight database/server (\\d+ → \\d+)").replace("→", "to"),
        "waits about %d s".formatted(whole("service_queue_wait_seconds.*?p\\(95\\)=([\\d.]+)s")),
        "times out after %d s (`%s`) and retries (`%s`)"
            .formatted(
                whole("\\(/insert\\) timed out .*? after (\\d+)s"),
                figure("(#\\d+) request [^#]*\\(/insert\\) timed out"),
                figure("(#\\d+) request [^#]*a retry\\) ×")),
        "while %s retries a second".formatted(figure("a retry\\) ×\\d+, 0/s → ([\\d.]+)/s")),
        "recovers at %d orders a second, but not at %d.".formatted(recovers, staysDown),
        "makes %d attempts, so %d orders".formatted(attempts, capacity / attempts),
        "load reaches %d orders".formatted(whole("violated at (\\d+)/s, on the way up")),
        "back at %d.".formatted(whole("holds again at (\\d+)/s")),
        "doubles the load to %d inserts".formatted(2 * load));
  }

  private long whole(String pattern) {
    return Math.round(Double.parseDouble(figure(pattern)));
  }

  private String figure(String pattern) {
    Matcher found = Pattern.compile(pattern).matcher(printed.toString().replaceAll("\\s+", " "));
    assertThat(found.find()).as("%s in %s", pattern, printed).isTrue();
    return found.group(1);
  }

  @Test
  void whyPrintsWhatItsPageShows() throws IOException {
    Cli cli = new Cli(folder);
    String scenario = DOCS.resolveSibling("config/scenarios/three-services.yaml").toString();
    assertThat(cli.keeping("run", scenario, "-q", "--no-report").code()).isZero();

    String home = System.setProperty("cascade.home", ".."); // to find the cookbook by name
    try {
      assertThat(transcriptsThatHold(cli, "reference/run/causes.md")).isPositive();
    } finally {
      System.setProperty("cascade.home", Objects.requireNonNullElse(home, "."));
    }
  }

  @Test
  void theScenarioThatItsPageShowsDoesWhatItExpects() throws IOException {
    Path file = folder.resolve("checkout.yaml");
    Files.writeString(file, blocks("reference/scenario/README.md", "yaml").get(0));

    Cli.Said said = new Cli(folder).keeping("compare", file.toString(), "--seeds", "1..3");

    assertThat(said.code()).as(said.out() + said.err()).isZero();
  }

  /** Verifies each command transcript on a page and returns their count. */
  private int transcriptsThatHold(Cli cli, String page) throws IOException {
    List<String> transcripts = blocks(page, "").stream().filter(b -> b.startsWith(PROMPT)).toList();
    for (String transcript : transcripts) {
      List<String> lines = transcript.lines().toList();
      Cli.Said said = call(cli, lines.get(0).substring(PROMPT.length()).split(" "));

      List<String> shown =
          lines.stream()
              .skip(1)
              .filter(line -> !line.isBlank() && !line.strip().equals("…"))
              .toList();
      assertThat(said.code()).as(lines.get(0) + said.err()).isZero();
      assertThat(said.out().lines().toList()).as(lines.get(0)).containsSubsequence(shown);
      printed.append(said.out());
    }
    return transcripts.size();
  }

  /** Commands that keep runs do so in the folder of the test. */
  private Cli.Said call(Cli cli, String... words) {
    String[] arguments =
        Stream.of(words)
            .map(word -> word.equals(SCENARIO) ? folder.resolve(SCENARIO).toString() : word)
            .toArray(String[]::new);
    return switch (words[0]) {
      case "validate", "plan" -> cli.call(arguments);
      default -> cli.atTerminal(arguments);
    };
  }

  private static List<String> blocks(String page, String language) throws IOException {
    List<String> found = new ArrayList<>();
    Matcher block = BLOCK.matcher(Files.readString(DOCS.resolve(page)));
    while (block.find()) {
      if (block.group(1).equals(language)) {
        found.add(block.group(2));
      }
    }
    return found;
  }
}
