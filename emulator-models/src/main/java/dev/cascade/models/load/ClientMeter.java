package dev.cascade.models.load;

import dev.cascade.models.discovery.DnsClient;
import dev.cascade.models.http.Ending;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.PathPattern;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Client-side metrics of one host. */
public final class ClientMeter {
  /** Labels the requests that match none of the paths. */
  public static final String OTHER = "other";

  public static final List<MetricInfo> DOCUMENTATION =
      List.of(
          MetricInfo.counter(
                  "http_client_requests_total",
                  "Requests that have ended: success (status 200 to 399), error (any other status),"
                      + " timeout, refused or reset.",
                  "load",
                  "path",
                  "outcome")
              .role(MetricInfo.Role.USER_REQUESTS),
          MetricInfo.counter(
              "http_client_requests_failed",
              "Requests that ended in anything but success.",
              "load",
              "path"),
          MetricInfo.counter(
              "http_client_attempts_total", "Requests and retries sent.", "load", "path"),
          MetricInfo.histogram(
                  "http_client_request_duration_seconds",
                  "Time from the first attempt of a request to the end of the last, however it ended.",
                  "load",
                  "path")
              .role(MetricInfo.Role.USER_LATENCY),
          MetricInfo.gauge(
              "http_client_goodput",
              "Requests of a host that succeeded in the last second.",
              "load"),
          MetricInfo.gauge(
                  "http_client_requests_open",
                  "Requests of a host that have been sent and have not ended, at each full second.",
                  "load")
              .role(MetricInfo.Role.USER_REQUESTS_OPEN),
          MetricInfo.counter(
              "http_client_retries_denied_total", "Retries that the budget did not allow.", "load"),
          MetricInfo.counter(
              "http_client_rate_limited_total", "Attempts that were answered with 429.", "load"),
          MetricInfo.counter(
              "http_client_dropped_iterations_total",
              "Requests not sent, as maxVUs were open.",
              "load"),
          MetricInfo.gauge(
              "http_client_vus",
              "Virtual users on a host, including those who finish their last request; k6's vus.",
              "load"),
          DnsClient.STALE);

  private final List<Map<Ending, Metrics.Counter>> ended = new ArrayList<>();
  private final List<Metrics.Counter> failed = new ArrayList<>();
  private final List<Metrics.Counter> attempts = new ArrayList<>();
  private final List<Metrics.Histogram> durations = new ArrayList<>();
  private final Metrics.Gauge goodput;
  private final Metrics.Gauge open;
  private final Metrics.Counter retriesDenied;
  private final Metrics.Counter droppedIterations;
  private final Metrics.Gauge vus;
  private final Metrics metrics;
  private final String load;
  private final List<String> paths;
  private long successes;

  /** Creates the series of a load; requests name their path by its index in these. */
  public ClientMeter(Metrics metrics, String load, List<String> paths) {
    this.metrics = metrics;
    this.load = load;
    this.paths = List.copyOf(paths);
    paths.forEach(this::add);
    goodput = metrics.gauge("http_client_goodput", "load", load);
    goodput.set(0);
    open = metrics.gauge("http_client_requests_open", "load", load);
    open.set(0);
    retriesDenied = metrics.counter("http_client_retries_denied_total", "load", load);
    vus = metrics.gauge("http_client_vus", "load", load);
    vus.set(0);
    droppedIterations = metrics.counter("http_client_dropped_iterations_total", "load", load);
  }

  private void add(String path) {
    String[] labels = {"load", load, "path", path};
    Map<Ending, Metrics.Counter> byEnding = new EnumMap<>(Ending.class);
    for (Ending ending : Ending.values()) {
      byEnding.put(
          ending,
          metrics.counter(
              "http_client_requests_total", "load", load, "path", path, "outcome", ending.label()));
    }
    ended.add(byEnding);
    failed.add(metrics.counter("http_client_requests_failed", labels));
    attempts.add(metrics.counter("http_client_attempts_total", labels));
    durations.add(metrics.histogram("http_client_request_duration_seconds", labels));
  }

  /** Returns the index for a path that real code asks for: that of its pattern, or of OTHER. */
  public int indexOf(String path) {
    String pattern = PathPattern.first(paths, path);
    if (pattern != null) {
      return paths.indexOf(pattern);
    }
    if (attempts.size() == paths.size()) {
      add(OTHER);
    }
    return paths.size();
  }

  public void attempted(int path) {
    attempts.get(path).increment();
  }

  public void ended(int path, Ending ending, long nanos) {
    Objects.requireNonNull(ended.get(path).get(ending)).increment();
    durations.get(path).recordNanos(nanos);
    if (ending == Ending.SUCCESS) {
      successes++;
    } else {
      failed.get(path).increment();
    }
  }

  public void rateLimited() {
    metrics.counter("http_client_rate_limited_total", "load", load).increment();
  }

  void retryDenied() {
    retriesDenied.increment();
  }

  public void droppedIteration() {
    droppedIterations.increment();
  }

  void users(int now) {
    vus.set(now);
  }

  public void secondPassed(int openNow) {
    open.set(openNow);
    goodput.set((double) successes);
    successes = 0;
  }
}
