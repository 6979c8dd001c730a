package dev.cascade.importer.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("incident")
class CronScheduleTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "*/5 * * * * | 5",
        "*/25 * * * * | 10",
        "0,45 9-17 * * MON | 15",
        "30 2/6 * * * | 360",
        "@hourly | 60",
        "TZ=UTC 0 3 1 * * | 1440",
        "61 * * * * | 0",
        "*/0 * * * * | 0",
        "* * | 0"
      })
  void givesTheShortestInterval(String schedule, long minutes) {
    assertThat(CronSchedule.shortestInterval(schedule).orElse(Duration.ZERO)).hasMinutes(minutes);
  }

  @Test
  void twoMinutesOfAnHourGiveTheShorterGap() {
    SplittableRandom random = new SplittableRandom(48);
    for (int i = 0; i < 200; i++) {
      int first = random.nextInt(60);
      int gap = random.nextInt(1, 60);
      String schedule = first + "," + (first + gap) % 60 + " * * * *";
      assertThat(CronSchedule.shortestInterval(schedule))
          .as(schedule)
          .contains(Duration.ofMinutes(Math.min(gap, 60 - gap)));
    }
  }
}
