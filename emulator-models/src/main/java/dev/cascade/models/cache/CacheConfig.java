package dev.cascade.models.cache;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Resources;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Size;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cache. Each replica is a server with a memory of its own, which a restart loses. */
@RecordBuilder
@Scales.Complete
public record CacheConfig(
    @Scales(Scaling.ROOM)
        @JsonProperty(defaultValue = "64Mi")
        @JsonPropertyDescription(
            "Memory for items on each server. The default is that of memcached's option -m.")
        Size maxMemory,
    @JsonProperty(defaultValue = "allkeys-lru")
        @JsonPropertyDescription(
            "Eviction policy for a full server: allkeys-lru, allkeys-random, or noeviction, which"
                + " stores no new items. Redis's documentation advises the default; Redis itself"
                + " evicts nothing by default.")
        Eviction eviction,
    @JsonProperty(defaultValue = "60B")
        @JsonPropertyDescription(
            "Memory that an item needs besides its value. The default is memcached's: a header of"
                + " 48 bytes, 8 for its check-and-set, and a short key.")
        Size itemOverhead,
    @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "10us")
        @JsonPropertyDescription(
            "CPU time to read an item (a distribution). The default corresponds to the 100,000"
                + " requests per second of a Redis thread without pipelining, by Redis's"
                + " documentation on benchmarks.")
        DurationDistribution getCpu,
    @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "10us")
        @JsonPropertyDescription(
            "CPU time to store an item (a distribution). The default is that of getCpu.")
        DurationDistribution setCpu,
    @Means(Meaning.SLOTS)
        @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription(
            "Number of threads of each server. The default is that of memcached's option -t; Redis"
                + " has one.")
        int threads,
    @Means(Meaning.QUEUE)
        @JsonProperty(defaultValue = "{capacity: 1024}")
        @JsonPropertyDescription(
            "Queue of the requests that wait for a thread. The default capacity is that of"
                + " memcached's backlog (option -b).")
        QueueSpec queue,
    @Means(Meaning.CORES)
        @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription(
            "Number of CPU cores of each host. The default is an assumption: a small instance.")
        int cores,
    @JsonPropertyDescription(
            "Origin from which the cache fetches items that it misses (read-through); its clients"
                + " fetch them if absent (look-aside).")
        @Nullable Origin origin,
    @JsonPropertyDescription("Memory that a server uses besides its items; none if absent.")
        @Nullable MemoryUse memory,
    @Means(Meaning.RESOURCES) @Scales(Scaling.SAME) @JsonPropertyDescription(OnHost.RESOURCES)
        @Nullable Resources resources,
    @JsonProperty(defaultValue = "monotonic")
        @JsonPropertyDescription(
            "Clock by which items expire: monotonic, as in memcached, or wall, as in Redis, where"
                + " setting the host's time forward expires them.")
        ExpiryClock expiryClock,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(ProgramLog.DESCRIPTION)
        @Nullable LogConfig logs,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(LevelSpec.DESCRIPTION) List<LevelSpec> levels) {
  public CacheConfig {
    levels = List.copyOf(levels);
    LevelSpec.checkNames(levels);
    if (threads < 1) {
      throw new IllegalArgumentException(
          "The threads (" + threads + ") must be at least 1. Maybe 4?");
    }
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1. Maybe 4?");
    }
    if (itemOverhead.bytes() < 1 || itemOverhead.bytes() > 1_000_000) {
      throw new IllegalArgumentException(
          "The itemOverhead (" + itemOverhead + ") must be 1B to 1MB. Maybe 60B?");
    }
    if (maxMemory.bytes() / itemOverhead.bytes() > Integer.MAX_VALUE / 4) {
      throw new IllegalArgumentException(
          "The maxMemory (" + maxMemory + ") is more than can be emulated. Maybe 1Gi?");
    }
  }

  /**
   * Returns a look-aside cache with the given memory and eviction policy, and defaults otherwise.
   */
  public static CacheConfig of(Size maxMemory, Eviction eviction) {
    DurationDistribution cpu = DurationDistribution.constant(Duration.ofNanos(10_000));
    return withDefaults(CacheConfigCopy.builder())
        .maxMemory(maxMemory)
        .eviction(eviction)
        .getCpu(cpu)
        .setCpu(cpu)
        .build();
  }

  /** Returns a copy that reads through to the given origin. */
  public CacheConfig origin(Origin newOrigin) {
    return CacheConfigCopy.of(this).origin(newOrigin).build();
  }

  /** Items of this size that fit into one server. */
  long items(long valueBytes) {
    return maxMemory.bytes() / (itemOverhead.bytes() + valueBytes);
  }
}
