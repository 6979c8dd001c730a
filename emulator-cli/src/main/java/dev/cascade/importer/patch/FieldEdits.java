package dev.cascade.importer.patch;

import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.patch.Declared.Slot;
import dev.cascade.importer.patch.Field.Home;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes and adds the fields of a service's manifests, or of its compose file. */
final class FieldEdits {
  /** The ways in which a probe asks, by their types in a scenario. */
  private static final Map<String, Object> ACTIONS =
      Keys.map("http", "httpGet", "tcp", "tcpSocket", "grpc", "grpc", "exec", "exec");

  /** Enough for the headers of a probe and for the expressions of a selector. */
  private static final int COPIED_DEPTH = 5;

  /**
   * A new value at a path of an object; null removes it.
   *
   * @param key that of the scenario which the field gives; else empty
   */
  private record Edit(String key, List<String> path, @Nullable Object value) {
    Edit(List<String> path, @Nullable Object value) {
      this("", path, value);
    }
  }

  private final Owner owner;
  private final Texts texts;
  private final String name;

  FieldEdits(Owner owner) {
    this.owner = owner;
    this.texts = owner.texts();
    Service.Declaration declaration = owner.service().declaration;
    this.name = declaration == null ? "" : declaration.name();
  }

  /** The workload, or the service in each compose file, the last one first. */
  private List<Declared> declarations() {
    Service.Declaration place = owner.service().declaration;
    if (place == null) {
      return List.of();
    }
    if (owner.service().isInCluster) {
      return Declared.object(new Declared.Line(place.file(), place.line()), owner.reading(), texts)
          .stream()
          .toList();
    }
    List<Declared> all = new ArrayList<>();
    owner.reading().plainFiles().stream()
        .filter(file -> file.toString().matches(".*\\.(ya?ml|json)"))
        .forEach(file -> Declared.service(file, name, texts).ifPresent(one -> all.add(0, one)));
    return all;
  }

  private List<Declared> objects(Field field) {
    return field.home() == Home.AUTOSCALER || field.home() == Home.BUDGET
        ? owner
            .line(field.key().split("\\.", 2)[0])
            .flatMap(line -> Declared.object(line, owner.reading(), texts))
            .stream()
            .toList()
        : declarations();
  }

  private List<String> path(Declared object, Home home, String dotted) {
    List<String> pod =
        object.node().text("kind").equals("Pod")
            ? List.of("spec")
            : List.of("spec", "template", "spec");
    List<String> path =
        new ArrayList<>(
            switch (home) {
              case POD -> pod;
              case CONTAINER -> Declared.joined(pod, List.of("containers", name));
              default -> List.<String>of();
            });
    List<String> steps = List.of(dotted.split("\\."));
    for (int i = 0; i < steps.size(); i++) {
      path.add(steps.get(i).equals("*") ? cpuMetric(object.node().at(path)) : steps.get(i));
    }
    return path;
  }

  private static String cpuMetric(@Nullable YamlNode metrics) {
    List<YamlNode> all = metrics == null ? List.of() : metrics.children;
    return String.valueOf(
        IntStream.range(0, all.size())
            .filter(index -> all.get(index).text("resource", "name").equals("cpu"))
            .findFirst()
            .orElse(0));
  }

  private boolean has(Declared object, Home home, String dotted) {
    return object.node().at(path(object, home, dotted)) != null;
  }

  private Optional<Field> field(String key) {
    return owner.fields(key).stream()
        .min(
            Comparator.comparing(
                row -> objects(row).stream().noneMatch(one -> has(one, row.home(), row.path()))));
  }

  /** Those that have a field come first, then the one that declares most. */
  private List<Declared> objectsFor(Field field) {
    return objects(field).stream()
        .sorted(
            Comparator.comparing((Declared one) -> !has(one, field.home(), field.path()))
                .thenComparing(
                    one ->
                        !has(one, field.home(), field.path())
                            && one.node().get("image") == null
                            && one.node().get("build") == null))
        .toList();
  }

