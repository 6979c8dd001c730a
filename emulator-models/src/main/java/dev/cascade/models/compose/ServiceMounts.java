package dev.cascade.models.compose;

import dev.cascade.models.manifest.Node;
import dev.cascade.os.fs.FileTree;
import dev.cascade.scenario.config.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;

/** The volumes, bind mounts, secrets and configs of all services, and which of them are shared. */
final class ServiceMounts {
  /**
   * One mount of a service. Without a volume or a source, it is anonymous.
   *
   * @param hosts the replicas of that service
   */
  private record Use(
      String service,
      int hosts,
      String path,
      Kind kind,
      String name,
      String subPath,
      boolean isReadOnly,
      boolean copies) {
    boolean overlaps(Use other) {
      return kind == other.kind
          && switch (kind) {
            case VOLUME -> name.equals(other.name);
            case BIND ->
                Path.of(name).startsWith(other.name) || Path.of(other.name).startsWith(name);
            case ANONYMOUS, MEMORY -> equals(other);
          };
    }
  }

  private enum Kind {
    VOLUME,
    BIND,
    ANONYMOUS,
    MEMORY
  }

  private final ComposeProject<Path> project;
  private final Remarks remarks;
  private final Path folder;
  private final List<Use> uses = new ArrayList<>();
  private final Map<String, Map<String, String>> texts = new TreeMap<>();

  /** Takes the folder from which the sources' relative paths start. */
  ServiceMounts(ComposeProject<Path> project, Remarks remarks, Path folder) {
    this.project = project;
    this.remarks = remarks;
    this.folder = realOf(folder);
  }

  void add(String name, Node service, int hosts) {
    for (Node item : service.items("volumes")) {
      remarks.at(item, () -> addVolume(name, hosts, item));
    }
    for (Node item : service.items("tmpfs")) {
      if (item.text().contains(":")) {
        remarks.hasNoEffect("the options of a tmpfs");
      }
      add(new Use(name, hosts, item.text().split(":", -1)[0], Kind.MEMORY, "", "", false, false));
    }
    service
        .items("secrets")
        .forEach(item -> addFile(name, hosts, item, "secrets", "/run/secrets/"));
    service.items("configs").forEach(item -> addFile(name, hosts, item, "configs", "/"));
  }

  private void addVolume(String service, int hosts, Node item) {
    boolean isShort = item.tree() instanceof Tree.Scalar;
    List<String> parts = List.of(item.text().split(":", 3));
    List<String> options = parts.size() > 2 ? List.of(parts.get(2).split(",")) : List.of();
    String source = isShort ? (parts.size() > 1 ? parts.getFirst() : "") : item.text("source");
    String target = isShort ? parts.get(Math.min(1, parts.size() - 1)) : item.text("target");
    String type = isShort ? (source.matches("[./~].*") ? "bind" : "volume") : item.text("type");
    boolean isReadOnly = options.contains("ro") || Remarks.isTrue(item.get("read_only"));
    boolean copies = !options.contains("nocopy") && !Remarks.isTrue(item.get("volume", "nocopy"));
    if (item.get("tmpfs").exists()) {
      remarks.hasNoEffect("the options of a tmpfs");
    }
    Node declared = project.project().get("volumes", source);
    Node device = declared.get("driver_opts", "device");
    if (type.equals("volume") && declared.text("driver_opts", "o").contains("bind")) {
      addBind(
          new Use(service, hosts, target, Kind.BIND, pathOf(device), "", isReadOnly, false), item);
    } else if (type.equals("bind")) {
      addBind(
          new Use(service, hosts, target, Kind.BIND, pathOf(item, source), "", isReadOnly, false),
          item);
    } else if (type.equals("tmpfs") || (type.equals("volume") && source.isEmpty())) {
      Kind kind = type.equals("tmpfs") ? Kind.MEMORY : Kind.ANONYMOUS;
      add(new Use(service, hosts, target, kind, "", "", isReadOnly, copies));
    } else if (!type.equals("volume")) {
      remarks.refuse(
          item, "A mount of the type (%s) is not emulated.".formatted(type), service, "volumes");
    } else if (declared.tree() == null) {
      throw new IllegalArgumentException(
          "The volume (%s) is not declared. Maybe add it under volumes?".formatted(source));
    } else {
      if (declared.get("external").exists() || declared.get("driver_opts").exists()) {
        remarks.note(
            declared, "The volume (%s) begins empty here, on the emulated disk.".formatted(source));
      }
      add(
          new Use(
              service,
              hosts,
              target,
              Kind.VOLUME,
              declared.get("name").exists() ? declared.text("name") : source,
              item.text("volume", "subpath"),
              isReadOnly,
              copies));
    }
  }

  private String pathOf(Node path) {
    return pathOf(path, path.text());
  }

  private String pathOf(Node place, String path) {
    String whole =
        path.replaceFirst(
            "^~(?=/|$)", Matcher.quoteReplacement(project.variable("HOME").orElse("~")));
    return realOf(
            project
                .anchor(place)
                .resolveSibling(whole.startsWith("/") ? whole : project.prefix(place) + whole)
                .toAbsolutePath()
                .normalize())
        .toString();
  }

