package dev.cascade.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands in a JVM that calls its system Windows. .ci/windows uses the JDK of Windows itself. */
@Tag("incident")
class RefusedPlatformTest {
  private static final String REFUSAL = "JVM programs cannot run on Windows, so use WSL 2";

  @TempDir private Path folder;

  private static String call(String... arguments) throws Exception {
    Process process = ChildJvm.start(List.of("-Dos.name=Windows 11"), List.of(arguments));
    String out = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(out).isZero();
    return out;
  }

  @Test
  void doctorWarns() throws Exception {
    assertThat(call("doctor", "--out", folder.toString()))
        .contains("! programs", REFUSAL, "! postgres", "Linux programs cannot run on Windows");
  }

  @Test
  void initPromisesNoPass() throws Exception {
    assertThat(call("init", "shop", "--program", "--dir", folder.toString()))
        .contains(REFUSAL)
        .doesNotContain("passes");
  }

  @Test
  void validateWarnsOnlyOfAScenarioWithAProgram() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("program.yaml"),
            """
            apiVersion: cascade/v1alpha1
            kind: Scenario
            metadata: {name: program}
            spec:
              duration: 1s
              topology: [{name: app, model: jvm, config: {main: %s, jars: ['%s']}}]
            """
                .formatted(
                    CascadeMain.class.getName(), Path.of("target/classes").toAbsolutePath()));

    assertThat(call("validate", file.toString(), new Cli(folder).queue()))
        .containsOnlyOnce(REFUSAL);
  }
}
