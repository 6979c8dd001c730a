package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.balancer.LbPolicy;
import dev.cascade.models.balancer.OutlierDetection;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Timeout;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The keys of a {@link Call} that a load takes too; each of its hosts is one client. */
public record ClientPolicy(
    @Means(Meaning.TIMEOUT)
        @JsonPropertyDescription(
            "Timeout of a whole request, retries and waits included; none if absent.")
        @Nullable Duration totalTimeout,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Time after which a connection that is not yet made is given up; only the timeout limits it if absent.")
        @Nullable Duration connectTimeout,
    @Means(Meaning.POOL)
        @JsonPropertyDescription(
            "Limits and reuse of each host's connections, in place of connections; no limit if absent.")
        @Nullable ConnectionPool connectionPool,
    @JsonPropertyDescription(
            "Circuit breaker of each host, for all paths together; none if absent.")
        @Nullable CircuitBreaker circuitBreaker,
    @JsonPropertyDescription("Hedging policy, in place of retries; none if absent.")
        @Nullable Hedging hedging,
    @JsonPropertyDescription(
            "Rule by which each host chooses a replica for an attempt, in place of pick.")
        @Nullable LbPolicy lbPolicy,
    @JsonPropertyDescription(
            "Ejection of failing replicas, by each host for itself; none if absent.")
        @Nullable OutlierDetection outlierDetection,
    @JsonPropertyDescription("Reactions by the outcome of an attempt, as in a call: {429: wait}.")
        Map<String, Reaction> reactions,
    @JsonPropertyDescription("Named limits from which each attempt takes, as in a call.")
        List<Take> takes) {
  public ClientPolicy {
    reactions = Collections.unmodifiableMap(new TreeMap<>(reactions));
    takes = List.copyOf(takes);
  }

  /** The first key that is set; null if none is. */
  public @Nullable String firstKey() {
    Map<String, Boolean> isSet = new LinkedHashMap<>();
    isSet.put("totalTimeout", totalTimeout != null);
    isSet.put("connectTimeout", connectTimeout != null);
    isSet.put("connectionPool", connectionPool != null);
    isSet.put("circuitBreaker", circuitBreaker != null);
    isSet.put("hedging", hedging != null);
    isSet.put("lbPolicy", lbPolicy != null);
    isSet.put("outlierDetection", outlierDetection != null);
    isSet.put("reactions", !reactions.isEmpty());
    isSet.put("takes", !takes.isEmpty());
    return isSet.entrySet().stream()
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns a copy of a call with these keys and some headers.
   *
   * @throws IllegalArgumentException if they do not fit together
   */
  public Call applyTo(Call plain, Map<String, String> headers) {
    Take.requireEqualLimits(takes);
    return CallCopy.of(plain)
        .headers(headers)
        .totalTimeout(totalTimeout == null ? Timeout.NONE.duration() : totalTimeout)
        .connectionPool(connectionPool == null ? plain.connectionPool() : connectionPool)
        .circuitBreaker(circuitBreaker)
        .hedging(hedging)
        .lbPolicy(lbPolicy)
        .outlierDetection(outlierDetection)
        .extras(new CallExtras(connectTimeout, reactions, null, null, takes, null, null))
        .build();
  }
}
