package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Draft;
import dev.cascade.cli.importer.manifest.KubernetesObjects.Item;
import dev.cascade.cli.importer.stack.Products;
import dev.cascade.cli.importer.stack.StackTable;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes services, calls and entries of Kubernetes objects. */
final class Cluster {
  private static final Pattern INGRESS_CONTROLLER =
      Pattern.compile("ingress-nginx/|nginx-ingress|/traefik|^traefik|istio/proxyv2|^auto$");

  private final KubernetesObjects objects;
  private final Draft draft;
  private final Notes notes;
  private final List<Workload> workloads;
  private final ClusterNames names;
  private final Mesh mesh;
  private final RealWorkloads real;

  Cluster(KubernetesObjects objects, Products products, Draft draft, Notes notes) {
    this.objects = objects;
    this.draft = draft;
    this.notes = notes;
    Workloads found = new Workloads(objects, products, draft, notes);
    this.workloads = found.running;
    this.names = new ClusterNames(objects, found, draft);
    this.mesh = new Mesh(objects, names, draft, notes);
    this.real = new RealWorkloads(objects, found, names, notes);
  }

  void read(StackTable table) {
    mesh.read();
    mesh.exposed.forEach(this::expose);
    readRoutes(table);
    boolean hasRoutes = !draft.entries.isEmpty();
    for (ClusterNames.Backend backend : names.backends) {
      Node type = backend.item.spec("type");
      // The routes say where the requests of an ingress controller go.
      boolean isController =
          backend.members.stream()
              .anyMatch(one -> INGRESS_CONTROLLER.matcher(one.main().text("image")).find());
      if (type.text().matches("LoadBalancer|NodePort")
          && !(hasRoutes && isController)
          && !backend.members.isEmpty()) {
        expose(backend.target, type);
      }
    }
    List<Program> programs = workloads.stream().map(Workload::program).toList();
    workloads.forEach(workload -> PodEnvironment.read(workload, objects, notes));
    Calls.find(programs, names, draft, notes);
    ProxyReader proxies = new ProxyReader(programs, names, draft, notes);
    workloads.forEach(proxies::read);
    Calls.findWorkers(programs, draft);
    PodSettings.read(workloads, objects, names, notes);
    workloads.forEach(workload -> real.describe(workload, mesh.hasSidecar(workload)));
    objects.noteTheRest(workloads, draft);
  }

  private void readRoutes(StackTable table) {
    Ingresses known = new Ingresses(table, draft, notes);
    for (Item ingress : objects.all("Ingress")) {
      for (Node rule : ingress.spec("rules").items()) {
        rule.items("http", "paths")
            .forEach(path -> route(known, ingress, rule, path, path.get("backend")));
      }
      Node rest = ingress.spec("defaultBackend").or(ingress.spec("backend"));
      route(known, ingress, rest, rest, rest);
    }
    known.addTo(draft, workloads);
    for (Item route : objects.all("HTTPRoute", "GRPCRoute")) {
      if (route.spec("parentRefs").items().stream()
          .anyMatch(one -> one.text("kind").equals("Service"))) {
        notes.add(route.node(), "Routes of a Service are left out", route.title());
        continue;
      }
      for (Node rule : route.spec("rules").items()) {
        List<Node> backends = rule.items("backendRefs");
        String split = backends.size() > 1 ? mesh.split(route, backends) : null;
        if (split == null) {
          backends.forEach(one -> route(route, one, one.get("name")));
        } else {
          expose(split, rule);
        }
      }
    }
    objects.all("Route").forEach(route -> route(route, route.spec("to"), route.spec("to", "name")));
    for (Item route : objects.all("IngressRoute")) {
      for (Node rule : route.spec("routes").items()) {
        rule.items("services").forEach(one -> route(route, one, one.get("name")));
      }
    }
  }

  private void route(Ingresses known, Item ingress, Node rule, Node path, Node backend) {
    Node name = backend.get("service", "name").or(backend.get("serviceName"));
    String target = name.exists() ? names.find(ingress.namespace(), name.text()) : null;
    if (target == null || !takesLoad(target) || !known.add(ingress, rule, path, target, name)) {
      route(ingress, backend, name);
    }
  }

  private void route(Item route, Node backend, Node name) {
    if (!name.exists()) {
      return;
    }
    String namespace =
        backend.get("namespace").exists() ? backend.text("namespace") : route.namespace();
    String target = names.find(namespace, name.text());
    if (target == null) {
      notes.add(name, Mesh.NO_TARGET, route.title());
    }
    expose(target, name);
  }

  private boolean takesLoad(String target) {
    return !target.isEmpty()
        && workloads.stream()
            .noneMatch(one -> one.service().name.equals(target) && !one.program().takesLoad());
  }

  private void expose(@Nullable String target, Node place) {
    if (target != null
        && takesLoad(target)
        && draft.entries.stream().noneMatch(entry -> entry.target().equals(target))) {
      draft.entries.add(new Draft.Entry(target, null, null, place.origin()));
    }
  }
}
