package dev.cascade.models.compose;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.models.linux.LinuxConfig;
import dev.cascade.models.manifest.Node;
import dev.cascade.models.manifest.Trees;
import dev.cascade.node.Suggestion;
import dev.cascade.oci.ImageConfig;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.text.Masking;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Turns the services of a project into the entries of a topology. It infers nothing. */
final class Services {
  /** Compose's default. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  private static final String HEALTHY = "service_healthy";
  private static final String COMPLETED = "service_completed_successfully";
  private static final String STARTED = "service_started";

  private final List<Path> files;
  private final Map<String, Integer> replicas;
  private final ComposeProject<Path> project;
  private final Remarks remarks;
  private final ServiceMounts mounts;
  private final Map<String, Node> active = new LinkedHashMap<>();

  /** For each service, those that it waits for, with their conditions. */
  private final Map<String, Map<String, String>> needs = new TreeMap<>();

  private Services(
      List<Path> files,
      Map<String, String> variables,
      Map<String, Integer> replicas,
      Problems problems) {
    this.files = files;
    this.replicas = replicas;
    this.project = new ComposeProject<>(new RealFiles(variables, problems), files);
    this.remarks = new Remarks(problems);
    this.mounts = new ServiceMounts(project, remarks, RealFiles.folderOf(files.getFirst()));
  }

  /**
   * Returns the entries by their names.
   *
   * @param profiles are switched on in place of those in COMPOSE_PROFILES, unless there are none
   * @param replicas the numbers of hosts that a scenario gives to some entries
   */
  static SequencedMap<String, Tree.Mapping> of(
      List<Path> files, List<String> profiles, Map<String, Integer> replicas, Problems problems) {
    Map<String, String> variables = new TreeMap<>();
    if (System.getProperty(ProgramModel.ONLY_NAMED_JARS) == null) { // an audited file gets none
      variables.putAll(System.getenv());
    }
    if (!profiles.isEmpty()) {
      variables.put("COMPOSE_PROFILES", String.join(",", profiles));
    }
    return new Services(files, variables, replicas, problems).entries();
  }

  /** An entry's name has only small letters, digits and hyphens. */
  static String entryOf(String service) {
    return service.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
  }

  private SequencedMap<String, Tree.Mapping> entries() {
    project
        .services()
        .forEach(
            (name, service) -> {
              if (project.isActive(service) && replicasOf(service) > 0) {
                active.put(name, service);
              }
            });
    active.forEach(
        (name, service) -> {
          ServiceKeys.check(name, service, remarks);
          service.items("env_file").stream()
              .filter(file -> file.get("format").exists())
              .forEach(
                  file ->
                      remarks.error(
                          file,
                          "An env_file with a format is not read. Maybe leave that out, and put the file's values in single quotes?"));
          mounts.add(name, service, replicas.getOrDefault(entryOf(name), replicasOf(service)));
          needs.put(name, needsOf(service));
        });
    SequencedMap<String, Tree.Mapping> entries = new LinkedHashMap<>();
    active.forEach(
        (name, service) -> {
          if (entries.put(entryOf(name), entry(name, service)) != null) {
            remarks.error(
                service,
                "Two services would have one name here (%s). Maybe rename one?"
                    .formatted(entryOf(name)));
          }
        });
    Masking.exempt(project.services().keySet());
    Masking.exempt(active.values().stream().map(one -> one.text("image")).toList());
    Masking.exempt(files.stream().map(Path::toString).toList());
    project.valuesFromFiles().forEach(Masking::hideAlsoIfShort);
    project
        .required()
        .forEach(
            (name, place) ->
                remarks.error(
                    place, "The variable (%s) must be set. Maybe in .env?".formatted(name)));
    project.unset().keySet().stream()
        .filter(name -> !project.required().containsKey(name))
        .reduce((one, other) -> one + ", " + other)
        .ifPresent(
            names ->
                remarks.note(
                    project.unset().values().iterator().next(),
                    "These variables are not set, and count as empty: %s.".formatted(names)));
    if (active.isEmpty()) {
      remarks.error(project.project(), "No service is switched on. Maybe set COMPOSE_PROFILES?");
    }
    remarks.finish(files.getFirst());
    return entries;
  }

