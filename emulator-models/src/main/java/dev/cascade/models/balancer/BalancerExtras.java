package dev.cascade.models.balancer;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** Further settings of a {@link BalancerConfig}. */
@RecordBuilder
record BalancerExtras(
    @JsonPropertyDescription(
            "Routes by path and host. The first that matches takes a request, and the target takes"
                + " the rest.")
        List<Route> routes) {
  BalancerExtras {
    routes = List.copyOf(routes);
  }
}