  /** The place of a key, or else of the nearest thing around it, in the user's files. */
  Optional<Slot> slot(String key) {
    Stream<Slot> own =
        field(key).stream()
            .flatMap(
                field ->
                    objectsFor(field).stream()
                        .flatMap(
                            one ->
                                one.slots(path(one, field.home(), field.path()), texts).stream()));
    Stream<Slot> whole =
        Stream.of(owner)
            .flatMap(any -> declarations().stream())
            .flatMap(one -> one.slots(List.of(), texts).stream());
    // Overlays come before their base, but a template's likeliest object comes first.
    return own.findFirst().or(() -> whole.reduce((one, next) -> one.isTemplate() ? one : next));
  }

  /** Whether a compose service has a fixed name or port of the host, so that only one can run. */
  boolean isSingle() {
    return !owner.service().isInCluster
        && declarations().stream()
            .map(Declared::node)
            .anyMatch(
                service ->
                    service.get("container_name") != null
                        || Stream.ofNullable(service.get("ports"))
                            .flatMap(ports -> ports.real().children.stream())
                            .anyMatch(
                                port ->
                                    (port.text() + port.text("published"))
                                            .matches("(.*:)?([0-9]+|\\$\\{.*}):[0-9]+(/.*)?")
                                        || port.text("published").matches("[0-9]+")));
  }

  /** The ways to set keys that begin with the same word, the likeliest first. */
  Stream<Attempt> attempts(Map<String, String> values) {
    String block = values.keySet().iterator().next().split("\\.", 2)[0];
    Optional<Field> first =
        Stream.concat(values.keySet().stream(), Stream.of(block))
            .flatMap(key -> field(key).stream())
            .findFirst();
    if (first.isEmpty()) {
      return Stream.of();
    }
    Home home = first.get().home();
    if (objects(first.get()).isEmpty()) {
      return declarations().stream().flatMap(workload -> withObject(workload, home, values));
    }
    return objectsFor(first.get()).stream()
        .flatMap(object -> attempts(object, block, values, texts));
  }

  private Stream<Attempt> attempts(
      Declared object, String block, Map<String, String> values, Texts base) {
    List<Edit> edits = new ArrayList<>();
    Map<String, String> expected = new LinkedHashMap<>(values);
    boolean isProbe = Field.PROBES.contains(block) && !values.containsKey(block);
    if (isProbe && !addAction(object, block, expected, edits)) {
      return Stream.of();
    }
    for (String key : values.keySet()) {
      String value = Objects.requireNonNull(values.get(key));
      Field field = field(key).orElse(null);
      if (isProbe && key.matches(".*\\.(type|path)")) {
        continue;
      }
      if (field == null
          || (field.written(value) == null && !value.equals(Field.NONE))
          || (!has(object, field.home(), field.path())
              && field.rivals().stream()
                  .anyMatch(
                      rival ->
                          objects(field).stream()
                              .anyMatch(one -> has(one, field.home(), rival))))) {
        return Stream.of();
      }
      boolean isRemoved = value.equals(Field.NONE);
      expected.put(key, isRemoved ? field.usual() : field.rounded(value));
      edits.add(
          new Edit(
              key,
              path(object, field.home(), field.path()),
              isRemoved ? null : field.written(value)));
    }
    addConsequences(object, block, values, edits);
    edits.removeIf(edit -> edit.value() == null && object.node().at(edit.path()) == null);
    edits.replaceAll(
        edit ->
            edit.value() == null && edits.stream().allMatch(other -> other.value() == null)
                ? withEmptyParents(object, edit)
                : edit);
    edits.sort(Comparator.comparing(edit -> edit.value() == null)); // so that no mapping gets empty
    return placed(object, edits, expected, base);
  }

  /** A removal takes the mappings with it that have nothing else. */
  private static Edit withEmptyParents(Declared object, Edit removal) {
    List<String> outer = removal.path().subList(0, removal.path().size() - 1);
    YamlNode parent = object.node().at(outer);
    return outer.size() > 1 && parent != null && parent.children.size() == 1
        ? withEmptyParents(object, new Edit(removal.key(), outer, null))
        : removal;
  }

