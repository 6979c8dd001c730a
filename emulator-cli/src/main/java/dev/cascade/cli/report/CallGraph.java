package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;

/**
 * The call graph of a scenario's entries, read from its file. In any model, an entry that calls
 * another names it in its settings. Kubernetes deployments get their own boxes.
 */
final class CallGraph {
  /** Settings that name entries without calling them. */
  private static final Set<String> NO_CALLS =
      new TreeSet<>(
          List.of("name", "services", "clusters", "backends", "labels", "loadBalancers", "hosts"));

  private static final Pattern REFERENCE = Pattern.compile("\\$\\(([^()\\s]+)\\)");
  private static final String KUBERNETES = "kubernetes";
  private static final String LOAD = "load";
  private static final int DEPTH_MAX = 50;

  private final JsonNode configuration;
  private final List<JsonNode> method = new ArrayList<>();
  private final Map<String, Box> boxes = new LinkedHashMap<>();
  private final Map<Integer, Box> nodePorts = new TreeMap<>();
  private final Set<Arrow> arrows = new TreeSet<>();

  /**
   * A node of the diagram.
   *
   * @param name name of the entry, load or deployment
   * @param model the entry's model, {@code load}, or {@code pods} for a deployment
   * @param cluster the entry that runs a deployment; empty for all others
   */
  record Box(String name, String model, String cluster) {
    boolean isLoad() {
      return model.equals(LOAD);
    }
  }

  /** One box calls another. */
  record Arrow(String from, String to) implements Comparable<Arrow> {
    @Override
    public int compareTo(Arrow other) {
      int byFrom = from.compareTo(other.from);
      return byFrom != 0 ? byFrom : to.compareTo(other.to);
    }
  }

  private CallGraph(JsonNode spec) {
    this.configuration = spec.path("configuration");
    List<JsonNode> entries = enabled(spec.path("topology"));
    List<JsonNode> loads = enabled(spec.path("load"));
    method.addAll(enabled(spec.path("method")));
    loads.forEach(load -> add(load.path("name").asText(), LOAD, ""));
    for (JsonNode entry : entries) {
      String name = entry.path("name").asText();
      add(name, entry.path("model").asText(), "");
      for (JsonNode deployment : deployments(entry)) {
        Box pods = add(deployment.path("name").asText(), "pods", name);
        deployment.path("nodePorts").forEach(port -> nodePorts.put(port.asInt(), pods));
      }
    }
    loads.forEach(load -> refer(load.path("name").asText(), "", load.path("target")));
    for (JsonNode entry : entries) {
      String name = entry.path("name").asText();
      List<JsonNode> deployments = deployments(entry);
      deployments.forEach(one -> refer(one.path("name").asText(), name, one));
      if (deployments.isEmpty()) {
        refer(name, "", entry.path("config"));
      }
    }
  }

  /** The wiring of a scenario; empty if its file cannot be read. */
  static CallGraph of(Path scenario) {
    try {
      LoaderOptions options = new LoaderOptions();
      options.setCodePointLimit(ScenarioSource.MAX_BYTES + 1);
      YAMLMapper mapper = new YAMLMapper(YAMLFactory.builder().loaderOptions(options).build());
      return new CallGraph(mapper.readTree(scenario.toFile()).path("spec"));
    } catch (IOException unreadable) {
      return new CallGraph(MissingNode.getInstance()); // the rest of the page still works
    }
  }

  private Box add(String name, String model, String cluster) {
    Box box = new Box(name, model, cluster);
    Box known = boxes.putIfAbsent(name, box);
    return known == null ? box : known;
  }

  private List<JsonNode> enabled(JsonNode list) {
    return StreamSupport.stream(list.spliterator(), false)
        .map(one -> resolved(one, 0))
        .filter(one -> !one.path("enabled").asText("true").equals("false"))
        .toList();
  }

  private static List<JsonNode> deployments(JsonNode entry) {
    return entry.path("model").asText().equals(KUBERNETES)
        ? StreamSupport.stream(entry.path("config").path("deployments").spliterator(), false)
            .toList()
        : List.of();
  }

