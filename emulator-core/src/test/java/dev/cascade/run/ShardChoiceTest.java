package dev.cascade.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.parallel.Prospect;
import dev.cascade.run.ShardChoice.Progress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardChoiceTest {
  private static final long SECOND = 1_000_000_000;
  private static final long NEAR_NANOS = 400_000;
  private static final long FAR_NANOS = 10_000_000;

  /** Four distant zones: up to four shards have 100 windows a second, more have 2,500. */
  @ParameterizedTest
  @CsvSource({
    // cores, events in the first second, busiest shard, seconds in all, shards
    "2,   30000, 0.5, 60,  2",
    "16,  30000, 0.5, 60,  4",
    "16, 600000, 0.5, 60, 16",
    "2,   10000, 0.5, 60,  1",
    "2,   30000, 0.9, 60,  1",
    "2,   30000, 0.5,  4,  1",
    "1,  600000, 0.5, 60,  1"
  })
  void choosesTheMostShardsThatPay(
      int cores, long events, double busiest, long seconds, int shards) {
    ShardChoice choice =
        new ShardChoice(cores, count -> new Prospect(count <= 4 ? FAR_NANOS : NEAR_NANOS, busiest));

    assertThat(choice.shards(new Progress(events, SECOND, SECOND), seconds * SECOND))
        .as("too early")
        .isOne();
    assertThat(choice.shards(new Progress(events, SECOND, 2 * SECOND), seconds * SECOND))
        .isEqualTo(shards);
  }

  /** The run is idle at first. The events and their time are those of the next 250,000 windows. */
  @ParameterizedTest
  @CsvSource({
    // events before, events and microseconds of a window, shards
    "2000000, 100, 100, 2",
    "2000000, 100, 20, 1",
    "2000000, 22, 300, 1",
    "50000, 100, 100, 1"
  })
  void countsTheTimeOfAWindowOnceTheCodeIsCompiled(
      long before, long events, long micros, int shards) {
    ShardChoice choice = new ShardChoice(2, count -> new Prospect(NEAR_NANOS, 0.5));
    long windows = 250_000;

    assertThat(choice.shards(new Progress(before, 1000 * SECOND, 2 * SECOND), 2000 * SECOND))
        .isOne();
    assertThat(
            choice.shards(
                new Progress(
                    before + events * windows, 1100 * SECOND, 2 * SECOND + 1000 * micros * windows),
                2000 * SECOND))
        .isEqualTo(shards);
  }
}