  /** Adds the edits without which Kubernetes would refuse the object. */
  private static void addConsequences(
      Declared object, String block, Map<String, String> values, List<Edit> edits) {
    if (block.equals("rollingUpdate")
        && object.node().text("spec", "strategy", "type").equals("Recreate")) {
      edits.add(new Edit(List.of("spec", "strategy", "type"), "RollingUpdate"));
    }
    if (block.equals("disruptionBudget")) {
      Stream.of("minAvailable", "maxUnavailable")
          .filter(key -> !values.containsKey(block + "." + key))
          .forEach(key -> edits.add(new Edit(List.of("spec", key), null)));
    }
  }

  /** Gives a probe its way to ask, if that is new; false if the files do not tell enough. */
  private boolean addAction(
      Declared object, String probe, Map<String, String> values, List<Edit> edits) {
    String oldType = owner.value(probe + ".type");
    String oldPath = owner.value(probe + ".path");
    String type = values.getOrDefault(probe + ".type", oldType.replace(Field.NONE, "http"));
    String url = type.equals("http") ? values.getOrDefault(probe + ".path", oldPath) : Field.NONE;
    Object key = ACTIONS.get(type);
    values.put(probe + ".path", url);
    if (type.equals(oldType) && url.equals(oldPath)) {
      return true;
    }
    List<String> path = path(object, Home.CONTAINER, Field.ofProbe(probe) + "." + key);
    if (type.equals("http") && object.node().at(path) != null) {
      return edits.add(new Edit(Declared.joined(path, List.of("path")), url));
    }
    Object action = key == null ? null : action(object, probe, type, url);
    if (action == null) {
      return false;
    }
    edits.add(new Edit(path, action));
    ACTIONS.values().stream()
        .filter(other -> !other.equals(key))
        .forEach(
            other ->
                edits.add(
                    new Edit(
                        path(object, Home.CONTAINER, Field.ofProbe(probe) + "." + other), null)));
    return true;
  }

  /** That of an equal probe, or else one for the port of a probe or of the container. */
  private @Nullable Object action(Declared object, String probe, String type, String url) {
    List<String> ports = new ArrayList<>();
    for (String other : Declared.joined(List.of(probe), Field.PROBES)) {
      String field = Field.ofProbe(other) + ".";
      YamlNode same = object.node().at(path(object, Home.CONTAINER, field + ACTIONS.get(type)));
      if (same != null && owner.has(Map.of(other + ".type", type, other + ".path", url))) {
        return same.content(COPIED_DEPTH);
      }
      ACTIONS.values().forEach(action -> ports.add(field + action + ".port"));
    }
    ports.add("ports.0.containerPort");
    return ports.stream()
        .flatMap(port -> Stream.ofNullable(object.node().at(path(object, Home.CONTAINER, port))))
        .map(port -> port.content(0))
        .filter(
            port ->
                type.equals("tcp")
                    || (type.equals("grpc") && port instanceof Integer)
                    || !url.equals(Field.NONE))
        .map(port -> Keys.map("path", url.equals(Field.NONE) ? null : url, "port", port))
        .findFirst()
        .orElse(null);
  }

  /** The first attempt takes the first slot of each edit, the next one the second, and so on. */
  private static Stream<Attempt> placed(
      Declared object, List<Edit> edits, Map<String, String> expected, Texts base) {
    Comparator<Slot> productionFirst =
        Comparator.comparing(
            slot -> !Declared.productionValues(object.rendered()).contains(slot.file()));
    List<List<Slot>> slots =
        edits.stream()
            .map(edit -> object.slots(edit.path(), base).stream().sorted(productionFirst).toList())
            .toList();
    int most =
        slots.stream().anyMatch(List::isEmpty)
            ? 0
            : slots.stream().mapToInt(List::size).max().orElse(0);
    return IntStream.range(0, most)
        .boxed()
        .flatMap(
            turn -> {
              List<Slot> chosen =
                  slots.stream().map(all -> all.get(Math.min(turn, all.size() - 1))).toList();
              Map<String, Attempt.Line> lines = new LinkedHashMap<>();
              for (int i = 0; i < edits.size(); i++) {
                Slot slot = chosen.get(i);
                lines.putIfAbsent(
                    edits.get(i).key(),
                    new Attempt.Line(slot.file(), slot.in(base).line(slot.path())));
              }
              Attempt.Line first = lines.values().iterator().next();
              return applied(chosen, edits, base)
                  .map(edited -> new Attempt(edited, first, lines, expected))
                  .stream();
            });
  }

