package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.withDefaults;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a container is probed: at its start and every period after it (prober/worker.go). */
class ProbeConfigTest {
  @ParameterizedTest(name = "initialDelay {0} s: after {1} s")
  @CsvSource({"0, 0", "5, 10", "20, 20", "21, 30"})
  void probesKeepTheirPeriodFromTheStart(int initialDelay, int next) {
    ProbeConfig probe =
        withDefaults(ProbeConfigCopy.builder())
            .path("/")
            .initialDelay(Duration.ofSeconds(initialDelay))
            .period(Duration.ofSeconds(10))
            .timeout(Duration.ofSeconds(1))
            .successThreshold(1)
            .failureThreshold(3)
            .build();

    assertThat(probe.untilFirst(probe.initialDelay())).hasSeconds(next);
  }
}
