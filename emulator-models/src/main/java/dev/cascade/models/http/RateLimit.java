package dev.cascade.models.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Rate;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A token bucket in each replica; a request that finds it empty is answered with 429. */
public record RateLimit(
    @Means(Meaning.RATE)
        @Scales(Scaling.RATE)
        @JsonPropertyDescription("Rate at which a bucket refills, in each replica.")
        Rate rate,
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Size of a bucket: requests admitted at once after a pause. If absent, those of one"
                + " second, and at least 1.")
        @Nullable Integer burst,
    @JsonProperty(defaultValue = "all")
        @JsonPropertyDescription(
            "Requests that share a bucket: all, those of one client (a load or a calling service,"
                + " also behind proxies), from one address (a replica or pod, or the last proxy), or"
                + " with one key.")
        By by,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Maximum number of buckets; the least recently used is forgotten, and starts full"
                + " again. If absent 8000, as in an nginx zone of 1 MB.")
        @Nullable Integer maxBuckets,
    @JsonPropertyDescription(
            "Wait that a 429 asks for in its Retry-After header; none if absent, as with nginx and Envoy.")
        @Nullable Duration retryAfter) {
  /** A zone of 1 MB holds about 8,000 states on 64 bits: nginx, limit_req_zone. */
  private static final int DEFAULT_BUCKETS = 8000;

  /** Sanity limit, for the emulator's own memory. */
  private static final int MAX_BUCKETS = 1_000_000;

  /** The requests that share a bucket. */
  public enum By {
    /** All requests. */
    ALL,
    /** The requests of one load or calling service, as with an API key. */
    CLIENT,
    /** The requests from one peer, as with its IP address. */
    ADDRESS,
    /** The requests with one key, such as a tenant; those without a key share a bucket. */
    KEY
  }

  public RateLimit {
    if (rate.perSecond() <= 0) {
      throw new IllegalArgumentException(
          "The rate (%s) must be more than 0: the bucket would never refill. Maybe 100/s?"
              .formatted(rate));
    }
    if (burst != null && burst < 1) {
      throw new IllegalArgumentException(
          "The burst (%s) must be at least 1: a request takes one token.".formatted(burst));
    }
    if (maxBuckets != null && by == By.ALL) {
      throw new IllegalArgumentException(
          "The maxBuckets (%s) has no effect, as all requests share one bucket. Maybe by: client?"
              .formatted(maxBuckets));
    }
    if (maxBuckets != null && (maxBuckets < 1 || maxBuckets > MAX_BUCKETS)) {
      throw new IllegalArgumentException(
          "The maxBuckets (%s) must range from 1 to %s.".formatted(maxBuckets, MAX_BUCKETS));
    }
    if (retryAfter != null) {
      Durations.requirePositive("retryAfter", retryAfter);
    }
  }

  /** Returns the answer to a request over the limit. */
  public HttpResponse refusal() {
    HttpResponse refusal = HttpResponse.TOO_MANY_REQUESTS;
    return retryAfter == null ? refusal : refusal.retryAfter(retryAfter);
  }

  /** Returns the size of a bucket in tokens. */
  double tokens() {
    return burst == null ? Math.max(1, Math.ceil(rate.perSecond())) : burst;
  }

  int bucketLimit() {
    return maxBuckets == null ? DEFAULT_BUCKETS : maxBuckets;
  }

  /** Returns the rate that a limit allows all clients together; infinite unless it is shared. */
  public static double sharedPerSecond(@Nullable RateLimit limit) {
    return limit == null || limit.by != By.ALL ? Double.POSITIVE_INFINITY : limit.rate.perSecond();
  }
}
