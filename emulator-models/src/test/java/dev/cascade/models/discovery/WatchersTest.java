package dev.cascade.models.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Address;
import org.junit.jupiter.api.Test;

/** Which watchers are notified of replica changes. */
class WatchersTest {
  private static final Address ONE = Address.of("shop-1", "server");
  private static final Address TWO = Address.of("shop-2", "server");

  private static final long SECOND = 1_000_000_000;

  @Test
  void whoHasMissedThreeAsksIsForgottenUntilItAsksAgain() {
    Watchers watchers = new Watchers();
    watchers.heard(TWO, 0 * SECOND);
    watchers.heard(ONE, 10 * SECOND);

    assertThat(watchers.current(30 * SECOND)).containsExactly(ONE, TWO);
    assertThat(watchers.current(31 * SECOND)).containsExactly(ONE);
    assertThat(watchers.current(41 * SECOND)).isEmpty();
    watchers.heard(TWO, 50 * SECOND);
    assertThat(watchers.current(50 * SECOND)).containsExactly(TWO);
  }
}
