package dev.cascade.models.manifest;

import static dev.cascade.models.manifest.Trees.put;

import dev.cascade.node.Suggestion;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordBinder;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Writes a Deployment, and the objects that select it, as the ordinary keys of a deployment. */
final class DeploymentReader {
  /** Percent of the CPU request for an autoscaler without metrics (autoscaling/v2). */
  private static final int DEFAULT_UTILIZATION = 80;

  private final Reading reading;
  private final Mapping own;
  private final String name;
  private final Node spec;
  private Mapping keys;

  private DeploymentReader(Reading reading, Mapping own) {
    this.reading = reading;
    this.own = own;
    this.name = Manifest.name(reading.deployment);
    this.spec = reading.deployment.get("spec");
    this.keys = Trees.empty(reading.deployment);
  }

  /** Returns the ordinary keys for those that name a manifest, or else reports errors. */
  static Tree read(Mapping given, ServiceList services, Wording wording, Problems all) {
    Problems problems = new Problems();
    Tree read = null;
    Manifest manifest = manifestOf(given, problems);
    Node deployment = manifest == null ? null : find(manifest, given, problems);
    if (manifest != null && deployment != null) {
      Reading reading = new Reading(manifest, deployment, Node.of(given), wording, problems);
      read = new DeploymentReader(reading, given.without(ManifestKeys.OWN)).read(services);
    }
    all.addAll(problems);
    return read != null && problems.errors().isEmpty() ? read : Trees.broken(given.location());
  }

  private static @Nullable Manifest manifestOf(Mapping given, Problems problems) {
    Tree files = Objects.requireNonNull(given.get(ManifestKeys.MANIFEST));
    if (files instanceof Tree.Scalar scalar && scalar.isBroken()) {
      return null;
    }
    // The binder's messages quote values, so it does not get the secrets.
    Mapping form =
        given.only(List.of("name", ManifestKeys.MANIFEST, "images", "runsImages", "without"));
    boolean isValid = new RecordBinder(problems).bind(form, ManifestKeys.class).isPresent();
    Node secrets = Node.of(given).get("secrets");
    if (secrets.exists() && !(secrets.tree() instanceof Mapping && hasValues(secrets))) {
      problems.error(
          given.keyLocation("secrets"),
          "The secrets must have values by name and key. Maybe secrets: {NAME: {KEY: VALUE}}?");
    }
    if (!(files instanceof Sequence list
        && list.items().stream().allMatch(Mapping.class::isInstance))) {
      problems.error(
          files.location(),
          "The manifest is read together with the scenario's file. Maybe name its files there, in a mitigation or with --set, and without a reference?");
      return null;
    }
    return isValid ? new Manifest(list.items()) : null;
  }

  private static boolean hasValues(Node secrets) {
    return secrets.entries().values().stream()
        .allMatch(
            secret ->
                secret.tree() instanceof Mapping
                    && secret.entries().values().stream()
                        .allMatch(value -> value.tree() instanceof Tree.Scalar));
  }

  private static @Nullable Node find(Manifest manifest, Mapping given, Problems problems) {
    String name = String.valueOf(given.text("name"));
    List<Node> named =
        manifest.deployments().stream().filter(one -> Manifest.name(one).equals(name)).toList();
    List<String> names = manifest.deployments().stream().map(Manifest::name).toList();
    if (named.isEmpty()) {
      problems.error(
          given.valueLocation("name"),
          "The manifest has no Deployment (%s).%s"
              .formatted(
                  name,
                  names.isEmpty()
                      ? " Other kinds, such as a StatefulSet, are not read. Maybe add the file with the Deployment?"
                      : Suggestion.maybe(name, names)));
    } else if (named.size() > 1) {
      problems.error(
          named.get(1).location(),
          "The Deployment (%s) is in several namespaces. Maybe name only the files of one?"
              .formatted(name));
    }
    return named.size() == 1 ? named.get(0) : null;
  }

