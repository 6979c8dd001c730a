package dev.cascade.models.raft;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.models.consul.ConsulConfig;
import dev.cascade.models.machine.Program;
import dev.cascade.models.recovery.Recovery;
import dev.cascade.models.recovery.StateConfig;
import dev.cascade.models.world.Programs;
import dev.cascade.models.world.Searches;
import dev.cascade.node.Disk.Lifetime;
import dev.cascade.node.Env;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.WireMessage;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Settings;
import dev.cascade.testkit.Processes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members whose state has a size. The leader writes 20 commands a second. */
class RaftRecoveryScenarioTest {
  private static final String COPIES = "state_copies_total";

  private enum WriteDue implements WireMessage {
    INSTANCE
  }

  /** A hash of all commands up to an index. */
  record Reached(long index, int hash) implements WireMessage {}

  private static final class Hashing implements StateMachine {
    private final Env<?> env;
    private int hash;

    Hashing(Env<?> env) {
      this.env = env;
      env.metrics().gauge("applied").set(0);
    }

    @Override
    public WireMessage apply(long index, String command) {
      hash = 31 * hash + command.hashCode();
      Reached reached = new Reached(index, hash);
      env.publish(reached);
      env.metrics().gauge("applied").set((double) index);
      return reached;
    }

    @Override
    public String snapshot() {
      return Integer.toString(hash);
    }

    @Override
    public void restore(String state) {
      hash = Integer.parseInt(state);
    }
  }

  private static Emulation cluster(
      int seconds, Lifetime storage, int snapshotEntries, String state) {
    RaftTiming timing =
        Settings.of(
                ConsulConfig.class, "{raftMultiplier: 1, snapshotEntries: " + snapshotEntries + "}")
            .timing();
    RaftSetup setup =
        new RaftSetup(
            "member",
            Processes.addresses("member", 3),
            timing,
            false,
            Settings.of(StateConfig.class, state));
    Program member =
        (env, exec) ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(WriteDue.INSTANCE, Duration.ofMillis(50));
                  return writing(env, new RaftNode(env, timers, exec, setup, new Hashing(env)));
                });
    MetricInfo[] metrics =
        Stream.of(
                Recovery.METRICS,
                RaftNode.METRICS,
                List.of(MetricInfo.gauge("applied", "The last index.")))
            .flatMap(List::stream)
            .toArray(MetricInfo[]::new);
    return Emulation.of(
        Scenario.named("raft")
            .duration(Duration.ofSeconds(seconds))
            .entry(Processes.process("member", 3, Programs.spec(storage, member), metrics)));
  }

  private static Behavior<WireMessage> writing(Env<?> env, RaftNode node) {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof RaftMessage raft) {
            node.receive(raft);
          } else if (message instanceof RaftNode.Due) {
            node.due();
          } else if (node.isReady()) {
            node.propose("at " + env.monotonicNanos());
          }
          return Behaviors.same();
        });
  }

  /** Stops a follower from 5 s to 15 s, and runs to the end. */
  private static void loseAFollower(Emulation run) {
    run.advanceTo(Duration.ofSeconds(5));
    String follower = run.gauge("raft_leader{host=\"member-3\"}") == 0 ? "member-3" : "member-2";
    run.inject(new Fault.Crash(Target.of(follower), Duration.ofSeconds(10)));
    run.runToEnd();
  }

  private static double lag(Emulation run) {
    return run.value("max(gauge('applied')) - min(gauge('applied'))");
  }

  /**
   * Consul's issue 9609. From 25 s on, each round takes 5 s + 10 s, in which 300 commands are
   * written.
   */
  @ParameterizedTest
  @CsvSource({
    "keptWrites: 200, 4, false",
    "'keptWrites: 200, bufferedWrites: 400', 1, true",
    "keptWrites: 500, 0, true"
  })
  void followerLoopsIfARestoreOutlastsTheLog(String log, int copies, boolean catchesUp) {
    for (long seed = 1; seed <= 2; seed++) {
      try (Emulation run =
          cluster(
                  82,
                  Lifetime.MACHINE,
                  20,
                  "{size: 50MB, copySpeed: 10MB/s, loadSpeed: 5MB/s, " + log + "}")
              .withSeed(seed)
              .start()) {
        loseAFollower(run);

        assertThat(run.counter(COPIES)).isEqualTo(copies);
        assertThat(lag(run) < 20).isEqualTo(catchesUp);
        assertThat(run.counter("raft_elections_won_total")).isEqualTo(1);
      }
    }
  }

  @Test
  void memberWithoutItsDiskNeedsACopyThoughTheLogWasNeverCut() {
    try (Emulation run = cluster(20, Lifetime.CONTAINER, 10_000, "{size: 50MB}").start()) {
      loseAFollower(run);

      assertThat(run.counter(COPIES)).isEqualTo(1);
      assertThat(lag(run)).isLessThan(20);
    }
  }

  @Tag("incident")
  @Test
  void membersAgreeAndCatchUpUnderAllFaults() {
    assertThat(
            cluster(
                40,
                Lifetime.MACHINE,
                5,
                "{size: 5MB, copySpeed: 5MB/s, loadSpeed: 5MB/s, keptWrites: 5, bufferedWrites: 200}"))
        .under(Searches.allKinds("member"))
        .progressWithin(Duration.ofSeconds(15))
        .always("one state an index", world -> world.agree(Reached.class, Reached::index))
        .eventually(
            "all catch up",
            world -> {
              List<Reached> last = world.current(Reached.class);
              return last.size() == 3
                  && last.stream().allMatch(one -> Math.abs(one.index() - last.get(0).index()) < 5);
            })
        .holdsIn(Searches.runs(5));
  }
}
