package dev.cascade.models.call;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.memcache.CacheSet;
import dev.cascade.models.memcache.ServerRing;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Ratio;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Size;
import dev.cascade.random.RandomStream;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A look-aside cache that a call checks before its target. Missed items are fetched from the target
 * and stored; no response from the cache counts as a miss.
 */
@RecordBuilder
public record Caching(
    @JsonPropertyDescription("Name of the topology entry with the cache.") String target,
    @JsonPropertyDescription("Time to live of items; they never expire if absent.")
        @Nullable Duration ttl,
    @JsonProperty(defaultValue = "0%")
        @JsonPropertyDescription(
            "Maximum share of the ttl by which each item's lifetime is randomly shortened.")
        Ratio ttlJitter,
    @JsonPropertyDescription(
            "Time after the ttl for which an item is still served while one request refreshes it"
                + " in the background; none if absent.")
        @Nullable Duration staleWhileRevalidate,
    @JsonProperty(defaultValue = "none")
        @JsonPropertyDescription(
            "Treatment of further requests that miss an item while one fetches it: each fetches it"
                + " too (none), those of one process wait (single-flight), or those of all"
                + " processes wait (lease).")
        Coalescing coalescing,
    @JsonProperty(defaultValue = "1kB")
        @JsonPropertyDescription("Size of a value. The default is an assumption.")
        Size itemSize,
    @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "Time after which another client gets the lease, with coalescing: lease. The default"
                + " is that of Facebook's memcached (Nishtala et al., NSDI 2013).")
        Duration leaseTime,
    @JsonProperty(defaultValue = "10ms")
        @JsonPropertyDescription(
            "Wait after which clients without the lease ask the cache again. The default is an"
                + " assumption.")
        Duration leaseWait,
    @Means(Meaning.TIMEOUT)
        @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Timeout of a request to the cache, which then counts as a miss. The default is that of"
                + " mcrouter's server_timeout_ms.")
        Duration timeout,
    @JsonProperty(defaultValue = "ketama")
        @JsonPropertyDescription(
            "Method that distributes the keys over several cache servers, as in twemproxy:"
                + " consistent hashing (ketama), or the hash modulo their number (modula).")
        ServerRing.Distribution distribution,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Leaves out cache servers that fail, so that other servers get their keys, but not"
                + " their items. The default is twemproxy's.")
        boolean autoEjectHosts,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "2")
        @JsonPropertyDescription(
            "Number of consecutive failures after which a cache server is left out, with"
                + " autoEjectHosts. The default is twemproxy's.")
        int serverFailureLimit,
    @Means(Meaning.TIME_LIMIT)
        @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Time after which a cache server that was left out is tried again. The default is"
                + " twemproxy's.")
        Duration serverRetryTimeout) {
  private static final long MAX_ITEM_BYTES = 1L << 30;

  public Caching {
    Durations.requirePositive("leaseTime", leaseTime);
    Durations.requirePositive("leaseWait", leaseWait);
    Durations.requirePositive("timeout", timeout);
    Durations.requirePositive("serverRetryTimeout", serverRetryTimeout);
    if (ttl != null) {
      Durations.requirePositive("ttl", ttl);
    } else if (staleWhileRevalidate != null) {
      throw new IllegalArgumentException(
          "The staleWhileRevalidate ("
              + staleWhileRevalidate
              + ") begins when the ttl ends, and there is none. Maybe ttl: 60s?");
    }
    if (staleWhileRevalidate != null) {
      Durations.requirePositive("staleWhileRevalidate", staleWhileRevalidate);
    }
    if (itemSize.bytes() > MAX_ITEM_BYTES) {
      throw new IllegalArgumentException(
          "The itemSize (" + itemSize + ") must not be larger than 1Gi. Maybe 1kB?");
    }
    if (serverFailureLimit < 1) {
      throw new IllegalArgumentException(
          "The serverFailureLimit (" + serverFailureLimit + ") must be at least 1. Maybe 2?");
    }
  }

  /** Returns default settings with the given time to live; null means that items never expire. */
  public static Caching of(String target, @Nullable Duration ttl) {
    return withDefaults(CachingCopy.builder()).target(target).ttl(ttl).build();
  }

  /** Returns a copy with the given coalescing of concurrent misses. */
  public Caching coalescing(Coalescing newCoalescing) {
    return CachingCopy.of(this).coalescing(newCoalescing).build();
  }

  /** How long a new item may be served, stale or not, in nanoseconds. */
  long lifeNanos(RandomStream random) {
    return lifeNanos(ttl, ttlJitter, staleWhileRevalidate, random);
  }

  /** Returns an item's lifetime in nanoseconds: the jittered ttl plus the stale period. */
  public static long lifeNanos(
      @Nullable Duration ttl, Ratio jitter, @Nullable Duration stale, RandomStream random) {
    if (ttl == null) {
      return CacheSet.FOR_EVER;
    }
    long whole = ttl.toNanos();
    long shortened =
        jitter.value() == 0 ? 0 : (long) (whole * jitter.value() * random.nextDouble());
    return whole - shortened + (stale == null ? 0 : stale.toNanos());
  }
}
