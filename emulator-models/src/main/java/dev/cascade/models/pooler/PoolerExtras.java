package dev.cascade.models.pooler;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The settings that {@link PoolerConfig} gained after its release. */
record PoolerExtras(
    @Means(Meaning.WORK)
        @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "CPU time of each query, on the pooler's one thread. An hpa needs it.")
        Duration cpu,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(ProgramLog.DESCRIPTION)
        @Nullable LogConfig logs,
    @JsonProperty(defaultValue = "transaction")
        @JsonPropertyDescription(
            "Time for which a client has a connection to the database: one query (transaction), or from its first query until it disconnects (session, PgBouncer's own default): pool_mode.")
        PoolMode poolMode) {
  /** The time for which a client has a connection to the database. */
  enum PoolMode {
    /** One query. */
    TRANSACTION,
    /** Until the client disconnects. */
    SESSION
  }

  boolean keepsSessions() {
    return poolMode == PoolMode.SESSION;
  }

  PoolerExtras {
    if (cpu.isNegative()) {
      throw new IllegalArgumentException("The cpu (" + cpu + ") cannot be negative. Maybe 50us?");
    }
  }
}
