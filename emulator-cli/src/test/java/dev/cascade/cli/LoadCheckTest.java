package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The load check of {@code plan}: requests to each entry against what its resources can do. */
class LoadCheckTest {
  @TempDir Path folder;
  private Cli cli;

  @BeforeEach
  void begin() {
    cli = new Cli(folder);
  }

  @Test
  void planChecksTheLoadOnTheBackOfAnEnvelope() throws IOException {
    assertThat(cli.call("plan", cli.queue()).out())
        .contains("✓ shop: load 5/s, capacity 10/s, 50 % of its threads");
    assertThat(cli.call("plan", cli.queue(), "--set", "configuration.rate=12/s").out())
        .contains("✗ shop: load 12/s, capacity 10/s, 120 % of its threads");
    assertThat(cli.call("plan", cli.queue(), "--set", "load.users.retries={max: 2}").out())
        .contains("? shop: load 5/s, capacity 10/s, 50 % of its threads, at worst 150 %");
    JsonNode json = RunJson.MAPPER.readTree(cli.call("plan", cli.queue(), "-o", "json").out());
    assertThat(json.path("loadCheck").path(0).path("capacityPerSecond").asDouble()).isEqualTo(10);
  }

  /**
   * A tenth of the 5/s loops back. The check follows the loop once per entry: 5, 0.5, and it
   * ignores the rest. Half of the load goes to the bank, four times that if all attempts fail.
   */
  @Test
  void planFollowsCallsToWhoIsAskedInTheEnd() {
    String shop =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: shop}
        spec:
          duration: 60s
          topology:
            - name: shop
              model: service
              config:
                threads: 1
                queue: {capacity: 9}
                endpoints:
                  - name: buy
                    path: /buy
                    cpu: 1ms
                    calls:
                      - {name: pay, target: bank, path: /pay, share: 50%, timeout: 1s, retries: {max: 3}}
                      - {name: again, target: shop, path: /buy, share: 10%, timeout: 1s}
            - name: bank
              model: service
              config: {threads: 1, queue: {capacity: 9}, endpoints: [{name: pay, path: /pay, cpu: 200ms}]}
          load: [{name: users, executor: constant-arrival-rate, target: shop, path: /buy, rate: 5/s, timeout: 1s}]
        """;
    assertThat(cli.call("plan", cli.file("shop.yaml", shop)).out())
        .contains("? bank: load 2.75/s, capacity 5/s, 55 % of its threads, at worst 220 %");
  }

  /** 40 queries a second of 40 ms each need 1.6 cores. */
  @Test
  void databaseIsCheckedByItsCores() {
    assertThat(plan("cpu: 1ms, calls: [{name: q, target: data, timeout: 1s}]", DATABASE))
        .contains("✗ data: load 40/s, capacity 25/s, 160 % of its cores");
  }

  /** A thread is occupied for 1 ms of its own and 40 ms of the database: 50 serve 1,220/s. */
  @Test
  void threadsAreOccupiedWhileTheirCallsAreAnswered() {
    assertThat(plan("cpu: 1ms, calls: [{name: q, target: data, timeout: 1s}]", DATABASE))
        .contains("✓ web: load 40/s, capacity 1220/s, 3 % of its threads");
  }

  @Test
  void databaseBehindCacheIsAskedForAllWhenThatIsEmpty() {
    String calls = "calls: [{name: q, target: data, timeout: 1s, cache: {target: items}}]";

    assertThat(plan(calls, DATABASE + "\n    - {name: items, model: cache}"))
        .contains("? data: load up to 40/s, capacity 25/s, 160 % of its cores")
        .contains("✓ items: load 40/s");
  }

  /** 1,000 shippers with 5 lines/s, of 1 kB each, on a disk of 2.5 MB/s. */
  @Test
  void brokerIsCheckedByWhatItsDisksCanWrite() {
    String shippers =
        """

            - {name: kafka, model: broker, config: {diskBandwidth: 2.5MB/s, topics: [{name: logs}]}}
            - {name: logs, model: shipper, config: {broker: kafka, topic: logs, beside: [web], perHost: 1000}}
        """;

    assertThat(plan("cpu: 1ms", shippers.stripTrailing()))
        .contains("✗ kafka: load 5000/s, capacity 2500/s, 200 % of its disks");
  }

  @Test
  void entriesOfUnknownRateAreNamed() {
    assertThat(plan("cpu: 1ms", DATABASE)).contains("not checked: data");
  }

  private static final String DATABASE =
      "\n    - {name: data, model: database, config: {cores: 1, queries: [{name: q, path: /, cpu: 40ms}]}}";

  /** Prints the plan of a service with 50 threads that is asked 40 times a second. */
  private String plan(String endpoint, String entries) {
    String file =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: shop}
        spec:
          duration: 2m
          topology:
            - {name: web, model: service, config: {threads: 50, queue: {capacity: 50}, endpoints: [{name: page, path: /, %s}]}}%s
          load: [{name: users, executor: constant-arrival-rate, target: web, path: /, rate: 40/s, timeout: 2s}]
        """
            .formatted(endpoint, entries);
    return cli.call("plan", cli.file("shop.yaml", file)).out();
  }
}
