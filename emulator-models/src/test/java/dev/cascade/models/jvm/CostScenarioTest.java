package dev.cascade.models.jvm;

import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.fault.FaultKind.rollingRestarts;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.RunFailure;
import dev.cascade.node.Cost;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.SharedEmulation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Costs of one second on hosts with two cores; times are in hundredths of a second. */
@OnLinux
@Tag("incident")
class CostScenarioTest {
  private static final String JOB = CostPrograms.Job.class.getName();
  private static final String GET = JOB + ".get";
  private static final Cost SECOND = Cost.work(Duration.ofSeconds(1));
  private static final Cost BOTH = SECOND.plus(Cost.hold(Duration.ofSeconds(2)));

  private static JvmProgram program(String method) {
    return Programs.of(1, CostPrograms.class, method);
  }

  private static String said(JvmProgram program, String... steps) {
    return Programs.log(program, steps).stream()
        .filter(line -> line.contains(" > "))
        .map(line -> line.split(" > ", 2)[1])
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          parallel    | 200 200 200 200     |
          pooled      | 100 200 300 400     |
          locked      | 100 200 300 400     |
          interrupted | RUNNABLE true 100   |
          exits       | 0 0 100             |
          beans       | 100 30 130 50 75 21 | at: 1s, action: cpu, target: app-1, cores: 0.5
          parallel    | 300 300 300 300     | at: 3s, action: cpu, target: app-1, percent: 50%
          parallel    | 250 250 250 250     | at: 3s, action: cpu, target: app-1/app, cores: 2
          parallel    | 700 700 700 700     | at: 3s, action: pause, target: app-1, duration: 5s
          parallel    | 700 700 700 700     | at: 3s, action: pause, target: app-1/app, duration: 5s
          parallel    | 200 200 200 200     | at: 3s, action: crash, target: app-1, duration: 1ms
          parallel    | 200 200 200 200     | at: 3s, action: crash, target: app-1/app, duration: 1ms
          """)
  void methodSpendsItsCostOnTheHostsCores(String method, String expected, @Nullable String fault) {
    String[] steps = fault == null ? new String[0] : new String[] {"{" + fault + "}"};

    assertThat(said(program(method).cost(GET, SECOND), steps)).isEqualTo(expected);
  }

  @Test
  void blockedThreadNeedsNoCore() {
    assertThat(said(program("parallel").cost(GET, BOTH))).isEqualTo("400 400 400 400");
    assertThat(said(program("parallel").cost(GET, Cost.hold(Duration.ofSeconds(1)))))
        .isEqualTo("100 100 100 100");
  }

  @Test
  void virtualThreadsAreNotPreempted() {
    assertThat(said(program("virtual").cost(GET, SECOND))).isEqualTo("100 100 200 200");
    assertThat(said(program("virtual").cost(GET, BOTH))).isEqualTo("300 300 400 400");
  }

  @ParameterizedTest
  @CsvSource({
    "pooled, pool-*, 100 200 300 400",
    "scheduled, pool-*, 100 200 300 400",
    "forked, *-worker-*, 100 200 300 400",
    "prestarted, pool-*, 100 200 300 400",
    "coreless, pool-*, 100 200 300 400",
    "borrowing, pool-*, 100 200 300 400",
    "mixed, pool-*, 100 200 300 400",
    "parallel, pool-*, 200 200 200 200"
  })
  void workerPaysOnceForEachTask(String method, String thread, String expected) {
    assertThat(said(program(method).threadCost(thread, SECOND))).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ownPool", "sleeping", "datagrams", "stream", "timer"})
  void refusesAThreadOutsideThePools(String method) {
    assertRefused(
        program(method).threadCost("worker", SECOND),
        "cannot apply to a thread (worker)",
        "the cost of a method");
  }

  @Test
  void warnsOfOtherThreadsThatAPatternMatches() {
    RunResult run = Programs.emulation(program("prestarted").threadCost("*", SECOND)).run();

    assertThat(run.end().failure()).isNull();
    assertThat(run.findings().checks().unused())
        .anyMatch(warning -> warning.contains("thread (main)"))
        .noneMatch(warning -> warning.contains("(pool-"));
  }

  @Test
  void loopingTaskPaysOnceAndItsMethodEachRound() {
    try (Emulation emulation =
        Programs.emulation(program("mixed").threadCost("pool-*", SECOND).cost(GET, SECOND))) {
      emulation.start().advanceTo(Duration.ofSeconds(40));

      assertThat(
              Stream.of("pool-*", GET)
                  .map(cost -> emulation.counter("jvm_cost_payments_total{cost=\"" + cost + "\"}")))
          .containsExactly(5.0, 3.0);
    }
  }

  @ParameterizedTest
  @CsvSource({"5, false", "5, true", "1000, false"})
  void closingWithoutAResultRejectsAnUnmatchedCost(int seconds, boolean givesUp) {
    Emulation emulation = rare("wroker").start().advanceTo(Duration.ofSeconds(seconds));
    if (givesUp) {
      emulation.giveUp();
    }

    assertThatThrownBy(emulation::close).hasMessageContaining("matched no");
    emulation.close();
  }

  @Disabled("a sample for the next test")
  static class NeverClosed {
    @RegisterExtension static final SharedEmulation SHARED = SharedEmulation.of(rare("wroker"));

    @Test
    void advances(Emulation emulation) {
      assertThat(emulation.start().advanceTo(Duration.ofSeconds(5)).isOver()).isFalse();
    }
  }

  @Test
  void sharedEmulationIsCheckedAfterTheLastTest() {
    var listener = new SummaryGeneratingListener();
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectClass(NeverClosed.class))
            .configurationParameter("junit.jupiter.conditions.deactivate", "*DisabledCondition");
    LauncherFactory.create().execute(request.build(), listener);

    assertThatThrownBy(NeverClosed.SHARED.emulation()::close).hasMessageContaining("matched no");
    assertThat(listener.getSummary().getFailures())
        .singleElement()
        .satisfies(one -> assertThat(one.getException()).hasStackTraceContaining("matched no"));
  }

  @Test
  void unmatchedCostLeavesNoVariantOpen() {
    Emulation parent = rare("wroker");
    List<Emulation> variants = List.of(parent.withSeed(1), parent.withSeed(2));
    variants.forEach(one -> one.start().advanceTo(Duration.ofSeconds(5)));

    assertThatThrownBy(parent::close)
        .satisfies(thrown -> assertThat(thrown.getSuppressed()).hasSize(1));
    variants.forEach(Emulation::close);
  }

  @ParameterizedTest
  @EnumSource
  void programsOfOneClassPathKeepTheirOwnCosts(JvmConfig.Classes classes) {
    JvmProgram free = program("locked").classes(classes);

    assertThat(
            Stream.of(
                    free,
                    free.cost(GET, SECOND),
                    free.cost(GET, BOTH),
                    free.cost(GET + "(String[], int)", SECOND).cost(GET, SECOND),
                    free)
                .map(one -> said(one)))
        .containsExactly(
            "0 0 0 0", "100 200 300 400", "300 600 900 1200", "200 400 600 800", "0 0 0 0");
  }

  @Test
  void freshAndSharedClassesGiveOneHash() {
    JvmProgram program = program("locked").cost(GET, BOTH).threadCost("*", SECOND);

    assertThat(
            Stream.of(JvmConfig.Classes.values())
                .map(way -> Programs.emulation(program.classes(way)).run().recording().traceHash())
                .distinct())
        .hasSize(1);
  }

  @Test
  void metricsCountOnlyTheWorkBeforeAnExit() {
    try (Emulation emulation =
        Programs.emulation(program("exits").cores(1).cost(GET, Cost.work(Duration.ofSeconds(10))))
            .start()) {
      emulation.advanceTo(Duration.ofSeconds(30));

      assertThat(emulation.counter("jvm_cpu_nanoseconds_total")).isCloseTo(10.3e9, within(1e6));
      assertThat(emulation.counter("jvm_cost_payments_total")).isEqualTo(2);
      assertThat(emulation.counter("host_cpu_saturated_seconds_total")).isBetween(9.0, 10.0);
    }
  }

  @Test
  void busyThreadsSurviveTheFaultsOfASearch() {
    JvmProgram program =
        Programs.of(2, CostPrograms.class, "busy").cost(GET, SECOND).threadCost("pool-*", SECOND);

    assertThat(Programs.emulation(program)).under(kills("app"), rollingRestarts()).holdsIn(5);
  }

  private static byte[] jar(Class<?> type, byte[]... inner) throws IOException {
    String file = type.getName().replace('.', '/') + ".class";
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JarOutputStream jar = new JarOutputStream(bytes);
        InputStream in = type.getResourceAsStream("/" + file)) {
      jar.putNextEntry(new JarEntry(file));
      in.transferTo(jar);
      for (byte[] one : inner) {
        jar.putNextEntry(new JarEntry("lib/inner.jar"));
        jar.write(one);
      }
    }
    return bytes.toByteArray();
  }

  @ParameterizedTest
  @EnumSource
  void classInAFatJarPays(JvmConfig.Classes classes, @TempDir Path folder) throws IOException {
    Path jar =
        Files.write(
            folder.resolve("fat.jar"),
            jar(CostPrograms.FatMain.class, jar(CostPrograms.Job.class)));
    JvmProgram free =
        JvmProgram.of("app", 1)
            .jars(List.of(jar))
            .main(CostPrograms.FatMain.class)
            .classes(classes);

    assertThat(Stream.of(free, free.cost(GET, SECOND), free).map(one -> said(one)))
        .containsExactly("0", "100", "0");
    assertRejected(() -> free.cost("shop.Jobs.get", SECOND), "Maybe \"" + JOB + "\"?");
    assertRejected(() -> free.cost(JOB, SECOND), "It is a class.");
  }

  private static void assertRejected(Supplier<JvmProgram> program, String advice) {
    assertThatThrownBy(() -> Programs.emulation(program.get()).scenario())
        .satisfies(
            thrown ->
                assertThat(String.valueOf(thrown.getMessage()).replaceAll("\\s+", " "))
                    .contains(advice));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ~Job.gte                | Maybe "get"?
          ~Job.get(String, int)   | Maybe "get(String[], int)"?
          ~Heir.get               | It is inherited.
          ~Plan.follow            | It is abstract or native.
          ~Job.*                  | needs a class and a name
          java.lang.String.length | The JDK's methods
          """)
  void rejectsUnknownMethodBeforeTheRun(String method, String advice) {
    assertRejected(
        () ->
            program("pooled").cost(method.replace("~", CostPrograms.class.getName() + "$"), SECOND),
        advice);
  }

