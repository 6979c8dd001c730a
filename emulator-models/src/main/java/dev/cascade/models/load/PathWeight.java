package dev.cascade.models.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.Methods;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;

/** One part of a mix of paths. */
public record PathWeight(
    @JsonPropertyDescription(
            "Path that the requests ask for, which may begin with a method: POST /orders.")
        String path,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Share of all requests, relative to the weights of the other paths.")
        double weight) {
  public PathWeight {
    Methods.requirePath(path);
    if (!(weight > 0) || Double.isInfinite(weight)) {
      throw new IllegalArgumentException("The weight (" + weight + ") must be positive.");
    }
  }
}
