package dev.cascade.models.cache;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.Flow;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Ratio;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The origin of a read-through cache, as in nginx and Varnish. */
@RecordBuilder
public record Origin(
    @Means(Meaning.CALLS) @JsonPropertyDescription("Call by which the cache asks the origin.")
        Call call,
    @JsonPropertyDescription("Time to live of items; they never expire if absent.")
        @Nullable Duration ttl,
    @JsonProperty(defaultValue = "0%")
        @JsonPropertyDescription(
            "Maximum share of the ttl by which each item's lifetime is randomly shortened.")
        Ratio ttlJitter,
    @JsonPropertyDescription(
            "Time after the ttl for which an item is still served while one request refreshes it"
                + " in the background (RFC 5861); none if absent.")
        @Nullable Duration staleWhileRevalidate,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Makes requests that miss an item wait for the one that already fetches it. nginx's"
                + " proxy_cache_lock is off by default; Varnish does this.")
        boolean cacheLock,
    @Means(Meaning.TIME_LIMIT)
        @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Time after which waiting requests ask the origin themselves; their responses are not"
                + " cached. The default is that of nginx's proxy_cache_lock_timeout; Varnish has no"
                + " limit: to emulate it, make this and cacheLockAge long.")
        Duration cacheLockTimeout,
    @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Age of a fetch at which the next request that misses the item replaces it with its"
                + " own. The default is that of nginx's proxy_cache_lock_age.")
        Duration cacheLockAge,
    @JsonProperty(defaultValue = "1kB")
        @JsonPropertyDescription("Size of a value. The default is an assumption.")
        Size itemSize,
    @Scales(Scaling.BUFFER)
        @JsonProperty(defaultValue = "512")
        @JsonPropertyDescription(
            "Maximum number of requests that wait for the origin at once; further requests are"
                + " answered with 503. The default is that of nginx's worker_connections.")
        int maxFetching) {

  public Origin {
    if (call.cache() != null) {
      throw new IllegalArgumentException(
          "The cache ("
              + call.cache().target()
              + ") is not allowed on an origin's call, which is already behind a cache. Maybe"
              + " leave it out?");
    }
    if (!call.flow().equals(Flow.ONCE) || call.dependsOn() != null) {
      throw new IllegalArgumentException(
          "The call of an origin is made once for each miss, and cannot have repeat, await, work or then, nor a condition. Maybe let a service make those calls?");
    }
    if (!Take.references(call.takes()).isEmpty()) {
      throw new IllegalArgumentException(
          "The takes of an origin's call cannot have the scope (shared). Maybe let a service make that call?");
    }
    Durations.requirePositive("cacheLockTimeout", cacheLockTimeout);
    Durations.requirePositive("cacheLockAge", cacheLockAge);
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
    if (itemSize.bytes() > 1L << 30) {
      throw new IllegalArgumentException(
          "The itemSize (" + itemSize + ") must not be larger than 1Gi. Maybe 1kB?");
    }
    if (maxFetching < 1) {
      throw new IllegalArgumentException(
          "The maxFetching (" + maxFetching + ") must be at least 1. Maybe 512?");
    }
  }

  /** Returns an origin without a cache lock: every miss fetches separately. */
  public static Origin of(Call call, @Nullable Duration ttl) {
    return withDefaults(OriginCopy.builder()).call(call).ttl(ttl).build();
  }

  /** Returns a copy in which concurrent misses of an item wait for the first fetch. */
  public Origin locked() {
    return locked(cacheLockTimeout, cacheLockAge);
  }

  /** Returns a copy with a cache lock of the given timeout and maximum age. */
  public Origin locked(Duration newTimeout, Duration newAge) {
    return OriginCopy.of(this)
        .cacheLock(true)
        .cacheLockTimeout(newTimeout)
        .cacheLockAge(newAge)
        .build();
  }
}
