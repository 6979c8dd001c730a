package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sweep begins with its best setting, and calls no easier experiment better. */
class SweepBestTest {
  /** A thread serves 10/s, and 20/s arrive evenly: one thread rejects about half. */
  private static final String SHOP =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop}
      spec:
        duration: 20s
        configuration: {rate: 20/s, threads: 1, least: 95%}
        topology:
          - name: shop
            model: service
            config:
              threads: $(threads)
              queue: {capacity: 0, overflow: reject}
              endpoints: [{name: buy, path: /, hold: 99ms}]
        load:
          - {name: users, executor: constant-arrival-rate, arrivals: constant, target: shop, path: /, rate: $(rate), timeout: 1s}
        method:
          - {name: slow, at: 5s, action: latency, target: shop, latency: 1ms, duration: 5s}
          - {name: same, at: 15s, action: change-rate, target: users, rate: $(rate)}
        properties:
          - {name: works, always: success() > $(least)}
      """;

  @TempDir private Path folder;

  @Test
  void namesTheBestSettingItsTiesAndTheWorst() {
    Cli.Said said = sweep(SHOP, "--set", "configuration.threads=1,3,4", "--seeds", "2");

    String sentence = "Best: configuration.threads=3 (0 % of requests fail; the property holds).";
    assertThat(prose(said))
        .startsWith(sentence + " It ties with 4. Worst: 1 (50 % of requests fail; violates works).")
        .contains("failed requests 50 % 0 % 0 %");
    String page = said.out().lines().reduce((first, last) -> last).orElseThrow();
    assertThat(Path.of(page.replace("  report   ", ""))).content().contains(sentence);
  }

  @Test
  void jsonHasTheBestSettingAndEachFailedShare() throws IOException {
    JsonNode json = json(SHOP, "--set", "configuration.threads=1,3,4", "--seeds", "1,");

    assertThat(json.at("/best/at").toString()).isEqualTo("[\"3\"]");
    assertThat(json.at("/best/tied").toString()).isEqualTo("[[\"4\"]]");
    assertThat(json.at("/best/failedShare").doubleValue()).isZero();
    assertThat(json.at("/best/sentences").toString()).contains("Only one seed");
    assertThat(json.at("/points/0/failedShare").doubleValue()).isBetween(0.49, 0.51);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "configuration.rate=5/s,20/s",
        "method.same.rate=5/s,20/s",
        "method.slow.latency=1ms,1s",
        "configuration.least=10%,95%",
        "duration=16s,20s"
      })
  void anEasierExperimentIsNotTheBestSetting(String range) throws IOException {
    assertThat(json(SHOP, "--set", range, "--seeds", "1,").get("best").isNull()).isTrue();
  }

  @Test
  void aSweepOfTheLoadBeginsWithItsTippingPoint() {
    assertThat(prose(sweep(SHOP, "--set", "configuration.rate=5/s,20/s", "--seeds", "1,")))
        .startsWith("edge works holds at 5/s and is violated at 20/s");
  }

  @Test
  void aTimeoutOfTheLoadIsASetting() {
    assertThat(prose(sweep(SHOP, "--set", "load.users.timeout=50ms,1s", "--seeds", "1,")))
        .startsWith("Best: load.users.timeout=1s (50 % of requests fail; violates works).");
  }

  @Test
  void aMapOfLoadAndSettingRanksAtTheLastLoad() {
    Cli.Said said =
        sweep(
            SHOP,
            "--set",
            "configuration.rate=5/s,20/s",
            "--set",
            "configuration.threads=1,3",
            "--seeds",
            "1,");

    assertThat(prose(said))
        .startsWith("Best at configuration.rate=20/s: configuration.threads=3 (");
    assertThat(said.out())
        .as("map and table have their rows in one order")
        .containsPattern("(?s)3 ┤·+\\n +1 ┤·+█+\\n.*?\\n +3 +0 % +0 %\\n +1 +0 % +50 %\\n");
  }

  @Test
  void saysSoWhenAllSettingsTie() {
    assertThat(prose(sweep(SHOP, "--set", "configuration.threads=3,4", "--seeds", "2")))
        .startsWith("No setting is better than another (0 % of requests fail;");
  }

  /** A millisecond more of 99 changes the loss by less than the Poisson arrivals do. */
  @Test
  void saysSoWhenTheSeedsCannotTellSettingsApart() {
    Cli.Said said =
        sweep(
            SHOP.replace("arrivals: constant, ", ""),
            "--set",
            "topology.shop.endpoints.buy.hold=99ms,100ms",
            "--seeds",
            "2");

    assertThat(prose(said)).startsWith("No clear best setting").contains("2 seeds cannot tell it");
  }

  @Test
  void propertiesRankBeforeFailedRequests() {
    String fewThreads =
        SHOP.replace("success() > $(least)", "\"max(gauge('service_threads')) < 2\"");

    Cli.Said said =
        sweep(
            fewThreads.replace(", least: 95%", ""),
            "--set",
            "configuration.threads=3,1",
            "--seeds",
            "1,");

    assertThat(prose(said)).startsWith("Best: configuration.threads=1 (50 % of requests fail;");
  }

  @Test
  void needsNeitherPropertyNorMeasurement() {
    String bare = SHOP.replaceFirst("(?s)  properties:.*", "").replace(", least: 95%", "");

    assertThat(prose(sweep(bare, "--set", "configuration.threads=1,3", "--seeds", "1,")))
        .startsWith("Best: configuration.threads=3 (0 % of requests fail).");
  }

  @Test
  void namesSlowRequestsIfTheBestFailsMore() {
    String stalls =
        SHOP.replaceFirst("(?s)  properties:.*", "")
            .replace("rate: 20/s, threads: 1, least: 95%", "rate: 10/s, threads: 1")
            .replace("duration: 20s", "duration: 90s")
            .replace("timeout: 1s", "timeout: 30s")
            .replace(
                "at: 5s, action: latency, target: shop, latency: 1ms",
                "at: 30s, action: slow, target: shop, extra: 4s");

    assertThat(prose(sweep(stalls, "--set", "topology.shop.queue.capacity=0,200", "--seeds", "1,")))
        .containsPattern(
            "^Best: \\S+=0 .* are slow\\). Worst: 200 \\(0 % of requests fail;.* \\d\\d % of requests are slow");
  }

  private Cli.Said sweep(String scenario, String... options) {
    Cli cli = new Cli(folder);
    List<String> all = new ArrayList<>(List.of("sweep", cli.file("shop.yaml", scenario), "-q"));
    all.addAll(List.of(options));
    Cli.Said said = cli.keeping(all.toArray(String[]::new));
    assertThat(said.code()).as(said.err()).isZero();
    return said;
  }

  private JsonNode json(String scenario, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("-o", "json", "--no-report"));
    return RunJson.MAPPER.readTree(sweep(scenario, all.toArray(String[]::new)).out());
  }

  private static String prose(Cli.Said said) {
    return said.out().replaceAll("\\s+", " ").strip();
  }
}
