package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.scenario.TopologyEntry;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Three equal failures are told, unless the program waits for something that may yet come. */
@OnLinux
class FailingStartsScenarioTest {
  private static final String TOLD = " has failed 3 starts in a row in the same way. It exited";

  static final class Apps {
    static void lacksASetting() {
      throw new IllegalStateException("no db.url at " + System.nanoTime() + UUID.randomUUID());
    }

    static void lacksAKey() {
      throw new IllegalArgumentException("no key");
    }

    static void failsLate() throws Exception {
      Thread.sleep(20_000);
      lacksASetting();
    }

    static void failsAfterItsTrial() throws Exception {
      Thread.sleep(61_000);
      lacksASetting();
    }

    static void failsWhenReady() throws Exception {
      new ServerSocket(80).close();
      Thread.sleep(100);
      lacksASetting();
    }

    static void getsFurtherEachTime() throws IOException {
      for (String stage : List.of("a", "b", "c", "d")) {
        if (!Files.exists(Path.of("/tmp", stage))) {
          Files.createFile(Path.of("/tmp", stage));
          throw new IllegalStateException("stage " + stage);
        }
      }
      serves();
    }

    static void serves() throws IOException {
      try (ServerSocket server = new ServerSocket(80)) {
        while (true) {
          server.accept().close();
        }
      }
    }

    static void servesLate() throws Exception {
      Thread.sleep(20_000);
      serves();
    }

    static void needsDb() throws IOException {
      new Socket("db", 80).close();
      serves();
    }

    static void needsDbAndTime() throws Exception {
      new Socket("db", 80).close();
      servesLate();
    }

    static void needsShop() throws IOException {
      new Socket("shop", 80).close();
      serves();
    }

    static void hasAWrongPort() throws IOException {
      new Socket("db", 81).close();
    }
  }

  private record Told(String text, long starts) {}

  private static JvmProgram plain(String name, String method) {
    return Inspected.program(name, Apps.class, method);
  }

  private static TopologyEntry<?> server(String name, String method) {
    return plain(name, method).waitingForPort(80).entry();
  }

  private static Told told(int seconds, List<TopologyEntry<?>> entries, String... steps) {
    Inspected.Outcome<String> run =
        Inspected.run(
            Inspected.scenario(seconds, entries, steps),
            all -> all.failingStart().isEmpty(),
            all -> all.failingStart().orElse(""));
    return new Told(
        run.read(),
        run.result().recording().log().stream().filter(one -> one.contains("=== exits")).count());
  }

  private static Told told(TopologyEntry<?>... entries) {
    return told(80, List.of(entries));
  }

  @Test
  void serviceIsToldAfterThreeStartsWhateverItsNumbers() {
    Told told = told(server("shop", "lacksASetting"), plain("client", "serves").entry());

    assertThat(told.text()).startsWith("shop-1" + TOLD).contains("no db.url", "lacksASetting");
    assertThat(told.starts()).isEqualTo(3);
  }

  @Test
  void jobIsToldWhileOthersWaitForIt() {
    Told told =
        told(
            plain("job", "lacksASetting").entry(),
            plain("shop", "serves").waitingForPort(80).dependsOn("job").entry());

    assertThat(told.text()).startsWith("job-1" + TOLD);
    assertThat(told.starts()).isEqualTo(3);
  }

  @Test
  void twoFailingProgramsAreBothTold() {
    assertThat(told(server("shop", "lacksASetting"), server("bank", "lacksAKey")).text())
        .contains("shop-1" + TOLD, "no db.url", "bank-1" + TOLD, "no key");
  }

  @Test
  void wrongPortIsToldOnceThePeerIsReady() {
    Told told = told(server("shop", "hasAWrongPort"), server("db", "servesLate"));

    assertThat(told.text()).contains("shop-1" + TOLD, "db-1:81: refused");
    assertThat(told.starts()).isGreaterThan(3);
  }

  @Test
  void chainOfProgramsThatCrashUntilASlowPeerIsUpIsNotTold() {
    Told told =
        told(
            server("db", "servesLate"),
            server("shop", "needsDbAndTime"),
            server("web", "needsShop"));

    assertThat(told.text()).isEmpty();
    assertThat(told.starts()).isGreaterThan(6);
  }

  @Test
  void peerWithoutASignMayYetServe() {
    assertThat(told(plain("db", "servesLate").entry(), plain("shop", "needsDb").entry()).text())
        .isEmpty();
  }

  @Test
  void programOfAStoryIsNotAwaited() {
    assertThat(
            told(plain("story", "failsAfterItsTrial").entry(), plain("shop", "lacksAKey").entry())
                .starts())
        .isEqualTo(3);
  }

  @Test
  void differentFailuresAreNotTold() {
    assertThat(told(server("shop", "getsFurtherEachTime"))).isEqualTo(new Told("", 4));
  }

  @Test
  void programWithoutASignIsToldUnlessItHasRunForAMinute() {
    assertThat(told(plain("shop", "lacksASetting").entry()).starts()).isEqualTo(3);
    assertThat(told(plain("shop", "failsLate").entry()).text()).contains(TOLD);
    assertThat(told(200, List.of(plain("shop", "failsAfterItsTrial").entry())))
        .isEqualTo(new Told("", 3));
  }

  @Test
  void programThatHasBeenReadyIsNotTold() {
    assertThat(told(10, List.of(server("shop", "failsWhenReady"))).text()).isEmpty();
  }

  @Test
  void failuresCountOnlyAfterAFault() {
    String pause = "{at: 2s, action: pause, target: db, duration: 15s}";
    List<TopologyEntry<?>> system =
        List.of(
            server("db", "serves"),
            plain("shop", "lacksAKey").restartAfter(Duration.ofSeconds(4)).entry());

    assertThat(told(30, system, pause).text()).isEmpty();
    assertThat(told(50, system, pause).text()).contains(TOLD);
  }

  @Test
  @EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
  void linuxProgramIsToldWithItsLastWords() {
    Told told =
        told(
            LinuxProgram.of("box", 1)
                .script("echo $(date) no key; exit 3")
                .waitingForPort(80)
                .entry());

    assertThat(told.text()).contains("box-1" + TOLD + " with status 3", "no key");
    assertThat(told.starts()).isEqualTo(3);
  }
}
