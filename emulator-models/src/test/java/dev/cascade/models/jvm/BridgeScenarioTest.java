package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.RunFailure;
import dev.cascade.fault.FaultKind;
import dev.cascade.metrics.CounterSeries;
import dev.cascade.models.alarms.MonitorModel;
import dev.cascade.models.balancer.BalancerModel;
import dev.cascade.models.broker.BrokerModel;
import dev.cascade.models.broker.ConsumerModel;
import dev.cascade.models.code.JavaCode;
import dev.cascade.models.load.LoadModel;
import dev.cascade.models.queue.WorkQueueModel;
import dev.cascade.models.queue.WorkerModel;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.node.Model;
import dev.cascade.run.Emulation;
import dev.cascade.run.ObservedGraph;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.testkit.EmulationAssertions;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTP between programs and models. */
@OnLinux
@Tag("incident")
class BridgeScenarioTest {
  private static final String KEPT = ", connections: {idleTimeout: 60s}";
  private static final String ENDED = "http_client_requests_total";

  private static <C extends Record> TopologyEntry<C> entry(
      String name, Model<C> model, String config) {
    return new TopologyEntry<>(
        name,
        model,
        Settings.of(model.configType(), "{" + config + "}"),
        1,
        List.of(),
        new TreeMap<>());
  }

  private static JvmProgram program(String name, int hosts, String method) {
    return JvmProgram.of(name, hosts)
        .main(Programs.Main.class, BridgePrograms.class.getName(), method)
        .classes(JvmConfig.Classes.SHARED);
  }

  private static JvmProgram app(int hosts, String method) {
    return program("app", hosts, method).httpPort(BridgePrograms.PORT);
  }

  private static TopologyEntry<?> users(String config) {
    return entry(
        "users",
        new LoadModel(),
        "executor: constant-arrival-rate, rate: 0/s, timeout: 2s, " + config);
  }

  private static TopologyEntry<?> api(boolean keepsAlive) {
    return entry(
        "api",
        new ServiceModel(),
        (keepsAlive ? "keepAliveTimeout: 60s, " : "")
            + "threads: 4, queue: {capacity: 10}, endpoints: [{path: '/rates/{id}', cpu: 1ms, response: {body: '{id}', headers: {Set-Cookie: c=3}}}, {path: /slow, cpu: 3s}]");
  }

  /** Takes steps such as {@code 5 crash app-1, duration: 2s}; {@code 3 x2} sends two requests. */
  private static Emulation emulation(String steps, TopologyEntry<?>... entries) {
    return emulation(Duration.ofSeconds(20), steps, entries);
  }

  private static Emulation emulation(Duration length, String steps, TopologyEntry<?>... entries) {
    ScenarioBuilder scenario = Scenario.named("bridge").duration(length);
    for (TopologyEntry<?> entry : entries) {
      scenario = scenario.entry(entry);
    }
    Emulation plain = Emulation.of(scenario).options(RunOptions.DEFAULT.checked(true));
    return steps == null
        ? plain
        : plain.with(
            DrawnSteps.adding(
                Stream.of(steps.split("; ", -1))
                    .map(
                        step ->
                            step.replaceFirst(" x(\\d+)$", " send users, count: $1")
                                .replaceFirst(
                                    "(\\S+) (\\S+) (.*)", "{at: $1s, action: $2, target: $3}"))
                    .toList()));
  }

  private static RunResult run(String steps, TopologyEntry<?>... entries) {
    RunResult run = emulation(steps, entries).run();
    assertThat(run.end().failure()).isNull();
    assertThat(run.recording().messages().missing()).isZero();
    return run;
  }

  private static List<String> results(RunResult run) {
    return run.recording().log().stream()
        .filter(line -> line.contains(" = "))
        .map(line -> line.split(" = ", 2)[1])
        .toList();
  }

  private static String outcomes(RunResult run, String metric) {
    Map<String, Long> counts = new TreeMap<>();
    var store = run.recording().series();
    store.series().stream()
        .filter(one -> one.key().name().equals(metric))
        .forEach(
            one ->
                counts.merge(
                    one.key().label("outcome"),
                    ((CounterSeries) one).totalAt(store.ticks() - 1),
                    Long::sum));
    counts.values().removeIf(count -> count == 0);
    return counts.toString().replaceAll("[{}]", "");
  }

