package dev.cascade.models.service;

import static dev.cascade.scenario.Settings.defaultOf;
import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.node.QueueSpec;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A service: as many equal servers as the entry has replicas, each on a host of its own. */
@RecordBuilder
public record ServiceConfig(
    @JsonPropertyDescription(
            "Number of threads of one server, such as handler threads or uWSGI processes. Each"
                + " serves one request at a time, or is an event loop with style: async.")
        int threads,
    @JsonPropertyDescription("Queue of the requests that wait for a thread.") QueueSpec queue,
    @JsonPropertyDescription(
            "Endpoints of each server, one for each path; requests for other paths are answered"
                + " with 404 at no cost.")
        List<Endpoint> endpoints,
    @Guess("a small instance")
        @JsonProperty(defaultValue = "" + ServiceConfig.DEFAULT_CORES)
        @JsonPropertyDescription("Number of CPU cores of each host.")
        int cores,
    @JsonProperty(defaultValue = "processor-sharing")
        @JsonPropertyDescription("Scheduling discipline by which threads share the cores.")
        CpuDiscipline cpuDiscipline,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Rejects requests whose clients have stopped waiting, and limits the server's own"
                + " calls to the time that the request has left.")
        boolean deadlines,
    @JsonProperty(defaultValue = "threads")
        @JsonPropertyDescription(
            "Threading model: a request keeps its thread until it is answered (threads), or only"
                + " while it uses CPU, as in event loops (async).")
        Style style,
    @JsonPropertyDescription(
            "Maximum number of requests in progress in one server, with style: async. If absent"
                + " 1024, a guess far beyond most uses, or the number of threads if larger.")
        @Nullable Integer maxInFlight,
    @JsonPropertyDescription(
            "Limit of the requests that a server admits at once; only the queue limits them if"
                + " absent.")
        @Nullable ConcurrencyLimit concurrencyLimit,
    @JsonPropertyDescription(
            "Logging of the servers: an error (request_failed) for each request that ends with 5xx,"
                + " a warning (request_rejected) for each one rejected with 503. They write no logs"
                + " if absent.")
        @Nullable LogConfig logs,
    @JsonPropertyDescription("Jobs that each server starts by itself, at intervals.")
        List<Job> jobs,
    @JsonPropertyDescription(
            "Time after which a server closes an idle connection; each request has its own"
                + " connection if absent. Node.js has 5s (65s since 26), gunicorn 2s, Apache 5s,"
                + " nginx 75s.")
        @Nullable Duration keepAliveTimeout) {
  /** Default number of cores per host: a guess at a small instance. */
  public static final int DEFAULT_CORES = 4;

  public ServiceConfig {
    endpoints = List.copyOf(endpoints);
    jobs = List.copyOf(jobs);
    new ServerConfig(
        threads, queue, endpoints, deadlines, style, maxInFlight, concurrencyLimit, jobs); // checks
    if (keepAliveTimeout != null) {
      Durations.requirePositive("keepAliveTimeout", keepAliveTimeout);
    }
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1. Maybe 4?");
    }
  }

  /** A service without jobs. */
  public ServiceConfig(
      int threads,
      QueueSpec queue,
      List<Endpoint> endpoints,
      int cores,
      CpuDiscipline cpuDiscipline,
      boolean deadlines,
      Style style,
      @Nullable Integer maxInFlight,
      @Nullable ConcurrencyLimit concurrencyLimit,
      @Nullable LogConfig logs) {
    this(
        threads,
        queue,
        endpoints,
        cores,
        cpuDiscipline,
        deadlines,
        style,
        maxInFlight,
        concurrencyLimit,
        logs,
        List.of(),
        null);
  }

  /** Creates a service that ignores deadlines. */
  public ServiceConfig(
      int threads,
      QueueSpec queue,
      List<Endpoint> endpoints,
      int cores,
      CpuDiscipline cpuDiscipline) {
    this(
        threads,
        queue,
        endpoints,
        cores,
        cpuDiscipline,
        defaultOf(ServiceConfig.class, "deadlines"),
        defaultOf(ServiceConfig.class, "style"),
        null,
        null,
        null);
  }

  /** A service with the default hosts. */
  public static ServiceConfig of(int threads, QueueSpec queue, List<Endpoint> endpoints) {
    return withDefaults(ServiceConfigCopy.builder())
        .threads(threads)
        .queue(queue)
        .endpoints(endpoints)
        .build();
  }

  /** Returns a copy that honors deadlines. */
  public ServiceConfig withDeadlines() {
    return ServiceConfigCopy.of(this).deadlines(true).build();
  }

  /** Returns a copy that uses event loops, with the given in-flight limit per server. */
  public ServiceConfig async(int newMaxInFlight) {
    return ServiceConfigCopy.of(this).style(Style.ASYNC).maxInFlight(newMaxInFlight).build();
  }

  /** Returns a copy with a concurrency limit. */
  public ServiceConfig limit(ConcurrencyLimit newLimit) {
    return ServiceConfigCopy.of(this).concurrencyLimit(newLimit).build();
  }

  /** Returns a copy with the given log settings. */
  public ServiceConfig logs(LogConfig newLogs) {
    return ServiceConfigCopy.of(this).logs(newLogs).build();
  }

  /** Returns a copy with the given background jobs. */
  public ServiceConfig jobs(Job... newJobs) {
    return ServiceConfigCopy.of(this).jobs(List.of(newJobs)).build();
  }

  /** Returns a copy that keeps connections open until the given idle timeout. */
  public ServiceConfig keepAlive(Duration newTimeout) {
    return ServiceConfigCopy.of(this).keepAliveTimeout(newTimeout).build();
  }

  /** The program that each host runs. */
  public ServerConfig server() {
    return new ServerConfig(
        threads, queue, endpoints, deadlines, style, maxInFlight, concurrencyLimit, jobs);
  }
}
