package dev.cascade.testkit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.agent.SharedState;
import dev.cascade.fault.FaultKind;
import dev.cascade.node.World;
import dev.cascade.random.RandomStream;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.testkit.protocols.Election;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class TimedSearchScenarioTest {
  private static final Duration INSTANT = Duration.ofNanos(1);

  private static FaultSearchAssert election(Predicate<World> check) {
    return EmulationAssertions.assertThat(Election.of(Election.Votes.SYNCED).withSeed(1))
        .under(FaultKind.crashes("node"))
        .always("check", check);
  }

  @Test
  void makesOneRunHoweverShortItsTime() {
    FaultSearchAssert sound =
        election(world -> world.agree(Election.Leader.class, Election.Leader::term));

    sound.holdsFor(INSTANT);
    assertThatThrownBy(() -> sound.failsWithin(INSTANT))
        .hasMessageContaining("found none in 1 run");
    assertThatThrownBy(() -> sound.holdsFor(Duration.ZERO))
        .hasMessageContaining("longer than zero");
  }

  @Test
  void findsWhatOneThreadFindsAndShrinksWithinItsTime() {
    FaultSearchAssert flawed =
        election(world -> world.agree(Election.Leader.class, any -> "all terms"));
    Counterexample alone = flawed.failsIn(100);

    assertThat(flawed.failsWithin(Duration.ofHours(1))).hasToString(alone.toString());
    assertThat(flawed.shrinkingFor(INSTANT).failsIn(100).faults())
        .isNotEqualTo(alone.faults())
        .isEqualTo(flawed.shrinkingIn(0).failsIn(100).faults());
  }

  @Test
  void staysInTheTestsThreadIfRunsShareState() {
    Set<Thread> threads = new LinkedHashSet<>();

    AtomicLong ofFirstSeed = new AtomicLong();
    TopologyEntry<?> node =
        Processes.<Object>process(
            "node",
            1,
            env -> {
              threads.add(Thread.currentThread());
              long drawn = env.random("coin").nextLong();
              ofFirstSeed.compareAndSet(0, drawn);
              assertThat(drawn).isEqualTo(ofFirstSeed.get());
              return Behaviors.ignore();
            });
    Emulation coins = Emulation.of(Scenario.named("coins").duration(ofSeconds(1)).entry(node));

    assertThat(
            EmulationAssertions.assertThat(coins).under().failsWithin(Duration.ofHours(1)).runs())
        .isEqualTo(2);

    assertThat(threads).containsExactly(Thread.currentThread());
  }

  private static Optional<String> shared(Object captured) {
    return new SharedState(
            List.of(
                Processes.<Object>process(
                    "node",
                    1,
                    env -> {
                      env.publish(captured);
                      return Behaviors.ignore();
                    })))
        .find(true);
  }

  @Test
  void tellsConstantsFromSharedState() {
    assertThat(
            shared(
                List.of(
                    1, "a", ofMillis(1), Election.Votes.SYNCED, Processes.addresses("node", 3))))
        .isEmpty();
    assertThat(shared(new int[1])).contains("the int[] in a lambda of TimedSearchScenarioTest");
    assertThat(
            List.of(
                new AtomicLong(),
                Optional.of(new ArrayList<>()),
                new StringBuilder(),
                RandomStream.of(1)))
        .allMatch(one -> shared(one).isPresent());
  }

  @Test
  void printsProgressEverMoreSeldom() {
    AtomicLong seconds = new AtomicLong();
    List<String> lines = new ArrayList<>();
    SearchProgress progress = new SearchProgress(() -> ofSeconds(seconds.get()), lines::add);

    while (seconds.incrementAndGet() <= 3600) {
      progress.searched(2 * seconds.intValue());
    }

    // Ten lines up to 100 s, and then log(36) / log(1.1).
    assertThat(lines).startsWith("No violation in 20 runs so far (10s).").hasSize(10 + 37);
  }
}