  private static int replicasOf(Node service) {
    return service.get("deploy", "replicas").or(service.get("scale")).count(1);
  }

  private Map<String, String> needsOf(Node service) {
    Map<String, Node> edges = new LinkedHashMap<>();
    service.items("links").forEach(link -> edges.put(link.text().split(":", -1)[0], link));
    edges.putAll(service.get("depends_on").entries());
    Map<String, String> conditions = new TreeMap<>();
    edges.forEach(
        (other, edge) -> {
          String condition = edge.get("condition").exists() ? edge.text("condition") : STARTED;
          Node known = project.services().get(other);
          if (!List.of(STARTED, HEALTHY, COMPLETED).contains(condition)) {
            remarks.error(
                edge,
                "The condition (%s) must be %s, %s or %s."
                    .formatted(condition, STARTED, HEALTHY, COMPLETED));
          } else if (active.containsKey(other)) {
            conditions.put(other, condition);
          } else if (known == null) {
            remarks.error(
                edge,
                "There is no service (%s).%s"
                    .formatted(other, Suggestion.maybe(other, List.copyOf(active.keySet()))));
          } else if (!project.isActive(known) && !edge.text("required").equals("false")) {
            remarks.error(
                edge,
                "The service (%s) is needed, but its profile is off. Maybe set COMPOSE_PROFILES, or required: false?"
                    .formatted(other));
          }
        });
    return conditions;
  }

  private boolean isAwaitedAs(String name, String condition) {
    return needs.values().stream().anyMatch(one -> condition.equals(one.get(name)));
  }

  private List<String> awaitedBy(String name, boolean untilStarted) {
    return needs.getOrDefault(name, new TreeMap<>()).entrySet().stream()
        .filter(one -> one.getValue().equals(STARTED) == untilStarted)
        .map(one -> entryOf(one.getKey()))
        .toList();
  }

  /** The keys of one mapping, each at the place from which it comes. */
  private final class Keys {
    private Tree.Mapping all;

    Keys(Node place) {
      all = Trees.empty(place);
    }

    void put(String key, Object value, Node place) {
      if (!value.equals(List.of()) && !value.equals(Map.of()) && !value.equals(false)) {
        all = Trees.put(all, key, value, place);
      }
    }

    /** Reads a value unless it is missing. An empty list stays. */
    void read(String key, Node value, Function<Node, Object> reader) {
      if (value.exists()) {
        remarks.at(value, () -> all = Trees.put(all, key, reader.apply(value), value));
      }
    }

    void text(String key, Node value) {
      if (!value.text().isEmpty()) {
        put(key, value.text(), value);
      }
    }
  }

  private Tree.Mapping entry(String name, Node service) {
    Keys config = new Keys(service);
    config.put("image", project.name() + "-" + name.toLowerCase(Locale.ROOT), service);
    config.text("image", service.get("image"));
    if (!service.get("image").exists() && !service.get("build").exists()) {
      remarks.error(service, "The service (%s) has neither an image nor a build.".formatted(name));
    }
    config.put(ProgramModel.FOLDER, RealFiles.folderOf(files.getFirst()).toString(), service);
    config.read("command", service.get("command"), Words::of);
    Map<String, String> variables = new TreeMap<>();
    project.environment(name, service).forEach((key, value) -> variables.put(key, value.text()));
    config.put("environment", variables, service.get("environment"));
    config.put("files", mounts.textsOf(name, service), service);
    config.put("dependsOn", awaitedBy(name, false), service.get("depends_on"));
    config.put("grace", GRACE, service);
    config.read(
        "grace", service.get("stop_grace_period"), one -> atLeastAMoment(Words.timeOf(one)));
    config.read(
        "stopSignal",
        service.get("stop_signal"),
        one -> LinuxConfig.StopSignal.named(one.text()).name().toLowerCase(Locale.ROOT));
    config.put("container", container(name, service), service);
    Keys entry = new Keys(service);
    entry.put("name", entryOf(name), service);
    entry.put("model", "linux", service);
    entry.put("replicas", replicasOf(service), service);
    entry.put("config", config.all, service);
    return (Tree.Mapping) Substitution.escaped(entry.all);
  }

  private static Duration atLeastAMoment(Duration time) {
    return time.isZero() ? Duration.ofMillis(1) : time;
  }

