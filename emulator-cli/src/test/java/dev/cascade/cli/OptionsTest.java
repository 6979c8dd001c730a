package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how options affect a run, and the verdicts of {@code compare}. */
class OptionsTest {
  @TempDir private Path folder;
  private Cli cli;

  @BeforeEach
  void prepare() {
    cli = new Cli(folder);
  }

  private JsonNode json(String... arguments) throws IOException {
    Cli.Said said = cli.keeping(arguments);
    assertThat(said.out()).as(said.err()).isNotEmpty();
    return RunJson.MAPPER.readTree(said.out());
  }

  @Tag("incident")
  @Test
  void valuesAreMergedAndSetComesAfterThem() throws IOException {
    String values =
        cli.file("values.yaml", "configuration: {rate: 9/s}\ntopology: {shop: {threads: 4}}\n");

    JsonNode base = json("run", cli.queue(), "-q", "-o", "json");
    JsonNode merged = json("run", cli.queue(), "-q", "-o", "json", "--values", values);
    JsonNode typed =
        json(
            "run",
            cli.queue(),
            "-q",
            "-o",
            "json",
            "--set",
            "configuration.rate=9/s",
            "--set",
            "topology.shop.threads=4");
    JsonNode both =
        json(
            "run",
            cli.queue(),
            "-q",
            "-o",
            "json",
            "--values",
            values,
            "--set",
            "configuration.rate=5/s",
            "--set",
            "topology.shop.threads=1");

    assertThat(merged.path("traceHash"))
        .isEqualTo(typed.path("traceHash"))
        .isNotEqualTo(base.path("traceHash"));
    assertThat(both.path("traceHash")).isEqualTo(base.path("traceHash"));
  }

  @Test
  void valuesThatAreWrongAreToldInTheirOwnFile() {
    String values = cli.file("values.yaml", "configuration: {rate: 9/s}\ntopolgy: {}\n");
    String noMapping = cli.file("list.yaml", "[1, 2]\n");

    assertThat(cli.keeping("run", cli.queue(), "--values", values).err())
        .contains("values.yaml:2:1:", "Maybe \"topology\"?");
    assertThat(cli.keeping("run", cli.queue(), "--values", noMapping).err())
        .contains("list.yaml:1:1: This is a list");
  }

  @Test
  void repeatedRunIsTheSameAsItsFolderSays() throws IOException {
    JsonNode first =
        json("run", cli.queue(), "-q", "-o", "json", "--seed", "8", "--mitigation", "no-cut");
    String kept = Path.of(first.path("runFolder").asText(), "scenario.yaml").toString();

    JsonNode again = json("run", kept, "-q", "-o", "json");

    assertThat(again.path("traceHash")).isEqualTo(first.path("traceHash"));
    assertThat(again.path("seed")).isEqualTo(first.path("seed"));
    assertThat(again.path("verdict")).isEqualTo(first.path("verdict"));
  }

  @Test
  void failFastEndsBeforeTheEnd() throws IOException {
    String strict =
        cli.file("strict.yaml", Cli.QUEUE.replace("{quick: violated}", "{quick: holds}"));

    JsonNode whole = json("run", strict, "-q", "-o", "json");
    JsonNode fast = json("run", strict, "-q", "-o", "json", "--fail-fast");

    assertThat(whole.path("virtualSeconds").asDouble()).isEqualTo(60);
    assertThat(fast.path("virtualSeconds").asDouble())
        .isEqualTo(fast.path("properties").path(0).path("firstViolation").asDouble())
        .isLessThan(60);
    assertThat(fast.path("verdict").asText()).isEqualTo("fail");
  }

  @Test
  void compareIsOneWhereAVariantDeviates() {
    String other =
        cli.file(
            "other.yaml", Cli.QUEUE.replace("no-cut: {quick: holds}", "no-cut: {quick: violated}"));

    Cli.Said said = cli.keeping("compare", other, "--seeds", "1..2", "-q");

    assertThat(said.code()).isEqualTo(1);
    assertThat(said.out())
        .containsPattern("✗ +base +violated 2/2 +16 to 100 % +violated ")
        .containsPattern("✓ +no-cut +holds 2/2 +0 to 84 % +violated \\(not met\\) ")
        .contains("✓ no-cut, quick: Violated in 0 of 2 runs (expected: violated).")
        .contains("verdict  fail");
  }

  @Tag("incident")
  @Test
  void compareJudgesRatesOverItsSeeds() {
    String rate = "base: {quick: {violatedIn: [%s], confidence: 0.9}}";
    String met =
        cli.file(
            "met.yaml", Cli.QUEUE.replace("base: {quick: violated}", rate.formatted("0.3, 1")));
    String open =
        cli.file(
            "open.yaml", Cli.QUEUE.replace("base: {quick: violated}", rate.formatted("0.9, 1")));
    String off =
        cli.file(
            "off.yaml", Cli.QUEUE.replace("base: {quick: violated}", rate.formatted("0, 0.1")));

    // Two of two violated: at 90 % confidence it is in at least sqrt(0.1) = 0.316 of all runs.
    assertThat(cli.keeping("compare", met, "--seeds", "1..2", "-q").code()).isZero();
    Cli.Said few = cli.keeping("compare", open, "--seeds", "1..2", "-q");
    assertThat(few.code()).isEqualTo(3);
    assertThat(few.out()).contains("Maybe run about 22 seeds.", "verdict  inconclusive");
    assertThat(cli.keeping("compare", off, "--seeds", "1..2", "-q").code()).isEqualTo(1);
    assertThat(cli.keeping("run", open, "-q").code()).as("one run is consistent").isZero();
  }

  @Test
  void planTellsTheTimelineInWords() {
    assertThat(cli.call("plan", cli.queue()).out())
        .containsPattern("~ 20s +power-cut +crash shop for 5s")
        .contains("Plan: 2 hosts, 1 step, 1 property");
  }

  @Test
  void accountOfMessagesIsPrinted() {
    assertThat(cli.keeping("run", cli.queue(), "-q").out().replaceAll("\\s+", " "))
        .containsPattern(
            "messages_accounted\\.+: \\d+ sent \\+ 0 duplicated = \\d+ handled \\+ \\d+ dropped"
                + " \\+ \\d+ lost in crashes \\+ \\d+ queued \\+ \\d+ in flight");
  }

  @Test
  void validateTellsProgramsWhereWhatIs() throws IOException {
    String bad = cli.file("bad.yaml", Cli.QUEUE.replace("threads: 1", "threads: one"));

    JsonNode json = RunJson.MAPPER.readTree(cli.call("validate", bad, "-o", "json").out());

    assertThat(json).hasSize(1);
    assertThat(json.path(0).path("file").asText()).isEqualTo(bad);
    assertThat(json.path(0).path("line").asInt()).isEqualTo(13);
    assertThat(json.path(0).path("severity").asText()).isEqualTo("error");
  }

  @Test
  void helpAndVersionAreNoMistakes() {
    for (String command :
        new String[] {"run", "plan", "validate", "compare", "replay", "query", "list", "version"}) {
      Cli.Said help = cli.call(command, "--help");
      assertThat(help.code()).as(command).isZero();
      assertThat(help.out()).startsWith("Usage: cascade " + command);
    }
    assertThat(cli.call("--version").out()).startsWith("cascade ");
    assertThat(cli.call("version", "-o", "json").out()).contains("\"pekko\" : \"1.7.0\"");
    assertThat(cli.call().code()).as("no command").isEqualTo(2);
  }
}
