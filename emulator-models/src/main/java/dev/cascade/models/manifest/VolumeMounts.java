package dev.cascade.models.manifest;

import static dev.cascade.models.manifest.Trees.put;

import dev.cascade.os.fs.ContainerMounts.Rights;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Writes the volumeMounts of a container as its key {@code mounts}. */
final class VolumeMounts {
  private final Reading reading;
  final ContainerUser user;
  private final List<Tree> mounts = new ArrayList<>();

  VolumeMounts(Reading reading, Node container) {
    this.reading = reading;
    this.user = new ContainerUser(reading, container);
  }

  /** Returns the volume that a mount names; it may not exist. */
  Node find(Node mount) {
    return reading.pod().items("spec", "volumes").stream()
        .filter(volume -> volume.text("name").equals(mount.text("name")))
        .findFirst()
        .orElse(new Node(null, mount.location()));
  }

  static String folderOf(Node mount) {
    return ("/" + mount.text("mountPath")).replaceAll("/+", "/").replaceFirst("/$", "");
  }

  /** A volume without a source is one too, and one of huge pages is none. */
  static boolean isEmptyDir(Node volume) {
    return volume.exists()
        && List.of("name", "emptyDir").containsAll(volume.entries().keySet())
        && volume.text("emptyDir", "medium").matches("(Memory)?");
  }

  void addEmptyDir(Node mount, String path, String subPath) {
    String name = mount.text("name") + (subPath.isEmpty() ? "" : "/" + subPath);
    Mapping keys = put(Trees.empty(mount), "emptyDir", name, mount);
    Node medium = find(mount).get("emptyDir", "medium");
    Node limit = find(mount).get("emptyDir", "sizeLimit");
    if (medium.is("Memory")) {
      keys = put(keys, "inMemory", true, medium);
    }
    if (!limit.text().matches("0?")) {
      keys = put(keys, "sizeLimit", Objects.requireNonNull(limit.tree()), limit);
    }
    add(
        withRights(keys, user.rightsToEmptyDirs(), mount),
        path,
        mount.get("readOnly").is("true"),
        mount);
  }

  /** Adds a ConfigMap or Secret, which a kubelet always mounts read-only. */
  void addFiles(Node mount, String path, Map<String, Node> modes) {
    Mapping keys = Trees.empty(mount);
    if (modes.values().stream().anyMatch(Node::exists)) {
      Mapping stated = keys;
      List<Integer> numbers = new ArrayList<>();
      for (Map.Entry<String, Node> file : modes.entrySet()) {
        Node mode = file.getValue();
        if (mode.exists()) {
          numbers.add(user.modeOf(number(mode)));
          stated = put(stated, file.getKey(), Integer.toOctalString(numbers.getLast()), mode);
        }
      }
      keys = withRights(put(keys, "modes", stated, mount), user.rightsTo(mount, numbers), mount);
    }
    add(keys, path, true, mount);
  }

  private static Mapping withRights(Mapping keys, Rights rights, Node mount) {
    return rights == Rights.OWNER ? keys : put(keys, "rights", rights, mount);
  }

  private void add(Mapping keys, String path, boolean isReadOnly, Node mount) {
    mounts.add(
        put(put(user.withFsGroup(keys), "path", path, mount), "readOnly", isReadOnly, mount));
  }

  /** For kubectl, as in YAML 1.1, a number with a leading zero is octal. */
  private int number(Node mode) {
    String text = mode.text();
    if (text.matches("0o?[0-7]{1,3}")) {
      return Integer.parseInt(text.replaceFirst("0o?", ""), 8);
    } else if (!text.matches("0|[1-9][0-9]{0,2}") || Integer.parseInt(text) > 0777) {
      reading.refuse(
          mode, "The mode (%s) must be from 0 to 0777. Maybe it lacks its leading 0?", text);
      return 0;
    }
    return Integer.parseInt(text);
  }

  Mapping addTo(Mapping container) {
    return mounts.isEmpty()
        ? container
        : container.with(
            "mounts", container.location(), new Sequence(container.location(), mounts));
  }
}