  private Mapping read(ServiceList services) {
    Node pod = reading.pod().get("spec");
    set("name", name, reading.deployment);
    set("replicas", reading.number(spec, "replicas").orElse(1), spec.get("replicas"));
    reading
        .number(spec, "minReadySeconds")
        .ifPresent(seconds -> set("minReadySeconds", seconds, spec.get("minReadySeconds")));
    reading
        .number(pod, "terminationGracePeriodSeconds")
        .ifPresent(
            seconds ->
                set(
                    "terminationGracePeriod",
                    seconds + "s",
                    pod.get("terminationGracePeriodSeconds")));
    strategy();
    List<Tree> sidecars = containers();
    keys = new ServiceReader(reading, own, keys, sidecars).read(services);
    autoscaler();
    budget();
    reading.omissions.addUnread(reading.deployment);
    reading.manifest.in(reading.namespace()).forEach(reading.omissions::addKind);
    reading.noteUnmatched();
    if (reading.problems.errors().isEmpty()) {
      reading.omissions.warn(name, reading.deployment.location(), reading.problems);
    }
    Mapping all = Trees.merged(keys, own.without(ContainerReader.MERGED));
    if (!sidecars.isEmpty()) {
      all = put(all, "sidecars", new Sequence(pod.location(), sidecars), pod);
    }
    return Trees.withoutNulls(all);
  }

  private void set(String key, Object value, Node place) {
    keys = put(keys, key, value, place);
  }

  /** Copies values as they are written, so that the checks of the ordinary keys apply. */
  private void copy(String key, Node parent, String... fields) {
    Mapping values = Trees.empty(parent);
    for (String field : fields) {
      Node value = parent.get(field);
      if (value.exists()) {
        value.accept();
        values = put(values, field, Objects.requireNonNull(value.tree()), value);
      }
    }
    if (!values.entries().isEmpty()) {
      set(key, values, parent);
    }
  }

  private void strategy() {
    Node type = spec.get("strategy", "type");
    if (type.exists() && !type.text().equals("RollingUpdate") && own.get("rollingUpdate") == null) {
      reading.refuse(
          type,
          "The strategy (%s) is not emulated. Maybe %s, which also ends all pods first, but does not wait for their end?",
          type.text(),
          reading.wording.keys("rollingUpdate: {maxSurge: 0, maxUnavailable: 100%}"));
    }
    copy("rollingUpdate", spec.get("strategy", "rollingUpdate"), "maxSurge", "maxUnavailable");
  }

  /** Sets the keys of the program's container, and returns the sidecars. */
  private List<Tree> containers() {
    List<Node> natives = new ArrayList<>();
    for (Node init : kept(reading.pod().items("spec", "initContainers"))) {
      if (init.get("restartPolicy").is("Always")) {
        natives.add(init);
      } else if (own.get("initContainers") != null) {
        init.accept();
      } else if (canRunOnce(init)) {
        natives.add(init);
      } else {
        reading.refuse(
            init,
            "The init container (%s) needs its image, or a Linux program without a command of its own. Maybe %s, %s, or %s?",
            init.text("name"),
            reading.wording.runsImages(),
            reading.wording.without(init.text("name")),
            reading.wording.keys(
                "initContainers: [{name: %s, hold: 5s}]".formatted(init.text("name"))));
      }
    }
    List<Node> others = new ArrayList<>(kept(reading.containers()));
    if (others.isEmpty()) {
      reading.refuse(
          reading.pod(),
          "The Deployment (%s) has no container to run. Maybe the file is a patch, or wrongly indented?",
          name);
      return List.of();
    }
    Node main = main(others);
    others.remove(main);
    keys = Trees.merged(keys, new ContainerReader(reading, main, own, false).read());
    others.addAll(0, natives);
    List<Tree> added = new ArrayList<>(Trees.items(own, "sidecars"));
    List<Tree> sidecars = new ArrayList<>();
    for (Node container : others) {
      int index = new Sequence(own.location(), added).indexOf(container.text("name"));
      Mapping over = index < 0 ? Trees.empty(container) : (Mapping) added.remove(index);
      Mapping read = new ContainerReader(reading, container, over, true).read();
      read = put(read, "name", container.text("name"), container);
      if (natives.contains(container) && !container.get("restartPolicy").is("Always")) {
        Mapping config = Trees.below(read, "config"); // a server may have the same image
        read = put(read, "config", config.without(List.of("httpPort", "readyWhen")), container);
        read = put(read, "runsOnce", true, container);
      } else if (natives.contains(container)) {
        read = put(read, "endsLast", true, container);
      }
      sidecars.add(Trees.withoutNulls(Trees.merged(read, over.without(ContainerReader.MERGED))));
    }
    if (own.get("sidecars") != null && !(own.get("sidecars") instanceof Sequence)) {
      reading.refuse(
          Node.of(own).get("sidecars"),
          "The sidecars must be a list. To leave one out, maybe %s?",
          reading.wording.without("NAME"));
    }
    sidecars.addAll(added);
    return sidecars;
  }

  private List<Node> kept(List<Node> containers) {
    List<Node> kept = new ArrayList<>();
    for (Node container : containers) {
      if (reading.isLeftOut(container.text("name"))) {
        container.accept();
      } else {
        kept.add(container);
      }
    }
    return kept;
  }

