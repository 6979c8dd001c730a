package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.Clusters.start;
import static dev.cascade.models.kubernetes.Clusters.value;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a deployment's pods start, are replaced, and follow their load. */
class DeploymentScenarioTest {
  private static final String SERVER =
      "server: {threads: 50, queue: {capacity: 100}, endpoints: [{name: page, path: /, %s}]}";

  private static String web(String rate, String endpoint, String settings) {
    String more = settings.replace("; ", "\n            ");
    return Clusters.WEB.formatted(rate, SERVER.formatted(endpoint) + "\n            " + more);
  }

  /**
   * Two pods serve, and two more start, for 60 s. Three probes fail within 30 s: liveness alone
   * kills them every time, and a startup probe with enough patience lets them start.
   */
  @ParameterizedTest(name = "{0}: {1} pods serve")
  @CsvSource({
    "liveness: {path: /}, 2",
    "liveness: {path: /}; startupProbe: {path: /}, 2",
    "liveness: {path: /}; startupProbe: {path: /; failureThreshold: 12}, 4",
  })
  void aSlowStarterNeedsAPatientStartupProbe(String probes, int serving) {
    String settings =
        probes.replace("/; f", "/, f") + "; startup: {cpu: 60s}; readiness: {path: /}";
    String scenario =
        web("1/s", "cpu: 1ms", settings)
            + "  method: [{name: more, at: 1m, action: scale, target: cluster, deployment: web, replicas: 4}]\n";
    try (Emulation run = start(scenario)) {
      run.advanceTo(Duration.ofMinutes(5));

      assertThat(value(run, "gauge('kubernetes_service_endpoints{service=\"web\"}')"))
          .isEqualTo(serving);
    }
  }

  /** Requests take 8 s; proxies have heard of a deleted pod long before the hook ends. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({"exit, true", "finish, false"})
  void aProgramThatFinishesAnswersWhatItHas(String onSigterm, boolean resets) {
    String scenario =
        web("5/s", "hold: 8s", "preStop: 3s; onSigterm: " + onSigterm)
            + "  method: [{name: new, at: 1m, action: rollout, target: cluster, deployment: web}]\n";
    try (Emulation run = start(scenario)) {
      run.advanceTo(Duration.ofSeconds(30));
      double before = value(run, "sum(total('http_client_requests_failed'))");
      run.advanceTo(Duration.ofMinutes(3));

      assertThat(value(run, "sum(total('http_client_requests_failed'))") - before > 0)
          .isEqualTo(resets);
    }
  }

  /** 100/s of 10 ms are one core: four pods that use half of the half core that they request. */
  @Test
  void podsFollowTheLoadByTheirRequests() {
    String hpa = "hpa: {minReplicas: 1, maxReplicas: 10, averageUtilization: 50%}";
    try (Emulation run = start(web("100/s", "cpu: 10ms", hpa))) {
      run.advanceTo(Duration.ofMinutes(3));

      assertThat(value(run, "gauge('kubernetes_service_endpoints{service=\"web\"}')")).isEqualTo(4);
      assertThat(value(run, "gauge('autoscaler_utilization{service=\"web\"}')"))
          .isBetween(0.4, 0.6);
    }
  }
}
