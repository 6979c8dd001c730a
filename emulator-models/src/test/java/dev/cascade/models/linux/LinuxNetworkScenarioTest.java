package dev.cascade.models.linux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.linux.Command;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sockets and epoll give the results of the real Linux. */
@EnabledIf("dev.cascade.models.linux.LinuxCallsScenarioTest#isAvailable")
@Tag("incident")
class LinuxNetworkScenarioTest {
  private static Command perl(String script) {
    return LinuxCallsScenarioTest.perl(LinuxCallsScenarioTest.resource("connections.pl") + script);
  }

  private static List<String> linesOf(String script, int hosts) {
    List<String> lines = new ArrayList<>();
    CommandModel model = new CommandModel(perl(script), lines::add);
    Emulation emulation =
        Emulation.of(
            Scenario.named("network")
                .duration(Duration.ofMinutes(2))
                .entry("box", model, new CommandModel.Config(null), hosts));
    assertThat(emulation.run().end().failure()).isNull();
    return lines;
  }

  @ParameterizedTest
  @ValueSource(strings = {"epoll"})
  void probesPrintTheSameAsOnTheRealLinux(String group, @TempDir Path folder)
      throws IOException, InterruptedException {
    String script = LinuxCallsScenarioTest.resource(group + ".pl");
    List<String> real = LinuxCallsScenarioTest.realLinesOf(perl(script), folder);

    assertThat(real)
        .hasSize((int) script.lines().filter(line -> line.startsWith("probe ")).count())
        .noneMatch(line -> line.contains("BROKEN"));
    assertThat(linesOf(script, 1)).containsExactlyElementsOf(real);
  }
}
