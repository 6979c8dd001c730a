package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The kinds of run that 0.7 wrote open unchanged. {@code other} has {@link Cli#QUEUE} with a
 * schedule, in real time, and with three requests of a real client. {@code story} is the project of
 * {@code init --program} without its sync. The histories of programs depend on the installation, so
 * no test compares their hashes.
 */
class ReleasedRunsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "other/pct, http_client_requests_total, 130",
    "other/real-time, http_client_requests_total, 11",
    "other/arrivals, http_client_requests_total, 34",
    "linux/run, linux_starts_total, 2",
    "pods/run, linux_starts_total, 2",
    "story/run, jvm_starts_total, 3"
  })
  void runIsQueriedAndReported(String name, String counter, String total) {
    Path run = Released.unpack(Released.SEVENTH, name, folder);

    assertThat(call("query", run.toString(), "sum(total('%s'))".formatted(counter)))
        .isEqualTo(total);
    call("report", run.toString(), "--no-why");
    assertThat(run.resolve("report.html")).isNotEmptyFile();
  }

  @Tag("incident") // starts JVMs
  @ParameterizedTest
  @CsvSource({"other/pct, 67a3a3e4771b4606", "other/arrivals, e095c3b2cdf64176"})
  void runIsReplayed(String name, String trace) {
    assertThat(call("replay", Released.unpack(Released.SEVENTH, name, folder).toString(), "-q"))
        .contains("agree, trace " + trace);
  }

  @Tag("incident")
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "linux | run/scenario.yaml | counter | hello, step 2",
        "pods | run/scenario.yaml | web | token of 12 letters",
        "pods | web.yaml | web | token of 12 letters"
      })
  void programGetsItsStoredValues(String sample, String file, String name, String line) {
    Path scenario = Released.unpack(Released.SEVENTH, sample, folder).resolve(file);
    Cli cli = new Cli(folder);

    Cli.Said said = cli.keeping("run", scenario.toString(), "--no-report", "--no-causes");

    assertThat(said.code()).as(said.toString()).isZero();
    assertThat(cli.runs().resolve(name + "/latest/programs.log")).content().contains(line);
  }

  private String call(String... arguments) {
    Cli.Said said = new Cli(folder).call(arguments);
    assertThat(said.code()).as("%s: %s", String.join(" ", arguments), said).isZero();
    return said.out().strip();
  }
}
