package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pins every packet, table, deadline and member event of seeded pools. Only a change of the
 * protocol may change the hashes; a faster layout must keep them, however its agents are spread.
 */
@Slow
class HistoryTest {
  private static final long SECOND = 1_000_000_000L;

  /** So few marks that they are given anew many times. */
  private static final int SHORT_WINDOW = 1024;

  @Sampled(3)
  @ParameterizedTest(name = "{0} agents, {1} s, loss {3}, {4}")
  @CsvSource({
    "12, 1500, 2000, 0.2, LIFEGUARD, true, 117, 2acf96527ae88617",
    "30, 400, 500, 0.05, SWIM, false, 512, d1754e67f406ee7c",
    "120, 60, 200, 0.02, LIFEGUARD, true, 0, fb89ce9fff96c020"
  })
  void keepsTheRecordedHistoryOnOneShardAndOnSeveral(
      int size,
      int seconds,
      int gapMillis,
      double lossRatio,
      Detector detector,
      boolean hasIntents,
      int metadataBytes,
      String recorded) {
    ProtocolSettings protocol = Lan.protocol(3, metadataBytes, detector, hasIntents, 5 * SECOND);
    HashedPool one =
        new HashedPool(protocol, size, lossRatio, List.of(new Roster(protocol)), false);
    List<Roster> shards =
        Stream.generate(() -> new Roster(protocol, SHORT_WINDOW)).limit(3).toList();
    HashedPool spread = new HashedPool(protocol, size, lossRatio, shards, true);

    String hash = Long.toHexString(one.run(seconds, gapMillis));

    assertThat(hash).isEqualTo(recorded);
    assertThat(Long.toHexString(spread.run(seconds, gapMillis))).as("spread").isEqualTo(hash);
    assertThat(one.counts).containsKeys("refuted", "declared", "LEFT", "FAILED", "UPDATED", "nack");
  }
}
