package dev.cascade.study.audit.system;

import dev.cascade.node.Meaning;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.scenario.graph.Handler;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An entry or a deployment: something that can fail by itself.
 *
 * @param name its name in the graph and as a fault's target
 * @param outer the entry or deployment, with its replicas
 * @param config the settings of its model
 * @param profile its kind and limits, as its model declares them
 * @param process the process that serves on each of its hosts; null in pods, or if there is none
 * @param takesSlowdown whether it can be made to work longer
 */
public record Part(
    String name,
    boolean isPod,
    int replicas,
    Setting outer,
    Setting config,
    Profile profile,
    @Nullable String process,
    boolean takesSlowdown) {
  public Profile.Kind kind() {
    return profile.kind();
  }

  /** The limits of one replica. */
  public List<Profile.Limit> limits() {
    return profile.limits();
  }

  /** Its replicas at its HPA's maximum. */
  public int mostReplicas() {
    return (int) Math.max(replicas, outer.get(Key.HPA).get(Key.MAX_REPLICAS).number(0));
  }

  /** The name without that of a cluster. */
  public String label() {
    return Objects.requireNonNullElse(Reference.service(name), name);
  }

  /** Its endpoints or queries. */
  public List<Setting> operations() {
    return config.all(Meaning.HANDLERS);
  }

  /** Its endpoints, jobs and whatever else makes calls. */
  List<Handler> handlers() {
    return Handler.of(config);
  }

  public boolean isCache() {
    return kind() == Profile.Kind.CACHE;
  }

  /** The processes of one replica, each of which has pools of its own. */
  public int processes() {
    return limits().stream().mapToInt(Profile.Limit::processes).max().orElse(1);
  }

  /** How often a replica has the threads of its settings; a worker's count all its processes. */
  public int workers() {
    return kind() == Profile.Kind.WORKER ? 1 : processes();
  }

  /** The requests that all replicas serve at once; infinite if it has no such limit. */
  public double slots() {
    double each =
        limits().stream()
            .filter(Profile.Limit::boundsRequests)
            .mapToDouble(Profile.Limit::units)
            .min()
            .orElse(Double.POSITIVE_INFINITY);
    return kind() == Profile.Kind.DATABASE ? each : each * replicas;
  }

  public boolean usesCpu() {
    return config.get(Key.ENDPOINTS).items().isEmpty()
        || operations().stream().anyMatch(operation -> operation.get(Key.CPU).isGiven());
  }

  /** The cores that all its replicas may use: their limits, or else their requests or hosts. */
  public double cores() {
    Setting resources = (isPod ? outer : config).get(Key.RESOURCES);
    return replicas
        * Stream.of(
                resources.get(Key.LIMITS).get(Key.CPU),
                resources.get(Key.REQUESTS).get(Key.CPU),
                (isPod ? outer : config).get(Key.CORES))
            .mapToDouble(Setting::cores)
            .filter(cores -> cores > 0)
            .findFirst()
            .orElse(0);
  }

  /** The time that a new replica needs at least, by its start and by the delays of its probes. */
  public double secondsUntilReady() {
    return Math.max(
        Math.max(config().get(Key.START_TIME).seconds(0), outer().get(Key.READY_AFTER).seconds(0)),
        Math.max(
            outer().get(Key.READINESS).get(Key.INITIAL_DELAY).seconds(0),
            outer().get(Key.STARTUP_PROBE).get(Key.INITIAL_DELAY).seconds(0)));
  }

  /** The parts that a probe's endpoint is known to call. */
  public Set<String> askedBy(Key probe) {
    Setting path = outer().get(probe).get(Key.PATH);
    return operations().stream()
        .filter(endpoint -> path.isGiven() && endpoint.get(Key.PATH).text().equals(path.text()))
        .filter(endpoint -> PathPattern.matches(endpoint.route(), path.text()))
        .flatMap(endpoint -> new Handler(Handler.Role.ENDPOINT, endpoint).madeCalls().stream())
        .map(call -> CallSite.calleeOf(call.get(Key.TARGET).text()))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
