package dev.cascade.testkit;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static dev.cascade.testkit.protocols.Actors.actor;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.history.Register;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Result;
import dev.cascade.run.Checks;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Schedule;
import dev.cascade.study.explore.Coverage;
import dev.cascade.study.explore.Search;
import dev.cascade.testkit.protocols.Lease;
import dev.cascade.testkit.protocols.PrimaryBackup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What a search counts as a violation, and when it refuses to pass. */
class FaultSearchScenarioTest {
  private static ScenarioBuilder ticking(Function<Env<Object>, Runnable> start) {
    ProcessSpec<Object> spec =
        ProcessSpec.of(
            env ->
                actor(
                    timers -> {
                      Runnable tick = start.apply(env);
                      timers.startTimerWithFixedDelay("tick", ofMillis(100));
                      return message -> tick.run();
                    }));
    return Scenario.named("ticks")
        .duration(ofSeconds(3))
        .entry(
            Processes.process(
                "node", 1, spec, List.of(new EventInfo("rare", List.of(), "A rare case."))));
  }

  private static FaultSearchAssert crashing(Function<Env<Object>, Runnable> start) {
    return assertThat(Emulation.of(ticking(start))).under(crashes());
  }

  private static boolean hasRebooted(Env<Object> env) {
    return env.monotonicNanos() > 0;
  }

  @Test
  void seesAStateThatLastsNoTime() {
    Counterexample found =
        crashing(env -> () -> List.of(1, 0).forEach(env::publish))
            .always("zero", world -> !world.current(Integer.class).contains(1))
            .failsIn(1);

    assertThat(found.faults()).isEmpty();
    assertThat(found.run().firstViolation("zero")).isEqualTo(ofMillis(100));
  }

  @Test
  void crashEndsAStateButTheEndOfTheRunDoesNot() {
    FaultSearchAssert search =
        crashing(env -> () -> env.publish("up"))
            .always("up", world -> !world.current(String.class).isEmpty());

    search.holdsWith(1);
    assertThat(search.failsIn(9).faults()).hasSize(1);
  }

  /** A uniform time hits this microsecond with one fault in 1.8 million. */
  @Test
  void hitsTheMomentAfterAnEvent() {
    ProcessSpec<Object> spec =
        ProcessSpec.of(
            env ->
                actor(
                    timers -> {
                      Disk disk = env.disk(Disk.Lifetime.MACHINE);
                      assertThat(disk.files()).isEmpty();
                      timers.startSingleTimer("begin", Duration.ofNanos(777_777_777));
                      return message -> {
                        if (message.equals("begin")) {
                          disk.write("half done", true);
                          env.event("begun");
                          timers.startSingleTimer("end", Duration.ofNanos(1000));
                        } else {
                          disk.delete("half done");
                        }
                      };
                    }));

    Counterexample found =
        assertThat(
                Emulation.of(
                    Scenario.named("torn")
                        .duration(ofSeconds(3))
                        .entry(Processes.process("node", 1, spec))))
            .under(crashes())
            .failsIn(200);

    assertThat(found.violated()).isEqualTo(Checks.ASSERTIONS);
  }

  @Test
  void findsASystemThatStaysDown() {
    Counterexample found =
        crashing(
                env ->
                    hasRebooted(env)
                        ? () -> env.invoke("ask").unknown()
                        : () -> env.invoke("ask").ok())
            .failsIn(1);

    assertThat(found.violated()).isEqualTo(Checks.PROGRESS);
    assertThat(found.faults()).hasSize(1);
  }

  @Test
  void findsAClientThatFallsSilent() {
    FaultSearchAssert search =
        crashing(env -> hasRebooted(env) ? () -> {} : () -> env.invoke("ask").ok());
    String crash = "{at: 1s, action: crash, target: node, duration: 1ms}";

    assertThatThrownBy(() -> search.holdsWith(1, crash))
        .hasMessageContaining("No client invokes any");
    assertThatThrownBy(() -> search.holdsWith(1, crash.replace("1ms", "1900ms")))
        .hasMessageContaining("does not outlast its faults");
    search.withoutProgress().holdsWith(1, crash);
  }

