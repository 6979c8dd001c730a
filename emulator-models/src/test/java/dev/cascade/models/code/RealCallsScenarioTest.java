package dev.cascade.models.code;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.RunFailure;
import dev.cascade.fault.FaultKind;
import dev.cascade.node.HostSpec;
import dev.cascade.node.Model;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.Processes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.sql.DriverManager;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * In each way to run a user's code outside an emulated JVM, each call to the real world is emulated
 * or refused.
 */
class RealCallsScenarioTest {
  private static final String LINE = "(RealCallsScenarioTest.java:";

  @AutoClose private static ServerSocket server;

  private enum Way {
    PROCESS,
    TASK_OF_PROCESS,
    OWN_MODEL,
    JAVA_CODE
  }

  private enum Call {
    CLOCK,
    CHANCE,
    SLEEP,
    THREAD,
    SOCKET
  }

  private static final Random SHARED = new Random(7);
  private static final Clock SYSTEM = Clock.systemUTC();

  private interface Action {
    void run() throws Exception;
  }

  private static final class Worker extends Thread {
    @Override
    public synchronized void start() {
      setName("worker");
      super.start();
    }
  }

  private static final class DrawsOnce {
    static final UUID ID = draw();
  }

  private static UUID draw() {
    return UUID.randomUUID();
  }

