package dev.cascade.cli.importer;

import dev.cascade.cli.importer.draft.Call;
import dev.cascade.cli.importer.draft.Keys;
import dev.cascade.cli.importer.draft.Operation;
import dev.cascade.cli.importer.draft.Origin;
import dev.cascade.cli.importer.draft.Service;
import dev.cascade.cli.importer.draft.Shown;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes one service: as a deployment of the cluster, or as an entry of the topology. */
final class ServiceText {
  private static final List<String> PROBES = List.of("startupProbe", "readiness", "liveness");

  private final Lines lines;
  private final ValuesFile values;
  private final Placement placement;
  private final Service service;
  private final Model model;
  private final Names callNames = new Names();

  ServiceText(Lines lines, ValuesFile values, Placement placement, Service service) {
    this.lines = lines;
    this.values = values;
    this.placement = placement;
    this.service = service;
    this.model = Model.of(service);
  }

  static Keys shape(@Nullable Object... pairs) {
    Keys keys = new Keys();
    Keys.map(pairs).forEach((key, value) -> keys.put(key, value, Lines.STRUCTURE));
    return keys;
  }

  private Keys name() {
    Origin origin =
        service.realName == null
            ? Lines.STRUCTURE
            : new Origin(Origin.Kind.READ, "the name " + service.realName);
    return new Keys().put("name", Shown.name(service.name), origin);
  }

  void asDeployment(int indent) {
    Keys keys = name().merge(service.deployment);
    Integer port = placement.nodePort(service.name);
    if (port != null) {
      keys.put("nodePorts", List.of(port), Lines.STRUCTURE);
    }
    Set<String> probed = new LinkedHashSet<>();
    PROBES.forEach(key -> adaptProbe(keys, key, probed));
    Keys config = new Keys().merge(service.config);
    Keys.Setting cores = config.remove("cores");
    if (cores != null && Placement.cores(service, "limits") == 0) {
      limitCpu(keys, cores);
    }
    if (model != Model.SERVICE) {
      keys.put("model", model.word, Lines.STRUCTURE);
    }
    lines.blockItem(indent, keys);
    config(indent + 2, model == Model.SERVICE ? "server" : "config", config, probed);
  }

  /** A pod has the cores of its node, so those that were measured become its limit. */
  private void limitCpu(Keys keys, Keys.Setting cores) {
    Keys.Setting given = keys.get("resources");
    Object resources = given == null ? null : given.value();
    Object requests = Placement.inside(resources, "requests");
    Object memory = Placement.inside(Placement.inside(resources, "limits"), "memory");
    double limit =
        Math.max(
            Placement.cores(service, "requests"), Double.parseDouble(cores.value().toString()));
    keys.put(
        "resources",
        Keys.map("requests", requests, "limits", Keys.map("cpu", limit, "memory", memory)),
        cores.origin());
  }

  /** Only servers answer HTTP here, and workers listen on no port. */
  private void adaptProbe(Keys keys, String key, Set<String> paths) {
    Keys.Setting probe = keys.get(key);
    if (probe == null || !(probe.value() instanceof Map<?, ?> given)) {
      return;
    }
    if (model == Model.SERVICE) {
      if (given.get("path") instanceof Shown path) {
        paths.add(path.toString());
      }
      return;
    }
    Map<Object, Object> adapted = new LinkedHashMap<>(given);
    adapted.remove("path");
    if (!"exec".equals(given.get("type"))) {
      adapted.put("type", model == Model.WORKER ? "exec" : "tcp");
    }
    keys.put(key, adapted, probe.origin());
  }

  void asEntry(int indent) {
    Keys keys = name().merge(shape("model", model.word));
    Keys config = new Keys().merge(service.config);
    if (model != Model.QUEUE) {
      move("replicas", keys);
      move("resources", config);
    }
    if (Placement.isReplicatedDatabase(service)) {
      keys.put("zones", List.of("a", "b", "c"), Lines.STRUCTURE);
      config.put(
          "replication",
          Keys.map("failover", Map.of()),
          Origin.guessed("one primary, and a replica takes over as with Patroni"));
    }
    if (model == Model.QUEUE && "rabbitmq".equals(service.product)) {
      config.put("protocol", "rabbitmq", Lines.STRUCTURE);
    }
    lines.blockItem(indent, keys);
    config(indent + 2, "config", config, Set.of());
  }