  private Tree.Mapping container(String name, Node service) {
    Keys keys = new Keys(service);
    keys.read("entrypoint", service.get("entrypoint"), Words::of);
    keys.text("user", service.get("user"));
    keys.read(
        "groups", service.get("group_add"), one -> one.items().stream().map(Node::text).toList());
    keys.text("folder", service.get("working_dir"));
    keys.text("hostname", service.get("hostname"));
    keys.put("aliases", aliasesOf(name, service), service);
    keys.put("mounts", mounts.of(name), service.get("volumes"));
    keys.put("readOnly", Remarks.isTrue(service.get("read_only")), service);
    keys.put("init", Remarks.isTrue(service.get("init")), service);
    keys.put("job", isAwaitedAs(name, COMPLETED), service);
    if (isAwaitedAs(name, COMPLETED) && isAwaitedAs(name, HEALTHY)) {
      remarks.error(
          service,
          "One service waits until (%s) is healthy, and another until it has exited. That is not emulated. Maybe give both one condition, in a compose.override.yaml?"
              .formatted(name));
    }
    keys.put("startsAfter", awaitedBy(name, true), service.get("depends_on"));
    keys.put("restart", "never", service);
    keys.read("restart", service.get("restart"), this::policyOf);
    keys.read(
        "restart",
        service.get("deploy", "restart_policy"),
        one -> one.get("condition").exists() ? policyOf(one.get("condition")) : "always");
    if (service.get("healthcheck").exists() || isAwaitedAs(name, HEALTHY)) {
      keys.put(
          "healthCheck", healthCheck(name, service.get("healthcheck")), service.get("healthcheck"));
    }
    if (service.get("build").exists()) {
      String named = files.stream().map(file -> " -f " + file).collect(Collectors.joining());
      boolean isUsual =
          files.size() == 1 && ComposeDefaults.NAMES.contains(files.getFirst().toString());
      keys.put(
          "builtBy", "docker compose%s build %s".formatted(isUsual ? "" : named, name), service);
    }
    keys.put("keepsFirstStart", true, service);
    keys.put("literal", true, service);
    return keys.all;
  }

  private String policyOf(Node policy) {
    if (policy.text().startsWith("on-failure:")) {
      remarks.hasNoEffect("the count of restart");
    }
    return switch (policy.text().replaceFirst(":\\d+$", "")) {
      case "no", "none", "false", "" -> "never";
      case "on-failure" -> "on-failure";
      case "always", "unless-stopped", "any" -> "always";
      default ->
          throw new IllegalArgumentException(
              "The policy must be no, always, on-failure or unless-stopped.");
    };
  }

  private Tree.Mapping healthCheck(String name, Node check) {
    Keys keys = new Keys(check);
    keys.read(
        "command",
        check.get("test"),
        test ->
            ImageConfig.commandOf(
                test.tree() instanceof Tree.Scalar
                    ? List.of("CMD-SHELL", test.text())
                    : Words.of(test)));
    if (Remarks.isTrue(check.get("disable"))) {
      keys.read("command", check, _ -> List.of());
    }
    keys.read("interval", check.get("interval"), Words::timeOf);
    keys.read("timeout", check.get("timeout"), Words::timeOf);
    keys.read("startPeriod", check.get("start_period"), Words::timeOf);
    keys.read("startInterval", check.get("start_interval"), Words::timeOf);
    keys.put("required", isAwaitedAs(name, HEALTHY), check);
    if (check.get("retries").exists()) {
      remarks.hasNoEffect("healthcheck.retries");
    }
    return keys.all;
  }

  private List<String> aliasesOf(String name, Node service) {
    List<String> all = new ArrayList<>(List.of(name, service.text("container_name")));
    for (Node network : service.get("networks").entries().values()) {
      network.items("aliases").forEach(alias -> all.add(alias.text()));
    }
    for (Node other : active.values()) {
      other.items("links").stream()
          .map(Node::text)
          .filter(link -> link.startsWith(name + ":"))
          .forEach(link -> all.add(link.substring(name.length() + 1)));
    }
    return all.stream()
        .filter(one -> !one.isEmpty() && !one.equals(entryOf(name)))
        .distinct()
        .toList();
  }
}