  @Test
  void saysWhyProgressIsNotChecked() {
    FaultSearchAssert search =
        crashing(env -> () -> env.publish(0))
            .always("zero", world -> !world.current(Integer.class).contains(1));

    assertThat(search.passing(3).coverage().lines())
        .contains(
            new Coverage.Line(
                "not checked", "progress, which needs recorded operations or an eventually"));
    assertThat(search.withoutProgress().passing(3).coverage().lines())
        .contains(new Coverage.Line("not checked", "progress, which is turned off"));
  }

  record Ball() implements WireMessage {}

  @Test
  void messagesThatAreStillDelayedAreNoStandstill() {
    ProcessSpec<Ball> player =
        ProcessSpec.of(
            env -> {
              Address other = Address.of(env.self().host().equals("p-1") ? "p-2" : "p-1", "p");
              env.send(other, new Ball());
              return Behaviors.receiveMessage(
                  ball -> {
                    env.invoke("catch").ok();
                    env.send(other, ball);
                    return Behaviors.same();
                  });
            });

    assertThat(
            Emulation.of(
                Scenario.named("ball")
                    .duration(ofSeconds(1))
                    .entry(Processes.process("p", 2, player))))
        .under(FaultKind.delays())
        .progressWithin(ofMillis(10))
        .holdsIn(20);
  }

  @Test
  void supervisorHandlesExceptionsButHidesNoAssertion() {
    Counterexample found =
        crashing(
                env -> {
                  Behavior<Duration> failing =
                      Behaviors.receiveMessage(
                          now -> {
                            assertThat(now).isLessThan(ofSeconds(2));
                            throw new IllegalStateException("planned");
                          });
                  ActorRef<Duration> child =
                      env.context()
                          .spawn(
                              Behaviors.supervise(failing).onFailure(SupervisorStrategy.restart()),
                              "child");
                  return () -> child.tell(env.now());
                })
            .failsIn(1);

    assertThat(found.run().firstViolation(Checks.ASSERTIONS)).isEqualTo(ofSeconds(2));
  }

  @Test
  void refusesAStateThatCannotBeCompared() {
    FaultSearchAssert search =
        crashing(env -> () -> env.publish(List.of(new byte[1])))
            .always("same", world -> world.agree(Object.class, any -> 1));

    assertThatThrownBy(() -> search.holdsIn(1)).hasMessageContaining("does not equal its copy");
  }

  @Test
  void forbidsAState() {
    FaultSearchAssert search =
        crashing(env -> hasRebooted(env) ? () -> env.publish("bad") : () -> {})
            .always("good", world -> world.neverHad(String.class));

    search.holdsWith(1);
    assertThat(search.failsIn(1).faults()).hasSize(1);
  }

  @Test
  void unsoughtPropertyDoesNotHideTheSoughtOne() {
    Scenario scenario =
        Emulation.of(
                ticking(env -> () -> {})
                    .property(PropertySpec.always("first", "seconds() < 1"))
                    .property(PropertySpec.always("later", "seconds() < 3")))
            .scenario();

    Search.Outcome outcome =
        new Search(scenario, Schedule.RANDOM, List.of("later"), null)
            .run(
                Runner.inCallingThread(),
                new Search.Terms(1, 1, 1, () -> false, null),
                tally -> {});

    assertThat(outcome.end()).isEqualTo(Search.End.FOUND);
  }

  @Test
  void eventuallyIsNotMetByABriefReturn() {
    Counterexample found =
        crashing(
                env -> {
                  boolean staysUp = !hasRebooted(env);
                  env.publish(true);
                  return () -> env.publish(staysUp);
                })
            .eventually("up", world -> world.current(Boolean.class).contains(true))
            .failsIn(1);

    assertThat(found.faults()).hasSize(1);
  }

  @Test
  void exceptionAfterAFaultIsShrunk() {
    Counterexample found =
        crashing(
                env ->
                    hasRebooted(env) ? () -> env.publish(Optional.empty().orElseThrow()) : () -> {})
            .failsIn(1);

    assertThat(found.violated()).isEqualTo(Checks.EXCEPTIONS);
    assertThat(found.faults()).hasSize(1);
  }

