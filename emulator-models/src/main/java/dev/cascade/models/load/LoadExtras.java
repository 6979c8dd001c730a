package dev.cascade.models.load;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.call.ClientPolicy;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import org.jspecify.annotations.Nullable;

/** Further keys of a {@link LoadConfig}. */
record LoadExtras(
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Makes each virtual user keep a long-lived connection, such as a WebSocket or a gRPC stream; its request is the handshake. For constant-vus and ramping-vus.")
        @Nullable Streaming stream,
    @JsonPropertyDescription(
            "Text of each POST, PUT and PATCH request, in UTF-8, which only a JVM program reads. {request} stands for the request's number, which its retries keep.")
        @Nullable String body,
    @JsonUnwrapped ClientPolicy policy) {
  /** Refuses the keys of a load that those of a call replace. */
  void requireFit(LoadConfig.Pick pick, @Nullable ConnectionReuse connections) {
    if (pick != LoadConfig.Pick.RANDOM) {
      throw new IllegalArgumentException(
          "The pick cannot be set with %s. Maybe lbPolicy: round-robin?"
              .formatted(policy.firstKey()));
    }
    if (connections != null && policy.connectionPool() != null) {
      throw new IllegalArgumentException(
          "The connections cannot be set with a connectionPool. Maybe move their keys into it?");
    }
  }
}
