package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example of docs/reference/run/distributed.md for a run that is too large for one JVM. */
@Tag("long")
class SharedHeapIT {
  private static final String JAVA_OPTIONS = "-Xmx400m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";
  private static final String RUN =
      "run ../config/scenarios/four-data-centers.yaml --shards 1 --no-report"
          + " --set configuration.agents=2500 --set links=[] --set method=[] --set duration=2s --set sampling=1s";

  @TempDir private Path folder;

  @Test
  void runThatFillsOneHeapEndsOnThreeOfThatSize() throws IOException, InterruptedException {
    assertThat(run(3))
        .containsPattern("agents-keep-their-members holds")
        .containsPattern("virtual_time\\.+: 2s")
        .containsPattern(
            "(hosts, [0-9,]+ events in [0-9,]+ windows, sent [1-9][0-9,]* parcels in [0-9.]+.?B, waited.*){3}")
        .doesNotContain("lost at");
    assertThat(run(1)).containsPattern("memory \\(\\d+ MB\\) is full");
  }

  private String run(int jvms) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Collections.addAll(command, JAVA_OPTIONS.split(" ", -1));
    Collections.addAll(
        command,
        "-Dfile.encoding=UTF-8",
        "-cp",
        System.getProperty("java.class.path"),
        CascadeMain.class.getName());
    Collections.addAll(command, RUN.split(" ", -1));
    Collections.addAll(
        command, "--jvms", Integer.toString(jvms), "--out", folder.resolve("runs").toString());
    Path output = folder.resolve(jvms + ".txt");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return Files.readString(output).replaceAll("\\s+", " ");
  }
}
