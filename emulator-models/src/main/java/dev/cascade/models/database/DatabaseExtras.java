package dev.cascade.models.database;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.WarmUp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings that {@link DatabaseConfig} gained after its release. */
record DatabaseExtras(
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Connections that the kernel accepts while the server is frozen; further SYNs are lost, and come again. If absent, the preset postgresql has 2 x (maxConnections + 22), and any other frozen server refuses what its maxConnections and queue cannot hold.")
        @Nullable Integer listenBacklog,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(ProgramLog.DESCRIPTION)
        @Nullable LogConfig logs,
    @JsonPropertyDescription(
            "Slowness of a cold buffer pool, after a start and after a promotion to primary; none if absent. Servers that the run begins with are warm.")
        @Nullable WarmUp warmUp,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(LevelSpec.DESCRIPTION) List<LevelSpec> levels) {
  static final DatabaseExtras NONE = new DatabaseExtras(null, null, null, List.of());

  /** Linux allows 4096 unless somaxconn is raised, and few raise it beyond this. */
  private static final int MAX_BACKLOG = 65_535;

  DatabaseExtras {
    levels = List.copyOf(levels);
    if (listenBacklog != null && (listenBacklog < 1 || listenBacklog > MAX_BACKLOG)) {
      throw new IllegalArgumentException(
          "The listenBacklog (%d) must be 1 to %d. Maybe twice the maxConnections?"
              .formatted(listenBacklog, MAX_BACKLOG));
    }
  }
}
