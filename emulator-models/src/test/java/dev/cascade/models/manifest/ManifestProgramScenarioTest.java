package dev.cascade.models.manifest;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.census.Census;
import dev.cascade.engine.census.Sign;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesKey;
import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.jvm.OnLinux;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.ObservedGraph;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real JVM program runs as its manifest says. */
@OnLinux
@Slow
class ManifestProgramScenarioTest {
  private static final Path MANIFEST = Path.of("src/test/resources/manifests/greeter.yaml");
  private static final String IMAGE = "shop/greeter";
  private static final JvmProgram PROGRAM =
      JvmProgram.of("program", 1)
          .main(Greeter.class)
          .httpPort(8080)
          .classes(JvmConfig.Classes.SHARED);

  private static final String AUTOSCALER =
      """
      ---
      kind: HorizontalPodAutoscaler
      metadata: {name: greeter}
      spec:
        scaleTargetRef: {kind: Deployment, name: greeter}
        minReplicas: 1
        maxReplicas: 3
        metrics: [{resource: {name: cpu, target: {averageUtilization: 50}}}]
        behavior: {scaleDown: {stabilizationWindowSeconds: 60}}
      """;

  private final Deployment greeter =
      Deployment.fromManifest(MANIFEST.toString()).image(IMAGE, PROGRAM);

  @TempDir Path folder;

  private static ScenarioBuilder shop(Deployment first, Deployment... others) {
    return Scenario.named("shop")
        .duration(Duration.ofSeconds(10))
        .entry(first.entry(others))
        .entry(first.load("/greet", 10));
  }

  /** The same manifest under another name, with a program that calls the greeter's service. */
  private Deployment front(JvmProgram program) throws IOException {
    Path copy = folder.resolve("front.yaml");
    Files.writeString(copy, Files.readString(MANIFEST).replaceAll(": greeter\\b", ": front"));
    return Deployment.fromManifest(copy.toString())
        .image(IMAGE, program.environment("NEXT", "http://greeter/greet"));
  }

