package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.RealPodRun.client;
import static dev.cascade.models.kubernetes.RealPodRun.cluster;
import static dev.cascade.models.kubernetes.RealPodRun.server;
import static dev.cascade.models.kubernetes.RealPodRun.users;
import static dev.cascade.models.kubernetes.RealPodRun.web;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.jvm.OnLinux;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kubelet starts, probes, stops and restarts real programs. */
@OnLinux
@Slow
class RealContainerScenarioTest {
  private static final String ROLLOUT = "{at: 5s, action: rollout, target: cluster/web}";
  private static final String READY = "readiness: {path: /health, port: 9090, period: 1s}, ";
  private static final String EACH_SECOND = "period: 1s, failureThreshold: 2, initialDelay: 5s";

  private static RealPodRun onePod(int seconds, String keys, String... steps) {
    return RealPodRun.of(seconds, List.of(cluster(web(1, keys))), steps);
  }

  @Test
  void podsOfOneNodeHaveTheirOwnAddressesPortsAndFiles() {
    RealPodRun run = RealPodRun.of(5, List.of(cluster(web(3, server(""))), users(10)));

    assertThat(run.texts("started")).hasSize(3).allMatch(line -> line.contains("marked=false"));
    assertThat(run.texts("started"))
        .extracting(line -> line.split(" ", -1)[1])
        .containsExactlyInAnyOrder("web-1", "web-2", "web-3");
    assertThat(run.texts("started"))
        .extracting(line -> line.split(" ", -1)[2])
        .doesNotHaveDuplicates();
    assertThat(run.failed()).isZero();
  }

