package dev.cascade.models.jvm;

import static dev.cascade.fault.FaultKind.dnsFailures;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.resets;
import static dev.cascade.fault.FaultKind.stalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Public bugs in released jars of everyday libraries: the search finds each, and passes the release
 * or setting that mends it. Their clients are in jvm-programs/libraries.
 */
@OnLinux
@Tag("long")
class LibraryBugsIT {
  private static final int RUNS_MAX = 300;
  private static final int MENDED_RUNS = 50;

  private static final String JEDIS = "redis.clients:jedis:";
  private static final String BREAKER = "io.github.resilience4j:resilience4j-circuitbreaker:";
  private static final String HTTP_CORE =
      "org.apache.httpcomponents.client5:httpclient5:5.1 org.apache.httpcomponents.core5:httpcore5:";
  private static final String CAFFEINE = "com.github.ben-manes.caffeine:caffeine:";
  private static final String PAHO = "org.eclipse.paho:org.eclipse.paho.client.mqttv3:";
  private static final String OKHTTP = "com.squareup.okhttp3:okhttp:3.3.0";
  private static final String GRPC = "io.grpc:grpc-netty-shaded:%1$s io.grpc:grpc-stub:%1$s";
  private static final String PGJDBC = "org.postgresql:postgresql:";

  /** A library's artifacts, and the argument of its client. */
  private record Setup(String artifacts, String argument) {}

  /**
   * One bug.
   *
   * @param mended null if no release mends it
   * @param symptom a pattern in the failure, or else in the log
   */
  private record Bug(
      String name,
      String client,
      String protocol,
      Setup buggy,
      @Nullable Setup mended,
      String symptom,
      List<FaultKind> kinds) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static Setup of(String artifacts) {
    return new Setup(artifacts, "");
  }

  static Stream<Bug> bugs() {
    List<FaultKind> races = List.of(stalls("app"));
    List<FaultKind> inOutages = List.of(stalls("app"), kills("server"), partitions("server"));
    String leak = "A connection has leaked";
    return Stream.of(
            new Bug(
                "jedis-1945",
                "jedis",
                "redis",
                of(JEDIS + "2.9.1"),
                of(JEDIS + "2.9.3"),
                leak,
                races),
            new Bug(
                "resilience4j-646",
                "resilience4j",
                "http",
                of(BREAKER + "1.0.0"),
                of(BREAKER + "1.1.0"),
                "illegal state transition from (OPEN|CLOSED)",
                inOutages),
            new Bug(
                "resilience4j-674",
                "resilience4j",
                "http",
                new Setup(BREAKER + "1.1.0", "timer"),
                new Setup(BREAKER + "1.2.0", "timer"),
                "illegal state transition from \\S+ to HALF_OPEN",
                inOutages),
            new Bug(
                "httpcomponents-core-277",
                "httpclient",
                "http",
                of(HTTP_CORE + "5.1"),
                of(HTTP_CORE + "5.1.1"),
                leak,
                inOutages),
            new Bug(
                "caffeine-144",
                "caffeine",
                "http",
                of(CAFFEINE + "2.3.5"),
                of(CAFFEINE + "2.4.0"),
                "never released",
                races),
            new Bug(
                "paho-551",
                "paho",
                "mqtt",
                of(PAHO + "1.2.5"),
                null,
                "Too many publishes in progress",
                races),
            new Bug(
                "okhttp-retry",
                "okhttp",
                "http",
                new Setup(OKHTTP, "retry"),
                of(OKHTTP),
                "is charged 2 times",
                List.of(resets())),
            new Bug(
                "grpc-java-11227",
                "grpc",
                "grpc",
                of(GRPC.formatted("1.63.0")),
                of(GRPC.formatted("1.64.0")),
                "Panic!",
                List.of(dnsFailures("app"), resets())),
            new Bug(
                "pgjdbc-1556",
                "pgjdbc",
                "sql",
                of(PGJDBC + "42.2.6"),
                of(PGJDBC + "42.2.9"),
                "(?s)takes longer than 10s.*isValid",
                List.of(partitions("server"))))
        .filter(bug -> bug.name.matches(System.getProperty("cascade.bugs", ".+")));
  }

  private static FaultSearchAssert search(Bug bug, Setup setup) throws Exception {
    Path lib = RealSystems.libOf(setup.artifacts);
    String[] jars = {
      RealSystems.compiled(lib, "libraries/shared", "libraries/" + bug.client), lib + "/*"
    };
    Postgres sql = Postgres.named("server");
    boolean isSql = bug.protocol.equals("sql");
    JvmProgram server =
        JvmProgram.of("server", 1)
            .jars(jars)
            .main(bug.protocol.equals("grpc") ? "Client" : "Servers", bug.protocol)
            .waitingForPort(8080);
    JvmProgram app =
        JvmProgram.of("app", 1)
            .jars(jars)
            .main("Client", isSql ? sql.postgresUrl() : setup.argument);
    ScenarioBuilder scenario =
        Scenario.named(bug.name)
            .duration(Duration.ofSeconds(120))
            .entry(isSql ? sql.entry() : server.entry())
            .entry(app.entry());
    FaultSearchAssert search =
        EmulationAssertions.assertThat(
                Emulation.of(scenario).withSeed(Long.getLong("cascade.firstSeed", 1)))
            .under(bug.kinds.toArray(FaultKind[]::new))
            .progressWithin(Duration.ofSeconds(30));
    if (bug.client.equals("okhttp")) {
      search.checking(MessageCheck.noneTwice("charged"));
    }
    return isSql ? search.operationsWithin(Duration.ofSeconds(10)) : search;
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void findsTheBugAndPassesItsFix(Bug bug) throws Exception {
    FaultSearchAssert search = search(bug, bug.buggy);
    Duration before = cpuTime();
    Counterexample found = search.failsIn(RUNS_MAX);
    System.out.printf(
        "%s: found in run %d, and shrunk after %d CPU s in all%n",
        bug, found.runs(), cpuTime().minus(before).toSeconds());
    String failure =
        Programs.failureOf(
            () -> search.holdsWith(found.seed(), found.faults().toArray(String[]::new)));
    System.out.println(failure);

    assertThat(failure + found.run().recording().log()).containsPattern(bug.symptom);
    if (bug.mended != null) {
      search(bug, bug.mended).holdsIn(MENDED_RUNS);
    }
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }
}