  /** Docker follows the links in a source's path, whose end may be missing. */
  private static Path realOf(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException missing) {
      Path parent = path.getParent();
      return parent == null ? path : realOf(parent).resolve(parent.relativize(path));
    }
  }

  private void addBind(Use use, Node item) {
    if (use.name.matches(".*/(docker|podman|containerd)\\.sock")) {
      remarks.refuse(
          item,
          "The service (%s) mounts Docker's socket, and no Docker runs in the emulation."
              .formatted(use.service),
          use.service,
          "volumes");
    } else {
      add(use);
    }
  }

  private void add(Use use) {
    if (FileTree.normal(use.path).equals("/dev/shm") && use.kind == Kind.MEMORY) {
      remarks.hasNoEffect("a tmpfs at /dev/shm");
    } else {
      uses.add(use);
    }
  }

  private void addFile(String service, int hosts, Node item, String key, String usualFolder) {
    String name = item.get("source").or(item).text();
    String target = item.get("target").exists() ? item.text("target") : name;
    String path = target.startsWith("/") ? target : usualFolder + target;
    Node declared = project.project().get(key, name);
    String text =
        declared.get("content").exists()
            ? declared.text("content")
            : project.variable(declared.text("environment")).orElse(null);
    List.of("uid", "gid", "mode").stream()
        .filter(one -> item.get(one).exists())
        .forEach(one -> remarks.hasNoEffect(key + "." + one));
    if (declared.get("file").exists() && Files.notExists(Path.of(pathOf(declared.get("file"))))) {
      remarks.error(
          declared.get("file"), "The file of (%s) is missing. Maybe create it?".formatted(name));
    } else if (declared.get("file").exists()) {
      add(new Use(service, hosts, path, Kind.BIND, pathOf(declared.get("file")), "", true, false));
    } else if (text != null) {
      texts.computeIfAbsent(service, _ -> new TreeMap<>()).put(path, text);
    } else {
      remarks.error(
          item,
          "The %s have no file, content or set variable for (%s). Maybe give it a file?"
              .formatted(key, name));
    }
  }

  private String shown(String realPath) {
    Path path = Path.of(realPath);
    return path.startsWith(folder) ? "./" + folder.relativize(path) : realPath;
  }

  /** Returns a service's secrets and configs that have no file, once all services are added. */
  Map<String, String> textsOf(String service, Node place) {
    Map<String, String> own = texts.getOrDefault(service, new TreeMap<>());
    for (String path : own.keySet()) {
      if (uses.stream()
          .anyMatch(
              use ->
                  use.service.equals(service)
                      && Path.of(path).startsWith(use.path)
                      && settingsOf(use).containsKey("shared"))) {
        remarks.error(
            place,
            "The secret or config (%s) would lie in a shared volume, where other hosts see it. Maybe give it a file in place of its content?"
                .formatted(path));
      }
    }
    return own;
  }

  /** Returns the settings of a service's mounts, once all services are added. */
  List<Map<String, Object>> of(String service) {
    return uses.stream().filter(use -> use.service.equals(service)).map(this::settingsOf).toList();
  }

  private Map<String, Object> settingsOf(Use use) {
    List<Use> group = groupOf(use);
    Map<String, Object> mount = new LinkedHashMap<>();
    mount.put("path", use.path);
    String subPath = use.subPath;
    switch (use.kind) {
      case VOLUME -> mount.put("volume", use.name);
      case BIND -> {
        String outermost =
            group.stream()
                .map(Use::name)
                .min(Comparator.comparingInt(String::length))
                .orElseThrow();
        if (Files.exists(Path.of(outermost))) {
          mount.put("source", shown(outermost));
        } else { // Docker makes an empty folder
          mount.put("volume", shown(outermost));
          mount.put("noCopy", true);
        }
        subPath = Path.of(outermost).relativize(Path.of(use.name)).toString();
      }
      case MEMORY -> mount.put("inMemory", true);
      case ANONYMOUS -> {}
    }
    if (!subPath.isEmpty()) {
      mount.put("subPath", subPath);
    }
    boolean hasOthers =
        use.hosts > 1 || group.stream().anyMatch(one -> !one.service.equals(use.service));
    boolean isFixed = use.kind == Kind.BIND && group.stream().allMatch(Use::isReadOnly);
    if (hasOthers && !isFixed && (use.kind == Kind.VOLUME || use.kind == Kind.BIND)) {
      mount.put("shared", true);
    }
    if (use.isReadOnly) {
      mount.put("readOnly", true);
    }
    if (!use.copies && (use.kind == Kind.VOLUME || use.kind == Kind.ANONYMOUS)) {
      mount.put("noCopy", true);
    }
    return mount;
  }

  /** The mounts that can see a change made through this one, or the reverse, and so on. */
  private List<Use> groupOf(Use use) {
    List<Use> group = new ArrayList<>(List.of(use));
    for (int i = 0; i < group.size(); i++) {
      Use member = group.get(i);
      for (Use other : uses) {
        if (!group.contains(other) && member.overlaps(other)) {
          group.add(other);
        }
      }
    }
    return group;
  }
}
