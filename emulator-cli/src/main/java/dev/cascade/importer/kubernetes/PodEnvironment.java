package dev.cascade.importer.kubernetes;

import dev.cascade.importer.draft.Clues;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.kubernetes.KubernetesObjects.Item;
import dev.cascade.importer.manifest.Nodes;
import dev.cascade.importer.manifest.Notes;
import dev.cascade.importer.manifest.Program;
import dev.cascade.importer.manifest.Setting;
import dev.cascade.models.compose.Variables;
import dev.cascade.models.manifest.DataSource;
import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.config.Product;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the variables, commands and mounted files of a workload's containers. */
final class PodEnvironment {
  /** Files that hold no configuration of calls: dashboards, pages, data and certificates. */
  private static final Pattern NO_CONFIGURATION =
      Pattern.compile("(?i).*(dashboard.*|\\.(html?|css|md|sql|csv|crt|pem|key|svg))");

  private static final Pattern GRPC_PROBE = Pattern.compile("grpc.health.probe");

  private final KubernetesObjects objects;
  private final Workload workload;
  private final Notes notes;

  private PodEnvironment(KubernetesObjects objects, Workload workload, Notes notes) {
    this.objects = objects;
    this.workload = workload;
    this.notes = notes;
  }

  static void read(Workload workload, KubernetesObjects objects, Notes notes) {
    PodEnvironment environment = new PodEnvironment(objects, workload, notes);
    for (Node container : workload.containers()) {
      if (!workload.program().products.isTelemetry(container.text("image"))) {
        environment.read(container);
      }
    }
    List<Setting> settings = workload.program().settings;
    for (Node init : workload.pod().items("spec", "initContainers")) {
      int known = settings.size();
      environment.read(init);
      if (!workload.running().contains(init)) {
        workload.program().onlyAtStart.addAll(settings.subList(known, settings.size()));
      }
    }
  }

  private void read(Node container) {
    Map<String, Setting> own = new LinkedHashMap<>();
    Variables variables = new Variables(ImportException::of);
    Program program = workload.program();
    program.hasTunnel |= program.products.in(container.text("image"), Product.Kind.TUNNEL) != null;
    addServiceVariables(variables);
    for (Node source : container.items("envFrom")) {
      DataSource from = DataSource.ofVariables(source);
      Node reference = from.reference();
      Map<String, Setting> data = data(from, Setting.Kind.VARIABLE);
      if (data == null && !from.isOptional() && workload.program().takesLoad()) {
        program.missingSources.put(reference.text("name"), reference);
        notes.gap(
            reference,
            "Calls may be missing, as the files lack the Secrets or ConfigMaps",
            Shown.name(reference.name("name")));
      } else if (data != null) {
        data.forEach(
            (key, setting) -> {
              String name = source.text("prefix") + key;
              own.put(name, new Setting(name, setting.value(), setting.place(), setting.kind()));
              if (setting.value() == null) {
                program.sourceOfHidden.put(name, reference.text("name"));
              }
            });
      }
    }
    own.forEach(
        (key, setting) ->
            variables.values.put(key, Objects.requireNonNullElse(setting.value(), "")));
    for (Node variable : container.items("env")) {
      Setting setting = expanded(variable(variable), variables);
      own.put(setting.key(), setting);
      if (setting.value() != null) {
        variables.values.put(setting.key(), setting.value());
      }
    }
    List<Setting> settings = workload.program().settings;
    settings.addAll(own.values());
    List<Setting> texts = new ArrayList<>();
    String command = container.get("command").words() + " " + container.get("args").words();
    Node place = container.get("args").or(container.get("command"));
    texts.add(new Setting("the command", command, place, Setting.Kind.COMMAND));
    container.items("volumeMounts").forEach(mount -> texts.addAll(files(mount)));
    texts.replaceAll(text -> expanded(text, variables));
    settings.addAll(texts);
    if (workload.hasStack(container)) {
      addClues(container, own, texts);
    }
  }

  /** The kubelet gives each container the addresses of the Services of its namespace. */
  private void addServiceVariables(Variables variables) {
    for (Item service : objects.all("Service")) {
      if (service.isIn(workload.item().namespace())) {
        String name = service.name().toUpperCase(Locale.ROOT).replace('-', '_');
        variables.values.put(name + "_SERVICE_HOST", service.name());
        service.spec("ports").items().stream()
            .limit(1)
            .forEach(port -> variables.values.put(name + "_SERVICE_PORT", port.text("port")));
      }
    }
  }

