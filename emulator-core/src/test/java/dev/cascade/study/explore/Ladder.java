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
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A deep bug: a node climbs a rung only if it crashes within a microsecond of that rung's write.
 */
final class Ladder {
  private Ladder() {}

  static Search search(int rungs, FaultKind... kinds) {
    ScenarioBuilder ladder =
        Scenario.named("ladder")
            .duration(ofSeconds(3))
            .entry(Processes.<Object>process("node", 1, env -> node(env, rungs)));
    return new Search(
        Emulation.of(ladder)
            .with(ScenarioPatch.EMPTY.set("survives", FaultSpace.of(kinds)))
            .scenario(),
        Schedule.RANDOM,
        List.of(),
        null);
  }

  private static Behavior<Object> node(Env<Object> env, int rungs) {
    Disk disk = env.disk(Disk.Lifetime.MACHINE);
    int rung = disk.files().isEmpty() ? 0 : disk.files().get(0).length();
    assertThat(rung).isLessThan(rungs);
    disk.files().forEach(disk::delete);
    return Actors.actor(
        timers -> {
          timers.startSingleTimer("step", ofMillis(20));
          return message -> {
            if (message.equals("step")) {
              disk.write("i".repeat(rung + 1), true);
              timers.startSingleTimer("fall", Duration.ofNanos(1000));
            } else {
              disk.files().forEach(disk::delete);
            }
          };
        });
  }
}
