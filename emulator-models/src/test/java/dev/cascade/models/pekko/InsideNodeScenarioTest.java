package dev.cascade.models.pekko;

import static dev.cascade.models.pekko.TestCluster.local;
import static dev.cascade.models.pekko.TestCluster.nodes;
import static dev.cascade.models.pekko.TestCluster.run;
import static dev.cascade.models.pekko.TestCluster.scenario;
import static dev.cascade.models.pekko.TestCluster.times;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.node.Cost;
import dev.cascade.run.Emulation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order, the costs and the mailboxes of the actors in one node. */
class InsideNodeScenarioTest {
  private static <T> Behavior<T> doing(Consumer<T> work) {
    return Behaviors.receiveMessage(
        message -> {
          work.accept(message);
          return Behaviors.same();
        });
  }

  private static String race(long seed) {
    StringBuilder order = new StringBuilder();
    run(
        scenario(
                2,
                local(
                    context -> {
                      ActorRef<String> judge = context.spawn(doing(order::append), "judge");
                      for (String name : List.of("a", "b")) {
                        ActorRef<Integer> relay =
                            context.spawn(doing(number -> judge.tell(name + number)), name);
                        relay.tell(1);
                        relay.tell(2);
                      }
                    }))
            .seed(seed));
    return order.toString();
  }

  @Tag("incident")
  @Test
  void seedsGiveEachOrderThatPekkoAllows() {
    // The rarest order has the chance 1/8, so 60 seeds miss one in under 0.2 % of builds.
    assertThat(LongStream.rangeClosed(1, 60).mapToObj(InsideNodeScenarioTest::race))
        .containsOnly("a1a2b1b2", "a1b1a2b2", "a1b1b2a2", "b1a1a2b2", "b1a1b2a2", "b1b2a1a2");
  }

  @Test
  void singleThreadKeepsTheOrderOfItsTasks() {
    List<Integer> order = new ArrayList<>();

    run(
        scenario(
            2,
            nodes(
                1,
                "pekko.actor.provider = local, one { executor = thread-pool-executor, thread-pool-executor.fixed-pool-size = 1 }",
                context ->
                    IntStream.range(0, 20)
                        .forEach(
                            i ->
                                context
                                    .getSystem()
                                    .dispatchers()
                                    .lookup(DispatcherSelector.fromConfig("one"))
                                    .execute(() -> order.add(i))))));

    assertThat(order).hasSize(20).isSorted();
  }

  @ParameterizedTest
  @CsvSource({"1, 4000", "2, 2000", "8, 1000"})
  void actorsShareTheCores(int cores, long millis) {
    List<Long> taken = new ArrayList<>();

    run(
        scenario(
            9,
            local(
                    context -> {
                      long start = System.nanoTime();
                      for (int i = 0; i < 4; i++) {
                        context
                            .spawnAnonymous(
                                doing(
                                    work ->
                                        taken.add(Math.round((System.nanoTime() - start) / 1e6))))
                            .tell(i);
                      }
                    })
                .cores(cores)
                .cost("/user/*", Cost.work(ofSeconds(1)))));

    assertThat(taken).hasSize(4).containsOnly(millis);
  }

  @Test
  void fullMailboxDropsAndCounts() {
    List<Integer> handled = new ArrayList<>();
    PekkoNodes nodes =
        local(
                context ->
                    IntStream.range(0, 10)
                        .forEach(
                            context.spawn(
                                    InsideNodeScenarioTest.<Integer>doing(handled::add), "slow")
                                ::tell))
            .mailbox("/user/slow", 3);

    try (Emulation emulation = Emulation.of(scenario(5, nodes)).start()) {
      assertThat(emulation.advanceTo(ofSeconds(4)).counter("pekko_dropped_total")).isEqualTo(7);
    }
    assertThat(handled).containsExactly(0, 1, 2);
  }

  @Tag("incident")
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
    assertThatThrownBy(() -> local(context -> {}).mailbox(path, 1))
        .hasMessageContaining("(" + path + ")");
  }
}
