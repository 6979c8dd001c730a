package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run by the wall clock says that it was one, and that it cannot be repeated. */
@Tag("alone")
class RealTimeIT {
  private static final String[] SHORT = {"--set", "warmup=500ms", "--duration", "2s"};

  @TempDir private Path folder;
  private Cli cli;

  @BeforeEach
  void makeCli() {
    cli = new Cli(folder);
  }

  private Cli.Said run(String... more) {
    String[] command = {"run", cli.queue(), "-q", "--time", "real"};
    return cli.keeping(
        java.util.stream.Stream.of(command, SHORT, more)
            .flatMap(java.util.Arrays::stream)
            .toArray(String[]::new));
  }

  private Path latest() {
    return cli.runs().resolve("queue").resolve("latest");
  }

  @Test
  void everyOutputSaysThatItCannotBeRepeated() throws IOException {
    Cli.Said said = run();

    assertThat(said.out().replaceAll("\\s+", " "))
        .contains("followed the wall clock (--time real)", "cannot be repeated exactly")
        .doesNotContain("trace ");
    assertThat(latest().resolve("report.html"))
        .content()
        .contains("cannot be repeated exactly", "run again with", "--time real")
        .doesNotContain("repeat with", "./cascade why");
    JsonNode about = RunJson.MAPPER.readTree(Files.readString(latest().resolve("run.json")));
    assertThat(about.path("timeMode").asText()).isEqualTo("real");
    assertThat(about.path("traceHash").isNull()).isTrue();
    assertThat(about.path("shards").asInt()).isEqualTo(Runtime.getRuntime().availableProcessors());
    assertThat(about.path("wallSeconds").asDouble()).isGreaterThanOrEqualTo(2);
    assertThat(about.path("wallClockLag").path("pausedSeconds").isNumber()).isTrue();
  }

  @Test
  void replayExplainsWhyItCannotRepeatTheRun() {
    run("--shards", "1", "--no-report");

    Cli.Said said = cli.call("replay", latest().toString());

    assertThat(said.code()).isEqualTo(ExitCode.USAGE.code);
    assertThat(said.out()).isEmpty();
    assertThat(said.err())
        .contains("followed the wall clock", "Maybe run it in virtual time first: ./cascade run ")
        .doesNotContain("--shards");
  }

  @Test
  void timeLimitEndsItSoonThoughNoTickIsNear() throws IOException {
    Cli.Said said = run("--set", "sampling=2s", "--time-limit", "300ms", "-o", "json");

    JsonNode json = RunJson.MAPPER.readTree(said.out());
    assertThat(said.code()).isEqualTo(ExitCode.TIME_LIMIT.code);
    assertThat(json.path("virtualSeconds").asDouble())
        .isLessThan(Duration.ofSeconds(2).toSeconds());
  }
}
