package dev.cascade.models.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.discovery.Dns.ClientCache;
import dev.cascade.node.Address;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The addresses a client uses after a DNS record changes. */
class CachedAnswerTest {
  private static final List<Address> OLD = List.of(Address.of("shop-1", "server"));
  private static final List<Address> NEW = List.of(Address.of("shop-2", "server"));

  private static CachedAnswer moved(ClientCache clientCache) {
    CachedAnswer cache = new CachedAnswer(clientCache, OLD);
    cache.moved(NEW);
    return cache;
  }

  @Test
  void aClientThatRespectsTheTtlUsesTheOldAddressUntilTheRecordExpires() {
    CachedAnswer cache = moved(ClientCache.RESPECT_TTL);
    assertThat(cache.answer()).isEqualTo(OLD);
    assertThat(cache.isStale()).isTrue();

    cache.recordExpired();
    assertThat(cache.answer()).isEqualTo(NEW);
    assertThat(cache.isStale()).isFalse();
  }

  /** Its resolver may hand out the old record once more. */
  @Test
  void aFixedTimeAddsToTheTtl() {
    CachedAnswer cache = moved(ClientCache.FIXED);
    cache.answerExpired();
    assertThat(cache.answer()).isEqualTo(OLD);

    cache.recordExpired();
    assertThat(cache.answer()).isEqualTo(OLD);
    cache.answerExpired();
    assertThat(cache.answer()).isEqualTo(NEW);
  }

  @Test
  void aClientThatResolvesOnceKeepsTheOldAddress() {
    CachedAnswer cache = moved(ClientCache.FOREVER);
    cache.recordExpired();

    assertThat(cache.answer()).isEqualTo(OLD);
    assertThat(cache.isStale()).isTrue();
  }

  /** The client lacks one replica, but all addresses it has are valid. */
  @Test
  void anAnswerWithoutANewReplicaIsNotStale() {
    CachedAnswer cache = new CachedAnswer(ClientCache.FOREVER, OLD);
    cache.moved(List.of(OLD.get(0), NEW.get(0)));

    assertThat(cache.isStale()).isFalse();
  }

  @Test
  void onlyAFixedTimeHasALength() {
    assertThat(new Dns(Duration.ZERO, ClientCache.FIXED, null, null).fixedTime())
        .isEqualTo(Dns.JVM_CACHE_TIME);
    assertThatThrownBy(
            () -> new Dns(Duration.ZERO, ClientCache.FOREVER, Duration.ofSeconds(10), null))
        .hasMessageContaining("clientCache: fixed");
    assertThatThrownBy(() -> Dns.respectingTtl(Duration.ofSeconds(-1)))
        .hasMessageContaining("cannot be negative");
  }
}