  private static void assertRefused(JvmProgram program, String... parts) {
    RunFailure failure = Programs.emulation(program).run().end().failure();

    assertThat(CannotEmulateException.caused(failure)).isTrue();
    assertThat(Objects.requireNonNull(failure).message().replaceAll("\\s+", " ")).contains(parts);
  }

  @Test
  void unmatchedCostFailsAPlainRun() {
    assertRefused(
        program("pooled").threadCost("pool-*-tread-*", SECOND),
        "matched no thread",
        "\"pool-*-thread-*\"?");
    assertRefused(program("locked").cost(GET + "()", SECOND), GET, "matched no call");
  }

  @Test
  void refusesALoopThatWouldPayOnce() {
    assertRefused(program("endlessTask").threadCost("pool-*", SECOND), "a task that loops");
  }

  private static Emulation rare(String thread) {
    return Programs.emulation(program("rare").cost(GET, SECOND).threadCost(thread, SECOND));
  }

  @Test
  void searchNeedsAMatchInOneOfItsRuns() {
    assertThat(
            LongStream.rangeClosed(1, 4)
                .mapToObj(seed -> rare("worker").withSeed(seed).run().verdict()))
        .contains(Verdict.PASS, Verdict.INCONCLUSIVE);

    assertThat(rare("worker")).under(pauses("app")).holdsIn(4);
    assertThat(Programs.failureOf(() -> assertThat(rare("wroker")).under(pauses("app")).holdsIn(4)))
        .contains("(wroker) matched no thread")
        .doesNotContain("matched no call");
  }

