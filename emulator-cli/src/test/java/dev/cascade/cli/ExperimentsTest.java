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

/** One command runs all experiments of a file and reports one result. */
class ExperimentsTest {
  private static final String QUESTIONS =
      Cli.QUEUE
              .replace("{name: queue}", "{name: queue, title: A queue}")
              .replaceAll("(?m)^  method:\n.*\n", "")
              .replaceAll("(?s)  mitigations:.*", "")
          + """
            mitigations:
              - {name: two-threads, set: {topology.shop.threads: 2}}
            experiments:
              - name: power-cut
                title: What if the power fails?
                method: [{name: cut, at: 20s, action: crash, target: shop, duration: 5s}]
                expect: {quick: violated}
              - name: ordinary day
          """;

  @TempDir private Path folder;
  private Cli cli;
  private String file;

  @BeforeEach
  void prepare() {
    cli = new Cli(folder);
    file = cli.file("questions.yaml", QUESTIONS);
  }

  @Test
  void runAnswersAllOfThemWithALineEach() {
    Cli.Said said = cli.keeping("run", file, "-q");

    assertThat(said.code()).as(said.err() + said.out()).isZero();
    assertThat(said.out())
        .containsPattern("✗ +power-cut +0\\.\\d % +\\S+ +violated: quick; as expected")
        .containsPattern("✓ +ordinary day +0 % +\\S+ +all hold")
        .contains("verdict  all as expected");
    String page = said.out().replaceFirst("(?s).*report   ", "").strip();
    assertThat(Path.of(page)).content().contains("power-cut", "ordinary day", "<h1>A queue</h1>");
  }

  @Tag("incident")
  @Test
  void whatDeviatesIsOneWithItsReasonAndTheCommandThatRepeatsIt() {
    String other = cli.file("other.yaml", QUESTIONS.replace("quick: violated", "quick: holds"));

    Cli.Said said = cli.keeping("run", other, "--seeds", "1..2", "-q", "--no-report");

    assertThat(said.code()).isEqualTo(1);
    assertThat(said.out())
        .containsPattern("✗ +power-cut .* violated: quick 2/2; not expected")
        .contains("✗ power-cut, quick: Violated in 2 of 2 runs (expected: holds).")
        .contains("./cascade run " + other + " --experiment power-cut --seed 1")
        .contains("verdict  not as expected");
  }

  @Tag("incident")
  @Test
  void oneOfThemIsARunLikeAnyOther() {
    Cli.Said said = cli.keeping("run", file, "--experiment", "power-cut", "-q");

    assertThat(said.code()).as(said.err()).isZero();
    assertThat(said.out()).contains("✗ quick", "as expected", "verdict  pass");
    assertThat(cli.call("replay", "queue", "--runs", cli.runs().toString()).code()).isZero();
  }

  @Test
  void programsGetARunOfEachWithItsNameAndHowUsersFared() throws IOException {
    JsonNode json =
        RunJson.MAPPER.readTree(cli.keeping("run", file, "-q", "-o", "json", "--no-report").out());

    assertThat(json).hasSize(2);
    assertThat(json.path(0).path("experiment").asText()).isEqualTo("power-cut");
    assertThat(json.path(0).path("users").path("failed").asInt()).isPositive();
    assertThat(json.path(1).path("users").path("failed").asInt()).isZero();
  }

  @Test
  void theyAreListedAndComparedWithMitigations() {
    assertThat(cli.call("list", "experiments", file).out())
        .containsPattern("power-cut +What if the power fails\\?");
    assertThat(cli.keeping("compare", file, "--experiment", "ordinary day", "-q").out())
        .containsPattern("✓ +two-threads +holds");
  }

  @Test
  void misspeltNameIsUsage() {
    Cli.Said said = cli.keeping("run", file, "--experiment", "powercut");

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err())
        .contains("The experiment (powercut) does not exist. Maybe \"power-cut\"?");
  }
}
