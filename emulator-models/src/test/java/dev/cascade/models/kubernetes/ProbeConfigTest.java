package dev.cascade.models.kubernetes;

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
        new ProbeConfig(
            "/",
            Duration.ofSeconds(initialDelay),
            Duration.ofSeconds(10),
            Duration.ofSeconds(1),
            1,
            3);

    assertThat(probe.untilFirst(probe.initialDelay())).hasSeconds(next);
  }
}
