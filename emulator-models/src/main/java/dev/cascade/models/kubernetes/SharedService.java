package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.discovery.Split;
import dev.cascade.models.http.Headers;
import dev.cascade.node.Address;
import dev.cascade.node.Suggestion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Service that selects the pods of several deployments. With weights or routes it also stands for
 * a mesh's rules, such as a VirtualService and a DestinationRule of Istio.
 */
public record SharedService(
    @JsonPropertyDescription(
            "Name by which calls, ingress routes and loads address the service. It must differ from those of the deployments.")
        String name,
    @JsonPropertyDescription("Deployments whose ready pods the service selects.")
        List<String> deployments,
    @JsonPropertyDescription("Ports at which every node accepts connections for the service.")
        List<Integer> nodePorts,
    @JsonPropertyDescription(
            "Named groups of the deployments, for weights and routes. Each deployment is also a subset under its own name.")
        Map<String, List<String>> subsets,
    @JsonPropertyDescription(
            "Relative number of requests that each subset receives, whatever its number of pods. Without weights, all pods receive the same share.")
        Map<String, Integer> weights,
    @JsonPropertyDescription(
            "Routes by headers, which come before the weights; the first that matches applies.")
        List<Route> routes,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether real programs that look it up get the addresses of the ready pods, as with clusterIP: None.")
        boolean headless) {
  /** The subset of all deployments, which takes the requests of a service without weights. */
  private static final String ALL = "";

  /** Sends the requests with certain headers to one subset. */
  public record Route(
      @JsonPropertyDescription("Headers that a request must all have, with exactly these values.")
          Map<String, String> headers,
      @JsonPropertyDescription("Subset or deployment that receives these requests.") String to) {
    public Route {
      headers = Headers.of(headers);
      if (headers.isEmpty()) {
        throw new IllegalArgumentException(
            "The route to (%s) has no headers, so it would take all requests. Maybe weights: {%s: 100}?"
                .formatted(to, to));
      }
    }
  }

  public SharedService {
    deployments = List.copyOf(deployments);
    nodePorts = List.copyOf(nodePorts);
    subsets = Collections.unmodifiableMap(new TreeMap<>(subsets));
    weights = Collections.unmodifiableMap(new TreeMap<>(weights));
    routes = List.copyOf(routes);
    if (!name.matches("[a-z0-9]([a-z0-9-]*[a-z0-9])?")) {
      throw new IllegalArgumentException(
          "The name (" + name + ") may hold only a-z, 0-9 and, inside, '-'.");
    }
    requireDistinct("deployments of the service (" + name + ")", deployments);
    for (Map.Entry<String, List<String>> subset : subsets.entrySet()) {
      if (subset.getKey().equals(ALL) || deployments.contains(subset.getKey())) {
        throw new IllegalArgumentException(
            "The subset (%s) needs a name of its own: each deployment is a subset already."
                .formatted(subset.getKey()));
      }
      requireDistinct("deployments of the subset (" + subset.getKey() + ")", subset.getValue());
      for (String deployment : subset.getValue()) {
        if (!deployments.contains(deployment)) {
          throw new IllegalArgumentException(
              "The subset (%s) has a deployment (%s) that the service does not select.%s"
                  .formatted(
                      subset.getKey(), deployment, Suggestion.maybe(deployment, deployments)));
        }
      }
    }
    List<String> known = subsetNames(deployments, subsets);
    if (!weights.isEmpty()) {
      requireWeights(weights, known);
    }
    routes.forEach(route -> requireSubset(route.to(), known));
  }

  private static void requireDistinct(String what, List<String> names) {
    if (names.isEmpty() || names.stream().distinct().count() < names.size()) {
      throw new IllegalArgumentException(
          "The %s must be at least one, and none twice.".formatted(what));
    }
  }

  private static List<String> subsetNames(
      List<String> deployments, Map<String, List<String>> subsets) {
    return Stream.concat(deployments.stream(), subsets.keySet().stream()).toList();
  }

  private static void requireSubset(String subset, List<String> known) {
    if (!known.contains(subset)) {
      throw new IllegalArgumentException(
          "The name (%s) is neither a subset nor a deployment of the service.%s"
              .formatted(subset, Suggestion.maybe(subset, known)));
    }
  }

  private static void requireWeights(Map<String, Integer> weights, List<String> known) {
    weights.keySet().forEach(subset -> requireSubset(subset, known));
    if (weights.values().stream().anyMatch(weight -> weight < 0)
        || weights.values().stream().noneMatch(weight -> weight > 0)) {
      throw new IllegalArgumentException(
          "The weights (%s) cannot be negative, and one must be above 0. Maybe %s: 100?"
              .formatted(text(weights), known.get(0)));
    }
  }

  /** Formats weights as in a scenario, without braces. */
  static String text(Map<String, Integer> weights) {
    return String.join(
        ", ",
        weights.entrySet().stream().map(one -> one.getKey() + ": " + one.getValue()).toList());
  }

  /**
   * Checks new weights.
   *
   * @throws IllegalArgumentException if they name an unknown subset, or lead nowhere
   */
  void checkWeights(Map<String, Integer> newWeights) {
    requireWeights(newWeights, subsetNames(deployments, subsets));
  }

  /** Returns a copy with other weights. */
  SharedService weights(Map<String, Integer> newWeights) {
    return new SharedService(name, deployments, nodePorts, subsets, newWeights, routes, headless);
  }

  /** The weights of the subsets for requests that match no route. */
  Map<String, Integer> weightsInForce() {
    return weights.isEmpty() ? Collections.singletonMap(ALL, 1) : weights;
  }

  /** The deployments of a subset. */
  List<String> deploymentsOf(String subset) {
    return subset.equals(ALL) ? deployments : subsets.getOrDefault(subset, List.of(subset));
  }

  /** Whether a mesh routes each request, where kube-proxy alone would route each connection. */
  boolean isRouted() {
    return !weights.isEmpty() || !routes.isEmpty();
  }

  /**
   * Returns the service as proxies learn it.
   *
   * @param endpoints the ready pods of a deployment
   * @param terminating its deleted pods that still serve
   */
  KubeProxy.Service describe(
      boolean isCalled,
      Function<String, List<Address>> endpoints,
      Function<String, List<Address>> terminating) {
    return new KubeProxy.Service(
        name,
        nodePorts,
        isCalled,
        TrafficPolicy.CLUSTER,
        pods(ALL, endpoints),
        pods(ALL, terminating),
        split(endpoints));
  }

  private @Nullable Split split(Function<String, List<Address>> endpoints) {
    if (!isRouted()) {
      return null;
    }
    Map<String, Integer> used = new TreeMap<>(weightsInForce());
    routes.forEach(route -> used.putIfAbsent(route.to(), 0));
    List<Split.Subset> all = new ArrayList<>();
    used.forEach(
        (subset, weight) -> all.add(new Split.Subset(subset, weight, pods(subset, endpoints))));
    List<String> names = List.copyOf(used.keySet());
    return new Split(
        all,
        routes.stream()
            .map(route -> new Split.Rule(new TreeMap<>(route.headers()), names.indexOf(route.to())))
            .toList());
  }

  private List<Address> pods(String subset, Function<String, List<Address>> endpoints) {
    return deploymentsOf(subset).stream().flatMap(one -> endpoints.apply(one).stream()).toList();
  }
}
