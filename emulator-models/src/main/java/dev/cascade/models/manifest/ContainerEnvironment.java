package dev.cascade.models.manifest;

import static dev.cascade.models.manifest.Trees.put;

import dev.cascade.models.program.Placeholders;
import dev.cascade.scenario.config.Tree.Mapping;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The variables and files of a container. Those of the user's program override them. */
final class ContainerEnvironment {
  /** An escaped dollar, or a variable (expand.go in Kubernetes' third_party/forked/golang). */
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]{0,256}+)\\)");

  private static final Pattern LABEL = Pattern.compile("metadata\\.(labels|annotations)\\['(.*)']");

  /**
   * Characters of a variable or an argument: Linux starts no program with more (MAX_ARG_STRLEN).
   */
  private static final int LONGEST = 128 << 10;

  /** Stands for bytes that are no UTF-8. */
  private static final char UNDECODED = '\uFFFD';

  final VolumeMounts volumes;
  private final Reading reading;
  private final Mapping ownVariables;
  private final Mapping ownFiles;
  private final Map<String, DataSource.Entry> variables = new LinkedHashMap<>();
  private final Map<String, DataSource.Entry> files = new LinkedHashMap<>();

  ContainerEnvironment(Reading reading, Node container, Mapping config) {
    this.reading = reading;
    this.volumes = new VolumeMounts(reading, container);
    this.ownVariables = Trees.below(config, "environment");
    this.ownFiles = Trees.below(config, "files");
    container.items("envFrom").forEach(this::addVariables);
    container.items("env").forEach(this::addVariable);
  }

  /** The variables that the program gets. */
  Map<String, String> variables() {
    Map<String, String> all = new LinkedHashMap<>();
    variables.forEach((name, entry) -> all.put(name, entry.text()));
    ownVariables
        .entries()
        .keySet()
        .forEach(name -> all.put(name, Node.of(ownVariables).text(name)));
    return all;
  }

  /** The variables of the manifest that the user has not replaced; they may be changed. */
  Map<String, DataSource.Entry> ofManifest() {
    return variables;
  }

  /** Adds the variables and files to the settings of a program. */
  Mapping addTo(Mapping config) {
    return Trees.merged(
        with(with(config.only(List.of()), "environment", variables), "files", files), config);
  }

  private static Mapping with(Mapping config, String key, Map<String, DataSource.Entry> texts) {
    Mapping all = config;
    for (Map.Entry<String, DataSource.Entry> one : texts.entrySet()) {
      Node place = one.getValue().place();
      Mapping known = all.get(key) instanceof Mapping some ? some : Trees.empty(place);
      all = put(all, key, put(known, one.getKey(), one.getValue().text(), place), place);
    }
    return all;
  }

  /** The text of a value or an argument, with the variables so far in place of $(NAME). */
  String expanded(Node written) {
    return expanded(written, variables());
  }

  /** A kubelet gives a probe only the written values (ExpandContainerCommandOnlyStatic). */
  String expandedForProbe(Node written, Node container) {
    Map<String, String> known = new TreeMap<>();
    container.items("env").forEach(one -> known.put(one.text("name"), one.text("value")));
    return expanded(written, known);
  }

  private String expanded(Node written, Map<String, String> known) {
    Matcher reference = REFERENCE.matcher(checked(written.text(), written));
    StringBuilder text = new StringBuilder();
    while (text.length() <= LONGEST && reference.find()) {
      String name = reference.group(1);
      String value = name == null ? "$" : known.getOrDefault(name, reference.group());
      reference.appendReplacement(text, Matcher.quoteReplacement(value));
    }
    if (reference.appendTail(text).length() > LONGEST) {
      reading.refuse(
          written,
          "This value has more than 128 KiB, which Linux refuses. Maybe variables repeat each other?");
      return "";
    }
    return text.toString();
  }

  private String checked(String text, Node place) {
    Optional<String> placeholder = Placeholders.firstIn(text);
    if (placeholder.isPresent()) {
      reading.refuse(
          place,
          "This text contains %s, which would be replaced by a value of the pod here. Maybe give the program its own variable or file in its place?",
          placeholder.get());
    }
    return text;
  }

  private boolean isReplaced(String name, Node place) {
    if (ownVariables.get(name) != null && place.get("valueFrom", "secretKeyRef").tree() == null) {
      reading.omissions.add("the manifest's value of " + name, place);
    }
    return ownVariables.get(name) != null;
  }

  private void addVariables(Node item) {
    DataSource source = DataSource.ofVariables(item);
    String prefix = item.text("prefix");
    all(source)
        .forEach(
            (key, entry) -> {
              if (!isReplaced(prefix + key, entry.place())) {
                variables.put(prefix + key, usable(source, key, entry));
              }
            });
  }

  private void addVariable(Node variable) {
    String name = variable.text("name");
    DataSource source = DataSource.ofVariable(variable);
    if (name.isEmpty()) {
      reading.refuse(
          variable, "This variable has no name. Maybe write it as {name: NAME, value: VALUE}?");
    } else if (isReplaced(name, variable)) {
      variable.accept();
    } else if (source.reference().exists()) {
      one(source, source.reference().text("key")).ifPresent(entry -> variables.put(name, entry));
    } else if (variable.get("valueFrom").exists()) {
      variable.accept();
      field(variable.text("valueFrom", "fieldRef", "fieldPath"))
          .ifPresentOrElse(
              text -> variables.put(name, new DataSource.Entry(text, variable)),
              () -> reading.omissions.add("the variable " + name, variable));
    } else {
      variables.put(name, new DataSource.Entry(expanded(variable.get("value")), variable));
    }
  }

  private Optional<String> field(String path) {
    Matcher label = LABEL.matcher(path);
    if (label.matches()) {
      return Optional.of(reading.pod().text("metadata", label.group(1), label.group(2)));
    }
    return switch (path) {
      case "metadata.name" -> Optional.of("{host}");
      case "status.podIP", "status.podIPs" -> Optional.of("{ip}");
      case "metadata.namespace" ->
          Optional.of(reading.namespace().isEmpty() ? "default" : reading.namespace());
      default -> Optional.empty();
    };
  }

  private Map<String, DataSource.Entry> all(DataSource source) {
    Optional<Map<String, DataSource.Entry>> data = reading.data(source);
    if (!source.isOptional() && data.isEmpty()) {
      refuseUnknown(source, "KEY", "is not in the manifest");
    } else if (data.isEmpty()) {
      noteOptional(source);
    }
    return data.orElseGet(LinkedHashMap::new);
  }

  private Optional<DataSource.Entry> one(DataSource source, String key) {
    Optional<Map<String, DataSource.Entry>> data = reading.data(source);
    Optional<DataSource.Entry> entry = data.map(values -> values.get(key));
    if (!source.isOptional() && entry.isEmpty()) {
      refuseUnknown(
          source,
          key,
          data.isEmpty() ? "is not in the manifest" : "has no text for the key (" + key + ")");
    } else if (data.isEmpty()) {
      noteOptional(source);
    }
    return entry.map(found -> usable(source, key, found));
  }

  private void noteOptional(DataSource source) {
    reading.omissions.add(
        "the missing optional %s %s".formatted(source.kind(), source.name()), source.reference());
  }

  private DataSource.Entry usable(DataSource source, String key, DataSource.Entry entry) {
    boolean isUndecoded =
        entry.text().indexOf(UNDECODED) >= 0
            || entry.text().indexOf(0) >= 0
            || (entry.text().isEmpty() && !entry.place().text().isBlank());
    if (entry.isEncrypted() || isUndecoded) {
      refuseUnknown(
          source, key, "has a value (%s) that is encrypted, or is no text".formatted(key));
    }
    return new DataSource.Entry(checked(entry.text(), entry.place()), entry.place());
  }

  private void refuseUnknown(DataSource source, String key, String problem) {
    reading.refuse(
        source.reference(),
        "The %s (%s) %s. Maybe %s?",
        source.kind(),
        source.name(),
        problem,
        source.isSecret()
            ? reading.wording.secret(source.name(), key)
            : "add a file that has it to those of the manifest");
  }

  void mount(Node mount) {
    String folder = VolumeMounts.folderOf(mount);
    List<DataSource> sources = sourcesOf(mount);
    Node volume = volumes.find(mount);
    if ((sources.isEmpty() && !VolumeMounts.isEmptyDir(volume)) || folder.isEmpty()) {
      reading.omissions.add("the volume at " + folder, mount);
    } else if (sources.isEmpty()) {
      volumes.addEmptyDir(mount, folder, partOf(mount));
    } else if ((folder + "/").startsWith(PostgresContainer.SCRIPTS)
        && sources.stream().anyMatch(source -> binaryDataOf(source).isPresent())) {
      reading.refuse(
          mount,
          "A database's initial scripts cannot be binaryData here. Maybe unpack them into data?");
    } else {
      volumes.addFiles(mount, folder, addFiles(mount));
    }
  }

  /** The ConfigMaps and Secrets of a mount. */
  List<DataSource> sourcesOf(Node mount) {
    return DataSource.ofMount(mount, reading).stream()
        .filter(one -> one.reference().exists())
        .toList();
  }

  Optional<Node> binaryDataOf(DataSource source) {
    return reading
        .manifest
        .find(source.kind(), reading.namespace(), source.name())
        .map(object -> object.get("binaryData"))
        .filter(binary -> !binary.entries().isEmpty());
  }

  /** Returns the subPath of a mount. A run's folder shows it, so it takes no other variable. */
  String partOf(Node mount) {
    Node expression = mount.get("subPathExpr");
    if (expression.text().isEmpty()) {
      return mount.text("subPath").replaceFirst("/$", "");
    } else if (REFERENCE
            .matcher(expression.text())
            .results()
            .map(found -> found.group(1))
            .allMatch(name -> name == null || isFieldOfPod(name))
        && mount.text("subPath").isEmpty()) {
      return expanded(expression).replaceFirst("/$", "");
    }
    reading.refuse(
        expression,
        "A subPathExpr can have only variables with the pod's name, namespace, labels or address here, and no subPath beside it. Maybe write its value as a subPath?");
    return "";
  }

  private boolean isFieldOfPod(String variable) {
    DataSource.Entry entry = variables.get(variable);
    return entry != null
        && !entry.text().isEmpty()
        && entry.place().get("valueFrom", "fieldRef").exists();
  }

  /** Returns the files of a mount by their paths, for a program that gets no volume. */
  Map<String, DataSource.Entry> filesOf(Node mount) {
    Map<String, DataSource.Entry> own = new LinkedHashMap<>();
    addFiles(mount).keySet().forEach(path -> own.computeIfAbsent(path, files::get));
    return own;
  }

  /** Returns the modes of the added files. */
  private Map<String, Node> addFiles(Node mount) {
    String folder = VolumeMounts.folderOf(mount);
    String part = partOf(mount);
    Node volume = volumes.find(mount);
    Map<String, Node> modes = new LinkedHashMap<>();
    for (DataSource source : sourcesOf(mount)) {
      binaryDataOf(source).ifPresent(binary -> reading.omissions.add("binaryData", binary));
      Map<String, String> keysByPath = new LinkedHashMap<>();
      Map<String, Node> ownModes = new LinkedHashMap<>();
      Node usual = source.reference().get("defaultMode").or(volume.get("projected", "defaultMode"));
      for (Node item : source.reference().items("items")) {
        keysByPath.put(item.text("path"), item.text("key"));
        ownModes.put(item.text("path"), item.get("mode").or(usual));
      }
      if (keysByPath.isEmpty() && part.isEmpty()) {
        all(source).keySet().forEach(key -> keysByPath.put(key, key));
      } else if (keysByPath.isEmpty()) {
        keysByPath.put(part, part);
      }
      keysByPath.forEach(
          (path, key) -> {
            if (part.isEmpty() || (path + "/").startsWith(part + "/")) {
              String file = folder + (part.isEmpty() ? "/" : "") + path.substring(part.length());
              addFile(file, source, key);
              if (files.containsKey(file) || ownFiles.text(file) != null) {
                modes.put(file, ownModes.getOrDefault(path, usual));
              }
            }
          });
    }
    return modes;
  }

  private void addFile(String path, DataSource source, String key) {
    if (ownFiles.get(path) == null) {
      one(source, key).ifPresent(entry -> files.put(path, entry));
    } else if (!source.isSecret()) {
      reading.omissions.add("the manifest's text of " + path, source.reference());
    }
  }
}
