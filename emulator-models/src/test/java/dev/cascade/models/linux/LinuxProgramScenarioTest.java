package dev.cascade.models.linux;

import static dev.cascade.fault.FaultKind.kills;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.cascade.engine.WorkCounts;
import dev.cascade.engine.check.ProgramModel;
import dev.cascade.fault.FaultSpace;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Schedule;
import dev.cascade.study.explore.Search;
import dev.cascade.testkit.EmulationAssertions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Any command runs with its files, and a script can be a client or a last check. */
@EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
@Tag("incident")
class LinuxProgramScenarioTest {
  private static final LinuxProgram BOX = LinuxProgram.of("box", 1);

  private static Emulation system(LinuxProgram... programs) {
    ScenarioBuilder scenario = Scenario.named("linux").duration(ofSeconds(30));
    for (LinuxProgram program : programs) {
      scenario = scenario.entry(program.entry());
    }
    return Emulation.of(scenario);
  }

  private static List<String> linesOf(Emulation emulation, String... steps) {
    RunResult run = emulation.with(DrawnSteps.adding(List.of(steps))).run();
    assertThat(run.end().failure()).isNull();
    return run.recording().log().stream()
        .filter(line -> !line.contains("==="))
        .map(line -> line.strip().split(" ", 3)[2])
        .toList();
  }

  private static LinuxProgram client(String script) {
    return LinuxProgram.of("client", 1).script(script).asClient(ofSeconds(2));
  }

  private static LinuxProgram lastCheck(String script) {
    return LinuxProgram.of("check", 1).script(script).asLastCheck();
  }

  /** Returns the message as one line; empty if the run holds. */
  private static String failureOf(LinuxProgram... programs) {
    Throwable thrown =
        catchThrowable(() -> EmulationAssertions.assertThat(system(programs)).under().holdsWith(1));
    return thrown == null ? "" : thrown.getMessage().replaceAll("\\s+", " ");
  }

  @Test
  void fillsInTheHostButLeavesTheShellsVariables() {
    LinuxProgram program =
        LinuxProgram.of("box", 2)
            .environment("host", "n{number}")
            .file("conf/{number}.txt", "{host}")
            .script("echo $(cat conf/*) ${host} $HOSTNAME $PWD");

    assertThat(linesOf(system(program)))
        .containsExactlyInAnyOrder("box-1 n1 box-1 /data", "box-2 n2 box-2 /data");
  }

  @Test
  void filesOfItsSetUpOutlastAPowerCutAndAreNotWrittenAgain() {
    LinuxProgram program =
        BOX.file("seed", "a\n")
            .setUp("cat seed seed >grown")
            .script("cat grown seed | wc -l; : >seed; sync; sleep 60");

    assertThat(linesOf(system(program), "{at: 5s, action: crash, target: box-1, duration: 1s}"))
        .containsExactly("3", "2");
  }

  @Test
  void setUpDrawsOtherRandomBytesForEachHostAndTheSameInEachRun() {
    Emulation system =
        system(
            LinuxProgram.of("box", 2)
                .setUp("od -An -N8 -tx8 /dev/urandom >id")
                .command("cat", "id"));

    List<String> ids = linesOf(system);

    assertThat(ids).hasSize(2).doesNotHaveDuplicates();
    assertThat(linesOf(system.withSeed(2))).containsExactlyInAnyOrderElementsOf(ids);
  }

  @Test
  void appHasOnePathWhereverItLiesAndIsOnlyRead(@TempDir Path folder) throws IOException {
    for (String name : List.of("a", "a-much-longer-name")) {
      Path app = Files.createDirectories(folder.resolve(name).resolve("bin"));
      Files.copy(Path.of("/bin/sh").toRealPath(), app.resolve("shell"));
      Files.createSymbolicLink(app.resolve("link"), Path.of("shell"));
      LinuxProgram program =
          BOX.app(app.getParent().toString())
              .command(
                  "/app/bin/link",
                  "-c",
                  "cd /app/bin; pwd -P; ls; readlink -f link; touch new 2>/dev/null || echo refused");

      assertThat(linesOf(system(program)))
          .containsExactly("/app/bin", "link", "shell", "/app/bin/shell", "refused");
    }
  }

