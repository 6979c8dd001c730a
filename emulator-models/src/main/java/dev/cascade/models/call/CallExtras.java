package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Further keys of a {@link Call}. */
record CallExtras(
    @JsonPropertyDescription(
            "Time after which the client gives up a connection that is not yet made, as to a dead machine or a full listen queue; retryOn counts it as a connect-failure. Only the timeout limits it if absent. Linux itself gives up after 131s.")
        @Nullable Duration connectTimeout) {
  static final CallExtras NONE = new CallExtras(null);

  CallExtras {
    if (connectTimeout != null) {
      Durations.requirePositive("connectTimeout", connectTimeout);
    }
  }
}
