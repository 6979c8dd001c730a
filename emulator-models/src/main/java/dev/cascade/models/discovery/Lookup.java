package dev.cascade.models.discovery;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Reference;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.random.DurationText;
import java.time.Duration;

/** The requests by which a client resolves a name before it opens a connection. */
public record Lookup(
    @JsonPropertyDescription("Name server: an entry, or a service of the caller's cluster.")
        String server,
    @JsonProperty(defaultValue = "/")
        @JsonPropertyDescription("Path of the server's endpoint that answers a query.")
        String path,
    @Means(Meaning.TIMEOUT)
        @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription("Timeout of a query. The default is that of resolv.conf.")
        Duration timeout,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "2")
        @JsonPropertyDescription(
            "Attempts of a query before the lookup fails. The default is that of resolv.conf.")
        int attempts,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Queries of one lookup, made in turn: 2 for A and AAAA, and 10 for an external name with ndots:5 and four search domains.")
        int queries,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time for which an expired answer is still used while it is looked up again, as with serve_stale in CoreDNS.")
        Duration serveStale,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time for which a failed lookup is not repeated; a JVM has 10s (networkaddress.cache.negative.ttl).")
        Duration negativeTtl) {

  /** RES_MAXRETRY in glibc's resolv.h. */
  private static final int MAX_ATTEMPTS = 5;

  /** A and AAAA for a name itself and for the 32 search domains that Kubernetes allows. */
  private static final int MAX_QUERIES = 66;

  public Lookup {
    Durations.requirePositive("timeout", timeout);
    if (attempts < 1 || attempts > MAX_ATTEMPTS) {
      throw new IllegalArgumentException(
          "The attempts (%d) must range from 1 to %d. Maybe 2?".formatted(attempts, MAX_ATTEMPTS));
    }
    if (queries < 1 || queries > MAX_QUERIES) {
      throw new IllegalArgumentException(
          "The queries (%d) must range from 1 to %d. Maybe 2?".formatted(queries, MAX_QUERIES));
    }
    if (serveStale.isNegative() || negativeTtl.isNegative()) {
      throw new IllegalArgumentException(
          "The serveStale (%s) and the negativeTtl (%s) cannot be negative."
              .formatted(DurationText.format(serveStale), DurationText.format(negativeTtl)));
    }
  }

  /** The reference to its name server. */
  public Reference reference() {
    return Reference.to(server).becauseOf("lookup");
  }

  /** Whether a reference leads to a name server, whose queries pass no proxy. */
  public static boolean isNameServer(Reference reference) {
    return "lookup".equals(reference.key());
  }
}