  @Test
  void rollingRestartSendsSigterm() {
    LinuxProgram program =
        BOX.script("trap 'echo ends; exit' TERM; echo serves; sleep 60 & wait")
            .waitingForLine("serves");

    assertThat(linesOf(system(program), "{at: 5s, action: rolling-restart, target: box}"))
        .containsExactly("serves", "ends", "serves");
  }

  @Test
  void lastCheckReadsWhatTheRoundsThatSucceededHavePrinted() {
    Emulation system =
        system(
            client("echo r$ROUND; [ $ROUND -le 2 -o $ROUND = 4 ] || exit 75"),
            lastCheck("echo $(cat confirmed.txt)"));

    assertThat(linesOf(system, "{at: 4s, action: crash, target: client-1, duration: 1s}"))
        .contains("r5")
        .endsWith("r1 r2 r4");
  }

  @Test
  void warningOfARoundIsLoggedButNotConfirmed() {
    Emulation system =
        system(
            client("[ $ROUND = 1 ] || exit 75; printf r; echo retrying >&2; echo 1"),
            lastCheck("echo confirmed $(cat confirmed.txt)"));

    assertThat(linesOf(system)).containsExactly("retrying", "r1", "confirmed r1");
  }

  /** Of 200 small writes, some 25 are cut. */
  @Test
  void smallWritesArriveWholeAndClosedConnectionsAreNoFailures() {
    String socket = "use IO::Socket::INET; $| = 1; ";
    LinuxProgram server =
        BOX.command(
                "perl",
                "-e",
                socket
                    + "$s = IO::Socket::INET->new(LocalPort => 8080, Listen => 9); while ($c ="
                    + " $s->accept) { print sysread($c, $b, 99), qq(\\n); close $c }")
            .waitingForPort(8080);
    LinuxProgram client =
        LinuxProgram.of("client", 1)
            .command(
                "perl",
                "-e",
                socket
                    + "for (1 .. 200) { $c = IO::Socket::INET->new('box-1:8080'); syswrite $c, 'x' x"
                    + " 50; sysread $c, $b, 1; close $c }");

    assertThat(linesOf(system(server, client))).hasSize(200).containsOnly("50");
    RunResult run = system(server, client).run();
    assertThat(run.recording().work().of(WorkCounts.End.GIVEN_UP).requests()).isZero();
    assertThat(run.recording().messages().droppedTotal()).isZero();
  }

  @Test
  void rejectsAnEmptyScript() {
    assertThat(catchThrowable(() -> lastCheck(" \n"))).hasMessageContaining("The script is empty");
  }

