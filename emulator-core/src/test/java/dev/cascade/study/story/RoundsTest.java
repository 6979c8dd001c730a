package dev.cascade.study.story;

import static dev.cascade.node.MessageEffect.CHANGES;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {
  private static final int PERIOD_SECONDS = 10;
  private static final int ROUNDS = 30;

  private static Rounds.Sample sample(double second, String bytes) {
    return Rounds.Sample.of(Rows.request(second, bytes, CHANGES));
  }

  private static Rounds rounds(IntFunction<String> bytes) {
    return Rounds.of(
        IntStream.rangeClosed(1, ROUNDS)
            .mapToObj(round -> sample(round * PERIOD_SECONDS, bytes.apply(round)))
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "SET sold=0 at=1799184007, true",
    "SET sold=0 at=2800000000, true",
    "SET sold=1 at=1799184007, false",
    "SET sold=10 at=1799184007, false",
    "DEL sold=0 at=1799184007, false"
  })
  void bytesMayDifferOnlyWhereIdleRoundsDo(String bytes, boolean isAlike) {
    Rounds idle = rounds(round -> "SET sold=0 at=" + (1_799_184_000 + round));

    assertThat(idle.like(sample(0, bytes)).isPresent()).isEqualTo(isAlike);
  }

  @Test
  void timeWithoutItsLastZerosIsAlikeButAnotherAmountIsNot() {
    Rounds idle = rounds(round -> "SET due=1.5 at=7.%03d1".formatted(round));

    assertThat(idle.like(sample(0, "SET due=1.5 at=7.2"))).isPresent();
    assertThat(idle.like(sample(0, "SET due=1.50 at=7.2"))).isEmpty();
  }

  @Test
  void twoConstantMessagesDoNotMakeRoomForAThird() {
    Rounds idle = rounds(round -> round % 2 == 0 ? "SET left" : "SET more");

    assertThat(idle.like(sample(0, "SET left"))).isPresent();
    assertThat(idle.like(sample(0, "SET paid"))).isEmpty();
  }

  @Test
  void theEndOfALargeMessageCounts() {
    String start = "PUT " + "x".repeat(100_000);
    Rounds idle = rounds(round -> start + "0");

    assertThat(idle.like(sample(0, start + "0"))).isPresent();
    assertThat(idle.like(sample(0, start + "1"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "5, 65, 300, 65, false",
    "5, 65, 300, 9, true",
    "1, 9, 300, 9, false",
    "5, 65, 366, 65, true",
    "5, 65, 300, 600, true"
  })
  void jobIsRareUnlessEachPeriodIsSeenToHaveARound(
      long from, long until, long end, long period, boolean isRare) {
    long second = Duration.ofSeconds(1).toNanos();

    assertThat(
            rounds(round -> "SET a")
                .hasRareRoundIn(
                    from * second, until * second, end * second, Duration.ofSeconds(period)))
        .isEqualTo(isRare);
  }

  @Test
  void roundsThatHaveStoppedDoNotGoOn() {
    Rounds some = rounds(round -> "SET a");
    Duration last = Duration.ofSeconds(ROUNDS * PERIOD_SECONDS);

    assertThat(some.goingOnAt(last.plusSeconds(PERIOD_SECONDS).toNanos()).like(sample(0, "SET a")))
        .isPresent();
    assertThat(
            some.goingOnAt(last.plusSeconds(3 * PERIOD_SECONDS).toNanos()).like(sample(0, "SET a")))
        .isEmpty();
  }

  @Test
  void burstAndALateRedoAreNoPeriod() {
    Rounds some = Rounds.of(List.of(sample(0, "SET a"), sample(1, "SET a"), sample(200, "SET a")));

    assertThat(some.goingOnAt(Duration.ofSeconds(360).toNanos()).like(sample(0, "SET a")))
        .isEmpty();
  }

  @Test
  void jobWithASingleRoundHasTheWaitForItAsItsPeriod() {
    assertThat(Rounds.of(List.of(sample(300, "CALL sweep"))).longestPeriod(0, any -> true))
        .isEqualTo(Duration.ofSeconds(300));
  }
}