  /** A program with a command of its own is the server that has the same image. */
  private boolean canRunOnce(Node init) {
    Node program = reading.program(init.text("image"));
    return program.exists()
        ? program.get("model").is("linux")
            && program.text("config", "script").isEmpty()
            && program.items("config", "command").isEmpty()
        : reading.runsImages();
  }

  /** The container whose program takes the loads, or else the first. */
  private Node main(List<Node> containers) {
    return containers.stream()
        .filter(one -> reading.program(one.text("image")).get("config", "httpPort").exists())
        .findFirst()
        .orElse(containers.get(0));
  }

  private void autoscaler() {
    List<Node> all =
        reading.manifest.all("HorizontalPodAutoscaler", reading.namespace()).stream()
            .filter(one -> one.text("spec", "scaleTargetRef", "name").equals(name))
            .filter(one -> one.text("spec", "scaleTargetRef", "kind").equals(Manifest.DEPLOYMENT))
            .toList();
    if (all.size() != 1) {
      all.forEach(one -> reading.omissions.add("autoscalers that disable each other", one));
      return;
    }
    Node hpa = all.get(0).get("spec");
    int min = reading.number(hpa, "minReplicas").orElse(1);
    int max = reading.number(hpa, "maxReplicas").orElse(min);
    int replicas = spec.get("replicas").count(1);
    if (replicas > 0 && (replicas < min || replicas > max)) {
      set("replicas", Math.min(max, Math.max(min, replicas)), hpa);
    }
    if (Trees.isNull(own.get("hpa"))) {
      return;
    }
    OptionalInt percent = utilization(hpa);
    if (percent.isEmpty()) {
      reading.omissions.add(
          "a HorizontalPodAutoscaler without a target for CPU utilization", all.get(0));
      return;
    }
    if (Trees.items(Trees.below(keys, "config"), "costs").isEmpty() && keys.get("model") != null) {
      reading.refuse(
          all.get(0),
          "The HorizontalPodAutoscaler (%s) scales by CPU use, and the program has no costs. Maybe give a JVM program costs, or %s for a fixed number of pods?",
          Manifest.name(all.get(0)),
          reading.wording.keys("hpa: null"));
    }
    Mapping values = put(put(Trees.empty(hpa), "minReplicas", min, hpa), "maxReplicas", max, hpa);
    values = put(values, "averageUtilization", percent.getAsInt() + "%", hpa);
    OptionalInt window =
        reading.number(hpa.get("behavior", "scaleDown"), "stabilizationWindowSeconds");
    if (window.isPresent()) {
      values = put(values, "downscaleStabilization", window.getAsInt() + "s", hpa);
    }
    set("hpa", values, hpa);
    reading.omissions.addUnread(all.get(0));
  }

  private OptionalInt utilization(Node hpa) {
    if (hpa.items("metrics").isEmpty()) {
      return OptionalInt.of(
          reading.number(hpa, "targetCPUUtilizationPercentage").orElse(DEFAULT_UTILIZATION));
    }
    OptionalInt found = OptionalInt.empty();
    List<Node> others = new ArrayList<>();
    for (Node metric : hpa.items("metrics")) {
      Node resource = metric.get("resource");
      int percent =
          resource
              .get("target", "averageUtilization")
              .or(resource.get("targetAverageUtilization"))
              .count(0);
      if (resource.get("name").is("cpu") && percent > 0 && found.isEmpty()) {
        found = OptionalInt.of(percent);
        metric.accept();
      } else {
        others.add(metric);
      }
    }
    if (found.isPresent()) {
      others.forEach(metric -> reading.omissions.add("the autoscaler's further metrics", metric));
    }
    return found;
  }

  private void budget() {
    for (Node budget : reading.manifest.all("PodDisruptionBudget", reading.namespace())) {
      Node selector = budget.get("spec", "selector");
      if (!selector.exists() || !reading.matches(selector)) {
        continue;
      }
      if (keys.get("disruptionBudget") != null && own.get("disruptionBudget") == null) {
        reading.refuse(
            budget,
            "A second PodDisruptionBudget selects the pods, which blocks every eviction. Maybe %s?",
            reading.wording.keys("disruptionBudget: {maxUnavailable: 0}"));
      }
      if (own.get("disruptionBudget") == null) { // its two keys exclude each other
        copy("disruptionBudget", budget.get("spec"), "minAvailable", "maxUnavailable");
        reading.omissions.addUnread(budget);
      }
    }
  }
}
