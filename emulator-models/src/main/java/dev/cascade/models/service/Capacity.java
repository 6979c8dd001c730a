package dev.cascade.models.service;

import dev.cascade.models.call.Call;
import dev.cascade.node.Demand;
import dev.cascade.node.Utilization;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleBiFunction;

/** How much a service can serve, worked out from its configuration alone. */
final class Capacity {
  private Capacity() {}

  /** Returns the requests per second that one server can handle if all go to this endpoint. */
  static double perSecond(Endpoint endpoint, ServerConfig server, double cores) {
    Integer limit = endpoint.maxConcurrency();
    int threads = limit == null ? server.places() : limit;
    double occupied = endpoint.mean().toNanos() / 1e9;
    double cpu = endpoint.cpu().mean().toNanos() / 1e9;
    return Math.min(threads / occupied, Math.min(cores, server.cpuLimit()) / cpu);
  }

  /** Returns the core and thread utilization that the demand causes across the replicas. */
  static List<Utilization> utilization(
      ServerConfig server,
      List<Demand> asked,
      int replicas,
      double cores,
      ToDoubleBiFunction<String, String> answers) {
    double cpu = 0;
    double occupied = 0;
    List<Utilization> resources = new ArrayList<>();
    for (Endpoint endpoint : server.endpoints()) {
      double perSecond =
          Demand.total(
              asked.stream().filter(demand -> demand.path().equals(endpoint.path())).toList());
      double threads = perSecond * seconds(endpoint, answers);
      cpu += perSecond * endpoint.cpu().mean().toNanos() / 1e9;
      occupied += threads;
      if (endpoint.maxConcurrency() != null) {
        resources.add(
            new Utilization(
                "threads for " + endpoint.path(),
                threads / (replicas * (double) endpoint.maxConcurrency())));
      }
    }
    resources.add(new Utilization("cores", cpu / (replicas * Math.min(cores, server.cpuLimit()))));
    resources.add(new Utilization("threads", occupied / (replicas * (double) server.places())));
    return resources;
  }

  /** Seconds that a request occupies its thread if its calls do not queue. */
  static double seconds(Endpoint endpoint, ToDoubleBiFunction<String, String> answers) {
    double seconds = endpoint.mean().toNanos() / 1e9;
    double side = 0;
    for (Call call : endpoint.calls()) {
      if (!call.parallel()) {
        seconds += side;
        side = 0;
      }
      side = Math.max(side, call.seconds(answers));
    }
    return seconds + side;
  }

  static String sentence(String entry, Endpoint endpoint, ServiceConfig config, int replicas) {
    double rate = replicas * perSecond(endpoint, config.server(), config.cores());
    return Double.isInfinite(rate)
        ? entry + " " + endpoint.path() + " costs nothing, and has no limit."
        : String.format(
            Locale.ROOT,
            "%s can serve %.1f/s of %s alone: %d x %d threads, %.1f ms each (%.1f ms of them CPU).",
            entry,
            rate,
            endpoint.path(),
            replicas,
            endpoint.maxConcurrency() == null
                ? config.server().places()
                : endpoint.maxConcurrency(),
            endpoint.mean().toNanos() / 1e6,
            endpoint.cpu().mean().toNanos() / 1e6);
  }

  /** Describes the capacity that remains if a call's target does not answer. */
  static String sentence(
      String entry, Endpoint endpoint, Call call, ServiceConfig config, int replicas) {
    Integer limit = endpoint.maxConcurrency();
    int threads = replicas * (limit == null ? config.server().places() : limit);
    boolean again = call.maxAttempts() > 1 && call.timeLimit().compareTo(call.timeout()) > 0;
    double seconds = Math.min(call.timeout().toNanos(), call.timeLimit().toNanos()) / 1e9;
    return String.format(
        Locale.ROOT,
        "If %s does not answer, %s can serve %.1f/s of %s: each of %d threads waits %.1f s%s.",
        call.target(),
        entry,
        threads / seconds,
        endpoint.path(),
        threads,
        seconds,
        again ? ", and again for each retry" : "");
  }
}
