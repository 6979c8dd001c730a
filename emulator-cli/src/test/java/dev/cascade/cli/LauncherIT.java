package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.cascade.cli.process.ChildJvm;
import dev.cascade.engine.Engine;
import dev.cascade.engine.agent.Agent;
import dev.cascade.run.result.RunJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests launcher behavior that needs real JVM processes. */
class LauncherIT {
  private static final String LEAKY =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: leak}
      spec:
        duration: 30s
        topology:
          - {name: member, model: leaky, replicas: 12}
      """;

  @TempDir private Path folder;
  private Cli cli;

  @BeforeEach
  void prepare() {
    cli = new Cli(folder);
  }

  private record Ended(int code, String out) {}

  private Process start(List<String> jvmOptions, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--out");
    all.add(cli.runs().toString());
    return ChildJvm.start(jvmOptions, all);
  }

  private Ended run(String... arguments) throws IOException, InterruptedException {
    return ended(start(List.of(), arguments));
  }

  private static Ended ended(Process process) throws IOException, InterruptedException {
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Ended(process.waitFor(), out);
  }

  @Test
  void twoJvmsPlanTheSameBranches() throws IOException, InterruptedException {
    String file =
        cli.file("bank.yaml", ViolatedCheckTest.DRAWING.replace("replicas: 3", "replicas: 1"));
    List<String> kept = new ArrayList<>();
    for (String jvms : List.of("1", "2")) {
      Path own = folder.resolve("kept-" + jvms);
      assertThat(
              run("explore", file, "--runs", "80", "--jvms", jvms, "--keep", own.toString(), "-q")
                  .out())
          .contains("in 0 of 80 runs", "branches     in 32 runs");
      try (Stream<Path> files = Files.list(own)) {
        kept.add(Files.readString(files.findFirst().orElseThrow()));
      }
    }

    assertThat(kept.get(1)).contains("sighting").isEqualTo(kept.get(0));
  }

  @Test
  void twoJvmsWriteTheSameBytesWithoutAnAgent() throws IOException, InterruptedException {
    Path loaded = folder.resolve("classes.log");
    Ended one =
        ended(
            start(
                List.of("-Xlog:class+load:file=" + loaded + ":none:filecount=0"),
                "run",
                cli.queue(),
                "-q",
                "-o",
                "json"));
    Ended other = run("run", cli.queue(), "-q", "-o", "json", "--shards", "2");

    assertThat(one.code()).isZero();
    assertThat(Files.readAllLines(loaded))
        .map(line -> line.split(" ", 2)[0])
        .contains(Engine.class.getName())
        .doesNotContain(Agent.class.getName())
        .noneMatch(name -> name.contains("objectweb.asm.") && !name.startsWith("jdk.internal."));
    for (String file : List.of("results.json", "series.bin", "metrics.om", "histories.bin")) {
      assertThat(kept(other).resolve(file)).hasSameBinaryContentAs(kept(one).resolve(file));
    }
  }

  @Tag("long")
  @Test
  void replayOfAnHonestRunAgrees() throws IOException, InterruptedException {
    run("run", cli.queue(), "-q");

    Ended replay = run("replay", "queue", "-q");

    assertThat(replay.code()).isZero();
    assertThat(replay.out()).contains("same     60 checkpoints agree");
  }

  @Tag("long")
  @Test
  void replayTellsThatTheScenarioWasEdited() throws IOException, InterruptedException {
    run("run", cli.queue(), "-q");
    Path scenario = cli.runs().resolve("queue").resolve("latest").resolve("scenario.yaml");
    Files.writeString(scenario, Files.readString(scenario).replace("rate: 5/s", "rate: 6/s"));

    Ended replay = run("replay", "queue", "-q");

    assertThat(replay.code()).isEqualTo(1);
    assertThat(replay.out()).contains("scenario.yaml was changed after the run");
  }

  @Tag("long")
  @Test
  void replayStopsAtTheFirstEventOfALeak() throws IOException, InterruptedException {
    run("run", cli.file("leak.yaml", LEAKY), "-q");

    Ended replay = run("replay", "leak", "-q");

    // The members greet each other for the first time at 7 s.
    assertThat(replay.code()).isEqualTo(1);
    assertThat(replay.out())
        .contains("differs  between 7s and 8s")
        .containsPattern(
            "event +7s.*member-\\d+/member handles \\w*Greeting from member-\\d+/member");
  }

  @Test
  void searchOfALeakIsInconclusive() {
    Cli.Said said =
        cli.keeping(
            "explore",
            cli.file("leak.yaml", LEAKY + "  survives: {kinds: [pause]}\n"),
            "--runs",
            "2",
            "-q");

    assertThat(said.code()).as(said.out() + said.err()).isEqualTo(3);
    assertThat(said.out()).contains("inconclusive The run with seed 1 does not repeat");
  }

  /** SIGTERM is what schedulers and containers send. */
  @ParameterizedTest
  @ValueSource(strings = {"-INT", "-TERM"})
  void firstSignalWritesWhatThereIs(String signal) throws IOException, InterruptedException {
    Process process = start(List.of(), "run", cli.queue(), "--speed", "1x", "-v");
    // Nothing is printed before the end; the folder shows that the run has started.
    Path current = cli.runs().resolve("queue").resolve("current");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Files.exists(current.resolve("scenario.yaml")));
    assertThat(current.toRealPath().toString()).endsWith(".partial");

    send(signal, process);
    String last = "";
    try (BufferedReader out =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        last = line;
      }
    }

    assertThat(process.waitFor()).isEqualTo(130);
    Path report = Path.of(last.replaceFirst(".*report +", ""));
    Path run = report.resolveSibling("");
    assertThat(report).isRegularFile();
    assertThat(Files.readString(run.resolve("run.json"))).contains("\"ending\" : \"stopped\"");
    assertThat(
            RunJson.MAPPER.readTree(run.resolve("results.json").toFile()).path("verdict").asText())
        .isEqualTo("inconclusive");
  }

  @Test
  void secondCtrlCEndsItNow() throws IOException, InterruptedException {
    Path marker = folder.resolve("dozing");
    String dozing =
        cli.file(
            "dozing.yaml",
            """
            apiVersion: cascade/v1alpha1
            kind: Scenario
            metadata: {name: dozing}
            spec:
              duration: 10s
              topology:
                - {name: one, model: dozing, config: {marker: '%s'}}
            """
                .formatted(marker));
    Process process = start(List.of(), "run", dozing, "-q");
    await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(marker));

    interrupt(process);
    assertThat(process.waitFor(2, TimeUnit.SECONDS)).as("the turn goes on").isFalse();
    interrupt(process);

    assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(130);
    assertThat(cli.runs().resolve("dozing").resolve("current").toRealPath().toString())
        .endsWith(".partial");
    assertThat(cli.keeping("query", "dozing", "1").code()).as("no run is kept").isEqualTo(2);
  }

  /** Running out of memory has the same result during topology setup and during the run. */
  @ParameterizedTest
  @ValueSource(ints = {100_000, 1_000_000})
  void fullMemoryIsNoDeviation(int hosts) throws IOException, InterruptedException {
    String many = cli.file("many.yaml", LEAKY.replace("replicas: 12", "replicas: " + hosts));

    Process process = start(List.of("-Xmx24m"), "run", many, "-q");

    assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
    assertThat(process.exitValue()).isEqualTo(70);
  }

  @Test
  @Tag("long")
  @EnabledIf("dev.cascade.cli.StoryCommandTest#canRun")
  void aStoryReportsItsPointsAfterCtrlC() throws IOException, InterruptedException {
    cli.call("init", "shop", "--story", "--dir", folder.toString());
    String words = "story %s --of shop --alone --out %s -- curl -X POST http://shop:8080/orders";
    Process process =
        ChildJvm.start(
            List.of("-XX:ActiveProcessorCount=1"),
            List.of(words.formatted(folder.resolve("shop/shop.yaml"), cli.runs()).split(" ")));
    await().atMost(Duration.ofMinutes(10)).until(() -> Files.exists(cli.runs().resolve("shop")));

    interrupt(process);
    Ended ended = ended(process);

    assertThat(ended.code()).isEqualTo(130);
    assertThat(ended.out()).contains("2 calls, not 1", "not tried", "To try the rest, add --point");
  }

  private static void interrupt(Process process) throws IOException, InterruptedException {
    send("-INT", process);
  }

  private static void send(String signal, Process process)
      throws IOException, InterruptedException {
    new ProcessBuilder("kill", signal, Long.toString(process.pid())).start().waitFor();
  }

  private static Path kept(Ended ended) throws IOException {
    return Path.of(RunJson.MAPPER.readTree(ended.out()).path("runFolder").asText());
  }
}
