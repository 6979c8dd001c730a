package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.jvm.Driver;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
@Tag("incident")
class WaitingThreadsTest {
  @TempDir private Path folder;

  static final class Stuck {
    public static void main(String[] none) {
      Driver.invoke("ask").ok(new CompletableFuture<>().join());
    }
  }

  @Test
  void commandsAndReportShowTheStackOfAHang() throws Exception {
    Cli cli = new Cli(folder);
    String file =
        cli.file(
            "stuck.yaml",
            """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: stuck}
        spec:
          duration: 20s
          topology:
            - name: app
              model: jvm
              config: {main: "%s", jars: ["%s"]}
          survives: {kinds: [pause]}
        """
                .formatted(Stuck.class.getName(), Path.of("target/test-classes").toAbsolutePath()));
    Path run = cli.runs().resolve("stuck/latest");
    String[] wait = {"Waiting at", "waits for a future", "at WaitingThreadsTest$Stuck.main"};

    Cli.Said search = cli.keeping("explore", file, "--runs", "1");
    assertThat(search.out()).as(search.err()).contains(wait);
    assertThat(cli.keeping("run", file, "--no-causes").out()).contains(wait);
    assertThat(cli.call("why", run.toString(), "progress").out()).contains(wait);
    assertThat(run.resolve("report.html"))
        .content()
        .contains(wait)
        .contains("All threads of app-1");
  }
}