  @Test
  void studyNeedsAMatchInOneOfItsRuns() {
    assertPassesMostly(rare("worker"));

    assertThat(Programs.failureOf(() -> assertPassesMostly(rare("wroker"))))
        .contains("(wroker) matched no thread");
  }

  private static void assertPassesMostly(Emulation emulation) {
    assertThat(emulation)
        .claim("passes", run -> run.verdict() == Verdict.PASS)
        .holdsInAtLeast(0.5)
        .withConfidence(0.8);
  }

  @Test
  void unmatchedCostHidesNoViolationAndFailsNoReplay() {
    Emulation violating =
        rare("wroker")
            .with(
                ScenarioPatch.EMPTY.set(
                    "properties",
                    "[{name: busy, always: \"rate('jvm_cpu_nanoseconds_total') > 1\"}]"));
    RunResult run = violating.run();

    assertThat(run.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(run.findings().checks().unused()).anyMatch(warning -> warning.contains("wroker"));
    assertThat(assertThat(violating).under(pauses("app")).failsIn(1).violated()).isEqualTo("busy");
    assertThat(rare("wroker")).under(pauses("app")).holdsWith(1);
  }

  /**
   * The capacity of 3.4/s lies between two and five attempts for each call. Only the server has a
   * pool.
   */
  @Test
  void slowdownLeavesARetryStormUnlessRetriesAreLimited() {
    JvmProgram system =
        Programs.of(2, CostPrograms.class, "storm")
            .cores(1)
            .cost(GET, Cost.work(Duration.ofMillis(290)))
            .threadCost("pool-*", Cost.work(Duration.ofMillis(5)));
    String slowdown = "{at: 5s, action: cpu, target: app-1, percent: 90%, duration: 5s}";

    assertThat(said(system.property("attempts", "5"))).isEqualTo("10");
    assertThat(said(system.property("attempts", "5"), slowdown)).isEqualTo("0");
    assertThat(said(system.property("attempts", "2"), slowdown)).isEqualTo("10");
  }
}
