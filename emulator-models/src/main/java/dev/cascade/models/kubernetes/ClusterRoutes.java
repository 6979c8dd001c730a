package dev.cascade.models.kubernetes;

import dev.cascade.models.program.Containerized;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.node.Address;
import dev.cascade.node.Demand;
import dev.cascade.node.Offer;
import dev.cascade.node.Suggestion;
import dev.cascade.node.WorkloadConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The services of a cluster, and the deployments to which each leads: directly, through a service
 * over several deployments, or through an ingress. Names have no prefix of the cluster.
 */
record ClusterRoutes(List<DeploymentConfig> deployments, List<SharedService> shared) {

  /**
   * Checks the names and ports of the shared services, and the routes of each ingress.
   *
   * @throws IllegalArgumentException if one is used twice, leads nowhere, or leads in a circle
   */
  void check() {
    List<String> deployed = deployments.stream().map(DeploymentConfig::name).toList();
    Set<String> names = new TreeSet<>(deployed);
    Set<Integer> ports = new TreeSet<>();
    deployments.forEach(deployment -> ports.addAll(deployment.nodePorts()));
    for (SharedService service : shared) {
      if (!names.add(service.name())) {
        throw new IllegalArgumentException(
            "The service (%s) has the name of a deployment or of another service. Maybe name the deployment %s-stable?"
                .formatted(service.name(), service.name()));
      }
      for (String deployment : service.deployments()) {
        if (!deployed.contains(deployment)) {
          throw new IllegalArgumentException(
              "The service (%s) selects a deployment (%s) that does not exist.%s"
                  .formatted(service.name(), deployment, Suggestion.maybe(deployment, deployed)));
        }
      }
      service.deployments().forEach(deployment -> requireHttp(service, deployment));
      for (int port : service.nodePorts()) {
        if (!ports.add(port)) {
          throw new IllegalArgumentException(
              "The service (%s) must differ from the others in its nodePorts (%d)."
                  .formatted(service.name(), port));
        }
      }
    }
    for (String name : deployed) {
      for (String service : next(name)) {
        if (!names.contains(service)) {
          throw new IllegalArgumentException(
              "The route of %s to (%s) leads to no deployment.%s"
                  .formatted(name, service, Suggestion.maybe(service, names)));
        }
      }
    }
    List<String> prefixes =
        deployed.stream()
            .map(this::ingress)
            .filter(Objects::nonNull)
            .flatMap(ingress -> ingress.routes().keySet().stream())
            .distinct()
            .toList();
    for (String name : deployed) {
      prefixes.forEach(path -> requireNoCircle(name, path, new ArrayList<>()));
    }
  }

  /** Weights, routes and kept connections need a program that speaks HTTP. */
  private void requireHttp(SharedService service, String name) {
    DeploymentConfig deployment = deployment(name);
    WorkloadConfig<?> workload = deployment == null ? null : deployment.workload();
    if (workload != null
        && !(workload.model() instanceof ServiceModel
            || workload.model() instanceof Containerized)) {
      throw new IllegalArgumentException(
          "The service (%s) can select only servers, real programs and ingresses, but %s runs the model (%s). Maybe call %s by its own name?"
              .formatted(service.name(), name, workload.model().name(), name));
    }
  }

  private void requireNoCircle(String name, String path, List<String> passed) {
    boolean isCircle = passed.contains(name);
    passed.add(name);
    if (isCircle) {
      throw new IllegalArgumentException(
          "The routes for (%s) lead in a circle: %s. Maybe route it to a server?"
              .formatted(path, String.join(" to ", passed)));
    }
    Collection<String> next = shared(name) == null ? shares(name, path).keySet() : next(name);
    next.forEach(service -> requireNoCircle(service, path, passed));
    passed.remove(passed.size() - 1);
  }

  /** The names of all services: those of the deployments, then the shared ones. */
  List<String> names() {
    return Stream.concat(
            deployments.stream().map(DeploymentConfig::name),
            shared.stream().map(SharedService::name))
        .toList();
  }

  /** Returns the shared service of this name; null if there is none. */
  @Nullable SharedService shared(@Nullable String name) {
    return shared.stream().filter(one -> one.name().equals(name)).findFirst().orElse(null);
  }

  private @Nullable DeploymentConfig deployment(@Nullable String name) {
    return deployments.stream().filter(one -> one.name().equals(name)).findFirst().orElse(null);
  }

  private @Nullable IngressConfig ingress(@Nullable String name) {
    DeploymentConfig deployment = deployment(name);
    return deployment == null ? null : deployment.ingress();
  }

  /** The deployments whose pods a service selects. */
  List<String> deploymentsOf(String name) {
    SharedService service = shared(name);
    return service == null ? List.of(name) : service.deployments();
  }

  /** The node ports of a service; empty if it has none, or does not exist. */
  List<Integer> nodePorts(String name) {
    SharedService service = shared(name);
    DeploymentConfig deployment = deployment(name);
    if (service != null) {
      return service.nodePorts();
    }
    return deployment == null ? List.of() : deployment.nodePorts();
  }

