package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.cascade.cluster.Cluster;
import dev.cascade.cluster.ClusterSettings;
import dev.cascade.cluster.Parent;
import dev.cascade.engine.Loss;
import dev.cascade.engine.Teamwork;
import dev.cascade.models.world.Sampled;
import dev.cascade.run.Emulation;
import dev.cascade.run.Jvms;
import dev.cascade.run.Progress;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunResult;
import dev.cascade.run.remote.EmulationWorker;
import dev.cascade.scenario.Overrides;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whose hosts are shared with other JVMs, some of which are lost on the way. */
@Tag("alone")
class SharedHostsIT {
  private static final Duration START = Duration.ofSeconds(60);

  @SuppressWarnings("NullAway.Init") // before the first test
  private static RunResult alone;

  @TempDir private Path scratch;

  private final List<Process> processes = new ArrayList<>();

  /**
   * Thirteen hosts, one of which becomes slow after a minute. Few users, as JVMs synchronize a few
   * thousand times per thousand requests.
   */
  private static Emulation emulation(String duration) {
    Path file = ShippedScenariosScenarioTest.FOLDER.resolve("gray-replica.yaml");
    Overrides overrides = Overrides.set("duration=" + duration, "load.users.rate=5/s");
    return Emulation.of(ShippedScenariosScenarioTest.read(file, overrides), List.of(), 7);
  }

  private static Emulation emulation() {
    return emulation("90s");
  }

  @BeforeAll
  static void runAlone() {
    alone = emulation().run();
  }

  @AfterEach
  void endProcesses() {
    processes.forEach(Process::destroyForcibly);
  }

  @Sampled
  @ParameterizedTest(name = "{0} JVMs")
  @ValueSource(ints = {2, 4})
  void leavesTheSameFilesInAnyNumberOfJvms(int count) throws IOException {
    try (Emulation shared = emulation().jvms(count)) {
      RunResult result = shared.run();

      assertThat(teamwork(result).losses()).isEmpty();
      assertThat(teamwork(result).members()).hasSize(count);
      assertThat(RunFiles.of(result, scratch)).isEqualTo(RunFiles.of(alone, scratch));
      assertThat(result.recording().requests()).isEqualTo(alone.recording().requests());
    }
  }

  private static Teamwork teamwork(RunResult result) {
    return Objects.requireNonNull(result.recording().teamwork());
  }

  // ---- losses

  private static List<ProcessHandle> children() {
    return ProcessHandle.current().children().toList();
  }