  private static RunResult runOnAnyShards(String steps, TopologyEntry<?>... entries) {
    RunResult one = run(steps, entries);
    RunResult three =
        emulation(steps, entries).options(RunOptions.DEFAULT.shards(3).checked(true)).run();
    assertThat(three.recording().traceHash()).isEqualTo(one.recording().traceHash());
    return one;
  }

  private static TopologyEntry<?> load(String config) {
    return entry("users", new LoadModel(), "path: /, timeout: 10s, " + config);
  }

  private static TopologyEntry<?> oneThread(String name, String config) {
    return entry(name, new ServiceModel(), "threads: 1, queue: {capacity: 10}, " + config);
  }

  private static void assertRefused(Emulation emulation, String reason) {
    RunFailure failure = emulation.run().end().failure();
    assertThat(CannotEmulateException.caused(failure)).as("%s", failure).isTrue();
    assertThat(failure.message().replaceAll("\\s+", " ")).contains(reason);
  }

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      /       | 3 x1; 4 x1                                        | success=2            |
      /broken | 3 x1                                              | error=1              |
      /       | 3 x1; 4 crash app-1/app; 5 x1                     | refused=1, success=1 |
      /slow   | 3 x1; 3.5 crash app-1/app                         | reset=1              |
      /       | 3 x1; 4 outage app, duration: 2s; 5 x1; 7 x1      | refused=1, success=2 |
      /slow   | 3 x1; 3.5 outage app, duration: 1s                | reset=1              |
      /slow   | 3 x1; 3.5 crash app-1; 4 x1                       | timeout=2            |
      /       | 3 x1; 4 crash app-1, duration: 1s; 9 x1           | success=2            | reset=1, success=1
      /       | 3 x1; 4 partition app-1, duration: 4s; 5 x1; 9 x1 | success=2, timeout=1 |
      /       | 3 pause app-1/app, duration: 2s; 4 x1             | success=1            |
      /       | 3 pause app-1, duration: 1.5s; 4 x5               | success=5            |
      /       | 3 pause app-1, duration: 5s; 4 x5                 | timeout=5            |
      /       | 3 error app, duration: 2s; 4 x1; 6 x1             | error=1, success=1   |
      /       | 2 crash app-1/app; 3 error app; 4 x1              | refused=1            |
      /       | 3 delay app, latency: 3s, count: 1; 4 x1; 9 x1    | success=1, timeout=1 |
      """)
  void loadSeesFaultsOfAProgram(String path, String steps, String single, String kept) {
    for (String reuse : List.of("", KEPT)) {
      RunResult run =
          run(steps, app(1, "server").entry(), users("target: app, path: " + path + reuse));
      assertThat(outcomes(run, ENDED))
          .as(reuse)
          .isEqualTo(reuse.isEmpty() || kept == null ? single : kept);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", KEPT})
  void backlogHoldsOneMoreThanItsLengthForCallersThatHaveLeft(String reuse) {
    RunResult run =
        run(
            "3 pause app-1, duration: 5s; 4 x5",
            app(1, "server").entry(),
            users("target: app, path: /" + reuse));
    assertThat(results(run)).hasSize(3);
    assertThat(outcomes(run, "jvm_http_requests_total")).isEqualTo("timeout=3");
    assertThat(run.recording().messages().dropped().keySet())
        .extracting(drop -> drop.reason())
        .contains("backlog-full", "late");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", KEPT})
  void programSeesItsCallerLeave(String reuse) {
    assertThat(
            results(
                run("3 x1", app(1, "silentServer").entry(), users("target: app, path: /" + reuse))))
        .containsExactly("end after 2", "written", "Broken pipe");
  }

  @ParameterizedTest
  @CsvSource({"'', 2", "'" + KEPT + "', 1", "', connectTimeout: 1s', 2"})
  void loadPostsNumberedBodies(String keys, int connections) {
    List<String> seen =
        results(
            run(
                "3 x1; 4 x1",
                app(1, "server").entry(),
                users(
                    "target: app, path: 'POST /orders?a=b', headers: {X-Tag: t}, body: 'é{request}'"
                        + keys)));
    assertThat(seen)
        .map(line -> line.split(":", 2)[0])
        .containsExactly(
            "POST /orders?a=b [t] %C3%A91 from users-1",
            "POST /orders?a=b [t] %C3%A92 from users-1");
    assertThat(seen.stream().map(line -> line.split(":", 2)[1]).distinct()).hasSize(connections);
  }

  @Tag("long")
  @Test
  void announcedCloseFailsNoRequest() {
    RunResult run =
        run(
            "3 change-rate users, rate: 2000/s; 3.1 change-rate users, rate: 0/s",
            app(1, "server").entry(),
            users("target: app, path: /close" + KEPT));
    assertThat(outcomes(run, ENDED)).matches("success=\\d{3}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      GET  | HTTP/1.0 200 OK~~until the end                     | success=1
      GET  | HTTP/1.1 103 Early Hints~~HTTP/1.1 404 Not Found~~ | error=1
      HEAD | HTTP/1.1 200 OK~Content-Length: 9~~                | success=1
      GET  | HTTP/1.1 200 OK~Content-Length: 9~~half            | reset=1
      GET  | HTTP/1.1 200 OK~Transfer-Encoding: chunked~~1~a~   | reset=1
      GET  | HTTP/1.1 200 OK~Conte                              | reset=1
      """)
  void onlyAWholeResponseCounts(String method, String bytes, String outcome) {
    assertThat(
            outcomes(
                run(
                    "3 x1",
                    app(1, "rawServer").property("bytes", bytes).entry(),
                    users("target: app, path: " + method + " /")),
                ENDED))
        .isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({
    "'', crash app-1/app",
    "'', pause app-1",
    "'', crash app-1",
    "'path: /health,', pause app-1/app"
  })
  void balancerEjectsAProgramThatFailsItsChecks(String path, String fault) {
    RunResult run =
        run(
            "4 " + fault + "; 15 x2",
            app(2, "server").entry(),
            entry(
                "proxy",
                new BalancerModel(),
                "target: app, preset: haproxy, healthCheck: {"
                    + path
                    + " interval: 1s, timeout: 500ms}"),
            users("target: proxy, path: /"));
    assertThat(outcomes(run, ENDED)).isEqualTo("success=2");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                   | 200 OK             |
      2 crash api-1/server         | Connection refused |
      2 crash api-1                | Connect timed out  |
      2 partition api-1            | Connect timed out  |
      2 pause api-1                | Read timed out     |
      2 error api, status: 503     | 503 Service        |
      4.5 crash api-1/server       | Connection reset   | []
      7 crash api-1/server         | Connection reset   |
      7 crash api-1                | Read timed out     |
      4.5 partition api-1, duration: 1.5s | 200 OK      |
      """)
  void programSeesFaultsOfAService(String steps, String single, String kept) {
    for (boolean keeps : List.of(false, true)) {
      assertThat(results(run(steps, api(keeps), rawClient("GET /slow HTTP/1.1~Host: api~~"))))
          .singleElement()
          .asString()
          .contains(keeps && kept != null ? kept : single);
    }
  }

  private static TopologyEntry<?> rawClient(String bytes) {
    return program("client", 1, "rawClient").property("bytes", bytes).entry();
  }

  @Test
  void serviceAnswersPipelinedRequestsInOrder() {
    String head = "HTTP/1.1 200 OK~set-cookie: c=3~content-length: 1~~";
    assertThat(
            results(
                run(
                    null,
                    api(true),
                    rawClient(
                        "HEAD /rates/a HTTP/1.1~~GET /rates/b HTTP/1.1~~GET /rates/c HTTP/1.1~~"))))
        .containsExactly("[" + head + head + "b" + head + "c]");
  }

  @Test
  void clientReachesAServiceAndAProgramBehindABalancerOnAnyShards() {
    TopologyEntry<?>[] entries = {
      api(true),
      app(1, "server").entry(),
      entry("proxy", new BalancerModel(), "target: app, upstreamIdleTimeout: 5s"),
      program("client", 1, "client").entry()
    };
    RunResult one = runOnAnyShards(null, entries);
    assertThat(results(one))
        .map(line -> line.split(":", 2)[0])
        .containsExactly(
            "200 [c=3] eur.",
            "404 [] .",
            "request timed out",
            "PUT /echo?a=%20 [x, y] long from proxy-1",
            "200 [a=1, b=2] same.");
    assertThat(ObservedGraph.of(one).calledBy("client")).containsExactly("api", "app", "proxy");
    assertThat(outcomes(one, "jvm_http_calls_total")).isEqualTo("error=1, success=2, timeout=1");
  }

  @ParameterizedTest
  @CsvSource({
    "'\026\003\001hello', TLS",
    "PRI * HTTP/2.0~~SM~~, HTTP/2",
    "*1~$4~PING~, bytes that are not HTTP/1.1",
    "GET / HTTP/1.1~Upgrade: websocket~~, a WebSocket handshake"
  })
  void refusesOtherProtocolsToAModel(String bytes, String named) {
    assertRefused(emulation(null, api(true), rawClient(bytes)), "sends " + named + " to (api)");
  }

  @ParameterizedTest
  @CsvSource({"/, bytes that are not HTTP/1.1", "/a b, cannot carry the path"})
  void refusesOtherProtocolsAtThePort(String path, String reason) {
    assertRefused(
        emulation(
            "3 x1",
            app(1, "rawServer").property("bytes", "-ERR~").entry(),
            users("target: app, path: " + path)),
        reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "constant-arrival-rate, rate: 1/s",
        "constant-vus, vus: 1, thinkTime: 2s",
        "ramping-vus, startVUs: 1, thinkTime: 2s, stages: [{target: 2, duration: 1s}, {target: 2, duration: 20s}]",
        "timers, timers: {count: 2, interval: 1h}"
      })
  void loadWaitsForThePort(String executor) {
    assertThat(
            outcomes(
                run(null, app(1, "lateServer").entry(), load("target: app, executor: " + executor)),
                ENDED))
        .matches("success=\\d+");
  }

  @ParameterizedTest
  @ValueSource(strings = {"envoy", "haproxy"})
  void loadWaitsBehindABalancerAndAService(String preset) {
    RunResult run =
        runOnAnyShards(
            "1 change-rate users, rate: 10/s; 8 change-rate users, rate: 0/s",
            app(1, "lateServer").entry(),
            entry("proxy", new BalancerModel(), "target: app, healthCheck: {}, preset: " + preset),
            oneThread(
                "front",
                "endpoints: [{path: /, cpu: 1ms, calls: [{target: proxy, path: /, timeout: 1s}]}]"),
            users("target: front, path: /"));
    assertThat(outcomes(run, ENDED)).matches("success=\\d+");
  }

  @Test
  void otherCallersWaitForThePort() {
    String calls = "cpu: 1ms, calls: [{target: app, timeout: 1s, path: /%s}]";
    RunResult run =
        runOnAnyShards(
            "1 x1; 4 send writers, count: 1",
            app(1, "lateServer").entry(),
            users("target: queue, path: /"),
            entry("queue", new WorkQueueModel(), ""),
            entry(
                "worker",
                new WorkerModel(),
                "queue: queue, threads: 1, " + calls.replace("%s", "worker")),
            entry(
                "writers",
                new LoadModel(),
                "executor: constant-arrival-rate, rate: 0/s, target: kafka, path: /t"),
            entry("kafka", new BrokerModel(), "topics: [{name: t, partitions: 1}]"),
            entry(
                "consumer",
                new ConsumerModel(),
                "broker: kafka, topic: t, " + calls.replace("%s", "consumer")),
            entry(
                "monitor",
                new MonitorModel(),
                "targets: [app], path: /monitor, interval: 2s, timeout: 1s"),
            oneThread(
                "cron",
                "endpoints: [{path: /, cpu: 1ms}], jobs: [{name: j, every: 1h, initialDelay: 1s, "
                    + calls.replace("%s", "job")
                    + "}]"));
    assertThat(results(run))
        .map(line -> line.split(" ", -1)[1])
        .containsOnly("/worker", "/consumer", "/monitor", "/job");
    assertThat(run.recording().messages().dropped().keySet())
        .extracting(drop -> drop.reason())
        .doesNotContain("no-listener");
  }

  @Test
  void balancerThatStartsLateWaitsToo() {
    RunResult run =
        run(
            "0.5 crash proxy-1, duration: 1s",
            app(1, "lateServer").entry(),
            entry("proxy", new BalancerModel(), "target: app, healthCheck: {}, preset: haproxy"),
            load("target: proxy, executor: constant-arrival-rate, rate: 3/s"));
    assertThat(outcomes(run, ENDED)).matches("success=\\d+");
  }

  @Test
  void loadDoesNotWaitForAProgramThatAStepHasStopped() {
    assertThat(
            outcomes(
                run(
                    "2 crash app-1/app",
                    app(1, "lateServer").entry(),
                    load("target: app, executor: constant-arrival-rate, rate: 1/s")),
                ENDED))
        .matches("refused=\\d+");
  }

  @Test
  void numbersGoOnAfterARestartOfTheLoad() {
    assertThat(
            results(
                run(
                    "3 x1; 4 crash users-1, duration: 1s; 6 x1; 7 crash users-1/users, duration: 1s; 9 x1",
                    app(1, "server").entry(),
                    users("target: app, path: POST /, body: '{request}'"))))
        .map(line -> line.split(" ", -1)[3])
        .containsExactly("1", "2", "3");
  }

  /** A FIN is sent again 0.2, 0.4, 0.8, 1.6 and 3.2 s after the timeout of 2 s. */
  @ParameterizedTest
  @CsvSource({
    "'partition app-1, duration: 3.5s', end after 5",
    "crash users-1/users, end after 1",
    "partition app-1,",
    "crash users-1,"
  })
  void closeOfACallerCrossesTheNetwork(String fault, String seen) {
    assertThat(
            results(
                    run(
                        "3 x1; 4 " + fault,
                        app(1, "silentServer").entry(),
                        users("target: app, path: /")))
                .stream()
                .findFirst()
                .orElse(null))
        .isEqualTo(seen);
  }

  /** The proxy has one request at the thread, one in the service's queue, and one in its own. */
  @ParameterizedTest
  @CsvSource({", false, 3", ", true, 1", "false, true, 3", "true, false, 2", "true, true, 1"})
  void modelsSeeAProgramGiveUp(Boolean aborts, boolean skips, int served) {
    List<TopologyEntry<?>> entries = new ArrayList<>();
    entries.add(
        program("client", 1, "impatientClient").property("bytes", "GET / HTTP/1.1~~").entry());
    entries.add(
        oneThread(
            aborts == null ? "api" : "back",
            "endpoints: [{path: /, cpu: 2s, calls: [{target: app, path: /, timeout: 1s}]}], skipAbandoned: "
                + skips));
    entries.add(app(1, "server").entry());
    if (aborts != null) {
      entries.add(
          entry(
              "api",
              new BalancerModel(),
              "target: back, preset: haproxy, maxConnectionsPerHost: 2, abortOnClose: " + aborts));
    }
    assertThat(results(runOnAnyShards(null, entries.toArray(TopologyEntry<?>[]::new))))
        .hasSize(served);
  }

  @ParameterizedTest
  @CsvSource({
    "'pause %s, duration: 7s', end",
    "'partition %s, duration: 2s', end",
    "partition %s, Connection timed out",
    "'partition %s, cut: refuse, duration: 2s', end",
    "'partition %s, cut: refuse', Connection timed out",
    "crash %s, Connection timed out",
    "'crash %s, duration: 1s', Connection reset"
  })
  void keepaliveProbesReachTheHostOfAModel(String fault, String seen) {
    assertThat(
            results(
                run(
                    "4 " + fault.replace("%s", "api-1"),
                    oneThread("api", "endpoints: [{path: /, cpu: 9s}]"),
                    probingClient())))
        .containsExactly(seen);
    RunResult served =
        run(
            "3 x1; 4 " + fault.replace("%s", "users-1"),
            app(1, "probingServer").entry(),
            load("target: app, executor: constant-arrival-rate, rate: 0/s"));
    assertThat(results(served)).containsExactly(seen);
    assertThat(ObservedGraph.of(served).calledBy("app")).isEmpty();
  }

  private static TopologyEntry<?> probingClient() {
    return program("client", 1, "probingClient").property("bytes", "GET / HTTP/1.1~~").entry();
  }

  @ParameterizedTest
  @CsvSource({
    "error api, true",
    "'delay api, latency: 1s, path: /', true",
    "'error api, path: /other', false",
    "'error api, against: users', false"
  })
  void refusesOnlyFaultsThatMeetRequestsBetweenPrograms(String fault, boolean isRefused) {
    String steps = "0.5 " + fault + "; 5 x1";
    TopologyEntry<?>[] entries = {
      program("api", 1, "server").httpPort(BridgePrograms.PORT).entry(),
      probingClient(),
      users("target: api, path: /other")
    };
    if (isRefused) {
      assertRefused(emulation(steps, entries), "cannot affect the requests of (client)");
    } else {
      assertThat(outcomes(run(steps, entries), ENDED)).isEqualTo("error=1");
    }
  }

  @ParameterizedTest
  @CsvSource({"'\026\003\001hello', true", "PRI * HTTP/2.0~~SM~~, true", "*1~$4~PING~, false"})
  void refusesAFaultWhosePathMayBeHidden(String bytes, boolean isRefused) {
    Emulation emulation =
        emulation(
            "0.5 error api, path: /a",
            program("api", 1, "probingServer").httpPort(BridgePrograms.PORT).entry(),
            program("client", 1, "probingClient").property("bytes", bytes).entry());
    if (isRefused) {
      assertRefused(emulation, "cannot affect the requests of (client)");
    } else {
      assertThat(emulation.run().end().failure()).isNull();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "partition api-1, Connection timed out after 1[56]",
    "crash api-1, Connection timed out after 1[56]",
    "'partition api-1, duration: 100s', HTTP/1.1 200",
    "'partition api-1, cut: refuse, duration: 5s', HTTP/1.1 200"
  })
  void lostRequestIsSentAgainFor15Minutes(String fault, String seen) {
    for (String reuse : List.of("", ", keepAliveTimeout: 1h")) {
      Emulation emulation =
          emulation(
              Duration.ofMinutes(17),
              "2 " + fault,
              oneThread("api", "endpoints: [{path: /, cpu: 1ms}]" + reuse),
              program("client", 1, "patientClient").property("bytes", "GET / HTTP/1.1~~").entry());
      assertThat(results(emulation.run())).as(reuse).singleElement().asString().matches(seen);
    }
  }

  @Test
  void lostAnswerOutlastsALongPartition() {
    Emulation emulation =
        emulation(
            Duration.ofMinutes(5),
            "9 partition api-1, duration: 100s",
            oneThread("api", "endpoints: [{path: /, cpu: 10s}], keepAliveTimeout: 1h"),
            program("client", 1, "patientClient").property("bytes", "GET / HTTP/1.1~~").entry());

    assertThat(results(emulation.run())).containsExactly("HTTP/1.1 200");
  }

  /** The first probe follows the partition, which has swallowed the answer or the idle close. */
  @ParameterizedTest
  @CsvSource({
    "10s, '', 20m, Connection reset, reset=1",
    "10s, ', keepAliveTimeout: 1h', 20m, Connection reset, reset=1",
    "1s, ', keepAliveTimeout: 30s', 20m, Connection reset, success=1",
    "10s, '', 13m, end, success=1",
    "22m, '', 20m, end, success=1"
  })
  void keepaliveFindsThatAModelHasGivenUp(
      String work, String reuse, String cut, String seen, String calls) {
    Emulation emulation =
        emulation(
            Duration.ofMinutes(23),
            "9 partition api-1, duration: " + cut,
            oneThread("api", "endpoints: [{path: /, cpu: " + work + "}]" + reuse),
            program("client", 1, "probingClient")
                .property("bytes", "GET / HTTP/1.1~~")
                .property("idleSeconds", "1260")
                .entry());

    RunResult run = emulation.options(RunOptions.DEFAULT.shards(3).checked(true)).run();

    assertThat(results(run)).containsExactly(seen);
    assertThat(outcomes(run, ModelConnection.CALLS.name())).isEqualTo(calls);
  }

  @Test
  void refusesAPipelinedRequestOnAConnectionThatAModelHasGivenUp() {
    assertRefused(
        emulation(
            Duration.ofMinutes(23),
            "9 partition api-1, duration: 20m",
            oneThread("api", "endpoints: [{path: /, cpu: 10s}]"),
            program("client", 1, "pipeliningClient").property("bytes", "GET / HTTP/1.1~~").entry()),
        "pipelines a request to (api)");
  }

  /** The clients' end begins at 18 s. */
  @Test
  void loadStopsOnlyBeforeALastCheck() {
    TopologyEntry<?> app = app(1, "server").entry();
    TopologyEntry<?> users = users("target: app, path: /");
    TopologyEntry<?> audit =
        JvmProgram.of("audit", 1)
            .main(MessageCheckScenarioTest.Reporter.class)
            .asLastCheck()
            .entry();

    assertThat(outcomes(run("17 x1; 18.5 x1", app, users), ENDED)).isEqualTo("success=2");
    assertThat(outcomes(run("17 x1; 18.5 x1", app, users, audit), ENDED)).isEqualTo("success=1");
  }

  @Test
  void refusesAHostThatModelsWouldNotKnow() {
    assertRefused(
        emulation("3 join app", app(1, "server").entry(), users("target: app, path: /")),
        "(app-2) joins");
  }

  @Test
  void refusesRequestsOfJavaCode() {
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://app/")).build();
    JavaCode code =
        JavaCode.of(
                host -> {
                  var unused =
                      host.scheduler()
                          .schedule(
                              () -> {
                                var unusedAnswer =
                                    host.httpClient().sendAsync(request, BodyHandlers.discarding());
                              },
                              3,
                              TimeUnit.SECONDS);
                })
            .calling("app");
    assertRefused(
        emulation(null, app(1, "server").entry(), code.entry("users", 1)), "without their bodies");
  }

  @Test
  void auditDoesNotDenyTheCallsOfAProgram() {
    AuditedSystem system =
        AuditedSystem.of(
            emulation(null, app(1, "server").entry(), api(true), users("target: app, path: /")));
    assertThat(system.outline.usedBy(system.outline.flows().get(0))).contains("api");
    assertThat(system.experiments().notTried)
        .contains(
            "Faults of the calls of app: an audit does not know a real program's calls.",
            "Faults of api: no model's call leads there or from there.");
    assertThat(system.experiments().only(List.of("users"))).isEmpty();
  }

  @Test
  void refusesAStream() {
    assertRefused(
        emulation(
            null,
            app(1, "server").entry(),
            entry(
                "users",
                new LoadModel(),
                "executor: constant-vus, vus: 1, target: app, path: /, stream: {reconnect: {base: 1s, max: 1s}}")),
        "for a stream");
  }

  @Tag("long")
  @Test
  void searchRepeatsItsRunsUnderAllFaults() {
    Emulation emulation =
        emulation(
            null,
            app(2, "server")
                .restartAfter(Duration.ofSeconds(1))
                .readyAfter(Duration.ofSeconds(1))
                .entry(),
            entry(
                "proxy",
                new BalancerModel(),
                "target: app, preset: envoy, upstreamIdleTimeout: 5s, healthCheck: {}"),
            entry(
                "users",
                new LoadModel(),
                "executor: constant-arrival-rate, rate: 5/s, timeout: 2s, target: proxy, path: /slow"),
            api(true),
            rawClient("GET /slow HTTP/1.1~~"));
    EmulationAssertions.assertThat(emulation)
        .under(
            FaultKind.kills("app"),
            FaultKind.crashes("app"),
            FaultKind.pauses("app"),
            FaultKind.partitions("app"),
            FaultKind.kills("api"),
            FaultKind.kills("client"))
        .holdsIn(30);
  }

  @Test
  void rejectsSettingsThatCannotWork() {
    assertThatThrownBy(
            () -> run(null, program("app", 1, "server").entry(), users("target: app, path: /")))
        .hasMessageContaining("httpPort");
    assertThatThrownBy(
            () ->
                run(
                    null,
                    app(1, "server").entry(),
                    users("target: app, path: /, connections: {protocol: http2}")))
        .hasMessageContaining("The protocol needs");
    assertThatThrownBy(() -> users("target: app, path: /, body: a")).hasMessageContaining("POST");
  }

  @Tag("long")
  @Test
  void tomcatServesALoadUntilItIsKilled() throws Exception {
    JvmProgram shop =
        JvmProgram.of("shop", 1)
            .jars(RealSystems.classPath("spring"))
            .main("shop.Shop")
            .httpPort(8080)
            .classes(JvmConfig.Classes.SHARED);
    RunResult run =
        run(
            "5 x1; 6 change-rate users, rate: 50/s; 12 change-rate users, rate: 0/s; 15 crash shop-1/shop; 16 x1",
            shop.entry(),
            entry(
                "proxy",
                new BalancerModel(),
                "target: shop, preset: haproxy, retries: {max: 0}, upstreamIdleTimeout: 60s, healthCheck: {}"),
            users(
                "target: proxy, path: POST /orders, headers: {Content-Type: application/json}, body: '{}'"));
    assertThat(outcomes(run, ENDED))
        .matches("error=1, success=\\d{3}")
        .endsWith(outcomes(run, "jvm_http_requests_total"));
  }
}
