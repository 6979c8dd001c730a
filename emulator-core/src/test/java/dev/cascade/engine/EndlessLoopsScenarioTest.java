package dev.cascade.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.agent.Instrumenting;
import dev.cascade.node.Env;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EndlessLoopsScenarioTest {
  private enum Loop {
    EMPTY,
    CALLING,
    CATCHING,
    IN_A_STREAM,
    IN_A_TASK
  }

  private static void enter(Loop loop, Env<?> env) {
    switch (loop) {
      case EMPTY -> {
        while (true) {}
      }
      case CALLING -> {
        while (true) {
          Thread.onSpinWait();
        }
      }
      case CATCHING -> {
        while (true) {
          try {
            enter(Loop.EMPTY, env);
          } catch (Throwable swallowed) {
            Thread.interrupted();
          }
        }
      }
      case IN_A_STREAM -> Stream.generate(() -> 1).forEach(one -> {});
      case IN_A_TASK -> env.context().getExecutionContext().execute(() -> enter(Loop.EMPTY, env));
    }
  }

  static World world(Consumer<Env<?>> turn) {
    return World.of()
        .shards(1)
        .running(
            "node",
            1,
            env -> {
              turn.accept(env);
              return Behaviors.ignore();
            });
  }

  @BeforeAll
  static void warmUp() {
    Instrumenting.installForPlainProcesses();
    world(env -> {}).start().close();
  }

  @Tag("incident")
  @ParameterizedTest
  @EnumSource
  void loopFailsTheRunWithItsStack(Loop loop) {
    try (Engine engine = world(env -> enter(loop, env)).patience(Duration.ofMillis(500)).start()) {
      assertThat(engine.failure().kind()).isEqualTo(RunFailure.Kind.STUCK);
      assertThat(engine.failure().message())
          .contains("node-1", "enter(EndlessLoopsScenarioTest.java:");
      assertThat(Thread.interrupted()).isFalse();
    }
  }
}