  @Test
  void exitedProgramRestartsWithBackOffAndNewFiles() {
    RealPodRun run = onePod(70, server("properties: {haltAfter: '2'}"));

    List<Double> starts = run.seconds("started");
    assertThat(starts).hasSize(4);
    // Each gap has a life, a relist of up to 1 s, the start, and a back-off of 0, 10 and 20 s.
    assertThat(starts.get(2) - 2 * starts.get(1) + starts.get(0)).isCloseTo(10, within(1.0));
    assertThat(starts.get(3) - 2 * starts.get(2) + starts.get(1)).isCloseTo(10, within(1.0));
    assertThat(run.texts("started")).allMatch(line -> line.contains("marked=false"));
    assertThat(run.events("pod-restarted", "reason")).containsOnly("exited");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          path: /health, port: 9090                         | true
          path: /moved, port: 9090                          | true
          path: /guarded, port: 9090                        | true
          path: /guarded, port: 9090, headers: {Token: x}   | false
          path: /health                                     | false
          type: tcp, port: 9090                             | false
          type: tcp, port: 9091                             | true
          """)
  void livenessProbeAsksItsPort(String probe, boolean restarts) {
    RealPodRun run =
        onePod(
            12,
            "liveness: {%s, %s}, ".formatted(probe, EACH_SECOND)
                + server("properties: {sickAfter: '3'}"));

    assertThat(run.events("pod-restarted", "reason"))
        .isEqualTo(restarts ? List.of("liveness") : List.of());
    assertThat(run.texts("sigterm")).hasSize(restarts ? 1 : 0);
  }

  @Test
  void startTimeLongerThanTheLivenessProbeAllowsEndsInALoop() {
    RealPodRun run =
        onePod(
            40,
            "liveness: {type: tcp, period: 1s, failureThreshold: 2}, "
                + server("properties: {haltAfter: '2'}"));

    assertThat(run.texts("started")).hasSize(1);
    assertThat(run.events("pod-restarted", "reason")).endsWith("liveness", "liveness");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "preStop: 2s | 2",
        "preStopRequest: {path: /drain} | 3",
        "preStopRequest: {path: '/to?/drain'} | 3",
        "preStopRequest: {path: /to} | 0",
        "preStopRequest: {path: '/to?https://OWN/drain'} | 0"
      })
  void sigtermFollowsTheHook(String hook, double seconds) {
    double plain = onePod(20, server(""), ROLLOUT).seconds("sigterm").get(0);

    RealPodRun run = onePod(20, hook + ", " + server(""), ROLLOUT);

    assertThat(run.seconds("sigterm").get(0) - plain).isCloseTo(seconds, within(0.1));
  }

  @Test
  void hookThatIsRedirectedToHttpsAtAnOpenPortIsRefused() {
    String keys = "preStopRequest: {path: '/to?https://OWN:9090/'}, " + server("");

    assertThat(
            String.valueOf(
                RealPodRun.emulation(20, List.of(cluster(web(1, keys))), ROLLOUT)
                    .run()
                    .end()
                    .failure()))
        .contains("HTTPS at the port (9090)");
  }

  @ParameterizedTest
  @CsvSource({"4, 1", "6, 0"})
  void sigkillEndsAShutdownThatOutlastsTheGracePeriod(int linger, int finished) {
    RealPodRun run =
        onePod(
            25,
            "terminationGracePeriod: 5s, " + server("properties: {linger: '%d'}".formatted(linger)),
            ROLLOUT);

    assertThat(run.texts("sigterm")).hasSize(1);
    assertThat(run.texts("ended")).hasSize(finished);
    assertThat(run.events("container-killed")).hasSize(1 - finished);
    assertThat(run.texts("=== the container web of web-1 gets SIGKILL")).hasSize(1 - finished);
  }

  @Test
  void rolloutFailsRequestsUnlessThePodHasAProbeAndAHook() {
    assertThat(failedIn(ROLLOUT, READY)).isPositive();
    assertThat(failedIn(ROLLOUT, "preStop: 2s, ")).isPositive();
    assertThat(failedIn(ROLLOUT, READY + "preStop: 2s, ")).isZero();
  }

  private static double failedIn(String step, String keys) {
    RealPodRun run =
        RealPodRun.of(30, List.of(cluster(web(2, keys + server(""))), users(20)), step);
    assertThat(run.texts("started")).hasSizeGreaterThan(2);
    return run.failed();
  }

  @Test
  void drainMovesThePods() {
    assertThat(
            failedIn(
                "{at: 5s, action: drain, target: cluster-1}",
                READY + "preStop: 2s, disruptionBudget: {minAvailable: 1}, "))
        .isZero();
  }

  @Test
  void podsOfALostNodeAreReplaced() {
    RealPodRun run =
        RealPodRun.of(
            420,
            List.of(cluster(web(2, server("")))),
            "{at: 5s, action: crash, target: cluster-2}");

    assertThat(run.texts("started")).hasSize(3);
    assertThat(run.texts("sigterm")).isEmpty();
  }

  @Test
  void rolloutMovesToOtherJars(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("upgraded"), "");
    String jars = "['%s', '%s']".formatted(RealPodRun.CLASSES, folder);

    for (RealPodRun run :
        List.of(
            onePod(20, server("upgradeTo: " + jars), ROLLOUT),
            onePod(
                20,
                server(""),
                "{at: 5s, action: rollout, target: cluster/web, set: {config.jars: %s}}"
                    .formatted(jars)))) {
      assertThat(run.texts("started"))
          .extracting(line -> line.endsWith("upgraded=true"))
          .containsExactly(false, true);
    }
  }

  private static String cost(String cpu) {
    return "costs: [{method: '%s.work', cpu: %s}]"
        .formatted(ContainerPrograms.Server.class.getName(), cpu);
  }

  @Test
  void cpuLimitActsOnCosts() {
    // 20 requests a second need 0.4 cores.
    String program = server(cost("20ms"));
    RealPodRun enough =
        RealPodRun.of(
            15,
            List.of(cluster(web(1, "resources: {limits: {cpu: 1500m}}, " + program)), users(20)));
    RealPodRun tooLittle =
        RealPodRun.of(
            15,
            List.of(cluster(web(1, "resources: {limits: {cpu: 200m}}, " + program)), users(20)));

    assertThat(enough.failed()).isZero();
    assertThat(enough.texts("started")).singleElement().asString().contains("cores=2");
    assertThat(tooLittle.failed()).isPositive();
  }

  @Test
  void autoscalerReadsCosts() {
    // 0.2 cores at 50 % of 0.16 each need 2.5 pods; 300 arrivals in a period vary by 6 %.
    String keys =
        "cores: 0.16, hpa: {minReplicas: 1, maxReplicas: 5, averageUtilization: 50%}, " + READY;
    RealPodRun run =
        RealPodRun.of(60, List.of(cluster(web(1, keys + server(cost("10ms")))), users(20)));

    assertThat(run.texts("started")).hasSize(3);
  }

  @Test
  void earlyRestartOfANodeTakesTheStartTime() {
    RealPodRun run =
        RealPodRun.of(
            30,
            List.of(cluster(web(2, server("")))),
            "{at: 2s, action: restart, target: cluster-1}");

    // podStart and startTime
    assertThat(run.seconds("started"))
        .hasSize(3)
        .last()
        .satisfies(second -> assertThat(second).isGreaterThan(2 + 5 + 4));
  }

  @Test
  void warmPodWithoutAPortFailsItsProbes() {
    RealPodRun run =
        RealPodRun.of(
            12,
            List.of(
                cluster(
                    "{name: web, replicas: 1, liveness: {type: tcp, port: 1, period: 1s}, %s}"
                        .formatted(client("look-up, web")))));

    assertThat(run.events("pod-restarted", "reason")).containsExactly("liveness");
  }

  @Test
  void runsUnderDrawnFaults() {
    Emulation emulation =
        RealPodRun.emulation(30, List.of(cluster(web(1, server("")))))
            .with(ScenarioPatch.EMPTY.set("survives", "{kinds: [pause]}"));

    assertThat(emulation.run().end().failure()).isNull();
  }

  @Test
  void historyDependsOnNoShards() {
    Emulation emulation =
        RealPodRun.emulation(
            20,
            List.of(
                cluster(
                    web(2, READY + server("")),
                    "{name: caller, replicas: 1, startTime: 1s, %s}"
                        .formatted(client("tcp, web, '7000'"))),
                users(5)),
            ROLLOUT);

    assertThat(emulation.options(RunOptions.DEFAULT.shards(3)).run().recording().traceHash())
        .isEqualTo(
            emulation
                .with(ScenarioPatch.EMPTY)
                .options(RunOptions.DEFAULT)
                .run()
                .recording()
                .traceHash());
  }

  @Test
  void rejectsFaultsOfProgramsAtPods() {
    assertThatThrownBy(
            () ->
                onePod(
                    5, server(""), "{at: 1s, action: dns-failure, target: cluster, duration: 1s}"))
        .hasMessageContaining("cannot be aimed at the programs in pods");
  }

  @Test
  void rejectsDependsOnWithoutAWarmStart() {
    List<String> entries =
        List.of(
            cluster(web(1, server(""))).replace("warmStart: true, ", ""),
            "{name: app, %s}".formatted(server("dependsOn: [cluster/web]")));

    assertThatThrownBy(() -> RealPodRun.of(5, entries)).hasMessageContaining("warmStart: true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cores: 1, hpa: {minReplicas: 1, maxReplicas: 2, averageUtilization: 50%} | uses none without costs
          liveness: {type: exec}                     | only by HTTP, TCP or a command
          kind: StatefulSet                          | cannot be a StatefulSet
          onSigterm: finish                          | onSigterm
          preStop: 1s, preStopRequest: {path: /}     | one preStop hook
          """)
  void rejectsSettingsThatWouldHaveNoEffect(String keys, String reason) {
    assertThatThrownBy(() -> onePod(1, keys + ", " + server(""))).hasMessageContaining(reason);
  }
}
