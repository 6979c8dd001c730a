package dev.cascade.study.audit.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.result.LoadRequests.Latency;
import dev.cascade.study.audit.execution.Observation.Counts;
import dev.cascade.study.audit.system.Flow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A burst of the undisturbed run excuses only the harm that it can explain (issue 68). */
@Tag("incident")
class UsualBurstTest {
  private static final Counts USUAL = failingIn(20, 17);

  /** A run in which all requests of some buckets fail. */
  private static Counts failingIn(int length, int... buckets) {
    List<Integer> none = Collections.nCopies(length, 0);
    List<Integer> failed = new ArrayList<>(none);
    for (int bucket : buckets) {
      failed.set(bucket, 50);
    }
    return new Counts(
        new Flow("users", "/"),
        "",
        "",
        new Latency(1, 1, 1),
        Collections.nCopies(length, 50),
        failed,
        none,
        none);
  }

  @Test
  void onlyAFurtherBurstIsHarm() {
    assertThat(Effect.unusualHarm(USUAL, USUAL, false)).isNull();
    assertThat(Effect.unusualHarm(failingIn(20, 3, 17), USUAL, false)).isNotNull();
  }

  @Test
  void laterBurstHidesNothingInAShorterRun() {
    assertThat(Effect.unusualHarm(failingIn(12, 3), USUAL, false)).isNotNull();
  }
}
