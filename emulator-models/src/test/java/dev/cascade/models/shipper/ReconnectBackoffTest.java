package dev.cascade.models.shipper;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reconnect delays of each preset's client, at the extremes of its jitter. */
class ReconnectBackoffTest {
  private static List<Long> millis(Preset preset, int failures, double random) {
    ReconnectBackoff backoff = preset.backoff();
    return IntStream.rangeClosed(1, failures)
        .mapToObj(failure -> Math.round(backoff.after(failure, random).toNanos() / 1e6))
        .toList();
  }

  /**
   * "The backoff will increase exponentially for each consecutive connection failure, up to this
   * maximum. After calculating the backoff increase, 20% random jitter is added" (Kafka's
   * documentation of reconnect.backoff.max.ms).
   */
  @Test
  void kafkasProducerDoublesFiftyMillisecondsUpToASecond() {
    assertThat(millis(Preset.JAVA_PRODUCER, 7, 0.5))
        .containsExactly(50L, 100L, 200L, 400L, 800L, 1000L, 1000L);
    assertThat(millis(Preset.JAVA_PRODUCER, 7, 0)).endsWith(640L, 800L, 800L);
    assertThat(millis(Preset.JAVA_PRODUCER, 7, 1)).endsWith(960L, 1200L, 1200L);
  }

  /** Three quick retries, then half of 2, 4, 8, 16, 32 and 60 s, and as much again at random. */
  @Test
  void filebeatWaitsOneToSixtySecondsBetweenRounds() {
    assertThat(millis(Preset.FILEBEAT, 8, 0))
        .containsExactly(250L, 250L, 250L, 1000L, 250L, 250L, 250L, 2000L);
    assertThat(millis(Preset.FILEBEAT, 40, 0)).endsWith(30_000L);
    assertThat(millis(Preset.FILEBEAT, 40, 1)).endsWith(60_000L);
  }

  /** Telegraf writes again at its next flush, without jitter. */
  @Test
  void telegrafTriesAgainEachTenSeconds() {
    assertThat(millis(Preset.TELEGRAF, 8, 0))
        .containsExactly(250L, 250L, 250L, 10_000L, 250L, 250L, 250L, 10_000L);
    assertThat(millis(Preset.TELEGRAF, 8, 1)).isEqualTo(millis(Preset.TELEGRAF, 8, 0));
  }
}
