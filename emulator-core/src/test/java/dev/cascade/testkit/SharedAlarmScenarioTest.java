package dev.cascade.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.CauseLog.What;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.os.Step;
import dev.cascade.os.Timers;
import dev.cascade.property.PropertySpec;
import dev.cascade.run.Checks;
import dev.cascade.run.Emulation;
import dev.cascade.run.diagram.SpaceTime;
import dev.cascade.run.why.Why;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Timers behind one alarm, as the threads of a program are, have no known cause (issue 86). */
class SharedAlarmScenarioTest {
  record Job(long dueMillis, boolean isAnswered) implements WireMessage {}

  record Answer() implements WireMessage {}

  private static Behavior<Object> server(Env<Object> env) {
    Timers timers = new Timers(env);
    Runnable answer = () -> env.send(Address.of("client-1", "client"), new Answer());
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Job job) {
            timers.after(
                job.dueMillis() * 1_000_000 - env.monotonicNanos(),
                job.isAnswered() ? answer : () -> {});
          } else {
            ((Step) message).work().run();
          }
          return Behaviors.same();
        });
  }

  private static Behavior<Object> client(Env<Object> env) {
    env.send(Address.of("server-1", "server"), new Job(30, true));
    return Behaviors.receiveMessage(
        answer -> {
          env.event("answered");
          return Behaviors.same();
        });
  }

  @Test
  void chainOfAPropertyBeginsInTheProgram() {
    var scenario =
        Scenario.named("jobs")
            .duration(Duration.ofSeconds(2))
            .entry(Processes.process("server", 1, SharedAlarmScenarioTest::server))
            .entry(
                Processes.process(
                    "client",
                    1,
                    ProcessSpec.of(SharedAlarmScenarioTest::client),
                    List.of(new EventInfo("answered", List.of(), "An answer came."))))
            .property(PropertySpec.never("silent", "event('answered')"));

    Why why = Why.of(Emulation.of(scenario).scenario(), "silent", Duration.ofSeconds(1));

    assertThat(why.steps())
        .map(step -> step.kind().what())
        .containsExactly(What.PROGRAM, What.SENT);
  }

  @ParameterizedTest
  @ValueSource(longs = {10, 30})
  void noRequestIsCalledTheCauseOfAnAnswer(long neighbourDueMillis) {
    Job own = new Job(30, true);
    Job neighbour = new Job(neighbourDueMillis, false);
    var scenario =
        Scenario.named("jobs")
            .duration(Duration.ofSeconds(1))
            .entry(Processes.process("server", 1, SharedAlarmScenarioTest::server))
            .entry(
                Processes.process(
                    "client",
                    1,
                    env -> {
                      List.of(neighbour, own, neighbour)
                          .forEach(job -> env.sendInOrder(Address.of("server-1", "server"), job));
                      return Behaviors.receiveMessage(
                          answer -> {
                            throw new AssertionError("answered");
                          });
                    }));

    SpaceTime diagram = SpaceTime.of(Emulation.of(scenario).run(), Checks.ASSERTIONS);

    assertThat(diagram.tracesCauses()).isFalse();
    assertThat(diagram.decisive())
        .map(arrow -> arrow.first().content())
        .contains(own.toString(), "Answer[]");
  }
}
