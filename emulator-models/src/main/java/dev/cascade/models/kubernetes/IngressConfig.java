package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.RateLimit;
import dev.cascade.node.Guess;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.random.DurationDistribution;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A reverse proxy in pods of its own, as nginx is. */
@Scales.Complete
public record IngressConfig(
    @JsonProperty(defaultValue = "/health")
        @JsonPropertyDescription("Path that the proxy answers itself.")
        String healthPath,
    @JsonPropertyDescription(
            "Service that receives the requests for each prefix of a path: /api takes /api and /api/cart, but not /apis. The longest prefix applies, as with an Ingress of pathType Prefix.")
        Map<String, String> routes,
    @Means(Meaning.WORK)
        @Scales(Scaling.COST)
        @Guess("10,000 requests a second and core of nginx")
        @JsonProperty(defaultValue = "100us")
        @JsonPropertyDescription("CPU time of a request.")
        DurationDistribution cpu,
    @JsonPropertyDescription(
            "Rate limit of each pod, above which it answers 429; none if absent. It does not apply to the healthPath.")
        @Nullable RateLimit rateLimit) {

  /**
   * Returns the service of the longest route that is a prefix of a path; null if there is none, or
   * the proxy answers itself.
   */
  @Nullable String serviceFor(String asked) {
    String path = PathPattern.withoutMethod(asked);
    if (path.equals(healthPath)) {
      return null;
    }
    String longest = null;
    for (String prefix : routes.keySet()) {
      if (prefix.equals(path)) {
        return routes.get(prefix); // ingress-nginx adds an exact location: updateServerLocations
      }
      if (isPrefix(prefix, path) && (longest == null || prefix.length() > longest.length())) {
        longest = prefix;
      }
    }
    return longest == null ? null : routes.get(longest);
  }

  /** Whether a path, or some path that matches a pattern, goes to a service. */
  boolean mayRoute(String pattern, String service) {
    return service.equals(serviceFor(pattern))
        || routes.entrySet().stream()
            .filter(
                route ->
                    route.getValue().equals(service)
                        && !isPrefix(route.getKey(), PathPattern.withoutMethod(pattern)))
            .anyMatch(route -> PathPattern.reaches(pattern, route.getKey()));
  }

  /** Compares whole segments, and ignores a slash at the end of the prefix. */
  private static boolean isPrefix(String prefix, String path) {
    int length = prefix.length() - (prefix.endsWith("/") ? 1 : 0);
    return path.regionMatches(0, prefix, 0, length)
        && (path.length() == length || path.charAt(length) == '/');
  }
}