  private static Optional<Texts> applied(List<Slot> slots, List<Edit> edits, Texts base) {
    Texts edited = base;
    for (int i = 0; i < edits.size(); i++) {
      Slot slot = slots.get(i);
      Object value = edits.get(i).value();
      YamlText text = slot.in(edited);
      Optional<String> changed =
          value == null ? text.without(slot.path()) : text.with(slot.path(), value);
      if (changed.isEmpty()) {
        return Optional.empty();
      }
      edited = edited.with(slot.file(), changed.get());
    }
    return Optional.of(edited);
  }

  /** Adds an autoscaler or a budget after its workload. A template's names cannot be copied. */
  private Stream<Attempt> withObject(Declared workload, Home home, Map<String, String> values) {
    return workload.slots(List.of("spec", "selector"), texts).stream()
        .filter(slot -> !slot.isTemplate() && slot.missing(texts) == 0)
        .filter(slot -> workload.rendered() == null || workload.rendered().template() == null)
        .flatMap(
            slot -> {
              YamlText text = slot.in(texts);
              Path file = slot.file();
              List<String> path = List.of(String.valueOf(text.root.children.size()));
              return text
                  .withDocument(
                      emptyObject(
                          home, text.nearest(slot.path().subList(0, slot.path().size() - 2))))
                  .stream()
                  .flatMap(
                      longer ->
                          attempts(
                              new Declared(
                                  file.toString(), null, new YamlText(longer, false), path),
                              "",
                              values,
                              texts.with(file, longer)));
            });
  }

  private static Map<String, Object> emptyObject(Home home, YamlNode workload) {
    String name = workload.text("metadata", "name");
    String namespace = workload.text("metadata", "namespace");
    Object metadata = Keys.map("name", name, "namespace", namespace.isEmpty() ? null : namespace);
    if (home == Home.BUDGET) {
      Object selector =
          Objects.requireNonNull(workload.at(List.of("spec", "selector"))).content(COPIED_DEPTH);
      return Keys.map(
          "apiVersion",
          "policy/v1",
          "kind",
          "PodDisruptionBudget",
          "metadata",
          metadata,
          "spec",
          Map.of("selector", selector));
    }
    Object target =
        Keys.map(
            "apiVersion", workload.text("apiVersion"), "kind", workload.text("kind"), "name", name);
    Object cpu =
        Keys.map(
            "name", "cpu", "target", Keys.map("type", "Utilization", "averageUtilization", 80));
    Object spec =
        Keys.map(
            "scaleTargetRef",
            target,
            "metrics",
            List.of(Keys.map("type", "Resource", "resource", cpu)));
    return Keys.map(
        "apiVersion",
        "autoscaling/v2",
        "kind",
        "HorizontalPodAutoscaler",
        "metadata",
        metadata,
        "spec",
        spec);
  }

  /** The ways to give the program a variable that it lacks. */
  Stream<Attempt> withVariable(String variable, String value, Map<String, String> expected) {
    return declarations().stream()
        .sorted(
            Comparator.comparing(
                one -> one.node().get("image") == null && one.node().get("build") == null))
        .flatMap(
            object ->
                (owner.service().isInCluster
                        ? Stream.of(
                            new Edit(
                                path(object, Home.CONTAINER, "env"),
                                List.of(Keys.map("name", variable, "value", value))))
                        : Stream.of(
                            new Edit(List.of("environment", variable), value),
                            new Edit(List.of("environment"), List.of(variable + "=" + value))))
                    .flatMap(edit -> placed(object, List.of(edit), expected, texts)));
  }
}
