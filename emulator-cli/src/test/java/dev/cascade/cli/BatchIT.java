package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.cascade.run.folder.RunFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Batches in a JVM of their own: with a small heap, terminated, killed and resumed. */
class BatchIT {
  /** Many hosts with little to do: sixty runs do not fit into the heap at once. */
  private static final String WIDE =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: wide}
      spec:
        duration: 11s
        topology:
          - {name: shop, model: service, replicas: 300, config: {threads: 4, queue: {capacity: 100}, endpoints: [{path: /, cpu: 10ms}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: shop, path: /, rate: 10/s}
        properties:
          - {name: works, always: success() > 95%}
        mitigations:
          - {name: more-threads, set: {topology.shop.threads: 8}}
      """;

  @TempDir private Path folder;
  private Cli cli;

  @BeforeEach
  void prepare() {
    cli = new Cli(folder);
  }

  private Process start(String heap, List<String> arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heap,
                "-XX:+UseSerialGC",
                "-XX:ActiveProcessorCount=2",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                CascadeMain.class.getName()));
    command.addAll(with(arguments, "--out", cli.runs().toString()));
    return new ProcessBuilder(command)
        .redirectOutput(folder.resolve("out").toFile())
        .redirectError(folder.resolve("err").toFile())
        .start();
  }

  private static List<String> with(List<String> arguments, String... more) {
    return Stream.concat(arguments.stream(), Stream.of(more)).toList();
  }

  private String read(String stream) throws IOException {
    return Files.readString(folder.resolve(stream));
  }

  private void awaitRuns(Process process, int runs) {
    await().forever().until(() -> !process.isAlive() || read("err").contains(runs + " of "));
  }

  /** The commands that run in this JVM write other folders. */
  private static List<String> withoutPlaces(String out) {
    return out.lines().filter(line -> !line.startsWith("  results")).toList();
  }

  @Tag("long")
  @Test
  void finishedRunsTakeNoMemory() throws Exception {
    String wide = cli.file("wide.yaml", WIDE);

    Process process =
        start(
            "64m",
            List.of("compare", wide, "--seeds", "1..30", "--no-report", "--no-metric-files"));

    assertThat(process.waitFor()).as(read("err")).isZero();
    assertThat(read("out")).contains("holds 30/30");
  }

  @Tag("long")
  @Test
  void fullHeapIsReported() throws Exception {
    String wide = cli.file("wide.yaml", WIDE.replace("replicas: 300", "replicas: 9000"));

    Process process = start("48m", List.of("compare", wide, "--seeds", "1..2", "--no-report"));

    assertThat(process.waitFor()).as(read("err")).isEqualTo(70);
    assertThat(read("err")).contains("is full", "-Xmx");
  }

  @Tag("long")
  @Test
  void terminatedComparisonHasAllVariantsAndContinues() throws Exception {
    List<String> compare =
        List.of("compare", cli.queue(), "--seeds", "1..40", "--no-report", "--no-metric-files");
    Process process = start("256m", with(compare, "-v"));
    awaitRuns(process, 6);
    process.destroy();

    assertThat(process.waitFor()).as(read("err")).isEqualTo(130);
    assertThat(read("out"))
        .containsPattern("PROPERTIES  \\(\\d+ of 80 runs, seeds 1 to \\d+\\)")
        .containsPattern("no-cut +holds");
    assertThat(read("err")).contains("Add --resume");

    Cli.Said resumed = cli.keeping(with(compare, "--resume").toArray(String[]::new));
    Cli.Said whole = cli.keeping(with(compare, "--no-run-folders").toArray(String[]::new));

    assertThat(resumed.err()).containsPattern("Took \\d+ runs from the earlier attempt");
    assertThat(resumed.code()).isEqualTo(whole.code());
    assertThat(withoutPlaces(resumed.out())).isEqualTo(whole.out().lines().toList());
    assertThat(RunFolders.list(cli.runs())).as("no run was done twice").hasSize(80);
    assertThat(cli.runs().resolve("queue")).isDirectoryNotContaining("glob:**unfinished*");
  }

  @Tag("long")
  @Test
  void killedSweepHasItsRowsAndContinues() throws Exception {
    List<String> sweep =
        List.of(
            "sweep",
            cli.queue(),
            "--set",
            "configuration.rate=3/s,6/s",
            "--seeds",
            "40",
            "--measure",
            "p50_seconds",
            "--no-report");
    Process process = start("256m", with(sweep, "-v"));
    await().forever().until(() -> !process.isAlive() || csvLines() > 4);
    process.destroyForcibly().waitFor();

    assertThat(csvLines()).isBetween(5L, 80L);

    Cli.Said resumed = cli.keeping(with(sweep, "--resume").toArray(String[]::new));
    Cli.Said whole = cli.keeping(sweep.toArray(String[]::new));

    assertThat(resumed.err()).containsPattern("Took \\d+ runs from the earlier attempt");
    assertThat(withoutPlaces(resumed.out())).isEqualTo(withoutPlaces(whole.out()));
  }

  private long csvLines() throws IOException {
    if (!Files.exists(cli.runs())) {
      return 0;
    }
    try (Stream<Path> files = Files.walk(cli.runs())) {
      Optional<Path> csv = files.filter(file -> file.endsWith("sweep.csv")).findFirst();
      return csv.isEmpty() ? 0 : Files.readAllLines(csv.get()).size();
    }
  }
}