  /**
   * The keys of a Secret that a controller decrypts or fetches; null if the files do not list them.
   */
  private @Nullable Map<String, Setting> promised(String name) {
    Map<String, Node> keys = new LinkedHashMap<>();
    for (Item item : objects.all("SealedSecret", "ExternalSecret")) {
      String target = item.spec("target", "name").text();
      if (item.isIn(workload.item().namespace())
          && name.equals(target.isEmpty() ? item.name() : target)
          && !item.spec("dataFrom").exists()) {
        keys.putAll(item.spec("encryptedData").entries());
        keys.putAll(item.spec("target", "template", "data").entries());
        item.spec("data").items().forEach(entry -> keys.put(entry.text("secretKey"), entry));
      }
    }
    Map<String, Setting> data = new LinkedHashMap<>();
    keys.forEach(
        (key, place) -> data.put(key, new Setting(key, null, place, Setting.Kind.VARIABLE)));
    return data.isEmpty() ? null : data;
  }

  /** Keeps what reveals the stack; the texts are the command, and then the mounted files. */
  private void addClues(Node container, Map<String, Setting> variables, List<Setting> texts) {
    Clues clues = workload.service().clues;
    clues.images.add(Nodes.clue(container.get("image"), "", container.text("image")));
    variables.forEach((name, setting) -> clues.variables.put(name, setting.clue(name)));
    clues.commands.add(texts.get(0).clue(""));
    texts.stream().skip(1).forEach(file -> clues.files.add(file.clue(file.key())));
    for (String key : List.of("readinessProbe", "livenessProbe", "startupProbe")) {
      Node probe = container.get(key);
      boolean isGrpc =
          probe.get("grpc").exists()
              || GRPC_PROBE.matcher(probe.get("exec", "command").words()).find();
      clues.probes.add(
          Nodes.clue(
              probe, "", isGrpc ? "/grpc.health.v1.Health/Check" : probe.text("httpGet", "path")));
    }
  }

  private static Setting expanded(Setting setting, Variables variables) {
    String written = setting.value();
    if (written == null || written.indexOf('$') < 0) {
      return setting;
    }
    String value = variables.expand(written, setting.place());
    return new Setting(setting.key(), value, setting.place(), setting.kind());
  }

  private Setting variable(Node variable) {
    String name = variable.text("name");
    Node from = variable.get("valueFrom");
    DataSource origin = DataSource.ofVariable(variable);
    Node reference = origin.reference();
    String value = variable.text("value");
    if (reference.exists()) {
      Map<String, Setting> data = data(origin, Setting.Kind.VARIABLE);
      Setting source = data == null ? null : data.get(reference.text("key"));
      if (source == null || source.value() == null) {
        workload.program().sourceOfHidden.put(name, reference.text("name"));
      }
      if (source != null) {
        return new Setting(name, source.value(), source.place(), source.kind());
      }
      value = data != null || origin.isOptional() ? "" : null;
    } else if (from.text("fieldRef", "fieldPath").equals("metadata.namespace")) {
      value = workload.item().namespace().isEmpty() ? "default" : workload.item().namespace();
    }
    return new Setting(name, value, variable, Setting.Kind.VARIABLE);
  }

  private List<Setting> files(Node mount) {
    List<Setting> files = new ArrayList<>();
    for (DataSource source : DataSource.ofMount(mount, workload)) {
      Node reference = source.reference();
      Map<String, Setting> data = data(source, Setting.Kind.FILE);
      if (data != null) {
        data.values().stream()
            .filter(file -> isMounted(file.key(), reference.items("items"), mount.text("subPath")))
            .filter(file -> !NO_CONFIGURATION.matcher(file.key()).matches())
            .forEach(files::add);
      }
    }
    return files;
  }

  private static boolean isMounted(String key, List<Node> chosen, String subPath) {
    if (chosen.isEmpty()) {
      return subPath.isEmpty() || subPath.equals(key);
    }
    return chosen.stream()
        .anyMatch(item -> item.text("key").equals(key) && item.text("path").startsWith(subPath));
  }

  /** The entries of a Secret or ConfigMap; null if the files lack it. */
  private @Nullable Map<String, Setting> data(DataSource from, Setting.Kind kind) {
    Item source = objects.find(from.kind(), workload.item().namespace(), from.name());
    if (source == null) {
      return from.isSecret() ? promised(from.name()) : null;
    }
    Map<String, Setting> data = new LinkedHashMap<>();
    from.entriesOf(source.node())
        .forEach(
            (key, entry) -> {
              // A file of one word is a variable under the file's name.
              boolean isWord = entry.text().strip().chars().noneMatch(Character::isWhitespace);
              data.put(
                  key,
                  new Setting(
                      key,
                      entry.isEncrypted() ? null : entry.text(),
                      entry.place(),
                      isWord ? Setting.Kind.VARIABLE : kind));
            });
    return data;
  }
}
