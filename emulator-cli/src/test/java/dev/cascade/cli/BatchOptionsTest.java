package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options {@code --resume} and {@code --no-run-folders}. */
class BatchOptionsTest {
  @TempDir private Path folder;
  private Cli cli;

  @BeforeEach
  void prepare() {
    cli = new Cli(folder);
  }

  @Test
  void batchWithoutRunFoldersLeavesNoFile() throws IOException {
    Cli.Said said =
        cli.keeping("compare", cli.queue(), "--seeds", "1,2", "--no-run-folders", "-o", "json");

    JsonNode runs = RunJson.MAPPER.readTree(said.out());
    assertThat(runs.findValuesAsText("variant"))
        .containsExactly("base", "base", "no-cut", "no-cut");
    assertThat(runs.findValues("runFolder")).hasSize(4).allMatch(JsonNode::isNull);
    assertThat(cli.runs()).doesNotExist();
  }

  @Test
  void resumeWithoutEarlierAttemptSaysSoAndRuns() {
    Cli.Said said =
        cli.keeping("run", cli.queue(), "--seeds", "1,2", "--resume", "--no-run-folders");

    assertThat(said.err()).contains("There is nothing to resume", "2 of 2 runs done");
    assertThat(said.code()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--resume", "--no-run-folders"})
  void singleRunRejectsOptionsOfBatches(String option) {
    Cli.Said said = cli.keeping("run", cli.queue(), option);

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains(option + " is about several runs");
  }
}