  /** A copy with the configuration's values for {@code $(name)}. */
  private JsonNode resolved(JsonNode node, int depth) {
    if (depth > DEPTH_MAX) {
      return node;
    }
    if (node.isObject()) {
      ObjectNode copy = JsonNodeFactory.instance.objectNode();
      node.properties().forEach(one -> copy.set(one.getKey(), resolved(one.getValue(), depth + 1)));
      return copy;
    }
    if (node.isArray()) {
      ArrayNode copy = JsonNodeFactory.instance.arrayNode();
      node.forEach(one -> copy.add(resolved(one, depth + 1)));
      return copy;
    }
    Matcher reference = REFERENCE.matcher(node.asText());
    return node.isTextual() && reference.matches() && configuration.has(reference.group(1))
        ? resolved(configuration.path(reference.group(1)), depth + 1)
        : node;
  }

  private void refer(String from, String cluster, JsonNode node) {
    if (node.isTextual()) {
      Box to = find(node.asText(), cluster);
      if (to != null && !to.name().equals(from) && !to.name().equals(cluster)) {
        arrows.add(new Arrow(from, to.name()));
      }
    } else if (node.isArray()) {
      node.forEach(one -> refer(from, cluster, one));
    } else {
      node.properties().stream()
          .filter(one -> !NO_CALLS.contains(one.getKey()))
          .forEach(one -> refer(from, cluster, one.getValue()));
    }
  }

  /** The box that a setting names: {@code shop}, {@code shop/server}, {@code cluster/web}. */
  private @Nullable Box find(String reference, String cluster) {
    String[] parts = reference.split("/", -1);
    Box box = boxes.get(parts[0]);
    Box last = boxes.get(parts[parts.length - 1]);
    if (last != null && last.cluster().equals(parts[0]) && !last.cluster().isEmpty()) {
      return last;
    }
    if (parts[0].equals("kube-proxy") && parts.length == 2 && parts[1].matches("\\d{1,5}")) {
      return nodePorts.get(Integer.parseInt(parts[1]));
    }
    boolean isHidden = box != null && !box.cluster().isEmpty() && !box.cluster().equals(cluster);
    return isHidden ? null : box;
  }

  /** Resolves a call's target to a box name; null if no box matches. */
  @Nullable String called(String caller, String target) {
    Box from = boxes.get(caller);
    Box to = find(target, from == null ? "" : from.cluster());
    return to == null ? null : to.name();
  }

  /** Returns the boxes in file order, loads first. */
  List<Box> boxes() {
    return List.copyOf(boxes.values());
  }

  /** Returns the distinct arrows, sorted by name. */
  List<Arrow> arrows() {
    return List.copyOf(arrows);
  }

  /**
   * Returns the entry that owns the named host, or the first host of a list; null if there is none.
   */
  @Nullable String ownerOf(String hosts) {
    String owner = hosts.replaceFirst(",.*", "");
    while (!boxes.containsKey(owner)) {
      int end = owner.lastIndexOf('-');
      if (end < 0) {
        return null;
      }
      owner = owner.substring(0, end);
    }
    return owner;
  }

  /** Describes a method step with the values from its file: {@code cpu 80%}. */
  String deed(History.Step step) {
    return step(step)
        .map(
            one ->
                one.properties().stream()
                    .filter(part -> isDetail(part.getKey(), part.getValue()))
                    .map(part -> part.getValue().asText())
                    .collect(Collectors.joining(" ")))
        .filter(words -> !words.isBlank())
        .orElse(step.name());
  }

  private static boolean isDetail(String key, JsonNode value) {
    return value.isValueNode()
        && !List.of("name", "at", "when", "after", "target", "duration", "enabled", "gap")
            .contains(key);
  }

  /** Returns the box that a step targets, or null. */
  @Nullable String targetOf(History.Step step) {
    String deployment = step(step).map(one -> one.path("deployment").asText("")).orElse("");
    return boxes.containsKey(deployment) ? deployment : ownerOf(step.target());
  }

  private Optional<JsonNode> step(History.Step step) {
    return method.stream()
        .filter(one -> Objects.equals(one.path("name").asText(), step.name()))
        .findFirst();
  }
}
