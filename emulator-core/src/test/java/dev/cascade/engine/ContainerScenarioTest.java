package dev.cascade.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Container;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Exit;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Resources;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Containers are killed for their memory, restarted, and their end is reported. */
class ContainerScenarioTest {
  private static final long MB = 1_000_000;
  private static final Resources LIMIT = new Resources(null, Resources.Amounts.of(null, "100M"));
  private static final Address MAIN = World.main("host-1");

  /** A program that does one thing when it starts. */
  private static ProcessSpec<Object> program(Consumer<Env<Object>> start) {
    return ProcessSpec.of(
        env -> {
          start.accept(env);
          return Behaviors.ignore();
        });
  }

  private static Engine start(Consumer<Boot> boot) {
    return World.of().hosts("host", 1, boot).start();
  }

  /** The events up to a time, as {@code seconds process name values}. */
  private static List<String> events(Engine engine, long seconds) {
    World.run(engine, Duration.ofSeconds(seconds));
    assertThat(engine.messages().missing()).isZero();
    return engine.takeEvents().stream()
        .map(
            event ->
                Math.round(event.timeNanos() / 1e9)
                    + World.line(event).replaceFirst("^\\S+", "").stripTrailing())
        .toList();
  }

  private static ProcessSpec<Object> leaking() {
    return program(
            env -> {
              env.event("started");
              env.memory().take(40 * MB);
              env.memory().leak(2.0 * MB);
            })
        .container("app", LIMIT);
  }

  /** 60 MB are free, which last for 30 s; the waits are 0, 10 s and 20 s. */
  @Test
  void leakEndsInAKillAndRestartsBackOff() {
    try (Engine engine = start(boot -> boot.start("main", leaking()))) {
      String killed = " main container-oom-killed app 100MB";
      assertThat(events(engine, 125))
          .containsExactly(
              "0 main started",
              30 + killed,
              "30 main started",
              60 + killed,
              "70 main started",
              100 + killed,
              "120 main started");
    }
  }

  /** Issue 34: a thread works for a second and stops; another process reads the account at 5 s. */
  @Test
  void cpuTimeOfAStoppedChildStaysOnTheAccount() {
    ProcessSpec<Object> thread =
        ProcessSpec.<Object>of(env -> Behaviors.receiveMessage(work -> Behaviors.stopped()))
            .cost(work -> Cost.work(Duration.ofSeconds(1)));
    ProcessSpec<Object> reader =
        ProcessSpec.of(
            env -> {
              env.context().scheduleOnce(Duration.ofSeconds(5), env.context().getSelf(), "read");
              return Behaviors.receiveMessage(
                  read -> {
                    env.event("used", "nanos", Long.toString(env.control().cpuNanos("main")));
                    return Behaviors.same();
                  });
            });
    try (Engine engine =
        start(
            boot -> {
              boot.start("main", program(env -> env.spawn("thread", thread).tell("work")));
              boot.start("reader", reader);
            })) {
      assertThat(events(engine, 6)).containsExactly("5 reader used 1000000000");
    }
  }

  @Test
  void leakRestsWhileItsProcessIsPaused() {
    try (Engine engine = start(boot -> boot.start("main", leaking()))) {
      events(engine, 10);
      engine.pauseProcess(MAIN, true);
      assertThat(events(engine, 50)).isEmpty();
      engine.pauseProcess(MAIN, false);
      assertThat(events(engine, 71)).first().isEqualTo("70 main container-oom-killed app 100MB");
    }
  }

  @Test
  void neitherAFaultNorAPowerCutIsFollowedByARestart() {
    try (Engine engine = start(boot -> boot.start("main", leaking()))) {
      events(engine, 10);
      engine.crashProcess(MAIN);
      assertThat(events(engine, 100)).isEmpty();
      engine.startProcess(MAIN);
      assertThat(events(engine, 165)).last().asString().startsWith("160 main container-oom");
      engine.crashHost("host-1");
      assertThat(events(engine, 300)).isEmpty();
    }
  }