  /** Whether a service only passes requests on: a shared service, or an ingress. */
  boolean passesOn(@Nullable String name) {
    return shared(name) != null || ingress(name) != null;
  }

  /** The services to which one passes requests on; empty if it answers them itself. */
  List<String> next(String name) {
    SharedService service = shared(name);
    IngressConfig ingress = ingress(name);
    if (service != null) {
      return service.deployments();
    }
    return ingress == null ? List.of() : List.copyOf(ingress.routes().values());
  }

  /**
   * The paths that a service answers, itself or through others.
   *
   * @param own the offer of a deployment that is no ingress
   */
  Offer offer(String name, Function<String, Offer> own) {
    return offer(name, own, new TreeSet<>());
  }

  private Offer offer(String name, Function<String, Offer> own, Set<String> passed) {
    if (!passesOn(name)) {
      return own.apply(name);
    }
    if (!passed.add(name)) {
      return Offer.NOTHING; // a circle of routes with different paths
    }
    Set<String> paths = new LinkedHashSet<>();
    IngressConfig ingress = ingress(name);
    if (ingress != null) {
      paths.add(ingress.healthPath());
    }
    SharedService service = shared(name);
    boolean closes = service != null && !service.isRouted();
    boolean isKnown = true;
    for (String next : new LinkedHashSet<>(next(name))) {
      Offer behind = offer(next, own, passed);
      closes &= behind.closesConnections();
      isKnown &= behind.paths() != null;
      if (behind.paths() != null) {
        if (ingress != null && !behind.paths().isEmpty()) {
          // A route itself may be asked for, even if the server behind it answers 404.
          ingress.routes().entrySet().stream()
              .filter(route -> route.getValue().equals(next))
              .map(Map.Entry::getKey)
              .forEach(paths::add);
        }
        behind.paths().stream()
            .filter(path -> ingress == null || ingress.mayRoute(path, next))
            .forEach(paths::add);
      }
    }
    passed.remove(name);
    return new Offer(isKnown ? List.copyOf(paths) : null).closingConnections(closes);
  }

  /** Returns the demands into which a service that passes requests on divides one. */
  List<Demand> demandsOnBehalf(String name, Demand asked) {
    List<Demand> demands = new ArrayList<>();
    shares(name, asked.path())
        .forEach(
            (next, share) ->
                demands.add(
                    new Demand(
                        next,
                        asked.path(),
                        share * asked.perSecond(),
                        share * asked.perSecondIfAllFail())));
    return demands;
  }

  /** Mean seconds until a service that passes requests on answers one, without queueing. */
  double secondsToAnswer(String name, String path, ToDoubleBiFunction<String, String> answers) {
    return shares(name, path).entrySet().stream()
        .mapToDouble(next -> next.getValue() * answers.applyAsDouble(next.getKey(), path))
        .sum();
  }

  /**
   * Shares of the requests without headers that each next service gets, with the pods of the start.
   */
  private Map<String, Double> shares(String name, String path) {
    SharedService service = shared(name);
    if (service == null) {
      IngressConfig ingress = ingress(name);
      String next = ingress == null ? null : ingress.serviceFor(path);
      return next == null ? Collections.emptyMap() : Collections.singletonMap(next, 1.0);
    }
    Map<String, Double> shares = new TreeMap<>();
    Map<String, Integer> weights = service.weightsInForce();
    double total = weights.values().stream().mapToDouble(Integer::doubleValue).sum();
    weights.forEach(
        (subset, weight) -> {
          List<String> members = service.deploymentsOf(subset);
          double pods = members.stream().mapToDouble(this::replicas).sum();
          for (String member : members) {
            double part = pods == 0 ? 1.0 / members.size() : replicas(member) / pods;
            shares.merge(member, part * weight / total, Double::sum);
          }
        });
    return shares;
  }

  private int replicas(String name) {
    DeploymentConfig deployment = deployment(name);
    return deployment == null ? 0 : deployment.replicas();
  }

  /**
   * Returns all services as proxies learn them.
   *
   * @param isCalled whether pods call a service by its name
   * @param endpoints the ready pods of a deployment
   * @param terminating its deleted pods that still serve
   */
  List<KubeProxy.Service> describe(
      Predicate<String> isCalled,
      Function<String, List<Address>> endpoints,
      Function<String, List<Address>> terminating) {
    List<KubeProxy.Service> services = new ArrayList<>();
    for (DeploymentConfig one : deployments) {
      services.add(
          new KubeProxy.Service(
              one.name(),
              one.nodePorts(),
              isCalled.test(one.name()),
              one.externalTrafficPolicy(),
              one.extras().selected() ? endpoints.apply(one.name()) : List.of(),
              one.extras().selected() ? terminating.apply(one.name()) : List.of(),
              null));
    }
    shared.forEach(
        one -> services.add(one.describe(isCalled.test(one.name()), endpoints, terminating)));
    return services;
  }
}
