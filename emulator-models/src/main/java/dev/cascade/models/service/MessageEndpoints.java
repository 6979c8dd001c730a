package dev.cascade.models.service;

import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallList;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Demand;
import dev.cascade.node.Facility;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.random.DurationDistribution;
import dev.cascade.scenario.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** The endpoints of a worker or a consumer, among which the path of each message selects. */
public final class MessageEndpoints {
  private final List<Endpoint> all;
  private final List<String> paths;
  private final boolean isShortForm;

  /**
   * Takes the listed endpoints or, if there are none, the short form: one endpoint for all paths.
   *
   * @throws IllegalArgumentException if both are given
   */
  public MessageEndpoints(
      List<Endpoint> listed,
      DurationDistribution cpu,
      DurationDistribution hold,
      List<Call> calls,
      List<Take> takes) {
    this.isShortForm = listed.isEmpty();
    if (!isShortForm
        && !(cpu.mean().isZero() && hold.mean().isZero() && calls.isEmpty() && takes.isEmpty())) {
      throw new IllegalArgumentException(
          "The endpoints replace cpu, hold, calls and takes. Maybe move those into an endpoint with the path /**?");
    }
    this.all =
        isShortForm
            ? List.of(
                EndpointCopy.of(new Endpoint("job", "/", cpu, hold, null))
                    .calls(calls)
                    .takes(takes)
                    .build())
            : NamedCalls.of(listed, List.of()).endpoints();
    this.paths = all.stream().map(Endpoint::path).toList();
  }

  /**
   * Checks that the endpoints and their calls fit together.
   *
   * @throws IllegalArgumentException if not, or if one has a setting that needs a request
   */
  public void check() {
    ServerConfig.requireDistinct(all);
    ServerConfig.requireCompatibleCalls(ServerConfig.handlers(all, List.of()));
    for (Endpoint one : all) {
      String why = "nobody waits for the answer to a message";
      refuse(one, "response", one.response() != null, why);
      refuse(
          one,
          "responseBody",
          !one.responseBody().equals(Settings.defaultOf(Endpoint.class, "responseBody")),
          why);
      refuse(one, "method", one.method() != null, "a message has none");
      refuse(one, "blocking", one.blocking(), "a message keeps its thread anyway");
    }
  }

  /** Throws if an endpoint has a setting that its trigger cannot use. */
  public static void refuse(Endpoint endpoint, String key, boolean isSet, String reason) {
    if (isSet) {
      throw new IllegalArgumentException(
          "The %s of the endpoint (%s) has no effect: %s. Maybe leave it out?"
              .formatted(key, endpoint.name(), reason));
    }
  }

  /** The endpoints in their order; at least one. */
  public List<Endpoint> all() {
    return all;
  }

  /** Whether one endpoint takes all messages, as none are listed. */
  public boolean isShortForm() {
    return isShortForm;
  }

  /** Returns the index of the endpoint for a message's path; negative if there is none. */
  public int indexOf(String path) {
    if (isShortForm) {
      return 0;
    }
    String pattern = PathPattern.first(paths, path);
    return pattern == null ? -1 : paths.indexOf(pattern);
  }

  /** Returns the endpoint for a message's path. */
  public Optional<Endpoint> at(String path) {
    int index = indexOf(path);
    return index < 0 ? Optional.empty() : Optional.of(all.get(index));
  }

  /** The takes of all endpoints, without those of their calls. */
  public List<Take> takes() {
    return ServerConfig.takesOf(all);
  }

  /** Returns references to the targets, caches and shared limits. */
  public List<Reference> references() {
    return ServerConfig.referencesOf(all);
  }

  /** The names of the limits that the endpoints or their calls take from. */
  public List<String> limits() {
    return ServerConfig.limitsOf(all);
  }

  /** The calls of all endpoints. */
  public CallList calls() {
    return ServerConfig.callsOf(all);
  }

  /** The calls that a message with this path causes. */
  public CallList calls(String path) {
    return ServerConfig.callsOf(at(path).stream().toList());
  }

  /** The mean time of a message, with its calls and without queueing. */
  public double seconds(String path, Surroundings others) {
    return at(path).map(one -> one.seconds(others::secondsToAnswer)).orElse(0.0);
  }

  /** Returns the threads or cores that a flow of messages keeps busy, given the seconds of each. */
  public double busy(List<Demand> messages, ToDoubleFunction<Endpoint> seconds) {
    return messages.stream()
        .mapToDouble(one -> one.perSecond() * at(one.path()).stream().mapToDouble(seconds).sum())
        .sum();
  }

  /** The facilities of the host that the endpoints use; may name one more than once. */
  public List<Facility> facilities() {
    List<Facility> used = new ArrayList<>(calls().facilities());
    if (all.stream().anyMatch(one -> !one.cpu().mean().isZero())) {
      used.add(Facility.CPU);
    }
    return used;
  }

  /** The words that restrict an estimate to one endpoint; empty in the short form. */
  public String alone(Endpoint endpoint) {
    return isShortForm ? "" : " of " + endpoint.path() + " alone";
  }

  /** Returns a warning for each path that is sent, and that no endpoint has. */
  public List<String> warnings(String entry, List<Demand> messages) {
    return messages.stream()
        .map(Demand::path)
        .distinct()
        .filter(path -> indexOf(path) < 0)
        .map(
            path ->
                "%s has no endpoint for the path (%s), so each such message fails. Maybe add one?"
                    .formatted(entry, path))
        .toList();
  }
}
