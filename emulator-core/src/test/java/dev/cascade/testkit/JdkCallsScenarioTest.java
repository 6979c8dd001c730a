package dev.cascade.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.Deadline;

/** The JDK's clocks, chance and waits in the plain processes of a search. */
class JdkCallsScenarioTest {
  record Pulse() implements WireMessage {}

  record Active() {}

  private static FaultSearchAssert search(Function<Env<Object>, Behavior<Object>> behavior) {
    return EmulationAssertions.assertThat(
            Emulation.of(
                Scenario.named("jdk")
                    .duration(ofSeconds(100))
                    .entry(Processes.process("node", 2, behavior))))
        .under(FaultKind.partitions());
  }

  /** Runs code two seconds after each start of each of two hosts. */
  private static void run(Consumer<Env<Object>> code, String... faults) {
    search(
            env -> {
              env.context().scheduleOnce(ofSeconds(2), env.context().getSelf(), "go");
              return Behaviors.receiveMessage(
                  go -> {
                    code.accept(env);
                    env.publish(new Active());
                    return Behaviors.same();
                  });
            })
        .sometimes("runs", world -> !world.current(Active.class).isEmpty())
        .holdsWith(1, faults);
  }

  /** The spare takes over after a silence, though the first node never steps down. */
  private static Behavior<Object> failover(Env<Object> env) {
    long[] lastPulse = {System.nanoTime()};
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerAtFixedRate("look", ofSeconds(1));
          return Behaviors.receiveMessage(
              message -> {
                if (env.host().name().equals("node-1")) {
                  env.publish(new Active());
                  env.send(Address.of("node-2", "node"), new Pulse());
                } else if (message instanceof Pulse) {
                  lastPulse[0] = System.nanoTime();
                } else if (System.nanoTime() - lastPulse[0] > ofSeconds(5).toNanos()) {
                  env.publish(new Active());
                }
                return Behaviors.same();
              });
        });
  }

  @Test
  void findsASplitBrainThatReadsNanoTime() {
    Counterexample found =
        search(JdkCallsScenarioTest::failover)
            .always("one is active", world -> world.current(Active.class).size() < 2)
            .failsIn(20);

    assertThat(found.faults()).singleElement().asString().contains("partition");
  }

  @Test
  void clocksFollowTheHostAlsoInScalasLibrary() {
    long start = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    run(
        env -> {
          env.context().getLog().info("Logging is no real call.");
          assertThat(System.currentTimeMillis() - start).isEqualTo(env.now().toMillis());
          assertThat(Deadline.now().time().toNanos()).isEqualTo(System.nanoTime());
        },
        "{at: 1s, action: clock, target: node-1, offset: 1h}");
  }

  @Test
  void randomIdsDifferBetweenHostsAndBoots() {
    List<UUID> ids = new ArrayList<>();

    run(env -> ids.add(UUID.randomUUID()), "{at: 5s, action: crash, target: node-1, duration: 1s}");

    assertThat(ids).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void seededGeneratorsKeepTheirNumbers() {
    long expected = new Random(3).nextLong();
    run(
        env -> {
          LongFunction<Random> seeded = Random::new;
          assertThat(
                  List.of(
                      new Random(3).nextLong(),
                      seeded.apply(3).nextLong(),
                      new scala.util.Random(3).nextLong()))
              .containsOnly(expected);
        });
  }

  private static void nap() {
    LockSupport.parkNanos(1);
  }

  @Test
  void refusalNamesItsLineAndTheWayToAllowIt() {
    String method = getClass().getName() + ".nap";

    assertThatThrownBy(() -> run(env -> nap()))
        .hasMessageContainingAll("(JdkCallsScenarioTest.java:", "env.allow(\"" + method + "\")");
    run(
        env -> {
          env.allow(method);
          nap();
        });
  }

  @Test
  void refusalIsNoFind() {
    FaultSearchAssert napping =
        search(
            env -> {
              nap();
              return Behaviors.ignore();
            });

    assertThatThrownBy(() -> napping.failsIn(1))
        .hasMessageStartingWith("A run of the search failed.");
  }
}
