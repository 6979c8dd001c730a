package dev.cascade.models.service;

import dev.cascade.models.call.CallList;
import dev.cascade.models.limit.LimitConfig;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Demand;
import dev.cascade.node.Surroundings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleBiFunction;

/**
 * The mean load that the scheduled jobs of all replicas cause.
 *
 * @param answers seconds until a target answers a request for a path
 * @param limits the shared limits by name
 */
record JobDemand(
    ServerConfig server,
    int replicas,
    ToDoubleBiFunction<String, String> answers,
    Map<String, LimitConfig> limits) {
  JobDemand(ServerConfig server, int replicas, Surroundings others) {
    // Finding the limits reads all entries, of which there may be thousands.
    this(
        server,
        replicas,
        others::secondsToAnswer,
        server.jobs().stream().allMatch(job -> job.takes().isEmpty())
            ? Map.of()
            : others.configs(LimitConfig.class));
  }

  /** The runs that are not skipped; none is if their calls fail at once. */
  private Demand runs(Job job) {
    String path = job.path();
    double seconds =
        job.handler().seconds(answers) + (path == null ? 0 : server.secondsToAnswer(path, answers));
    double due = 1e9 / job.every().toNanos();
    double started = replicas * Math.min(due, job.maxConcurrency() / seconds);
    for (Take take : job.takes()) {
      LimitConfig limit = limits.get(take.name());
      if (limit != null) {
        int atOnce = limit.size() / take.permits();
        started = Math.min(started, limit.takesPerSecond(take.permits(), seconds));
        if (job.inStep() && take.whenEmpty() == Take.WhenEmpty.FAIL) {
          started = Math.min(started, atOnce * due); // the other replicas find it empty
        }
      }
    }
    return new Demand("", path == null ? "" : path, started, replicas * due);
  }

  /** The requests for the server's own endpoints. */
  List<Demand> onEndpoints() {
    return server.jobs().stream().filter(job -> job.path() != null).map(this::runs).toList();
  }

  /** The calls of the jobs, and of the endpoints that they run. */
  List<Demand> onOthers() {
    List<Demand> demands = new ArrayList<>();
    server.jobs().forEach(job -> demands.addAll(new CallList(job.calls()).demandsFor(runs(job))));
    onEndpoints().forEach(asked -> demands.addAll(server.demandsOnBehalf(asked)));
    return demands;
  }

  /** The cores that the jobs keep busy, without those of the endpoints that they run. */
  double cores() {
    return server.jobs().stream()
        .mapToDouble(job -> runs(job).perSecond() * job.handler().cpuSeconds())
        .sum();
  }
}