  @Test
  void assertionFailsAPlainRun() {
    RunResult run =
        Emulation.of(ticking(env -> () -> assertThat(env.now()).isLessThan(ofSeconds(1)))).run();

    assertThat(run.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(run).violates(Checks.ASSERTIONS);
    assertThat(run.firstViolation(Checks.ASSERTIONS)).isEqualTo(ofSeconds(1));
  }

  @Test
  void noPropertyHoldsInARunThatAnAssertionEnds() {
    RunResult run =
        Emulation.of(
                ticking(
                        env ->
                            () -> {
                              if (env.now().equals(ofMillis(1500))) {
                                env.event("rare");
                                throw new AssertionError();
                              }
                            })
                    .property(PropertySpec.never("quiet", "event('rare')"))
                    .property(PropertySpec.always("early", "seconds() < 2")))
            .run();

    assertThat(run.firstViolation("quiet")).isEqualTo(ofMillis(1500));
    assertThat(run.property("early").result().result()).isEqualTo(Result.UNKNOWN);
  }

  static Stream<Arguments> emptySearches() {
    return Stream.of(
        Arguments.of(
            "It was never true",
            crashing(env -> () -> env.publish(1))
                .sometimes("two", world -> world.ever(Integer.class).contains(2))),
        Arguments.of(
            "No process published a state",
            crashing(env -> () -> env.publish(1))
                .always("few", world -> world.current(Long.class).size() < 2)),
        Arguments.of(
            "operations succeeded",
            crashing(
                    env -> {
                      env.invoke(Register.empty().read()).unknown();
                      return () -> {};
                    })
                .withoutProgress()),
        Arguments.of(
            "the steady state did not hold",
            assertThat(
                    Emulation.of(ticking(env -> () -> {}))
                        .with(
                            ScenarioPatch.EMPTY.set(
                                "steadyState",
                                "{probes: [{name: late, expr: 'seconds() > 2.5'}]}")))
                .under(pauses())),
        Arguments.of(
            "No fault could be drawn",
            assertThat(Emulation.of(ticking(env -> () -> {}))).under(partitions())),
        Arguments.of("No run has shown \"reached\"", reaching(env -> () -> {})));
  }

  private static FaultSearchAssert reaching(Function<Env<Object>, Runnable> start) {
    return assertThat(
            Emulation.of(
                ticking(start).property(PropertySpec.sometimes("reached", "event('rare')"))))
        .under(crashes(), pauses());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("emptySearches")
  void doesNotPassWithoutTestingAnything(String reason, FaultSearchAssert search) {
    assertThatThrownBy(() -> search.holdsIn(3))
        .hasMessageContaining("Nothing was violated")
        .message()
        .containsIgnoringWhitespaces(reason);
  }

  @Test
  void oneRunIsEnoughForASometimes() {
    FaultSearchAssert search =
        reaching(env -> hasRebooted(env) ? () -> env.event("rare") : () -> {});

    assertThatThrownBy(() -> search.failsIn(20))
        .message()
        .containsIgnoringWhitespaces("In others: It was never true");
    search.holdsIn(20);
  }

  @Test
  void namesStateThatSurvivesARun() {
    AtomicBoolean first = new AtomicBoolean(true);

    assertThatThrownBy(
            () -> crashing(env -> () -> assertThat(first.getAndSet(false)).isFalse()).holdsIn(1))
        .hasMessageContaining("keeps state between runs");
  }

  @Test
  void refusesToRecordOnSeveralShards() {
    RunResult run = PrimaryBackup.of(false).options(RunOptions.DEFAULT.shards(2)).run();

    assertThat(run.end().failure().message()).contains("Maybe --shards 1");
  }

  @Test
  void repeatsAndShrinksTogetherWithPct() {
    Counterexample found = assertThat(Lease.of(false)).under(pauses()).reordered(3).failsIn(200);
    String schedule = String.valueOf(found.run().scenario().timing().schedule());

    assertThat(schedule).startsWith("pct:depth=3");
    assertThatThrownBy(
            () ->
                assertThat(Lease.of(false))
                    .under(pauses())
                    .scheduled(schedule)
                    .holdsWith(found.seed(), found.faults().toArray(String[]::new)))
        .hasMessageContaining(".scheduled(\"%s\").holdsWith(%d, ", schedule, found.seed());
  }
}
