package dev.cascade.models.cache;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings that {@link CacheConfig} gained after its release. */
record CacheExtras(
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(ProgramLog.DESCRIPTION)
        @Nullable LogConfig logs,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(LevelSpec.DESCRIPTION) List<LevelSpec> levels) {
  CacheExtras {
    levels = List.copyOf(levels);
    LevelSpec.checkNames(levels);
  }
}
