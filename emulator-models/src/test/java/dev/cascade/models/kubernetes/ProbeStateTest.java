package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.withDefaults;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Consecutive probes needed to change a pod's status. */
class ProbeStateTest {
  @ParameterizedTest(name = "from {0}, {1}: {2}")
  @CsvSource({
    // + a success, - a failure; the status after each: p passing, f failing
    "false, +, p",
    "false, ---, fff",
    "true, --, pp",
    "true, ---, ppf",
    "true, --+--, ppppp",
    "true, --+---, pppppf",
    "true, ---+, ppfp",
  })
  void oneSuccessAndThreeFailuresInARow(boolean first, String probes, String said) {
    ProbeState state = new ProbeState(ProbeConfig.of("/"), first);
    StringBuilder seen = new StringBuilder();
    for (char probe : probes.toCharArray()) {
      boolean before = state.isPassing();
      boolean changed = state.probed(probe == '+');
      assertThat(changed).isEqualTo(before != state.isPassing());
      seen.append(state.isPassing() ? 'p' : 'f');
    }
    assertThat(seen).hasToString(said);
  }

  @Test
  void successesInARowAreCountedToo() {
    ProbeConfig config =
        withDefaults(ProbeConfigCopy.builder())
            .path("/")
            .initialDelay(Duration.ZERO)
            .period(Duration.ofSeconds(10))
            .timeout(Duration.ofSeconds(1))
            .successThreshold(2)
            .failureThreshold(1)
            .build();
    ProbeState state = new ProbeState(config, false);

    assertThat(state.probed(true)).isFalse();
    assertThat(state.probed(false)).isFalse();
    assertThat(state.probed(true)).isFalse();
    assertThat(state.probed(true)).isTrue();
    assertThat(state.probed(false)).isTrue();
  }
}
