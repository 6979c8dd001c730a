package dev.cascade.study.explore;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Schedule;
import dev.cascade.testkit.Processes;
import dev.cascade.testkit.protocols.Actors;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;

/** A node writes its files once, and fails only after a crash right before the last write. */
final class ManyWrites {
  private ManyWrites() {}

  static Search search(int files) {
    ScenarioBuilder writes =
        Scenario.named("many-writes")
            .duration(ofSeconds(3))
            .entry(Processes.<Object>process("node", 1, env -> node(env, files)));
    return new Search(
        Emulation.of(writes)
            .with(ScenarioPatch.EMPTY.set("survives", FaultSpace.of(FaultKind.crashes())))
            .scenario(),
        Schedule.RANDOM,
        List.of(),
        null);
  }

  private static Behavior<Object> node(Env<Object> env, int files) {
    Disk disk = env.disk(Disk.Lifetime.MACHINE);
    assertThat(disk.files().size()).isNotEqualTo(files - 1);
    return Actors.actor(
        timers -> {
          if (disk.files().isEmpty()) {
            timers.startSingleTimer("write", ofMillis(20));
          }
          return message -> {
            for (int i = 1; i <= files; i++) {
              disk.write("i".repeat(i), true);
            }
          };
        });
  }
}
