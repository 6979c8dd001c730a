package dev.cascade.models.validation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.Scenarios;
import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The models against real measurements that only the manual records. Each case reads its row of the
 * page, which must show the emulated figures too.
 */
@Slow
class QuotedMeasurementsScenarioTest {
  private static final String LOCKS =
      """
      duration: 90s
      network: {default: {latency: 10us, jitter: 2us}}
      topology:
        - name: db
          model: database
          config:
            preset: postgresql
            queries:
              - {name: update, path: /, hold: 200ms, write: true, lock: {table: stock, keys: 1}}
              - {name: long, path: /long, hold: 700ms, write: true, lock: {table: stock, keys: 1}}
      load:
        - {name: users, executor: constant-arrival-rate, target: db, path: /, rate: 8/s}
        - {name: long, enabled: false, executor: constant-arrival-rate, arrivals: constant, target: db, path: /long, rate: 20/m}
      """;

  private static final String PATRONI =
      """
      duration: 65s
      topology:
        - name: db
          model: database
          replicas: 2
          config: {queries: [{path: /, write: true}], replication: {failover: {dnsTtl: 0s}}}
      load: [{name: users, executor: constant-arrival-rate, arrivals: constant, target: db/writer, path: /, rate: 5/s, timeout: 100ms}]
      method:
      """;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          on three rows | lockTimeout=300ms load.users.rate=12/s queries.update.lock.keys=3
          700 ms every 3 s | lockTimeout=400ms load.users.rate=6/s queries.update.hold=100ms load.long.enabled=true
          overload, `lock_timeout` | lockTimeout=120ms
          overload, `statement_timeout` | statementTimeout=1s
          as a single statement | statementTimeout=1s queries.update.singleStatement=true
          overload by `FOR UPDATE` | lockTimeout=700ms queries.update.write=false
          overload, `innodb_lock_wait_timeout` | lockTimeout=1s preset=innodb
          """)
  void locks(String name, String settings) throws IOException {
    List<String> row = row("models/database.md", name);
    String failed =
        "orElse(ratio('http_client_requests_failed{load=\"users\"}', 'http_client_requests_total{load=\"users\"}'), 0)";

    List<List<Double>> runs = measure(LOCKS, settings, 5, failed, duration("users", 0.5));

    assertThat(List.of(Aim.FAILED.text(runs.get(0)), Aim.P50.text(runs.get(1))))
        .containsExactly(row.get(3), row.get(5));
    assertThat(Aim.FAILED.isMet(numbers(row.get(2), 100), runs.get(0))).isTrue();
    assertThat(Aim.P50.isMet(numbers(row.get(4), 1000), runs.get(1))).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          primary killed | '' | crash | db-1/agent db-1/database | true
          the same with `synchronous_mode` | replication.synchronous={} | crash | db-1/agent db-1/database | true
          primary frozen | '' | pause, duration: 44s | db-1 | true
          only PostgreSQL killed | '' | crash | db-1/database | false
          standby killed | replication.synchronous={} | crash | db-2/agent db-2/database | true
          standby frozen | replication.synchronous={} | pause, duration: 44s | db-2 | true
          etcd frozen | '' | pause, duration: 40s | db-monitor | true
          the same with `failsafe_mode` | replication.failover.failsafe=true | pause, duration: 40s | db-monitor | true
          '| switchover' | '' | switchover | db | true
          """)
  @Sampled
  void patroni(String name, String settings, String action, String targets, boolean agrees)
      throws IOException {
    List<String> row = row("models/database-replication.md", name);
    StringBuilder spec = new StringBuilder(PATRONI);
    for (String target : targets.split(" ", -1)) {
      spec.append(
          "  - {name: hit-%s, at: 20s, action: %s, target: %s}\n"
              .formatted(target.replace('/', '-'), action, target));
    }
    String withoutWrites = "orElse(total('http_client_requests_failed'), 0) / 5";

    DoubleSummaryStatistics seconds =
        Aim.statistics(measure(spec.toString(), settings, 20, withoutWrites).get(0));

    double mean = seconds.getAverage();
    assertThat(
            String.format(
                Locale.ROOT, "%.1f (%.1f to %.1f)", mean, seconds.getMin(), seconds.getMax()))
        .isEqualTo(row.get(2));
    // The fault meets a uniform phase of the loop of 10 s, in 5 real runs and 20 emulated ones.
    double deviation = 10 / Math.sqrt(12) * Math.sqrt(1.0 / 5 + 1.0 / 20);
    assertThat(Math.abs(mean - numbers(row.get(1), 1).get(0)) < 3 * deviation).isEqualTo(agrees);
  }

  @ParameterizedTest
  @CsvSource({"'| 4, the remedy'", "'| 30, the incident'", "| 40 |"})
  @Sampled(2)
  void burstOfChecks(String name) throws IOException {
    List<String> row = row("incidents/healthcheck-storm.md", name);
    String file = Files.readString(Case.FOLDER.resolve("check-burst/scenario.yaml"));

    List<List<Double>> runs =
        measure(
            file.split("spec:\n", 2)[1].replace("duration: 74s", "duration: 99s"),
            "load.checks.timers.count=" + row.get(1),
            5,
            "orElse(ratio('service_rejected_total', 'http_client_requests_total{load=\"checks\"}'), 0)",
            duration("checks", 0.5),
            duration("checks", 0.9),
            duration("users", 0.95),
            duration("users", 0.99));

    for (int i = 0; i < runs.size(); i++) {
      Aim aim = i == 0 ? Aim.FAILED : Aim.P50;
      String[] cell = row.get(2 + i).split(" / ", 2);
      assertThat(aim.text(runs.get(i))).isEqualTo(cell[1]);
      assertThat(aim.isMet(numbers(cell[0], i == 0 ? 100 : 1000), runs.get(i))).isTrue();
    }
  }

  private static String duration(String load, double share) {
    return "quantile(%s, 'http_client_request_duration_seconds{load=\"%s\"}')"
        .formatted(share, load);
  }

  /** Returns each expression's values by seed. Settings are the database's, or a load's. */
  private static List<List<Double>> measure(
      String spec, String settings, int seeds, String... expressions) {
    List<List<Double>> values =
        Stream.of(expressions).<List<Double>>map(unused -> new ArrayList<>()).toList();
    for (int seed = 1; seed <= seeds; seed++) {
      String[] all =
          Stream.of(("seed=" + seed + " " + settings).trim().split(" ", -1))
              .map(one -> one.matches("(seed=|load\\.).*") ? one : "topology.db." + one)
              .toArray(String[]::new);
      try (Emulation run = Scenarios.start(spec, all)) {
        assertThat(run.runToEnd().findings().missedSteps()).isEmpty();
        for (int i = 0; i < expressions.length; i++) {
          values.get(i).add(requireNonNull(run.value(expressions[i])));
        }
      }
    }
    return values;
  }

  /** Returns the cells of the page's only table row with this text. */
  private static List<String> row(String page, String text) throws IOException {
    List<String> rows =
        Files.readAllLines(Path.of("..", "docs", page)).stream()
            .filter(line -> line.startsWith("|") && line.contains(text))
            .toList();
    assertThat(rows).as("rows of %s with %s", page, text).hasSize(1);
    return Stream.of(rows.get(0).split("\\|", -1)).skip(1).map(String::trim).toList();
  }

  private static List<Double> numbers(String cell, double divisor) {
    return Stream.of(cell.split("[^\\d.]+", 0)).map(n -> Double.parseDouble(n) / divisor).toList();
  }
}
