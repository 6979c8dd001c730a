package dev.cascade.models.quorum;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.raft.RaftTiming;
import dev.cascade.models.recovery.StateConfig;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.ServerConfig;
import dev.cascade.models.service.ServiceConfig;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Guess;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Resources;
import dev.cascade.node.Suggestion;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A coordination store: each replica is a server and a member of one Raft group. */
record QuorumConfig(
    @JsonProperty(defaultValue = "etcd")
        @JsonPropertyDescription("Real store whose timing and rules the members follow.")
        StoreProduct product,
    @JsonUnwrapped ServerConfig server,
    @JsonPropertyDescription(
            "Paths of the endpoints that a majority must commit, and that each member applies and adds to its levels.")
        List<String> writes,
    @JsonPropertyDescription(
            "Paths of the endpoints that need a leader and all committed writes. An endpoint in neither list is local to its member.")
        List<String> consistentReads,
    @Guess("a small instance")
        @JsonProperty(defaultValue = "" + ServiceConfig.DEFAULT_CORES)
        @JsonPropertyDescription("Number of CPU cores of each host.")
        int cores,
    @JsonPropertyDescription(
            "Requests and limits of each member, as if it ran in a container; only its host limits it if absent.")
        @Nullable Resources resources,
    @JsonPropertyDescription(DiskSpace.DESCRIPTION) @Nullable DiskSpace diskSpace,
    @Guess("a virtual disk")
        @JsonProperty(defaultValue = "2ms")
        @JsonPropertyDescription(
            "Time of a flush (fsync) of the log. Writes that arrive meanwhile share the next one.")
        Duration sync,
    @Guess("a small key")
        @JsonProperty(defaultValue = "50us")
        @JsonPropertyDescription("CPU time in which each member applies a write, on one thread.")
        Duration applyCpu,
    @Guess("a small message")
        @JsonProperty(defaultValue = "10us")
        @JsonPropertyDescription(
            "Further CPU time of that thread for each write and each open stream of the member. Scale it by the share of the watchers that a write concerns.")
        Duration cpuPerWatch,
    @JsonPropertyDescription(
            "Minimum silence of the leader after which a follower stands for election. If absent, 1s for etcd, 5s for consul and 10s for zookeeper.")
        @Nullable Duration electionTimeout,
    @JsonProperty(defaultValue = "7s")
        @JsonPropertyDescription(
            "Time that a request waits for a leader, the commit and its member's apply, before it fails with 503. The default is etcd's.")
        Duration requestTimeout,
    @JsonPropertyDescription(
            "Number of writes after which a member takes a snapshot and cuts its log. If absent, 16384 for consul, and otherwise 100000.")
        @Nullable Long snapshotEntries,
    @JsonPropertyDescription(StateConfig.DESCRIPTION) @Nullable StateConfig state) {

  private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(10);

  QuorumConfig {
    writes = List.copyOf(writes);
    consistentReads = List.copyOf(consistentReads);
    requireEndpoints("writes", writes, server);
    requireEndpoints("consistentReads", consistentReads, server);
    for (String path : writes) {
      if (consistentReads.contains(path)) {
        throw new IllegalArgumentException(
            "The path (%s) is in writes and in consistentReads. Maybe an endpoint for each?"
                .formatted(path));
      }
    }
    if (server.workers() > 1 || server.workerTimeout() != null) {
      throw new IllegalArgumentException(
          "A member is one process, and has neither workers nor a workerTimeout. Maybe more threads?");
    }
    if (cores < 1) {
      throw new IllegalArgumentException(
          "The cores (%d) must be at least 1. Maybe 4?".formatted(cores));
    }
    if (sync.isNegative() || applyCpu.isNegative() || cpuPerWatch.isNegative()) {
      throw new IllegalArgumentException(
          "The sync, applyCpu and cpuPerWatch cannot be negative. Maybe 0s?");
    }
    requireLongEnough("requestTimeout", requestTimeout);
    if (electionTimeout != null) {
      requireLongEnough("electionTimeout", electionTimeout);
    }
    if (snapshotEntries != null && snapshotEntries < 1) {
      throw new IllegalArgumentException(
          "The snapshotEntries (%d) must be at least 1. Maybe leave them out?"
              .formatted(snapshotEntries));
    }
  }

  private static void requireLongEnough(String key, Duration timeout) {
    if (timeout.compareTo(SHORTEST_TIMEOUT) < 0) {
      throw new IllegalArgumentException(
          "The %s (%s) must be at least 10ms. Maybe leave it out?"
              .formatted(key, DurationText.format(timeout)));
    }
  }

  private static void requireEndpoints(String key, List<String> paths, ServerConfig server) {
    List<String> known = server.endpoints().stream().map(Endpoint::path).toList();
    for (String path : paths) {
      if (!known.contains(path)) {
        throw new IllegalArgumentException(
            "The path (%s) in %s is that of no endpoint.%s"
                .formatted(path, key, Suggestion.maybe(path, known)));
      }
      if (Collections.frequency(known, path) > 1) {
        throw new IllegalArgumentException(
            "The path (%s) in %s is that of several endpoints. Maybe a path for each method?"
                .formatted(path, key));
      }
    }
  }

  boolean needsLeader(String path) {
    return writes.contains(path) || consistentReads.contains(path);
  }

  /** The path of the endpoint that takes a request; empty if none does. */
  String endpointOf(String asked) {
    String route = PathPattern.first(server.paths(), asked);
    return route == null ? "" : PathPattern.withoutMethod(route);
  }

  RaftTiming timing() {
    return product.timing(
        Objects.requireNonNullElse(electionTimeout, product.electionTimeout),
        Objects.requireNonNullElse(snapshotEntries, product.snapshotEntries));
  }

  /** The members as plain servers. */
  ServiceConfig service() {
    return new ServiceConfig(
        server, cores, CpuDiscipline.PROCESSOR_SHARING, null, resources, null, null);
  }
}