  private static void signal(String name, ProcessHandle process) {
    try {
      new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
    } catch (IOException missing) {
      throw new IllegalStateException(missing);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** An action performed during a run. */
  private record Deed(Duration at, Runnable action) {}

  private static RunResult run(Jvms jvms, Deed... deeds) {
    List<Deed> left = new ArrayList<>(List.of(deeds));
    return emulation()
        .jvms(jvms)
        .listener(
            new RunListener() {
              @Override
              public void onProgress(Progress progress) {
                if (!left.isEmpty() && progress.time().compareTo(left.get(0).at()) >= 0) {
                  left.remove(0).action().run();
                }
              }
            })
        .run();
  }

  private static void assertSameHistory(RunResult result) {
    assertThat(result.end().failure()).isNull();
    assertThat(result.recording().traceHash()).isEqualTo(alone.recording().traceHash());
    assertThat(result.findings()).isEqualTo(alone.findings());
    assertThat(result.recording().journal()).isEqualTo(alone.recording().journal());
  }

  @Tag("long")
  @Test
  void killedJvmsDoNotChangeTheRun() {
    try (Jvms jvms = Jvms.start(3)) {
      List<ProcessHandle> children = children();

      RunResult result =
          run(
              jvms,
              new Deed(Duration.ofSeconds(40), () -> signal("KILL", children.get(0))),
              new Deed(Duration.ofSeconds(80), () -> signal("KILL", children.get(1))));

      assertSameHistory(result);
      assertThat(teamwork(result).losses()).extracting(Loss::membersLeft).containsExactly(2, 1);
      for (int i = 0; i < 2; i++) {
        assertThat(teamwork(result).losses().get(i).reason())
            .contains("(process " + children.get(i).pid() + ")");
      }
    }
  }

  @Tag("long")
  @Test
  void aStoppedJvmIsLostAndDoesNoHarmWhenItReturns() {
    try (Jvms jvms = Jvms.start(3)) {
      ProcessHandle child = children().get(0);

      RunResult result =
          run(
              jvms,
              new Deed(Duration.ofSeconds(40), () -> signal("STOP", child)),
              new Deed(Duration.ofSeconds(60), () -> signal("CONT", child)));

      assertSameHistory(result);
      assertThat(teamwork(result).losses())
          .singleElement()
          .satisfies(
              loss -> {
                assertThat(loss.reason()).contains("(process " + child.pid() + ")");
                assertThat(loss.membersLeft()).isEqualTo(2);
              });
      await()
          .atMost(START)
          .untilAsserted(
              () -> {
                RunResult next = run(jvms);
                assertSameHistory(next);
                assertThat(teamwork(next).members()).hasSize(3);
              });
    }
  }

  /** A worker that prints its notices: to stderr as a child, else to stdout with its address. */
  static final class Lender {
    private Lender() {}

    public static void main(String[] arguments) throws InterruptedException {
      ClusterSettings parent = Parent.settings();
      if (parent != null) {
        Parent.endWithParent();
        EmulationWorker.serve(parent.withNotices(System.err::println));
      } else {
        ClusterSettings settings = ClusterSettings.local().withNotices(System.out::println);
        Cluster cluster =
            EmulationWorker.join(
                arguments.length == 0 ? settings : settings.withSeed(arguments[0]));
        System.out.println("at " + cluster.address());
      }
    }
  }

  @Tag("long")
  @Test
  void aLossWhileTheRunIsRepeatedIsReportedToo() {
    List<String> begun = new CopyOnWriteArrayList<>();
    List<ProcessHandle> children = new ArrayList<>();
    try (Jvms jvms =
        Jvms.start(
            3,
            Jvms.command(Lender.class.getName()),
            line -> {
              if (line.startsWith("lent to")) {
                begun.add(line);
                if (begun.size() == 3) { // the one that is left begins to repeat the run
                  signal("KILL", children.get(1));
                }
              }
            })) {
      children.addAll(children());

      RunResult result =
          run(jvms, new Deed(Duration.ofSeconds(80), () -> signal("KILL", children.get(0))));

      assertSameHistory(result);
      List<Loss> losses = teamwork(result).losses();
      assertThat(losses).hasSize(2);
      assertThat(losses.get(0).reason()).contains("(process " + children.get(0).pid() + ")");
      assertThat(losses.get(1).reason()).contains("(process " + children.get(1).pid() + ")");
      assertThat(losses.get(1).timeNanos()).isEqualTo(losses.get(0).timeNanos());
    }
  }

  /** Runs for hours, with two JVMs whose stderr and exit codes are kept in a folder. */
  static final class Coordinator {
    private Coordinator() {}

    public static void main(String[] arguments) {
      List<String> command = new ArrayList<>();
      command.addAll(
          List.of("sh", "-c", "\"$@\" 2> \"$0/$$\"; echo \"exit code $?\" >> \"$0/$$\""));
      command.add(arguments[0]);
      command.addAll(Jvms.command(EmulationWorker.class.getName()));
      try (Jvms jvms = Jvms.start(3, command, line -> {})) {
        emulation("1000h")
            .jvms(jvms)
            .listener(
                new RunListener() {
                  @Override
                  public void onProgress(Progress progress) {
                    System.out.println("at " + progress.time());
                  }
                })
            .run();
      }
    }
  }

  @Tag("long")
  @Test
  void childrenOfALostCoordinatorEndAndSayWhy() throws IOException {
    Process coordinator = start(System.getProperty("java.class.path"), Coordinator.class, scratch);
    awaitLine(coordinator, "at PT1M");

    coordinator.destroyForcibly();

    await()
        .atMost(Duration.ofSeconds(5))
        .untilAsserted(
            () ->
                assertThat(contents(scratch))
                    .hasSize(2)
                    .containsOnly(
                        "cascade: the process that started this worker has ended, so it ends, too.\n"
                            + "exit code 4\n"));
  }

  private static List<String> contents(Path folder) throws IOException {
    List<String> texts = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) { // ignores SLF4J's no-logger warning
        texts.add(Files.readString(file).replaceAll("(?m)^SLF4J.*\n", ""));
      }
    }
    return texts;
  }

  private Process start(String classPath, Class<?> main, Object... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", classPath, main.getName()));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    processes.add(process);
    return process;
  }

  /** Waits for a line with this prefix and returns the rest of it. */
  private static String awaitLine(Process process, String start) throws IOException {
    for (String line = process.inputReader().readLine();
        line != null;
        line = process.inputReader().readLine()) {
      if (line.startsWith(start)) {
        return line.substring(start.length());
      }
    }
    throw new IOException("The process ended and had not said (%s).".formatted(start));
  }

  // ---- versions

  /** A class path on which one class of Cascade comes from another build. */
  private String otherBuild() throws IOException {
    Path patch = scratch.resolve("dev/cascade/run/remote/JvmIdentity.class");
    Files.createDirectories(patch.getParent());
    try (InputStream original = Emulation.class.getResourceAsStream("remote/JvmIdentity.class")) {
      Files.copy(original, patch);
    }
    return scratch + File.pathSeparator + System.getProperty("java.class.path");
  }

  @Tag("long")
  @Test
  void aNodeOfAnotherVersionIsLeftOutAndBothSidesAreTold() throws IOException {
    Process same = start(System.getProperty("java.class.path"), Lender.class);
    String address = awaitLine(same, "at ");
    Process other = start(otherBuild(), Lender.class, address);
    awaitLine(other, "at ");
    List<String> notices = new CopyOnWriteArrayList<>();
    ClusterSettings settings = ClusterSettings.local().withSeed(address).withNotices(notices::add);

    try (Jvms jvms = Jvms.join(settings, 2, START)) {
      RunResult result = run(jvms);

      assertSameHistory(result);
      assertThat(teamwork(result).members()).hasSize(2);
    }
    assertThat(notices).hasSize(3);
    assertThat(notices.get(0)).startsWith("refused: ");
    assertThat(notices.get(1)).startsWith("warning: nodes that take part: 1 of 2");
    assertThat(notices.get(2)).endsWith(" has another version, Java or set of models.");
    String refused = notices.get(0).substring("refused: ".length());
    assertThat(refused)
        .matches(".* cannot work for .*: Cascade version differs, \\(.+\\) and \\(.+\\)\\.");
    assertThat(awaitLine(other, "refused: ")).isEqualTo(refused);
  }
}
