package dev.cascade.models.planted.audit;

import java.util.ArrayList;
import java.util.List;

/** A system under construction, which writes its services as hosts or as deployments. */
final class Blueprint {
  static final int AMPLE_THREADS = 300;

  /** A service; its defaults leave so much room that it adds no weakness but its own loss. */
  static final class Service {
    final String name;
    final List<String> endpoints = new ArrayList<>(List.of("{name: health, path: /health}"));
    final List<String> podSettings = new ArrayList<>();
    int replicas;
    int threads = AMPLE_THREADS;
    int queue = 100;
    int cores = 2;

    private Service(String name, int replicas) {
      this.name = name;
      this.replicas = replicas;
    }

    Service serve(String endpoint, String settings, String... calls) {
      endpoints.add(
          "{name: %s, path: /%s, %s%s}"
              .formatted(
                  endpoint,
                  endpoint,
                  settings,
                  calls.length == 0
                      ? ""
                      : ", calls: ["
                          + String.join(", ", calls).replace("{name: @", "{name: " + endpoint + "-")
                          + "]"));
      return this;
    }

    private String server() {
      return "threads: %s\nqueue: {capacity: %s, overflow: reject}\nendpoints:\n%s"
          .formatted(threads, queue, items(endpoints));
    }
  }

  final boolean onKubernetes;
  final List<String> loads = new ArrayList<>();
  final List<String> loadNames = new ArrayList<>();
  final List<String> paths = new ArrayList<>();

  /** All services and entries, as the targets of faults. */
  final List<String> targets = new ArrayList<>();

  private final boolean hasZones;
  private final List<Service> services = new ArrayList<>();
  private final List<String> entries = new ArrayList<>();

  Blueprint(boolean onKubernetes, boolean hasZones) {
    this.onKubernetes = onKubernetes;
    this.hasZones = hasZones;
  }

  Service service(String name, int replicas) {
    Service service = new Service(name, replicas);
    services.add(service);
    targets.add(target(name));
    return service;
  }

  /** Adds an entry that runs on hosts of its own. */
  void entry(String name, String model, String config) {
    entries.add("{name: %s, model: %s, config: {%s}}".formatted(name, model, config));
    targets.add(name);
  }

  String target(String service) {
    return onKubernetes ? "cluster/" + service : service;
  }

  /** A call, whose name gets that of its endpoint in place of the @. */
  static String call(String target, String path, String settings) {
    return "{name: @%s, target: %s, path: /%s, %s}".formatted(target, target, path, settings);
  }

  /** The sections {@code topology} and {@code load}. */
  String yaml() {
    List<String> topology = new ArrayList<>(entries);
    if (onKubernetes) {
      topology.add(
          """
          name: cluster
          model: kubernetes
          replicas: 3
          %sconfig:
            warmStart: true
            node: {cores: 16, allocatableCores: 15}
            deployments:
          %s"""
              .formatted(
                  hasZones ? "zones: [a, b, c]\n" : "",
                  items(services.stream().map(Blueprint::deployment).toList()).indent(2)));
    } else {
      services.forEach(service -> topology.add(hosts(service)));
    }
    return "topology:\n" + items(topology) + "load:\n" + items(loads);
  }

  private static String deployment(Service service) {
    return "name: %s\nreplicas: %s\nresources: {requests: {cpu: 200m}, limits: {cpu: %s}}\n"
            .formatted(service.name, service.replicas, service.cores)
        + String.join("", service.podSettings.stream().map(line -> line + "\n").toList())
        + "server:\n"
        + service.server().indent(2);
  }

  private String hosts(Service service) {
    String zones = service.replicas == 1 ? "zones: [c]\n" : "zones: [a, b]\n";
    return "name: %s\nmodel: service\nreplicas: %s\n%sconfig:\n  cores: %s\n"
            .formatted(service.name, service.replicas, hasZones ? zones : "", service.cores)
        + service.server().indent(2);
  }

  private static String items(List<String> items) {
    return String.join(
        "", items.stream().map(item -> "  - " + item.indent(4).substring(4)).toList());
  }
}
