package dev.cascade.models.vault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Vault's documentation of max_parallel: the maximum number of concurrent requests to Consul. */
@Tag("incident")
class PermitPoolTest {
  private final List<String> started = new ArrayList<>();
  private final PermitPool pool = new PermitPool(2, 1);

  private boolean acquire(String name) {
    return pool.acquire(() -> started.add(name));
  }

  @Test
  void moreThanTheLimitWaitsAndMoreThanFitsIsTurnedAway() {
    assertThat(acquire("first")).isTrue();
    assertThat(acquire("second")).isTrue();
    assertThat(acquire("third")).isTrue();
    assertThat(acquire("fourth")).isFalse();
    assertThat(started).containsExactly("first", "second");

    pool.release();
    assertThat(started).containsExactly("first", "second", "third");
    assertThat(pool.waiting()).isZero();

    assertThat(acquire("fifth")).isTrue(); // two are running still
    assertThat(started).doesNotContain("fifth");
    pool.release();
    pool.release();
    assertThat(acquire("sixth")).isTrue();
    assertThat(started).endsWith("fifth", "sixth");
  }
}
