package dev.cascade.models.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.cascade.models.http.Backoff.Jitter;
import dev.cascade.random.RandomStream;
import dev.cascade.scenario.Settings;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private static List<Long> delays(Jitter jitter, int retry) {
    Backoff backoff = new Backoff(SECOND, Duration.ofSeconds(10), jitter);
    RandomStream random = RandomStream.of(1);
    return IntStream.range(0, 1000).mapToObj(i -> backoff.delayNanos(retry, random)).toList();
  }

  @Test
  void backoffDoublesUpToItsMax() {
    assertThat(
            List.of(1, 2, 3, 4, 5, 1000).stream().map(retry -> delays(Jitter.NONE, retry).get(0)))
        .containsExactly(
            1_000_000_000L,
            2_000_000_000L,
            4_000_000_000L,
            8_000_000_000L,
            10_000_000_000L,
            10_000_000_000L);
  }

  @ParameterizedTest
  @CsvSource({
    "linear, 1, 15",
    "linear, 3, 45",
    "linear, 7, 100",
    "quartic, 1, 15",
    "quartic, 4, 96",
    "quartic, 2147483647, 100"
  })
  void backoffGrowsAsItsGrowthSays(String growth, int retry, long seconds) {
    Backoff backoff =
        Settings.of(Backoff.class, "{base: 15s, max: 100s, jitter: none, growth: " + growth + "}");

    assertThat(backoff.delayNanos(retry, RandomStream.of(1))).isEqualTo(seconds * 1_000_000_000);
  }

  @Test
  void spreadGrowsWithTheRetry() {
    Backoff backoff = Settings.of(Backoff.class, "{base: 1s, max: 1h, jitter: none, spread: 10s}");
    RandomStream random = RandomStream.of(1);

    assertThat(IntStream.range(0, 1000).mapToObj(i -> backoff.delayNanos(3, random) / 1e9))
        .allMatch(seconds -> seconds >= 4 && seconds <= 34)
        .anyMatch(seconds -> seconds < 4.3)
        .anyMatch(seconds -> seconds > 33.7);
  }

  /** The extremes of 1,000 uniform draws lie in the outer 1 %, except with probability e^-10. */
  @Test
  void jitterShortensToHalfOrToNothing() {
    long wait = 4_000_000_000L;

    assertThat(delays(Jitter.EQUAL, 3)).allMatch(d -> d >= wait / 2 && d <= wait);
    assertThat(delays(Jitter.EQUAL, 3)).anyMatch(d -> d < wait / 2 * 1.01);
    assertThat(delays(Jitter.FULL, 3)).allMatch(d -> d >= 0 && d <= wait);
    assertThat(delays(Jitter.FULL, 3)).anyMatch(d -> d < wait * 0.01);
    assertThat(delays(Jitter.FULL, 3)).anyMatch(d -> d > wait * 0.99);
  }

  @Test
  void jitterLeavesTheShortestWait() {
    RandomStream random = RandomStream.of(1);
    Duration second = Duration.ofSeconds(1);
    Backoff backoff =
        new Backoff(
            second.multipliedBy(4),
            second.multipliedBy(8),
            Jitter.FULL,
            second,
            Backoff.Growth.EXPONENTIAL,
            Duration.ZERO);

    List<Long> waits =
        IntStream.range(0, 1000).mapToObj(i -> backoff.delayNanos(1, random)).toList();

    // A quarter of the draws is shorter; 4 deviations of 13.7 around it.
    assertThat(waits).allMatch(wait -> wait >= second.toNanos() && wait <= 4 * second.toNanos());
    assertThat(waits.stream().filter(wait -> wait == second.toNanos()).count())
        .isBetween(195L, 305L);
  }

  @Test
  void aBudgetAllowsItsBurstAndThenItsRatio() {
    RetryTokens tokens = new RetryTokens(RetryBudget.of(0.2));

    assertThat(IntStream.range(0, 100).filter(i -> tokens.withdraw()).count()).isEqualTo(10);

    int allowed = 0;
    for (int i = 0; i < 100; i++) {
      tokens.deposit();
      allowed += tokens.withdraw() ? 1 : 0;
    }
    assertThat(allowed).isBetween(19, 20); // 100 × 0.2, and doubles round
  }

  @Test
  void aBudgetSavesNoMoreThanItsBurst() {
    RetryTokens tokens = new RetryTokens(RetryBudget.of(1));
    IntStream.range(0, 1000).forEach(i -> tokens.deposit());

    assertThat(IntStream.range(0, 100).filter(i -> tokens.withdraw()).count()).isEqualTo(10);
  }

  @Test
  void withoutABudgetEveryRetryIsAllowed() {
    RetryTokens tokens = new RetryTokens(null);

    assertThat(IntStream.range(0, 100).allMatch(i -> tokens.withdraw())).isTrue();
  }

  @Test
  void noListMeansEveryFailure() {
    Retries some = new Retries(1, null, null, List.of(RetryOn.TIMEOUT));

    assertThat(Retries.atOnce(1).retriesOn(RetryOn.RESET)).isTrue();
    assertThat(some.retriesOn(RetryOn.TIMEOUT)).isTrue();
    assertThat(some.retriesOn(RetryOn.RESET)).isFalse();
  }

  /** Envoy's retry conditions match as in Envoy; the others match one kind of failure each. */
  @ParameterizedTest
  @CsvSource({
    "SERVER_ERROR, TIMEOUT CONNECT_FAILURE RESET SERVER_ERROR",
    "RESET, TIMEOUT CONNECT_FAILURE RESET",
    "CONNECT_FAILURE, CONNECT_FAILURE",
    "TIMEOUT, TIMEOUT",
    "DISCONNECT, RESET",
    "SERVER_ERROR_ANSWER, SERVER_ERROR",
    "CIRCUIT_OPEN, CIRCUIT_OPEN",
  })
  void eachWordCoversItsFailures(RetryOn setting, String covered) {
    Retries retries = new Retries(1, null, null, List.of(setting));
    List<RetryOn> failures =
        List.of(
            RetryOn.TIMEOUT,
            RetryOn.CONNECT_FAILURE,
            RetryOn.RESET,
            RetryOn.SERVER_ERROR,
            RetryOn.CIRCUIT_OPEN);

    assertThat(failures.stream().filter(retries::retriesOn).map(RetryOn::name))
        .containsExactly(covered.split(" "));
  }

  @Test
  void whatMakesNoSenseIsSaid() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Backoff(SECOND, Duration.ofMillis(1), Jitter.FULL))
        .withMessageContaining("must not be shorter than the base");
    assertThatIllegalArgumentException().isThrownBy(() -> Retries.atOnce(-1));
  }
}
