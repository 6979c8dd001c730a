package dev.cascade.models.vault;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Vault's documentation, "Seal/Unseal": shares are added one at a time until there are enough. */
@Tag("incident")
class KeySharesTest {
  @Test
  void sharesAddUpToTheThresholdAndThenCountAnew() {
    KeyShares shares = new KeyShares(3);

    assertThat(shares.enter(1)).isFalse();
    assertThat(shares.enter(1)).isFalse();
    assertThat(shares.enter(1)).isTrue();
    assertThat(shares.enter(2)).isFalse();
    assertThat(shares.enter(3)).isTrue();
  }
}
