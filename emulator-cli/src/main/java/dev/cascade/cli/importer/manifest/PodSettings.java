package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Keys;
import dev.cascade.cli.importer.draft.Origin;
import dev.cascade.cli.importer.draft.Role;
import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.cli.importer.manifest.KubernetesObjects.Item;
import dev.cascade.node.Resources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the settings of a workload as those of a deployment in a scenario. */
final class PodSettings {
  /** Percent of the CPU request for an autoscaler without metrics (autoscaling/v2). */
  private static final int DEFAULT_UTILIZATION = 80;

  private static final Pattern SLEEP = Pattern.compile("\\bsleep ([0-9]{1,6})s?\\b");

  private final Workload workload;
  private final Notes notes;
  private final Shown name;
  private final Keys keys;
  private final Map<String, Shown> replacedPaths = new LinkedHashMap<>();
  private double requestedCores;

  PodSettings(Workload workload, Notes notes) {
    this.workload = workload;
    this.notes = notes;
    this.name = Shown.name(workload.service().name);
    this.keys = workload.service().deployment;
  }

  void read(List<Item> autoscalers, List<Item> budgets) {
    Item item = workload.item();
    Node main = workload.main();
    if (item.kind().equals("StatefulSet")) {
      keys.put("kind", "StatefulSet", item.node().get("kind").origin());
    } else if (item.kind().equals("DaemonSet")) {
      notes.add(item.node(), "DaemonSets become deployments, not a pod on each node", name);
    }
    keys.put(
        "replicas",
        Math.max(1, workload.replicas()),
        item.kind().equals("DaemonSet")
            ? Origin.guessed("a DaemonSet has a pod on each node")
            : item.spec("replicas").origin());
    put("resources", resources(main), main.get("resources"));
    sidecars(main);
    probe("readiness", main.get("readinessProbe"));
    probe("liveness", main.get("livenessProbe"));
    probe("startupProbe", main.get("startupProbe"));
    stop(main.get("lifecycle", "preStop"));
    strategy(item);
    autoscalers.stream().filter(this::scales).forEach(this::autoscaler);
    budgets.stream()
        .filter(budget -> budget.isIn(item.namespace()) && budget.spec("selector").exists())
        .filter(budget -> workload.matches(budget.spec("selector")))
        .forEach(this::budget);
    Node spec = workload.pod().get("spec");
    if (Stream.of("affinity", "topologySpreadConstraints", "nodeSelector")
        .anyMatch(key -> !spec.get(key).entries().isEmpty() || !spec.items(key).isEmpty())) {
      notes.add(spec, "Rules for the placement of pods are left out", name);
    }
    if (spec.items("initContainers").stream()
        .anyMatch(init -> !init.get("restartPolicy").exists())) {
      notes.add(
          spec.get("initContainers"),
          "Init containers are left out, as their duration is unknown",
          name);
    }
  }

  private void put(String key, Map<String, Object> value, Node place) {
    if (!value.isEmpty()) {
      keys.put(key, value, place.origin());
    }
  }

  private Map<String, Object> resources(Node container) {
    Node requests = container.get("resources", "requests");
    Node limits = container.get("resources", "limits");
    Map<String, Object> resources =
        resources(
            List.of(
                requests.text("cpu"),
                requests.text("memory"),
                limits.text("cpu"),
                limits.text("memory")),
            container.get("resources"),
            name,
            notes);
    String cpu = requests.get("cpu").or(limits.get("cpu")).text();
    requestedCores += resources.isEmpty() ? 0 : cores(cpu);
    return resources;
  }

  /**
   * Returns the valid ones of the CPU and memory requests and the CPU and memory limits, which are
   * given in this order.
   */
  static Map<String, Object> resources(List<String> amounts, Node place, Shown owner, Notes notes) {
    List<@Nullable String> valid = new ArrayList<>(Collections.nCopies(amounts.size(), null));
    for (int i = 0; i < amounts.size(); i++) {
      if (!amounts.get(i).matches("0?")) {
        valid.set(i, amounts.get(i));
        if (!isValid(valid)) {
          valid.set(i, null);
          notes.invalid(place, i % 2 == 0 ? "cpu" : "memory", owner);
        }
      }
    }
    Map<String, Object> requests = Keys.map("cpu", valid.get(0), "memory", valid.get(1));
    Map<String, Object> limits = Keys.map("cpu", valid.get(2), "memory", valid.get(3));
    return Keys.map(
        "requests",
        requests.isEmpty() ? null : requests,
        "limits",
        limits.isEmpty() ? null : limits);
  }

