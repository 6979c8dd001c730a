package dev.cascade.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.parallel.Prospect;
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

    assertThat(choice.shards(events, SECOND, seconds * SECOND, SECOND)).as("too early").isOne();
    assertThat(choice.shards(events, SECOND, seconds * SECOND, 2 * SECOND)).isEqualTo(shards);
  }
}
