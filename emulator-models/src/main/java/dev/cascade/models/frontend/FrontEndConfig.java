package dev.cascade.models.frontend;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import java.time.Duration;

/** Settings of a front-end proxy. */
public record FrontEndConfig(
    @JsonPropertyDescription("Topology entry whose machines run etcd.") String etcd,
    @Guess("a confd that polls often")
        @JsonProperty(defaultValue = "2s")
        @JsonPropertyDescription("Interval at which the front end reads the keys of its backends.")
        Duration refresh,
    @Guess("a typical proxy timeout for a small request")
        @JsonProperty(defaultValue = "2s")
        @JsonPropertyDescription("Timeout of a request to a backend, which has then failed.")
        Duration timeout,
    @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription(
            "Limit of backends that the front end asks for one request. The default matches HAProxy's 3 retries.")
        int tries,
    @JsonProperty(defaultValue = "2000")
        @JsonPropertyDescription(
            "Limit of unanswered requests. The front end refuses more. The default is HAProxy's maxconn.")
        int connections,
    @Guess("a proxy's share of a request")
        @JsonProperty(defaultValue = "100us")
        @JsonPropertyDescription("CPU time of a request.")
        Duration cpu) {
  public FrontEndConfig {
    Durations.requirePositive("refresh", refresh);
    Durations.requirePositive("timeout", timeout);
    if (tries < 1 || connections < 1) {
      throw new IllegalArgumentException(
          "The tries ("
              + tries
              + ") and the connections ("
              + connections
              + ") must be at least 1.");
    }
  }
}
