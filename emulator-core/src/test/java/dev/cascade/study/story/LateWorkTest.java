package dev.cascade.study.story;

import static dev.cascade.node.MessageEffect.READS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LateWorkTest {
  private static final int ROUNDS = 30;

  private final LateWork late = new LateWork();

  private void add(int second, String bytes, boolean isProven) {
    Rounds.Sample sample = Rounds.Sample.of(Rows.request(second, bytes, READS));
    late.add(new LateWork.Seen(sample, bytes, true, () -> isProven));
  }

  @Test
  void lastPollIsNoWorkAlthoughTheRunEndsBeforeItsReply() {
    for (int second = 1; second <= ROUNDS; second++) {
      add(second, "Fetch", second < ROUNDS);
    }
    long endNanos = Duration.ofSeconds(ROUNDS).toNanos();

    assertThat(late.afterShortRest(endNanos)).isEmpty();
    add(ROUNDS, "SELECT", false);
    assertThat(late.afterShortRest(endNanos)).map(LateWork.Seen::words).contains("SELECT");
  }
}