  private static List<String> events(RunResult run, String name, String field) {
    return run.recording().journal().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.EVENT && entry.name().equals(name))
        .map(entry -> entry.fields().get(field))
        .toList();
  }

  private static String log(RunResult run) {
    return String.join("\n", run.recording().log());
  }

  /** Reads a scenario beside the manifest and a changed one, which is its mitigation. */
  private ScenarioFile fileWith(String other) throws IOException {
    Files.copy(MANIFEST, folder.resolve("greeter.yaml"));
    Files.writeString(folder.resolve("other.yaml"), other);
    String text =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: shop}
        spec:
          duration: 5s
          topology:
            - name: cluster
              model: kubernetes
              replicas: 2
              config:
                warmStart: true
                deployments:
                  - name: greeter
                    manifest: greeter.yaml
                    nodePorts: [30080]
                    images:
                      shop/greeter:
                        model: jvm
                        config:
                          jars: ["%s"]
                          main: %s
                          httpPort: 8080
                          classes: shared
                          costs: [{method: %2$s.greet, cpu: 40ms}]
          load:
            - {name: users, executor: constant-arrival-rate, target: cluster/greeter, path: /greet, rate: 5/s}
          mitigations:
            - {name: other, set: {topology.cluster.deployments.greeter.manifest: other.yaml}}
        """
            .formatted(Path.of("target/test-classes").toAbsolutePath(), Greeter.class.getName());
    return read(new ScenarioSource("shop.yaml", text, folder));
  }

  private static ScenarioFile read(ScenarioSource source) {
    return new ScenarioReader(ModelCatalog.load()).read(source, Overrides.NONE);
  }

  private static RunResult run(ScenarioFile file, String... mitigations) {
    return Emulation.of(file, List.of(mitigations), 1).run();
  }

  @Test
  void theProgramGetsItsEnvironmentAndItsSecret() {
    RunResult run = Emulation.of(shop(greeter.secret("db", "password", "test"))).run();

    assertThat(log(run))
        .contains(
            "hello from greeter-1 with test and t-$(1)",
            "hello from greeter-2 with test and t-$(1)");
    assertThat(events(run, "pod-unready", "pod")).isEmpty();
  }

  @Test
  void theProgramAnswersItsProbe() {
    RunResult run = Emulation.of(shop(greeter.with("readiness: {path: /broken}"))).run();

    assertThat(events(run, "pod-unready", "pod"))
        .containsExactlyInAnyOrder("greeter-1", "greeter-2");
  }

  @Test
  void probesAndHooksSendTheHeadersOfAKubelet() {
    Deployment probed =
        greeter.with(
            """
            readiness: {path: /headers}
            liveness: {path: /headers, period: 2s, headers: {Host: "shop\\nother", Accept: ""}}
            preStopRequest: {path: /headers, headers: {Token: "t\\nu"}}
            """);
    String delete = "{name: scale-in, at: 5s, action: scale, target: cluster/greeter, replicas: 1}";

    RunResult run =
        Emulation.of(shop(probed)).with(ScenarioPatch.EMPTY.add("method", delete)).run();

    assertThat(log(run))
        .contains(
            "{Accept=[*/*], Connection=[close], Host=[OWN:8080], User-agent=[kube-probe/1.33]}",
            "{Connection=[close], Host=[shop], User-agent=[kube-probe/1.33]}",
            "Host=[OWN:8080], Token=[t, u], User-agent=[kube-lifecycle/1.33]}");
  }

  @Test
  void aProbeFailsAtARedirectToHttpsOnItsPlainPort() {
    RunResult run = Emulation.of(shop(greeter.with("readiness: {path: /secure}"))).run();

    assertThat(events(run, "pod-unready", "pod")).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "selector: {app: greeter}, ports: [{port: 80, targetPort: 8000}]",
        "selector: {app: greeter}, ports: [{port: 80, targetPort: unknown}]",
        "selector: {app: other}, ports: [{port: 80, targetPort: 8080}]"
      })
  void aServiceThatMissesTheProgramRefusesEachRequest(String spec) throws IOException {
    Path service = folder.resolve("service.yaml");
    Files.writeString(
        service, "{kind: Service, metadata: {name: greeter}, spec: {%s}}".formatted(spec));
    Deployment broken =
        Deployment.fromManifest(MANIFEST.toString(), service.toString()).image(IMAGE, PROGRAM);

    RunResult run = Emulation.of(shop(broken)).run();

    assertThat(run.recording().series().series())
        .map(Series::key)
        .filteredOn(key -> key.name().equals("http_client_requests_total"))
        .map(key -> key.label("outcome"))
        .containsOnly("refused");
    assertThat(events(run, "pod-unready", "pod")).isEmpty();
  }

  @Test
  void aRolloutFailsRequestsUnlessAPreStopOutlastsTheRulesOfKubeProxy() {
    Emulation careless = Emulation.of(shop(greeter));
    Emulation careful = Emulation.of(shop(greeter.with("preStop: 2s")));

    assertThatThrownBy(() -> assertThat(careless).rollsOutWithoutFailedRequests("greeter"))
        .hasMessageContaining("refused");
    assertThat(careful).rollsOutWithoutFailedRequests("greeter");
  }

  @Test
  void samplesOfThreadsNameTheDeploymentsAndKeepThePodsOfANodeApart() throws IOException {
    JvmProgram sampled = PROGRAM.classes(JvmConfig.Classes.FRESH);
    Deployment front = front(sampled).with("{replicas: 4, readiness: null}");
    // Its only thread waits for itself.
    Deployment back =
        greeter.image(IMAGE, PROGRAM.environment("NEXT", "http://localhost:8080/ready"));

    RunResult run = Emulation.of(shop(front, back.with("readiness: null"))).run();

    List<SeriesKey> keys = run.recording().series().series().stream().map(Series::key).toList();
    assertThat(keys)
        .filteredOn(key -> key.name().equals("jvm_thread_stacks_total"))
        .map(key -> key.label("entry") + " waits for " + key.label("peer"))
        .containsOnly("front waits for cluster/greeter");
    assertThat(keys)
        .filteredOn(key -> key.name().equals("jvm_threads"))
        .map(key -> key.label("node"))
        .containsOnly("front-1", "front-2", "front-3", "front-4");
  }

  @Test
  void theGraphHasTheCallsOfPodsAtTheirDeployments() throws IOException {
    Deployment front = front(PROGRAM);
    Deployment back = greeter.image(IMAGE, PROGRAM.environment("NEXT", "http://store:8080/ready"));
    JvmProgram store = JvmProgram.of("store", 1).main(Greeter.class).waitingForPort(8080);

    RunResult run = Emulation.of(shop(front, back).entry(store.entry())).run();

    assertThat(ObservedGraph.of(run).edges())
        .map(edge -> edge.from() + " > " + edge.to())
        .containsExactly(
            "cluster/front > cluster/greeter",
            "cluster/greeter > store",
            "front-users > cluster/front");
  }

  @Test
  void aConnectionThatAPodClosesAtItsExitHasNotFailed() {
    Deployment client =
        greeter.image(IMAGE, PROGRAM.environment("NEXT", "http://store:8080/ready"));
    JvmProgram store = JvmProgram.of("store", 1).main(Greeter.class).waitingForPort(8080);
    String delete = "{name: scale-in, at: 5s, action: scale, target: cluster/greeter, replicas: 1}";

    RunResult run =
        Emulation.of(shop(client).entry(store.entry()))
            .with(ScenarioPatch.EMPTY.add("method", delete))
            .run();

    assertThat(run.recording().census().rows())
        .map(Census.Row::sign)
        .filteredOn(sign -> sign.subject().equals("Syn") && sign.other().entry().equals("store"))
        .map(Sign::what)
        .containsOnly(Sign.What.ASKED, Sign.What.ANSWERED);
  }

  @Test
  void aTestPrintsEachWarningOnce() {
    PrintStream usual = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try {
      System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
      assertThat(Emulation.of(shop(greeter.with("preStop: 2s"))))
          .rollsOutWithoutFailedRequests("greeter");
    } finally {
      System.setErr(usual);
    }

    assertThat(printed.toString(StandardCharsets.UTF_8))
        .containsOnlyOnce("its memory limit")
        .containsOnlyOnce("10s to start, a guess");
  }

  @Test
  void aMitigationNamesAnotherManifestAndItsRunRepeatsWithoutTheFiles() throws IOException {
    ScenarioFile file = fileWith(Files.readString(MANIFEST).replace("hello", "welcome"));
    RunResult run = run(file, "other");
    RunResult again = run(read(new ScenarioSource("kept.yaml", run.scenario().merged())));

    assertThat(log(run)).contains("welcome from greeter-1 with hunter2 and t-$(1)");
    assertThat(log(again)).isEqualTo(log(run));
    assertThat(again.recording().traceHash()).isEqualTo(run.recording().traceHash());
  }

  @Test
  void aPatchOverridesTheManifest() throws IOException {
    String deployment = "topology.cluster.deployments.greeter.";
    ScenarioPatch patch =
        ScenarioPatch.EMPTY
            .set(deployment + "replicas", 3)
            .set(deployment + "secrets.db.password", "test")
            .set(deployment + "config.environment.GREETING", "welcome");

    RunResult run = run(fileWith(Files.readString(MANIFEST)).patched(patch));

    assertThat(log(run)).contains("welcome from greeter-3 with test");
  }

  @Test
  void theManifestsAutoscalerActsOnTheCosts() throws IOException {
    // 5/s of 40 ms are 200m: all that two pods request, and twice the target.
    ScenarioFile file = fileWith(Files.readString(MANIFEST) + AUTOSCALER);

    RunResult run = run(file.patched(ScenarioPatch.EMPTY.set("duration", "90s")), "other");

    assertThat(events(run, "pod-ready", "pod"))
        .containsExactlyInAnyOrder("greeter-1", "greeter-2", "greeter-3");
  }
}
