package dev.cascade.study.rescue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

/** The search finds the latest time at which an action helps, in few trials. */
class MomentsTest {
  private static Moments search(LongPredicate helpsAtSecond) {
    Moments moments = new Moments(Duration.ZERO, Duration.ofSeconds(320));
    for (var next = moments.next(); !next.isEmpty(); next = moments.next()) {
      next.forEach(at -> moments.add(at, helpsAtSecond.test(at.toSeconds()) ? 3 : 0, 3));
    }
    return moments;
  }

  @Test
  void edgeIsFoundByHalves() {
    Moments moments = search(second -> second <= 100);

    assertThat(moments.lastThatWorks()).isEqualTo(Duration.ofSeconds(100));
    assertThat(moments.tooLate()).isEqualTo(Duration.ofSeconds(110));
    assertThat(moments.tried()).as("a grid as fine has 33").hasSize(8);
    assertThat(moments.words()).isEqualTo("until 1m40s");
    assertThat(moments.bar(17)).isEqualTo("██████···········");
  }

  @Test
  void whatAlwaysOrNeverHelpsNeedsTheFirstMomentsAlone() {
    assertThat(search(second -> true).words()).isEqualTo("always");
    assertThat(search(second -> false).words()).isEqualTo("never");
    assertThat(search(second -> false).tried()).hasSize(5);
  }

  @Test
  void momentsAreRoundAsPeopleSayThem() {
    Moments moments = new Moments(Duration.ofMinutes(15), Duration.ofHours(4));

    assertThat(moments.next())
        .extracting(Duration::toMinutes)
        .containsExactly(15L, 70L, 130L, 185L, 240L);
  }

  @Test
  void whatHelpsLaterAndNotBeforeIsSaid() {
    Moments moments = search(second -> second > 100 && second < 200);

    assertThat(moments.isMonotonic()).isFalse();
    assertThat(moments.words()).endsWith(", not always before");
  }

  @Test
  void oneMomentIsEnoughWhereThereIsNoTimeBetween() {
    Moments moments = new Moments(Duration.ofSeconds(5), Duration.ofSeconds(5));

    assertThat(moments.next()).containsExactly(Duration.ofSeconds(5));
    moments.add(Duration.ofSeconds(5), 1, 3);
    assertThat(moments.next()).isEmpty();
    assertThat(moments.words()).isEqualTo("seldom");
  }
}
