package dev.cascade.models.service;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Guess;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Resources;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A service: as many equal servers as the entry has replicas, each on a host of its own. */
@RecordBuilder
@Scales.Complete
public record ServiceConfig(
    @JsonUnwrapped ServerConfig server,
    @Means(Meaning.CORES)
        @Scales(Scaling.SAME)
        @Guess("a small instance")
        @JsonProperty(defaultValue = "" + ServiceConfig.DEFAULT_CORES)
        @JsonPropertyDescription("Number of CPU cores of each host.")
        int cores,
    @JsonProperty(defaultValue = "processor-sharing")
        @JsonPropertyDescription("Scheduling discipline by which threads share the cores.")
        CpuDiscipline cpuDiscipline,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Logging of the servers: an error (request_failed) for each request that ends with 5xx,"
                + " a warning (request_rejected) for each one rejected with 503 or 429. They write no logs"
                + " if absent.")
        @Nullable LogConfig logs,
    @Means(Meaning.RESOURCES)
        @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Requests and limits of each server, as if it ran in a container; only its host limits"
                + " it if absent.")
        @Nullable Resources resources,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(DiskSpace.DESCRIPTION)
        @Nullable DiskSpace diskSpace,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Log files of each server, if there is a diskSpace; the defaults if absent. The lines of logs go there too.")
        @Nullable LogUse diskUse) {
  /** Default number of cores per host: a guess at a small instance. */
  public static final int DEFAULT_CORES = 4;

  public ServiceConfig {
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1. Maybe 4?");
    }
    if (diskUse != null && diskSpace == null) {
      throw new IllegalArgumentException(
          "The diskUse has no effect on a disk without a size. Maybe add diskSpace: {size: 20Gi}?");
    }
  }

  /** Creates a service that ignores deadlines. */
  public ServiceConfig(
      int threads,
      QueueSpec queue,
      List<Endpoint> endpoints,
      int cores,
      CpuDiscipline cpuDiscipline) {
    this(new ServerConfig(threads, queue, endpoints), cores, cpuDiscipline, null, null, null, null);
  }

  /** A service with the default hosts. */
  public static ServiceConfig of(int threads, QueueSpec queue, List<Endpoint> endpoints) {
    return of(new ServerConfig(threads, queue, endpoints), null);
  }

  /** A service that runs the given server on the default hosts. */
  public static ServiceConfig of(ServerConfig server, @Nullable LogConfig logs) {
    return withDefaults(ServiceConfigCopy.builder()).server(server).logs(logs).build();
  }

  /** Returns a copy that honors deadlines. */
  public ServiceConfig withDeadlines() {
    return with(ServerConfigCopy.of(server).deadlines(true).build());
  }

  /** Returns a copy that uses event loops, with the given in-flight limit per server. */
  public ServiceConfig async(int newMaxInFlight) {
    return with(ServerConfigCopy.of(server).style(Style.ASYNC).maxInFlight(newMaxInFlight).build());
  }

  /** Returns a copy with a concurrency limit. */
  public ServiceConfig limit(ConcurrencyLimit newLimit) {
    return with(ServerConfigCopy.of(server).concurrencyLimit(newLimit).build());
  }

  /** Returns a copy with the given background jobs. */
  public ServiceConfig jobs(Job... newJobs) {
    return with(ServerConfigCopy.of(server).jobs(List.of(newJobs)).build());
  }

  /** Returns a copy that keeps connections open until the given idle timeout. */
  public ServiceConfig keepAlive(Duration newTimeout) {
    return with(ServerConfigCopy.of(server).keepAliveTimeout(newTimeout).build());
  }

  /** Returns {@link ServerConfig#endpoints}. */
  public List<Endpoint> endpoints() {
    return server.endpoints();
  }

  /** Returns {@link ServerConfig#deadlines}. */
  public boolean deadlines() {
    return server.deadlines();
  }

  /** Returns {@link ServerConfig#keepAliveTimeout}. */
  public @Nullable Duration keepAliveTimeout() {
    return server.keepAliveTimeout();
  }

  private ServiceConfig with(ServerConfig newServer) {
    return ServiceConfigCopy.of(this).server(newServer).build();
  }
}