  private static Object clockOfAClassForJava5() throws Exception {
    ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.visit(Opcodes.V1_5, Opcodes.ACC_PUBLIC, "Old", null, "java/lang/Object", null);
    MethodVisitor now =
        type.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "now", "()J", null, null);
    now.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/System", "nanoTime", "()J", false);
    now.visitInsn(Opcodes.LRETURN);
    now.visitMaxs(0, 0);
    byte[] file = type.toByteArray();
    ClassLoader loader =
        new ClassLoader(RealCallsScenarioTest.class.getClassLoader()) {
          @Override
          protected Class<?> findClass(String name) {
            return defineClass(name, file, 0, file.length);
          }
        };
    return loader.loadClass("Old").getMethod("now").invoke(null);
  }

  @BeforeAll
  static void listen() throws IOException {
    server = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
  }

  static Stream<Arguments> table() {
    return Stream.of(
            emulates(Way.PROCESS, Call.CLOCK, Call.CHANCE),
            emulates(Way.TASK_OF_PROCESS, Call.CLOCK, Call.CHANCE),
            emulates(Way.OWN_MODEL, Call.CLOCK, Call.CHANCE),
            emulates(Way.JAVA_CODE))
        .flatMap(row -> row);
  }

  private static Stream<Arguments> emulates(Way way, Call... calls) {
    return Stream.of(Call.values())
        .map(call -> Arguments.of(way, call, List.of(calls).contains(call)));
  }

  @Tag("incident")
  @ParameterizedTest
  @MethodSource("table")
  void callIsEmulatedOrRefused(Way way, Call call, boolean isEmulated) {
    List<Object> seen = new ArrayList<>();
    Runnable code = () -> make(call, seen);

    RunFailure failure = run(way, code, 1);

    if (!isEmulated) {
      assertThat(failure.message()).contains("RealCallsScenarioTest.make calls");
      assertThat(failure.cause()).hasStackTraceContaining(".make" + LINE);
      return;
    }
    assertThat(failure).isNull();
    if (call == Call.CHANCE) {
      run(way, code, 1);
      run(way, code, 2);
      assertThat(seen.get(0)).isEqualTo(seen.get(1)).isNotEqualTo(seen.get(2));
    } else {
      assertThat(seen).containsExactly(Instant.parse("2026-01-01T00:00:00Z"));
    }
  }

  @Tag("long") // waits for the watchdog
  @Test
  void endlessLoopFailsTheSearchWithSeedAndStack() {
    Emulation looping =
        emulation(
                Way.PROCESS,
                () -> {
                  while (true) {}
                })
            .withSeed(41);

    assertThatThrownBy(
            () ->
                EmulationAssertions.assertThat(looping).under(FaultKind.crashes("app")).holdsIn(3))
        .hasMessageContainingAll("is stuck in one turn", LINE, "seed: 41");
  }

  /** Each run makes its method references anew, as one that is older than the agent stays real. */
  private static List<Callable<Object>> readings() {
    return List.of(
        System::nanoTime,
        UUID::randomUUID,
        SHARED::nextLong,
        RealCallsScenarioTest::clockOfAClassForJava5,
        () -> Math.random(),
        () -> new Random().nextGaussian(),
        () -> new SecureRandom().nextLong(),
        () -> new SplittableRandom().nextLong(),
        () -> ThreadLocalRandom.current().ints(3).sum(),
        () -> scala.util.Random$.MODULE$.nextLong(),
        () -> DrawsOnce.ID.version() + " " + draw(),
        () -> {
          List<Integer> all = new ArrayList<>(IntStream.range(0, 20).boxed().toList());
          Collections.shuffle(all);
          return all;
        });
  }

  private static List<Object> valuesOf(Supplier<List<Callable<Object>>> calls, long seed) {
    List<Object> values = new ArrayList<>();
    Action all =
        () -> {
          for (Callable<Object> call : calls.get()) {
            values.add(call.call());
          }
        };
    assertThat(run(Way.PROCESS, swallowing(all), seed)).isNull();
    return values;
  }

  private static Runnable swallowing(Action action) {
    return () -> {
      try {
        action.run();
      } catch (Exception swallowed) { // as libraries do
      }
    };
  }

  @Tag("incident")
  @Test
  void seedDecidesEachValueOfAProcess() {
    List<Object> first = valuesOf(RealCallsScenarioTest::readings, 1);

    assertThat(valuesOf(RealCallsScenarioTest::readings, 1))
        .hasSameSizeAs(readings())
        .isEqualTo(first);
    assertThat(valuesOf(RealCallsScenarioTest::readings, 2)).doesNotContainAnyElementsOf(first);
  }

  @Tag("incident")
  @Test
  void eachWallClockOfAProcessShowsTheEmulatedTime() {
    List<Object> millis =
        valuesOf(
            () ->
                List.of(
                    System::currentTimeMillis,
                    () ->
                        LocalDateTime.now(ZoneOffset.UTC).toInstant(ZoneOffset.UTC).toEpochMilli(),
                    () -> ZonedDateTime.now(SYSTEM).toInstant().toEpochMilli(),
                    () -> SYSTEM.millis(),
                    () -> new Date().getTime(),
                    () -> Calendar.getInstance().getTimeInMillis(),
                    () -> new GregorianCalendar(TimeZone.getDefault()).getTimeInMillis()),
            1);

    assertThat(millis)
        .hasSize(7)
        .containsOnly(Instant.parse("2026-01-01T00:00:00Z").toEpochMilli());
  }

  private static Arguments row(String call, Action action) {
    return Arguments.of(call, action);
  }

  static Stream<Arguments> escapes() {
    return Stream.of(
        row(
            "BlockingQueue.take",
            () -> {
              BlockingQueue<String> handOver = new SynchronousQueue<>();
              handOver.take();
            }),
        row("SynchronousQueue.poll", () -> new SynchronousQueue<>().poll(1, TimeUnit.SECONDS)),
        row("CyclicBarrier.await", () -> new CyclicBarrier(2).await()),
        row("Worker.start", () -> new Worker().start()),
        row(
            "ThreadPoolExecutor.execute",
            () ->
                new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new PriorityBlockingQueue<>())
                    .execute(() -> {})),
        row(
            "ExecutorService.invokeAny",
            () -> Executors.newCachedThreadPool().invokeAny(List.of(() -> 1))),
        row("List.parallelStream", () -> List.of(1).parallelStream().forEach(one -> {})),
        row(
            "ServerSocket.<init>",
            () -> new ServerSocket(0, 1, InetAddress.getLoopbackAddress()).close()),
        row("SocketChannel.open", () -> SocketChannel.open().close()),
        row("DriverManager.getConnection", () -> DriverManager.getConnection("jdbc:none").close()),
        row(
            "Clock.instant",
            () -> assertThat(Clock.offset(SYSTEM, ofSeconds(1)).instant()).isNotNull()));
  }

  @Tag("incident")
  @ParameterizedTest(name = "{0}")
  @MethodSource("escapes")
  void escapeOfAProcessFailsTheRunWithItsPlace(String call, Action action) {
    assertThat(run(Way.PROCESS, swallowing(action), 1).message()).contains(call + " " + LINE);
  }

  private static void make(Call call, List<Object> seen) {
    try {
      switch (call) {
        case CLOCK -> seen.add(Instant.now());
        case CHANCE -> seen.add(UUID.randomUUID());
        case SLEEP -> {
          Thread.sleep(1_000);
          seen.add(Instant.now());
        }
        case THREAD -> new Thread(() -> seen.add(Instant.now())).start();
        case SOCKET -> new Socket(server.getInetAddress(), server.getLocalPort()).close();
      }
    } catch (IOException | InterruptedException | RuntimeException swallowed) { // as libraries do
      seen.add(swallowed);
    }
  }

  private static RunFailure run(Way way, Runnable code, long seed) {
    try (Emulation one =
        emulation(way, code)
            .withSeed(seed)
            .with(ScenarioPatch.EMPTY.set("survives", Map.of("draw", false)))) {
      return one.run().end().failure();
    }
  }

  private static Emulation emulation(Way way, Runnable code) {
    TopologyEntry<?> entry =
        switch (way) {
          case PROCESS -> Processes.process("app", env -> after(code));
          case TASK_OF_PROCESS ->
              Processes.process(
                  "app", env -> after(() -> env.context().getExecutionContext().execute(code)));
          case OWN_MODEL ->
              new TopologyEntry<>(
                  "app", new OwnModel(code), new Processes.NoConfig(), 1, List.of(), Map.of());
          case JAVA_CODE -> JavaCode.of(host -> code.run()).entry("app", 1);
        };
    return Emulation.of(Scenario.named("calls").duration(ofSeconds(5)).entry(entry));
  }

  private static Behavior<Object> after(Runnable code) {
    code.run();
    return Behaviors.ignore();
  }

  private record OwnModel(Runnable code) implements Model<Processes.NoConfig> {
    @Override
    public String name() {
      return "own";
    }

    @Override
    public String summary() {
      return "Runs code at its start.";
    }

    @Override
    public Class<Processes.NoConfig> configType() {
      return Processes.NoConfig.class;
    }

    @Override
    public void place(Placement<Processes.NoConfig> placement) {
      placement.template(
          "host", HostSpec.cores(1), boot -> boot.start("app", ProcessSpec.of(env -> after(code))));
      placement.replicas("host");
    }
  }
}
