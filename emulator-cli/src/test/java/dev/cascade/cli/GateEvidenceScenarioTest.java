package dev.cascade.cli;

import static dev.cascade.cli.GateRun.COMPOSE;
import static dev.cascade.cli.GateRun.PODS;
import static dev.cascade.study.audit.result.Comparison.Verdict.OPEN;
import static dev.cascade.study.audit.result.Comparison.Verdict.PASSED;
import static dev.cascade.study.audit.result.Comparison.Verdict.WORSE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.study.audit.result.Comparison.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An objection needs a deep cut or a stated need, and an outage is no pass (issue 82). */
@Tag("incident")
class GateEvidenceScenarioTest {

  private static final String TWO_PATHS =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop}
      spec:
        duration: 1m
        topology:
          - name: web
            model: service
            config:
              threads: 8
              queue: {capacity: 10}
              endpoints:
                - {path: /home}
                - {path: /export, calls: [{target: files, path: /all, timeout: @}]}
          - {name: files, model: service, config: {threads: 8, queue: {capacity: 10}, endpoints: [{path: /all, hold: %s}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: web, path: /home, rate: 3/s}
          - name: clerks
            executor: constant-arrival-rate
            arrivals: constant
            target: web
            path: /export
            rate: %s
      """;

  private record Inputs(String system, String facts) implements GateRun.Template {
    Change gives(String before, String after, Verdict verdict, String words) {
      return new Change(this, before, after, verdict, words);
    }
  }

  private record Change(Inputs files, String before, String after, Verdict verdict, String words) {
    @Override
    public String toString() {
      return "%s to %s: %s, %s".formatted(before, after, verdict, words);
    }
  }

  @TempDir Path folder = Path.of("");

  private static Inputs call(String keys, String bank) {
    return new Inputs(
        COMPOSE.formatted("command: node app.js"),
        "{services: {web: {rate: 2/s, calls: [bank: {timeout: @, %s}]}}, add: {bank: {%s}, ledger: {}}}"
            .formatted(keys, bank));
  }

  private static Inputs pod(String grace, String keys) {
    return new Inputs(
        PODS.formatted(keys)
            .replaceFirst("( +)containers:", "$1terminationGracePeriodSeconds: " + grace + "\n$0"),
        "services: {web: {rate: 2/s}}");
  }

  private static Inputs liveness(String keys) {
    return pod("30", "livenessProbe: {httpGet: {path: /up, port: 8080}, %s}".formatted(keys));
  }

  private static Inputs exports(String hold, String rate) {
    return new Inputs(TWO_PATHS.formatted(hold, rate), "");
  }

  static Stream<Change> timeouts() {
    return Stream.of(
        call("", "").gives("30s", "25s", OPEN, "could not be judged"),
        call("", "").gives("none", "2s", OPEN, "requests now fail"),
        call("", "hold: 100ms").gives("30s", "25s", PASSED, "Not worse if bank needs 150ms"),
        exports("200ms", "0.02/s").gives("1s", "50ms", WORSE, "100 % of a path"),
        exports("{distribution: uniform, min: 100ms, max: 300ms}", "0.5/s")
            .gives("180ms", "50ms", WORSE, "100 % of a path"));
  }

  static Stream<Change> otherLimits() {
    String hook = "lifecycle: {preStop: {sleep: {seconds: %s}}}";
    return Stream.of(
        call("", "").gives("40s", "30s", WORSE, "shorter-timeout/web/bank"),
        call("", "calls: [ledger: {timeout: 28s}]").gives("30s", "25s", WORSE, "is 28s"),
        call("", "hold: 100ms, calls: [ledger: {timeout: 30s}]")
            .gives("30s", "25s", OPEN, "requests now fail"),
        call("share: 1%", "cpu: 600ms, hold: 600ms").gives("none", "1s", WORSE, "its stated work"),
        call("optional: true", "hold: 2s").gives("5s", "1s", OPEN, "fallback is good enough"),
        new Inputs(COMPOSE.formatted("@"), "")
            .gives("", "mem_limit: 8m", OPEN, "requests now fail"),
        liveness("timeoutSeconds: @").gives("6", "5", OPEN, "a probe now kills"),
        liveness("initialDelaySeconds: @").gives("60", "45", OPEN, "a probe now kills"),
        liveness("failureThreshold: @").gives("10", "8", OPEN, "a probe now kills"),
        pod("30", hook.formatted("@")).gives("10", "8", PASSED, "tolerates less"),
        pod("@", "").gives("30", "25", PASSED, "tolerates less"),
        pod("@", hook.formatted("20")).gives("30", "25", WORSE, "shorter-grace/web"));
  }

  @ParameterizedTest
  @MethodSource("timeouts")
  void judgesTimeouts(Change change) throws IOException {
    GateRun run = GateRun.of(folder, change.files(), change.before(), change.after());

    String comment = run.comment();
    assertThat(run.code()).as(comment).isEqualTo(change.verdict() == WORSE ? 1 : 0);
    assertThat(run.report().at("/comparison/changes/0/verdict").asText())
        .as(comment)
        .isEqualToIgnoringCase(change.verdict().name());
    assertThat(comment).contains(change.words());
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("otherLimits")
  void judgesOtherLimits(Change change) throws IOException {
    judgesTimeouts(change);
  }
}
