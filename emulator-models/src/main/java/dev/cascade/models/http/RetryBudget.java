package dev.cascade.models.http;

import static dev.cascade.scenario.Settings.defaultOf;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Ratio;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;

/**
 * Bounds a client's retries by its requests, as a token bucket: each request puts in a part of a
 * token, each retry takes one out, and without one there is no retry. Finagle and gRPC do so.
 */
public record RetryBudget(
    @JsonProperty(defaultValue = "20%")
        @JsonPropertyDescription(
            "Ratio of retries to requests in the long run. The default is Finagle's.")
        Ratio ratio,
    @Scales(Scaling.BUFFER)
        @JsonProperty(defaultValue = "10")
        @JsonPropertyDescription(
            "Maximum number of retries that can be saved up; the client starts with as many. The"
                + " default is from gRPC's documentation.")
        int burst) {
  public RetryBudget {
    if (burst < 1) {
      throw new IllegalArgumentException(
          "The burst (" + burst + ") must be at least 1: nothing would be retried. Maybe 10?");
    }
  }

  /** A budget with the default burst. */
  public static RetryBudget of(double ratio) {
    return new RetryBudget(new Ratio(ratio), defaultOf(RetryBudget.class, "burst"));
  }
}
