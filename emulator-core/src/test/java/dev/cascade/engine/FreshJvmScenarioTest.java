package dev.cascade.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.agent.Instrumenting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cases that need a JVM which has no agent yet, or which may end. */
class FreshJvmScenarioTest {
  private enum Case {
    BROKEN_CLASS,
    LOOP_IN_THE_JDK,
    UNSTOPPABLE
  }

  private static final class Broken {
    static final long START = System.nanoTime() + Long.parseLong("no number");
  }

  @Test
  @Tag("incident")
  void agentLoadsAfterAStaticInitializerHasFailed() throws Exception {
    assertThat(output(Case.BROKEN_CLASS)).contains("warnings: []", "exit code 0");
  }

  @Test
  @Tag("long") // waits for the watchdog
  void loopWithoutPollsEndsTheJvm() throws Exception {
    assertThat(output(Case.LOOP_IN_THE_JDK))
        .contains("With the seed", "is stuck in one turn", "(FreshJvmScenarioTest.java:")
        .contains("exit code 70");
  }

  @Test
  @Tag("long")
  void unstoppableTurnEndsTheJvm() throws Exception {
    assertThat(output(Case.UNSTOPPABLE))
        .contains("With the seed", "(FreshJvmScenarioTest.java:", "exit code 70");
  }

  private String output(Case which) throws IOException, InterruptedException {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName(),
                which.name())
            .redirectErrorStream(true)
            .start();
    return new String(jvm.getInputStream().readAllBytes(), UTF_8) + "exit code " + jvm.waitFor();
  }

  public static void main(String[] arguments) {
    switch (Case.valueOf(arguments[0])) {
      case BROKEN_CLASS -> {
        assertThatThrownBy(() -> System.out.println(Broken.START)).isInstanceOf(LinkageError.class);
        Instrumenting.installForPlainProcesses();
        System.out.println("warnings: " + Instrumenting.warnings());
      }
      case LOOP_IN_THE_JDK -> run(() -> System.out.println(LongStream.iterate(1, Math::abs).sum()));
      case UNSTOPPABLE -> run(FreshJvmScenarioTest::waitForever);
    }
  }

  private static void waitForever() {
    try {
      new Semaphore(0).acquireUninterruptibly();
    } catch (Error stopped) {
      waitForever();
    }
  }

  private static void run(Runnable turn) {
    EndlessLoopsScenarioTest.world(env -> {}).start().close(); // loads the classes
    try (Engine engine =
        EndlessLoopsScenarioTest.world(env -> turn.run()).patience(Duration.ofSeconds(1)).start()) {
      System.out.println("failure: " + engine.failure().kind());
    }
  }
}
