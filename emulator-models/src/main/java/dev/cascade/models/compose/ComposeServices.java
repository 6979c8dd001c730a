package dev.cascade.models.compose;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.models.manifest.Node;
import dev.cascade.models.manifest.Trees;
import dev.cascade.scenario.ComposeReader;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lets a scenario name compose files, and a compose file stand for a scenario. No API. */
public final class ComposeServices implements ComposeReader {
  /** Creates it for the service loader. */
  public ComposeServices() {}

  @Override
  public Mapping withServices(Mapping spec, Keys keys, ScenarioSource source, Problems problems) {
    Path near = Path.of(source.name());
    Path folder = Objects.requireNonNull(source.directory());
    Path anchor =
        RealFiles.folderOf(near).equals(folder.normalize()) ? near : folder.resolve("scenario");
    Map<String, Integer> replicas = new TreeMap<>();
    Trees.items(spec, Section.TOPOLOGY.key).stream()
        .map(Node::of)
        .filter(entry -> entry.get("replicas").exists())
        .forEach(entry -> replicas.put(entry.text("name"), entry.get("replicas").count(2)));
    SequencedMap<String, Mapping> services =
        Services.of(
            keys.files().stream().map(anchor::resolveSibling).toList(),
            keys.profiles(),
            replicas,
            problems);
    problems.throwIfAny();
    List<Tree> further = new ArrayList<>();
    List<String> models = new ArrayList<>();
    for (Tree item : Trees.items(spec, Section.TOPOLOGY.key)) {
      String name = Node.of(item).text("name");
      Mapping service = services.get(name);
      if (service == null || !(item instanceof Mapping entry)) {
        further.add(item);
        continue;
      }
      String model = entry.text("model");
      List<String> names = namesOf(service);
      if (model != null && !model.equals(ProgramModel.NAME) && !names.isEmpty()) {
        problems.error(
            entry.location(),
            "The service (%s) has further names (%s), which only a JVM program can take over. Maybe remove them in a compose.override.yaml, or give the service a profile there and this entry another name?"
                .formatted(name, String.join(", ", names)));
      }
      services.put(name, model == null ? Trees.merged(service, entry) : inPlaceOf(service, entry));
      if (model != null && !List.of(ProgramModel.NAME, "linux", "postgres").contains(model)) {
        models.add(name);
      }
    }
    Location at = spec.location();
    List<Tree> all =
        new ArrayList<>(services.values().stream().map(one -> without(models, one)).toList());
    all.addAll(further);
    return spec.with(Section.TOPOLOGY.key, at, new Tree.Sequence(at, all));
  }

  /** A program gets the variables of the service that it replaces, and waits as that does. */
  private static Mapping inPlaceOf(Mapping service, Mapping entry) {
    if (!List.of(ProgramModel.NAME, "linux").contains(String.valueOf(entry.text("model")))) {
      return entry;
    }
    Node config = Node.of(service).get("config");
    Node container = config.get("container");
    Mapping inherited = Trees.below(service, "config").only(List.of("environment"));
    Mapping joined = Trees.merged(inherited, Trees.below(entry, "config"));
    List<String> needs = texts(config.items("dependsOn"), container.items("startsAfter"));
    joined = withFurther(joined, "dependsOn", needs);
    if (ProgramModel.NAME.equals(entry.text("model"))) {
      joined = withFurther(joined, "aliases", namesOf(service));
    }
    return entry.with("config", entry.location(), joined);
  }

  private static Mapping withFurther(Mapping config, String key, List<String> names) {
    Node own = Node.of(config);
    List<String> all =
        Stream.concat(names.stream(), own.items(key).stream().map(Node::text)).distinct().toList();
    return Trees.put(config, key, all, own);
  }

  private static List<String> namesOf(Mapping service) {
    Node container = Node.of(service).get("config", "container");
    return texts(container.items("aliases"), List.of(container.get("hostname"))).stream()
        .filter(name -> !name.equals(service.text("name")))
        .toList();
  }

  private static List<String> texts(List<Node> some, List<Node> more) {
    return Stream.concat(some.stream(), more.stream())
        .filter(Node::exists)
        .map(Node::text)
        .toList();
  }

  /** Nothing waits for a model, which serves from the start. */
  private static Mapping without(List<String> models, Mapping entry) {
    if (models.isEmpty() || !(entry.get("config") instanceof Mapping written)) {
      return entry;
    }
    Mapping config = without(models, written, "dependsOn");
    if (config.get("container") instanceof Mapping container) {
      config =
          config.with("container", container.location(), without(models, container, "startsAfter"));
    }
    return entry.with("config", config.location(), config);
  }

  private static Mapping without(List<String> models, Mapping keys, String key) {
    return keys.get(key) instanceof Tree.Sequence names
        ? keys.with(
            key,
            names.location(),
            new Tree.Sequence(
                names.location(),
                names.items().stream()
                    .filter(one -> !models.contains(Node.of(one).text()))
                    .toList()))
        : keys;
  }
}
