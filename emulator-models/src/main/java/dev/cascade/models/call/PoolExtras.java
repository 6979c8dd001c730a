package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import org.jspecify.annotations.Nullable;

/** Further keys of a {@link ConnectionPool}. Each makes it keep connections open. */
record PoolExtras(
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Maximum number of idle connections that the pool keeps open; it closes further ones at once. Go keeps 2, SQLAlchemy 5, Django 0. No limit if absent.")
        @Nullable Integer maxIdle,
    @Means(Meaning.EXIT_ON_BREAK)
        @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the process exits when an idle connection is reset, or closed by a database, as Node.js does if nothing handles the errors of node-postgres' pool.")
        boolean exitOnBrokenConnection,
    @JsonPropertyDescription(
            "Makes the pool one connection for all requests, which wait while the client reconnects, as in ioredis and Lettuce. If absent, a request fails with its connection.")
        @Nullable OfflineQueue offlineQueue) {
  static final PoolExtras NONE = new PoolExtras(null, false, null);

  PoolExtras {
    if (maxIdle != null && maxIdle < 0) {
      throw new IllegalArgumentException(
          "The maxIdle (%d) cannot be negative. Maybe 0, to keep none?".formatted(maxIdle));
    }
    if (offlineQueue != null && (maxIdle != null || exitOnBrokenConnection)) {
      throw OfflineQueue.excludes(maxIdle != null ? "maxIdle" : "exitOnBrokenConnection");
    }
  }

  /** The key because of which connections stay open; null if none is set. */
  @Nullable String cause() {
    if (offlineQueue != null) {
      return "offlineQueue";
    }
    if (maxIdle != null) {
      return "maxIdle";
    }
    return exitOnBrokenConnection ? "exitOnBrokenConnection" : null;
  }
}
