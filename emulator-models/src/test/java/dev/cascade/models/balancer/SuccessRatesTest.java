package dev.cascade.models.balancer;

import static dev.cascade.scenario.Settings.withDefaults;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.node.Address;
import dev.cascade.node.Ratio;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Envoy's outliers by success rate. */
class SuccessRatesTest {
  private static final OutlierDetection DEFAULTS =
      withDefaults(OutlierDetectionCopy.builder())
          .consecutive5xx(5)
          .interval(Duration.ofSeconds(10))
          .baseEjectionTime(Duration.ofSeconds(30))
          .maxEjectionTime(Duration.ofSeconds(300))
          .maxEjectionPercent(new Ratio(0.1))
          .successfulActiveHealthCheckUnejectHost(true)
          .build();

  /** Hosts of which the first fails some of its requests, and the others none. */
  private static List<UpstreamHost> hosts(int count, int requests, int failures) {
    List<UpstreamHost> hosts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      UpstreamHost host = new UpstreamHost(Address.of("host-" + i, "server"), DEFAULTS, true);
      Ejection ejection = Objects.requireNonNull(host.ejection);
      for (int j = 0; j < requests; j++) {
        ejection.ended(i == 0 && j < failures);
      }
      ejection.swept(0);
      hosts.add(host);
    }
    return hosts;
  }

  /** The mean is 90 %, the deviation 20 %: 90 - 1.9 x 20. */
  @Test
  void theThresholdLiesSomeDeviationsBelowTheMean() {
    assertThat(SuccessRates.threshold(List.of(0.5, 1.0, 1.0, 1.0, 1.0), 1.9))
        .isCloseTo(0.52, within(1e-9));
  }

  @ParameterizedTest
  @CsvSource({
    "5, 100, 20, 1", // 80 % where all others have 100 %
    "5, 100, 0, 0",
    "5, 99, 99, 0", // too few requests to judge
    "4, 100, 100, 0", // too few hosts
  })
  void aHostThatFailsMoreOftenThanTheOthersIsAnOutlier(
      int hosts, int requests, int failures, int outliers) {
    assertThat(SuccessRates.outliers(DEFAULTS, hosts(hosts, requests, failures))).hasSize(outliers);
  }
}