  @Test
  void holdsIfAllScriptsSucceed() {
    assertThat(failureOf(client("true"), lastCheck("true"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "echo round $ROUND; [ $ROUND != 3 ] # true # assertions # status 1. If it only got no answer, let it exit with 75. Its last lines: round 3",
        "exit 75 # true # progress # No operation succeeds",
        "[ $ROUND = 1 ] || sleep 60 # true # progress # left open",
        "no-such-tool # true # cannot start # no-such-tool: not found",
        "true # echo 3 are lost; exit 1 # the last check # status 1. Its last lines: 3 are lost",
        "true # exit 75 # inconclusive # has no result. It exited with status 75",
        "true # sleep 60 # inconclusive # It has not ended",
        "true # no-such-tool # cannot start # no-such-tool: not found"
      })
  void scriptFailsTheRunByItsStatus(String client, String check, String verdict, String words) {
    assertThat(failureOf(client(client), lastCheck(check))).contains(verdict, words);
  }

  @Test
  void failedLastCheckShowsOnlyItsOwnOutputAsItsLastLines() {
    assertThat(failureOf(client("true"), lastCheck("echo 3 are lost; exit 1")))
        .contains("Its last lines: 3 are lost")
        .doesNotContain("last check unfinished", "s: last check failed");
  }

  static Stream<Arguments> failedStarts() {
    String script = "echo unknown flag; seq 100; exit 2";
    return Stream.of(
        Arguments.of(BOX.script(script).waitingForPort(80), "never starts"),
        Arguments.of(BOX.script(script), "never starts"),
        Arguments.of(BOX.setUp(script).command("true"), "The set-up fails"),
        Arguments.of(client(script), "A round of the client"));
  }

  @ParameterizedTest
  @MethodSource("failedStarts")
  void failedStartShowsBothEndsOfALongOutput(LinuxProgram program, String verdict) {
    assertThat(failureOf(program))
        .contains(
            verdict,
            "Its first lines: unknown flag 1 2 3 4 5 6 7 Its last lines: 93 94 95 96 97 98 99 100");
  }

  @Test
  void failureOfAProgramThatWasReadyShowsOnlyItsLastLines() {
    LinuxProgram server =
        BOX.script("seq 50; sleep 2; seq 51 100; exit 1")
            .waitingForLine("50")
            .restartAfter(ofSeconds(600));

    assertThat(failureOf(server)).contains("Its last lines: 93 94").doesNotContain("first lines");
  }

  /** No stack tells the two requests for /b apart. The fifth point is the look-up. */
  @Test
  void crashPointsOfOneNameDifferByTheMessageBefore() {
    LinuxProgram server =
        LinuxProgram.of("server", 1)
            .command(
                "perl",
                "-MSocket",
                "-e",
                "socket S,2,1,0; bind S,sockaddr_in(80,INADDR_ANY); listen S,9; sleep")
            .waitingForPort(80);
    LinuxProgram sender =
        BOX.command(
            "perl",
            "-MSocket",
            "-e",
            "sleep 2; socket S,2,1,0; connect S,sockaddr_in(80,inet_aton('server')); for (qw(a b c b)) { sleep 1; $n++; syswrite S,qq(GET /$_ HTTP/1.1\\r\\nId: $n\\r\\n\\r\\n) } sleep");
    Scenario scenario =
        system(server, sender)
            .with(ScenarioPatch.EMPTY.set("survives", FaultSpace.of(kills("box"))))
            .scenario();

    try (Runner runner = Runner.inCallingThread()) {
      assertThat(
              new Search(scenario, Schedule.RANDOM, List.of(), null)
                  .run(runner, new Search.Terms(1, 10, 1, () -> false, null), tally -> {})
                  .coverage()
                  .lines())
          .filteredOn(line -> line.label().equals("crash points"))
          .singleElement()
          .satisfies(line -> assertThat(line.text()).contains(" of 5 "));
    }
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        Arguments.of(BOX, "needs an image, a command or a script"),
        Arguments.of(BOX.command("no-such-tool"), "(no-such-tool) is not installed"),
        Arguments.of(BOX.command("sleep 5"), "list its arguments one by one"),
        Arguments.of(BOX.command("./server"), "start it as /app/server"),
        Arguments.of(BOX.command("true").app("/nowhere"), "The app (/nowhere) is no folder"),
        Arguments.of(BOX.command("true").software("/"), "would hide a folder of the host"),
        Arguments.of(
            BOX.command("true").file("/usr/share/note", ""), "is not on the host's own disk"),
        Arguments.of(BOX.command("true").dependsOn("db"), "is no entry"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void rejectsAMistakeBeforeItStartsAnything(LinuxProgram program, String words) {
    assertThat(catchThrowable(() -> system(program))).hasMessageContaining(words);
  }

  @Test
  void commandThatRunsOthersScenariosNeedsEachFolderAllowed(@TempDir Path app) throws IOException {
    LinuxProgram program = BOX.script("true").app(app.toString());
    System.setProperty(ProgramModel.ONLY_NAMED_JARS, "node");
    try {
      assertThat(catchThrowable(() -> system(program)))
          .hasMessageContaining("node starts no Linux program");
      System.setProperty(ProgramModel.ALLOWED_BINARIES, "/usr:/bin");
      assertThat(catchThrowable(() -> system(program)))
          .hasMessageContaining("--allow-binaries " + app.toRealPath());
      System.setProperty(ProgramModel.ALLOWED_BINARIES, "/usr:/bin:" + app.toRealPath());
      assertThat(linesOf(system(program))).isEmpty();
    } finally {
      System.clearProperty(ProgramModel.ONLY_NAMED_JARS);
      System.clearProperty(ProgramModel.ALLOWED_BINARIES);
    }
  }
}
