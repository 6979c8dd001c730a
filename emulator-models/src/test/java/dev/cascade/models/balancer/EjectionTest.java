package dev.cascade.models.balancer;

import static dev.cascade.scenario.Settings.withDefaults;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Ratio;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Envoy's outlier detection, rule by rule. */
class EjectionTest {
  private static final long SECOND = 1_000_000_000L;

  private static OutlierDetection detection(double maxEjectionPercent) {
    return withDefaults(OutlierDetectionCopy.builder())
        .consecutive5xx(3)
        .interval(Duration.ofSeconds(10))
        .baseEjectionTime(Duration.ofSeconds(30))
        .maxEjectionTime(Duration.ofSeconds(100))
        .maxEjectionPercent(new Ratio(maxEjectionPercent))
        .successfulActiveHealthCheckUnejectHost(true)
        .build();
  }

  /** f is a failure, s a success; three failures in a row eject the host. */
  @ParameterizedTest
  @CsvSource({"ff, false", "fff, true", "ffsff, false", "ffsfff, true", "fffff, true"})
  void failuresInARowEject(String ends, boolean ejects) {
    Ejection host = new Ejection(detection(0.1));
    boolean due = false;
    for (char end : ends.toCharArray()) {
      due |= host.ended(end == 'f');
    }
    assertThat(due).isEqualTo(ejects);
  }

  @Test
  void whatEndsWhileItIsEjectedDoesNotCount() {
    Ejection host = new Ejection(detection(0.1));
    host.eject(0);

    for (int i = 0; i < 10; i++) {
      assertThat(host.ended(true)).isFalse();
    }
    host.uneject(0);

    assertThat(host.ended(true)).isFalse(); // the first of three, and not the eleventh
  }

  @Test
  void eachEjectionLastsLongerUpToTheMaximum() {
    Ejection host = new Ejection(detection(0.1));
    List<Long> seconds = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      host.eject(0);
      seconds.add(host.lengthNanos() / SECOND);
      host.uneject(0);
    }
    assertThat(seconds).containsExactly(30L, 60L, 90L, 100L, 100L);
  }

  @Test
  void comesBackWithTheFirstSweepAfterItsTime() {
    Ejection host = new Ejection(detection(0.1));
    host.eject(5 * SECOND);

    assertThat(host.swept(30 * SECOND)).isFalse();
    assertThat(host.isEjected()).isTrue();
    assertThat(host.swept(40 * SECOND)).isTrue();
    assertThat(host.isEjected()).isFalse();
  }

  @Test
  void goodIntervalsShortenTheNextEjection() {
    Ejection host = new Ejection(detection(0.1));
    host.eject(0);
    host.uneject(0);
    host.eject(0); // 60 s
    host.uneject(100 * SECOND);

    host.rested(109 * SECOND); // not an interval yet
    host.rested(110 * SECOND); // back to one
    host.eject(110 * SECOND);

    assertThat(host.lengthNanos()).isEqualTo(60 * SECOND);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 10, 0.1, true", // 10 % will be out
    "0, 9, 0.1, false", // 11 % would be
    "1, 20, 0.1, true",
    "1, 19, 0.1, false",
    "0, 3, 0.33, false",
    "0, 3, 0.34, true",
    "2, 10, 0.3, true",
    "0, 10, 0.0, false"
  })
  void soManyMayBeOutAtOnceTheNextOneCounted(int ejected, int hosts, double max, boolean may) {
    assertThat(new Ejection(detection(max)).mayEject(ejected, hosts)).isEqualTo(may);
  }

  @Test
  void oneMayAlwaysBeOutWhereThatIsSaid() {
    Ejection host = new Ejection(detection(0.1).alwaysEjectingOneHost());

    assertThat(host.mayEject(0, 3)).isTrue();
    assertThat(host.mayEject(1, 3)).isFalse();
  }
}