  private void move(String key, Keys to) {
    Keys.Setting setting = service.deployment.get(key);
    if (setting != null) {
      to.put(key, setting.value(), setting.origin());
    }
  }

  private void config(int indent, String key, Keys config, Set<String> probed) {
    if (model == Model.BALANCER) {
      ProxyText.config(lines, placement, service, indent);
      return;
    }
    if (config.all().isEmpty() && service.operations.isEmpty()) {
      lines.line(indent, key + ": {}");
      return;
    }
    lines.line(indent, key + ":");
    lines.block(indent + 2, config);
    Map<String, String> names = Names.ofPaths(service);
    if (model == Model.WORKER) {
      Operation job = service.operations.get(0);
      lines.block(indent + 2, job.keys());
      calls(indent + 2, "calls", "job", job.calls());
    } else if (!service.operations.isEmpty()) {
      lines.line(indent + 2, model == Model.DATABASE ? "queries:" : "endpoints:");
      service.operations.forEach(
          operation ->
              operation(
                  indent + 4, Objects.requireNonNull(names.get(operation.path())), operation));
      Names taken = new Names();
      names.values().forEach(taken::unique);
      probed.stream()
          .filter(path -> !names.containsKey(path))
          .forEach(
              path -> lines.item(indent + 4, shape("name", taken.unique("probe"), "path", path)));
    }
  }

  private void operation(int indent, String name, Operation operation) {
    Keys keys = shape("name", name, "path", operation.path()).merge(operation.keys());
    if (operation.calls().isEmpty()) {
      lines.item(indent, keys);
    } else {
      lines.blockItem(indent, keys);
      calls(indent + 2, "calls", name, operation.calls());
    }
  }

  private void calls(int indent, String key, String operation, List<Call> calls) {
    if (calls.isEmpty()) {
      return;
    }
    lines.line(indent, key + ":");
    for (Call call : calls) {
      String address = placement.address(call.target());
      boolean isOnly =
          Calls.of(service).filter(other -> other.target().equals(call.target())).count() == 1;
      String name = callNames.unique(isOnly ? call.target() : operation + "-" + call.target());
      Keys keys = name.equals(address) ? new Keys() : shape("name", name);
      keys.put(
          "target",
          Shown.name(address),
          call.origin().kind() == Origin.Kind.GUESSED ? Lines.STRUCTURE : call.origin());
      keys.put("path", call.path(), Lines.STRUCTURE).merge(call.keys());
      if (service.pooledTargets.contains(call.target()) && !isOnly) {
        sharePool(name, call.target(), keys);
      }
      if (call.then().isEmpty()) {
        lines.item(indent + 2, keys);
      } else {
        lines.blockItem(indent + 2, keys);
        calls(indent + 4, "then", operation, call.then());
      }
    }
  }

  /** Calls that share a pool must agree on it. One whose pool the user corrects keeps its own. */
  private void sharePool(String call, String target, Keys keys) {
    if (values.correctsPool(service, call)) {
      keys.put(CallLimits.POOL + ".name", Shown.name(call), Lines.STRUCTURE);
      return;
    }
    Keys pool = Lines.inside(keys, CallLimits.POOL);
    pool.all().keySet().forEach(key -> keys.remove(CallLimits.POOL + "." + key));
    Keys.Setting preset = keys.get("preset");
    Origin origin =
        preset == null
            ? Lines.STRUCTURE
            : new Origin(Origin.Kind.DEFAULT, preset.value().toString());
    keys.put(
        CallLimits.POOL,
        lines.shared(List.of(service.name, target, "pool"), pool, origin),
        Lines.STRUCTURE);
  }
}
