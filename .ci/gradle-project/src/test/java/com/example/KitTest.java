package com.example;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import org.apache.pekko.actor.typed.ActorSystem;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.code.JavaCode;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.Processes;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.Version;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** In this order, each way to run code makes the agent rewrite more classes. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KitTest {
  // These references are older than the agent.
  private static final LongSupplier NANOS = System::nanoTime;
  private static final LongSupplier MILLIS = System::currentTimeMillis;
  private static final Supplier<Instant> NOW = Instant::now;

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  record Started(Instant at) {}

  private static final class StaticChannel {
    static final Object CHANNEL = new EpollSocketChannel();
  }

  @BeforeAll
  static void mockAClassThatTheJdkLinksWith() {
    assertThat(mock(ArrayList.class).size()).isZero();
  }

  private static Emulation emulation(TopologyEntry<?> entry) {
    return Emulation.of(Scenario.named("gradle").duration(ofSeconds(20)).entry(entry));
  }

  public static final class Application {
    public static void main(String[] arguments) {
      if (!Version.current().equals("1.1.5")) {
        throw new IllegalStateException("The node runs Pekko " + Version.current());
      }
      ActorSystem.create(Behaviors.ignore(), "app");
    }
  }

  private static void search(Runnable code) {
    TopologyEntry<?> app =
        Processes.process(
            "app",
            env -> {
              code.run();
              return Behaviors.ignore();
            });
    EmulationAssertions.assertThat(emulation(app)).under(FaultKind.crashes("app")).holdsIn(1);
  }

  @Test
  @Order(1)
  void javaCodeMustNotReadTheClock() {
    RunResult run = emulation(JavaCode.of(host -> System.nanoTime()).entry("app", 1)).run();

    assertThat(run.end().failure().message()).contains("calls System.nanoTime");
  }

  @Test
  @Order(2)
  void searchEmulatesTheClocks() {
    TopologyEntry<?> app =
        Processes.process(
            "app",
            env -> {
              System.out.println("Gradle's own classes stamp this line, and pass it to a thread.");
              assertThat(NANOS.getAsLong()).isEqualTo(System.nanoTime());
              assertThat(MILLIS.getAsLong()).isEqualTo(START.plus(env.now()).toEpochMilli());
              assertThat(NOW.get()).isEqualTo(START.plus(env.now()));
              env.publish(new Started(NOW.get()));
              return Behaviors.ignore();
            });

    EmulationAssertions.assertThat(emulation(app))
        .under(FaultKind.crashes("app"))
        .eventually("runs", world -> !world.current(Started.class).isEmpty())
        .holdsIn(5);
  }

  @Test
  void nodeRunsOnTheProjectsPekko() {
    RunResult run = emulation(PekkoNodes.of("app", 1, Application.class).entry()).run();

    assertThat(run.end().failure()).isNull();
  }


  @Test
  @EnabledOnOs(OS.LINUX)
  void staticInitializerGetsNoNativeSocket() {
    assertThatThrownBy(() -> search(() -> StaticChannel.CHANNEL.toString())).hasMessageContaining("LinuxSocket.newSocketStream");
  }
}