  @Test
  void childrenCountTowardsTheLimitAndTheirLastTurnHasNoEffect() {
    ProcessSpec<Object> child =
        program(
            env -> {
              env.memory().take(50 * MB);
              env.event("fits", "bytes", String.valueOf(env.control().memoryBytes("main")));
              env.memory().take(1);
              env.event("too-late");
            });
    ProcessSpec<Object> parent =
        program(
            env -> {
              env.memory().take(50 * MB);
              env.spawn("child", child);
            });
    try (Engine engine =
        start(boot -> boot.start("main", parent.container("app", LIMIT).onExit(exit -> {})))) {
      assertThat(events(engine, 60))
          .containsExactly("0 main/child fits 100000000", "0 main container-oom-killed app 100MB");
    }
  }

  @ParameterizedTest
  @EnumSource(Exit.class)
  void starterLearnsAtOnceWhyItsChildEndedAndCanUseItsNameAgain(Exit expected) {
    ProcessSpec<Object> child =
        ProcessSpec.of(
            env -> {
              switch (expected) {
                case CRASHED -> env.crash();
                case KILLED -> env.control().kill("main/child");
                case OUT_OF_MEMORY -> env.memory().take(101 * MB);
                case COMPLETED -> {
                  return Behaviors.stopped();
                }
              }
              return Behaviors.ignore();
            });
    ProcessSpec<Exit> parent =
        ProcessSpec.of(
            env -> {
              env.spawn(
                  "child", child.container("app", LIMIT).onExit(env.context().getSelf()::tell));
              return Behaviors.receiveMessage(
                  exit -> {
                    env.spawn("child", program(again -> again.event("after", "exit", exit.name())));
                    return Behaviors.same();
                  });
            });
    try (Engine engine = start(boot -> boot.start("main", parent))) {
      assertThat(events(engine, 60)).last().isEqualTo("0 main/child after " + expected);
    }
  }

  /** The scores are 600 - 500 and 300 + 0 when the third asks for more than is left. */
  @Test
  void hostWithoutMemoryKillsTheHighestScore() {
    Consumer<Boot> boot =
        host -> {
          host.start("init", program(env -> env.control().limitHostMemory(1000 * MB)));
          host.start("large", using(600, -500));
          host.start("small", using(300, 0));
          host.start("last", using(200, 0));
        };
    try (Engine engine = start(boot)) {
      assertThat(events(engine, 1)).containsExactly("0 small container-oom-killed app host");
    }
  }

  private static ProcessSpec<Object> using(long megabytes, int oomScoreAdj) {
    return program(env -> env.memory().take(megabytes * MB))
        .container(new Container("app", Resources.NONE, oomScoreAdj))
        .onExit(exit -> {});
  }

  /** One second of work at 10 ms in each 100 ms ends in the tenth period. */
  @Test
  void commandThatJoinsAContainerUsesItsQuota() {
    Resources tenth = new Resources(null, Resources.Amounts.of("100m", null));
    ProcessSpec<String> probe =
        ProcessSpec.<String>of(
                env -> {
                  env.control().joinCpuOf("main");
                  env.context().getSelf().tell("run");
                  return Behaviors.receiveMessage(
                      run -> {
                        env.event("done");
                        return Behaviors.same();
                      });
                })
            .cost(run -> Cost.work(Duration.ofSeconds(1)));
    Consumer<Boot> boot =
        host -> {
          host.start("main", program(env -> {}).container("app", tenth));
          host.start("probe", probe);
        };
    try (Engine engine = start(boot)) {
      assertThat(events(engine, 20)).containsExactly("10 probe done");
      long events = engine.eventCount();
      events(engine, 1000);
      assertThat(engine.eventCount()).as("an idle container costs no event").isEqualTo(events);
    }
  }
}
