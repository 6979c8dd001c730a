package dev.cascade.models.broker;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The settings that {@link Replication} gained after its release. */
record ReplicationExtras(
    @JsonPropertyDescription(
            "Makes leaders read from their disks for replicas that are out of sync, so that writes wait (docs/reference/scenario/recovery.md). If absent, all reads come from the page cache.")
        @Nullable CatchUpConfig catchUp) {}