  private static boolean isValid(List<@Nullable String> amounts) {
    try {
      Resources.Amounts requests = Resources.Amounts.of(amounts.get(0), amounts.get(1));
      Resources.Amounts limits = Resources.Amounts.of(amounts.get(2), amounts.get(3));
      return new Resources(requests, limits).cpuRequestCores() >= 0;
    } catch (IllegalArgumentException refused) {
      return false;
    }
  }

  private static double cores(String quantity) {
    try {
      Resources.Amounts amounts = Resources.Amounts.of(quantity, null);
      return new Resources(amounts, null).cpuRequestCores();
    } catch (IllegalArgumentException refused) {
      return 0;
    }
  }

  /** Keeps the sidecars that have resources, since they count for the scheduler and the HPA. */
  private void sidecars(Node main) {
    List<Node> others = new ArrayList<>(workload.containers());
    others.remove(main);
    workload.pod().items("spec", "initContainers").stream()
        .filter(init -> init.text("restartPolicy").equals("Always"))
        .forEach(others::add);
    Map<String, Object> sidecars = new LinkedHashMap<>();
    for (Node other : others) {
      String own = other.text("name").equals("startup") ? "startup-sidecar" : other.text("name");
      Map<String, Object> resources =
          own.matches("[a-z0-9]([a-z0-9-]*[a-z0-9])?") ? resources(other) : Map.of();
      if (!resources.isEmpty()) {
        sidecars.put(own, Keys.map("name", Shown.name(own), "resources", resources));
      }
    }
    if (!sidecars.isEmpty()) {
      keys.put("sidecars", List.copyOf(sidecars.values()), others.get(0).origin());
    }
  }

  private void probe(String key, Node probe) {
    String type =
        Stream.of("httpGet", "grpc", "tcpSocket", "exec")
            .filter(one -> probe.get(one).exists())
            .findFirst()
            .orElse("");
    if (type.isEmpty()) {
      return;
    }
    // Only servers answer HTTP in a scenario, and workers accept no connections.
    if (workload.service().role == Role.WORKER) {
      type = "exec";
    } else if (type.equals("tcpSocket") || (workload.program().isStore() && !type.equals("exec"))) {
      type = "tcp";
    }
    Map<String, Object> settings = new LinkedHashMap<>();
    if (type.equals("httpGet")) {
      settings.put("path", probePath(probe.get("httpGet", "path")));
    } else {
      settings.put("type", type);
    }
    settings.putAll(
        Keys.map(
            "initialDelay", seconds(unlessDefault(probe.get("initialDelaySeconds"), 0)),
            "period", seconds(unlessDefault(probe.get("periodSeconds"), 10)),
            "timeout", seconds(unlessDefault(probe.get("timeoutSeconds"), 1)),
            "successThreshold", unlessDefault(probe.get("successThreshold"), 1),
            "failureThreshold", unlessDefault(probe.get("failureThreshold"), 3)));
    put(key, settings, probe);
  }

  /** Paths that differ stay different, since each becomes an endpoint. */
  private Shown probePath(Node written) {
    String own = written.text().split("[?#]", 2)[0];
    Shown path = Shown.probePath(own);
    if (path.toString().equals(own.startsWith("/") ? own : "/" + own)) {
      return path;
    }
    notes.add(written, "Parts of probe paths that may be credentials are replaced", name);
    return replacedPaths.computeIfAbsent(
        own,
        unused ->
            replacedPaths.containsValue(path)
                ? Shown.of("%s-%d", path, replacedPaths.size() + 1)
                : path);
  }

  /** The number, or null for Kubernetes' default, which 0 also stands for. */
  private static @Nullable Integer unlessDefault(Node value, int usual) {
    int number = value.count(0);
    return number == 0 || number == usual ? null : number;
  }

  private static @Nullable String seconds(@Nullable Integer number) {
    return number == null ? null : number + "s";
  }

  private void stop(Node preStop) {
    Matcher sleep = SLEEP.matcher(preStop.get("exec", "command").words());
    int seconds =
        sleep.find() ? Integer.parseInt(sleep.group(1)) : preStop.get("sleep", "seconds").count(-1);
    if (seconds >= 0) {
      keys.put("preStop", seconds + "s", preStop.origin());
    } else if (preStop.exists()) {
      notes.add(preStop, "Hooks (preStop) that do not sleep are left out", name);
    }
    Node grace = workload.pod().get("spec", "terminationGracePeriodSeconds");
    if (grace.count(-1) >= 0) {
      keys.put("terminationGracePeriod", grace.count(0) + "s", grace.origin());
    }
  }

