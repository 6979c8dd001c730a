package dev.cascade.models.discovery;

import static dev.cascade.scenario.Settings.defaultOf;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.random.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How a client looks up the name of its target, and how long it keeps the answer. */
public record Dns(
    @JsonProperty(defaultValue = "60s")
        @JsonPropertyDescription(
            "Time to live of the target's record, for which a caching resolver keeps it; 0s if none"
                + " does. The default is Route 53's for alias records of load balancers (Route 53"
                + " FAQs); CoreDNS has 5s, or 30s as kubeadm configures it.")
        Duration ttl,
    @JsonProperty(defaultValue = "respect-ttl")
        @JsonPropertyDescription(
            "Lifetime of an answer in the client's cache: until its ttl has passed (respect-ttl, as"
                + " Envoy with respect_dns_ttl and nginx with resolve), a fixed time (fixed), or"
                + " until the client restarts (forever, as nginx with a plain name in proxy_pass).")
        ClientCache clientCache,
    @JsonPropertyDescription(
            "Time for which the client keeps an answer, only with clientCache: fixed. If absent, it"
                + " is 30s, as in a JVM without a security manager (networkaddress.cache.ttl,"
                + " OpenJDK 17).")
        @Nullable Duration clientCacheTime,
    @JsonPropertyDescription(
            "Makes each lookup of a call a request to a name server; a failed one fails the attempt. If absent, lookups take no time and never fail.")
        @Nullable Lookup lookup) {
  /**
   * networkaddress.cache.ttl of a JVM without a security manager: DEFAULT_POSITIVE in OpenJDK's
   * {@code sun/net/InetAddressCachePolicy.java}.
   */
  public static final Duration JVM_CACHE_TIME = Duration.ofSeconds(30);

  /** How long a client keeps an answer. */
  public enum ClientCache {
    /** Until its time to live has passed, as Envoy with respect_dns_ttl and nginx's resolver do. */
    RESPECT_TTL,
    /** For a fixed time, as a JVM does. */
    FIXED,
    /** Until its process starts anew, as nginx does with a plain name in proxy_pass. */
    FOREVER
  }

  public Dns {
    if (ttl.isNegative()) {
      throw new IllegalArgumentException(
          "The ttl ("
              + DurationText.format(ttl)
              + ") cannot be negative. Maybe 0s, if no resolver keeps the record?");
    }
    if (clientCacheTime != null) {
      Durations.requirePositive("clientCacheTime", clientCacheTime);
      if (clientCache != ClientCache.FIXED) {
        throw new IllegalArgumentException(
            "The clientCacheTime ("
                + DurationText.format(clientCacheTime)
                + ") has no effect without clientCache: fixed. Maybe leave it out?");
      }
    }
  }

  /** A client that keeps an answer until its time to live has passed. */
  public static Dns respectingTtl(Duration ttl) {
    return new Dns(ttl, ClientCache.RESPECT_TTL, null, null);
  }

  /** A client that keeps an answer for a fixed time. */
  public static Dns fixed(Duration ttl, Duration clientCacheTime) {
    return new Dns(ttl, ClientCache.FIXED, clientCacheTime, null);
  }

  /** A client that looks the name up once. */
  public static Dns once() {
    return new Dns(defaultOf(Dns.class, "ttl"), ClientCache.FOREVER, null, null);
  }

  /** Returns the cache time that applies with {@code clientCache: fixed}. */
  Duration fixedTime() {
    return clientCacheTime == null ? JVM_CACHE_TIME : clientCacheTime;
  }

  /** The time for which a client uses a new answer; {@link Long#MAX_VALUE} if it never expires. */
  public long lifetimeNanos() {
    return switch (clientCache) {
      case RESPECT_TTL -> ttl.toNanos();
      case FIXED -> Math.max(ttl.toNanos(), fixedTime().toNanos());
      case FOREVER -> Long.MAX_VALUE;
    };
  }

  /**
   * Checks the settings of a client that cannot ask a name server.
   *
   * @throws IllegalArgumentException if they have a lookup
   */
  public static void requireNoLookup(@Nullable Dns dns, String client) {
    if (dns != null && dns.lookup() != null) {
      throw new IllegalArgumentException(
          "The dns of %s cannot have a lookup. Maybe leave it out, or put it on a call of a service?"
              .formatted(client));
    }
  }
}
