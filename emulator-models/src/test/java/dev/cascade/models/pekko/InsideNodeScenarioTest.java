package dev.cascade.models.pekko;

import static dev.cascade.models.pekko.TestApplication.note;
import static dev.cascade.models.pekko.TestCluster.nodes;
import static dev.cascade.models.pekko.TestCluster.run;
import static dev.cascade.models.pekko.TestCluster.scenario;
import static dev.cascade.models.pekko.TestCluster.times;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.node.Cost;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The costs of the actors in one node. */
class InsideNodeScenarioTest {
  private static <T> Behavior<T> doing(Consumer<T> work) {
    return Behaviors.receiveMessage(
        message -> {
          work.accept(message);
          return Behaviors.same();
        });
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource({"1, 40", "2, 20", "8, 10"})
  void actorsShareTheCores(int cores, String tenthsOfASecond) {
    TestApplication application =
        TestApplication.local(
            context -> {
              long start = System.nanoTime();
              for (int i = 0; i < 4; i++) {
                context
                    .spawnAnonymous(
                        doing(work -> note(Math.round((System.nanoTime() - start) / 1e8))))
                    .tell(i);
              }
            });

    run(scenario(6, application.nodes().cores(cores).cost("/user/*", Cost.work(ofSeconds(1)))));

    assertThat(application.notes()).hasSize(4).containsOnly(tenthsOfASecond);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"'', false", "pekko.cluster.use-dispatcher = pekko.actor.default-dispatcher, true"})
  void busyNodeMissesHeartbeatsIfTheyShareItsThreads(String settings, boolean isUnreachable) {
    PekkoNodes nodes =
        nodes(
                2,
                settings,
                context -> {
                  for (int i = 0; i < 16 && PekkoNode.current().number() == 2; i++) {
                    context.scheduleOnce(
                        ofSeconds(8), context.spawnAnonymous(Behaviors.ignore()), "work");
                  }
                })
            .cost("/user/*", Cost.work(ofSeconds(1)));

    assertThat(times(run(scenario(20, nodes)), "unreachable", "node-2").isEmpty())
        .isNotEqualTo(isUnreachable);
  }

  @ParameterizedTest
  @ValueSource(strings = {"worker", "/worker", "/user/worker-*", "/user/**/child"})
  void rejectsAPathThatNoActorCanHave(String path) {
    assertThatThrownBy(() -> TestApplication.local(context -> {}).nodes().mailbox(path, 1))
        .hasMessageContaining("(" + path + ")");
  }
}
