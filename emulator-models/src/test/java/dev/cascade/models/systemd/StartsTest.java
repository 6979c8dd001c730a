package dev.cascade.models.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Start limits and clean exits. */
@Tag("incident")
class StartsTest {
  private static final long SECOND = 1_000_000_000L;

  @Test
  void theSixthStartInTenSecondsIsRefused() {
    Starts starts = new Starts(StartLimit.DEFAULT);
    for (int i = 0; i < 5; i++) {
      assertThat(starts.admit(i * SECOND)).isTrue();
    }

    assertThat(starts.admit(10 * SECOND)).isFalse();
    starts.forget();
    assertThat(starts.admit(10 * SECOND)).isTrue();
  }

  /** systemd's ratelimit.c: the interval is over as a whole, not start by start. */
  @Test
  void afterTenSecondsAllFiveAreFreeAgain() {
    Starts starts = new Starts(StartLimit.DEFAULT);
    starts.admit(0);
    for (int i = 0; i < 4; i++) {
      assertThat(starts.admit(9 * SECOND)).isTrue();
    }
    assertThat(starts.admit(10 * SECOND)).isFalse();

    for (int i = 0; i < 5; i++) {
      assertThat(starts.admit(10 * SECOND + 1)).as("the next interval").isTrue();
    }
    assertThat(starts.admit(20 * SECOND + 1)).isFalse();
  }

  @Test
  void aLimitOfNoneAdmitsAll() {
    Starts starts = new Starts(new StartLimit(0, Duration.ofSeconds(10)));
    for (int i = 0; i < 100; i++) {
      assertThat(starts.admit(0)).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0, NO, false",
    "1, NO, false",
    "141, NO, false",
    "0, ON_FAILURE, false",
    "1, ON_FAILURE, true",
    "137, ON_FAILURE, true",
    "141, ON_FAILURE, false",
    "143, ON_FAILURE, false",
    "0, ALWAYS, true",
    "1, ALWAYS, true",
    "141, ALWAYS, true",
  })
  void sigpipeAndSigtermAreNoFailures(int code, Restart restart, boolean restarts) {
    assertThat(restart.after(new Exit(code))).isEqualTo(restarts);
  }
}
