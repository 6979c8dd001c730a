package dev.cascade.models.pekko;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.run.Emulation;
import dev.cascade.testkit.EmulationAssertions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Progress of a node's driver that begins operations on several threads. */
@Tag("incident")
class BlockedDriverScenarioTest {
  public static final class Asynchronous {
    public static void drive(PekkoNode node) {
      Runnable send = () -> new CompletableFuture<>().thenAccept(node.invoke("ask")::ok);
      send.run();
      besideSuccesses(node, send);
    }
  }

  public static final class Blocking {
    public static void drive(PekkoNode node) {
      besideSuccesses(node, () -> node.invoke("ask").ok(new CompletableFuture<>().join()));
    }
  }

  private static void besideSuccesses(PekkoNode node, Runnable task) {
    Executor dispatcher = node.system().executionContext();
    dispatcher.execute(task);
    node.every(ofSeconds(1), () -> node.invoke("ask").ok());
  }

  private static void check(Class<?> driver) {
    PekkoNodes nodes =
        PekkoNodes.of(JvmProgram.of("node", 2).main(Shop.class).classes(JvmConfig.Classes.SHARED))
            .onStart(driver);
    EmulationAssertions.assertThat(Emulation.of(TestCluster.scenario(30, nodes)))
        .under()
        .holdsWith(1);
  }

  @Test
  void dispatcherThatIdlesAfterAnUnansweredOperationPasses() {
    check(Asynchronous.class);
  }

  @Test
  void dispatcherThatBlocksInItsOperationViolatesProgress() {
    assertThatThrownBy(() -> check(Blocking.class))
        .hasMessageContainingAll("blocked", "at CompletableFuture.join");
  }
}