  private void strategy(Item item) {
    Node strategy = item.spec("strategy");
    if (item.spec("minReadySeconds").count(0) > 0) {
      keys.put(
          "minReadySeconds",
          item.spec("minReadySeconds").count(0),
          item.spec("minReadySeconds").origin());
    }
    if (item.kind().equals("StatefulSet")) {
      return;
    }
    if (strategy.text("type").equals("Recreate")) {
      keys.put(
          "rollingUpdate",
          Keys.map("maxSurge", 0, "maxUnavailable", "100%"),
          Origin.guessed("closest to Recreate, %s", Shown.name(strategy.place())));
      return;
    }
    notes.leftOut(strategy, name, "blueGreen");
    notes.leftOut(strategy.get("canary"), name, "steps");
    Node limits = strategy.get("rollingUpdate").or(strategy.get("canary"));
    Object surge = amount(limits, "maxSurge");
    Object unavailable = amount(limits, "maxUnavailable");
    if ((surge + " " + unavailable).matches("0%? 0%?")) {
      notes.invalid(limits, "rollingUpdate", name);
    } else if (!("25%".equals(surge) && "25%".equals(unavailable))) {
      put("rollingUpdate", Keys.map("maxSurge", surge, "maxUnavailable", unavailable), limits);
    }
  }

  /** A number of pods or a percentage. */
  private @Nullable Object amount(Node parent, String key) {
    Node value = parent.get(key);
    if (value.count(-1) >= 0) {
      return value.count(0);
    }
    if (value.text().matches(key.equals("maxSurge") ? "[0-9]{1,4}%" : "([0-9]{1,2}|100)%")) {
      return value.text();
    }
    if (!value.text().isEmpty()) {
      notes.invalid(value, key, name);
    }
    return null;
  }

  private boolean scales(Item autoscaler) {
    Node target = autoscaler.spec("scaleTargetRef");
    return autoscaler.isIn(workload.item().namespace())
        && target.text("name").equals(workload.item().name())
        && target.text("kind").equals(workload.item().kind());
  }

  private void autoscaler(Item autoscaler) {
    int min = Math.max(1, autoscaler.spec("minReplicas").count(1));
    int max = autoscaler.spec("maxReplicas").count(0);
    if (max < min) {
      notes.invalid(autoscaler.node(), "maxReplicas", autoscaler.title());
      return;
    }
    int replicas = Math.min(max, Math.max(min, workload.replicas()));
    if (replicas != workload.replicas()) {
      keys.put(
          "replicas",
          replicas,
          autoscaler.spec(replicas == min ? "minReplicas" : "maxReplicas").origin());
    }
    List<Node> metrics = autoscaler.spec("metrics").items();
    long percent =
        autoscaler
            .spec("targetCPUUtilizationPercentage")
            .count(metrics.isEmpty() ? DEFAULT_UTILIZATION : 0);
    for (Node metric : metrics) {
      Node resource = metric.get("resource").or(metric.get("containerResource"));
      if (!resource.text("name").equals("cpu")) {
        notes.add(metric, "Autoscaling by other metrics than CPU is left out", name);
      } else if (resource.get("target", "averageValue").exists()) {
        percent = Math.round(100 * cores(resource.text("target", "averageValue")) / requestedCores);
      } else {
        percent =
            resource
                .get("target", "averageUtilization")
                .or(resource.get("targetAverageUtilization"))
                .count(0);
      }
    }
    if (percent > 0 && requestedCores == 0) {
      notes.add(
          autoscaler.node(),
          "Autoscalers have no effect without a CPU request, and are left out",
          name);
    } else if (percent > 0) {
      Node behavior = autoscaler.spec("behavior");
      int window = behavior.get("scaleDown", "stabilizationWindowSeconds").count(-1);
      notes.leftOut(behavior, name, "scaleUp");
      notes.leftOut(behavior.get("scaleDown"), name, "policies");
      put(
          "hpa",
          Keys.map(
              "minReplicas",
              min,
              "maxReplicas",
              max,
              "averageUtilization",
              percent + "%",
              "downscaleStabilization",
              window < 0 ? null : window + "s"),
          autoscaler.spec());
    }
  }

  private void budget(Item budget) {
    Object available = amount(budget.spec(), "minAvailable");
    Object unavailable = amount(budget.spec(), "maxUnavailable");
    if (available != null && unavailable != null) {
      notes.add(
          budget.node(),
          "Kubernetes refuses a budget with both minAvailable and maxUnavailable; maxUnavailable is kept",
          name);
      available = null;
    }
    put(
        "disruptionBudget",
        Keys.map("minAvailable", available, "maxUnavailable", unavailable),
        budget.spec());
  }
}
