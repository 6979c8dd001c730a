package dev.cascade.models.pekko;

import static dev.cascade.models.pekko.TestCluster.run;
import static dev.cascade.models.pekko.TestCluster.scenario;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.check.Usage;
import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.node.Cost;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.Level;

/** The inside of a node. */
class NodeScenarioTest {
  private final List<String> results = new ArrayList<>();

  private PekkoNodes nodes(String idiom) {
    return nodes(idiom, UnaryOperator.identity());
  }

  private static RunResult checked(PekkoNodes nodes) {
    return Emulation.of(scenario(30, nodes))
        .with(ScenarioPatch.EMPTY.set("survives", Map.of("draw", false)))
        .run();
  }

  private PekkoNodes nodes(String idiom, UnaryOperator<JvmProgram> more) {
    return PekkoNodes.of(
            more.apply(JvmProgram.of("node", 2))
                .main(Idioms.class, idiom)
                .classes(JvmConfig.Classes.SHARED)
                .logging(
                    line -> {
                      if (line.contains(" = ")) {
                        results.add(line.split(" = ", 2)[1]);
                      }
                    }))
        .onStart(Idioms.class)
        .logging(Level.ERROR, line -> {});
  }

  @ParameterizedTest
  @CsvSource({
    "staticFields, 1 0",
    "bean, idioms:type=Timer",
    "waitUnderALock, 2",
    "file, one",
    "storedValue, true",
    "secondSystem, idioms",
    "overtaking, '[false, true]'"
  })
  void eachNodeGetsTheResultOfARealJvm(String idiom, String result) {
    RunResult run = run(scenario(5, nodes(idiom)));

    assertThat(results).containsExactly(result, result);
    assertThat(TestCluster.times(run, "node-exited")).isEmpty();
  }

  @Test
  void messagesPayTheirCostAndAFullMailboxDrops() {
    PekkoNodes nodes =
        nodes("burst")
            .cost("/system/slow", Cost.work(Duration.ofMillis(200)))
            .mailbox("/system/slow", 3);
    try (Emulation emulation = Emulation.of(scenario(5, nodes)).start()) {
      assertThat(emulation.advanceTo(Duration.ofSeconds(4)).counter("pekko_dropped_total"))
          .isEqualTo(2 * 7);
    }
    assertThat(results).containsOnly("[0@2, 1@4, 2@6]");
  }

  @Test
  void logHasTheLinesOfSlf4j() {
    List<String> lines = new ArrayList<>();
    run(scenario(2, nodes("logs").logging(Level.DEBUG, lines::add)));

    assertThat(String.join("\n", lines))
        .contains("node-1 INFO  NOP: 1 of 2 coins", "WARN  NOP: low paper", "IOException: drawer")
        .doesNotContain("hidden");
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource({
    "assertsInActor, VIOLATION, overdrawn",
    "assertsInStage, VIOLATION, overdrawn",
    "assertsInPool, VIOLATION, overdrawn",
    "brokenMain, MODEL, no licence",
    "brokenGuardian, MODEL, guardian has failed",
    "brokenDriver, MODEL, no fuel",
    "leaseWithoutStore, MODEL, plugins of Cascade need a store",
    "noSystem, MODEL, no ActorSystem"
  })
  void failureEndsTheRun(String idiom, RunFailure.Kind kind, String words) {
    RunFailure failure = Emulation.of(scenario(3, nodes(idiom))).run().end().failure();

    assertThat(failure.message()).contains(words);
    assertThat(failure.kind()).isEqualTo(kind);
    assertThat(CannotEmulateException.caused(failure)).isEqualTo(kind == RunFailure.Kind.MODEL);
  }

  @Tag("incident")
  @Test
  void crashOfPekkosOwnActorIsReported() {
    RunResult run = checked(nodes("crashesPekko"));

    assertThat(run.findings().checks().usage())
        .filteredOn(one -> one.topic() == Usage.Topic.DOUBT)
        .singleElement()
        .asString()
        .contains("Pekko's own actor TcpManager", "ActorKilledException");
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource({"exits, exited with status 1", "endsItsSystem, ActorSystem has ended"})
  void nodeThatKeepsEndingHasNotRecovered(String idiom, String words) {
    assertThat(checked(nodes(idiom)).end().failure().message())
        .contains("does not come back", words);
  }

  @Test
  void nodeWithoutRestartsMustStillStart() {
    assertThat(checked(nodes("exitsAtOnce").withoutRestarts()).end().failure().message())
        .contains("never starts");
  }

  @Test
  void driverWaitsForTheSignAndALateFailureEndsOnlyMain() {
    assertThat(
            checked(nodes("isPrepared", program -> program.waitingForLine("prepared")))
                .end()
                .failure())
        .isNull();
    assertThat(results).containsExactly("true", "true");
  }

  @Test
  @Tag("incident")
  void localSystemMayPrecedeTheConfiguredOne() {
    run(
        scenario(
            4,
            nodes("systemName", program -> program.property("pekko.actor.provider", "cluster"))));

    assertThat(results).containsExactly("own", "own");
  }

  @Test
  void rejectsADriverWithoutItsMethod() {
    assertThatThrownBy(() -> nodes("file").onStart(String.class))
        .hasMessageContaining("has 0 public static methods");
  }
}
