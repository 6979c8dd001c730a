package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drawn faults and violated checks are the same in other JVMs. */
class FaultSearchIT {
  @Tag("long")
  @Test
  void twoJvmsFindTheSameRunAndItReplays(@TempDir Path folder) throws IOException {
    Cli cli = new Cli(folder);
    String file = cli.file("bank.yaml", ViolatedCheckTest.DRAWING);

    Cli.Said two = cli.keeping("explore", file, "--no-report", "-o", "json", "--jvms", "2");

    assertThat(two.err()).containsPattern("Other JVMs did \\d+ of [1-9]\\d* run");
    assertThat(answer(two))
        .isEqualTo(answer(cli.keeping("explore", file, "--no-report", "-q", "-o", "json")));
    Cli.Said replay = cli.keeping("replay", "bank", "-q");
    assertThat(replay.code()).as(replay.out() + replay.err()).isZero();
  }

  @Test
  void refusesToSplitARunWhoseFileHasASchedule(@TempDir Path folder) throws IOException {
    Cli cli = new Cli(folder);

    Cli.Said said =
        cli.keeping(
            "run", cli.queue(), "--set", "schedule=pct:depth=3,steps=400,seed=7", "--jvms", "2");

    assertThat(said.code()).isEqualTo(ExitCode.USAGE.code);
    assertThat(said.err()).contains("A run with a schedule needs all hosts in one JVM");
  }

  private static ObjectNode answer(Cli.Said said) throws IOException {
    assertThat(said.code()).as(said.out() + said.err()).isEqualTo(ExitCode.DEVIATED.code);
    return ((ObjectNode) RunJson.MAPPER.readTree(said.out()))
        .remove(List.of("secondsPerRun", "wallSeconds", "runFolder"));
  }
}
