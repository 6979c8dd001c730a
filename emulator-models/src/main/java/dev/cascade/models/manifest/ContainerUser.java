package dev.cascade.models.manifest;

import dev.cascade.os.fs.ContainerMounts.Rights;
import dev.cascade.scenario.config.Tree.Mapping;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The rights that its securityContext gives a container to its volumes. These belong to root, and
 * to the pod's fsGroup or else to the group 0.
 */
final class ContainerUser {
  /** The rights that an fsGroup adds (roMask in pkg/volume/volume_linux.go). */
  private static final int GROUP_MASK = 0440;

  /** The bits of a part of a mode that count on a read-only mount. */
  private static final int READ_AND_EXECUTE = 5;

  /** Whether the container runs an image, whose users are emulated as they are. */
  boolean isExact;

  private final Reading reading;
  private final String name;
  private final Node own;
  private final Node ofPod;

  ContainerUser(Reading reading, Node container) {
    this.reading = reading;
    this.name = container.text("name");
    this.own = container.get("securityContext");
    this.ofPod = reading.pod().get("spec", "securityContext");
  }

  /** A container's field overrides that of its pod. */
  private String field(String key) {
    String usual = ofPod.text(key);
    return own.get(key).exists() ? own.text(key) : usual;
  }

  /** Adds its settings to those of a program from an image. */
  Mapping ofImage(Mapping keys) {
    Mapping all = keys;
    String user = field("runAsUser");
    String group = field("runAsGroup");
    if (!user.isEmpty() || !group.isEmpty()) {
      all = Trees.put(all, "user", group.isEmpty() ? user : user + ":" + group, own);
    }
    List<String> groups =
        Stream.concat(
                Stream.of(ofPod.text("fsGroup")),
                ofPod.items("supplementalGroups").stream().map(Node::text))
            .filter(one -> !one.isEmpty())
            .toList();
    all = groups.isEmpty() ? all : Trees.put(all, "groups", groups, ofPod);
    return own.get("readOnlyRootFilesystem").is("true")
        ? Trees.put(all, "readOnly", true, own)
        : all;
  }

  private boolean hasFsGroup() {
    return !ofPod.text("fsGroup").isEmpty();
  }

  /** Adds the pod's fsGroup, if it has one, to the keys of a mount. */
  Mapping withFsGroup(Mapping mount) {
    Node group = ofPod.get("fsGroup");
    return hasFsGroup()
        ? Trees.put(mount, "fsGroup", Objects.requireNonNull(group.tree()), group)
        : mount;
  }

  /** A user that only the image names may be root. */
  private boolean mayBeRoot() {
    String user = field("runAsUser");
    return (!field("runAsNonRoot").equals("true") && user.isEmpty()) || user.equals("0");
  }

  Rights rightsToEmptyDirs() {
    return isExact || mayBeRoot() ? Rights.OWNER : hasFsGroup() ? Rights.GROUP : Rights.OTHERS;
  }

  /** Returns the mode that a kubelet gives a file. */
  int modeOf(int stated) {
    return hasFsGroup() ? stated | GROUP_MASK : stated;
  }

  /** Returns the part of these modes that applies. */
  Rights rightsTo(Node mount, List<Integer> modes) {
    String user = field("runAsUser");
    String group = field("runAsGroup");
    Rights ofRoot =
        overridesModes() && !agree(Rights.OWNER, Rights.ROOT, modes) ? Rights.ROOT : Rights.OWNER;
    if (isExact) {
      return Rights.OWNER;
    } else if (user.equals("0")) {
      return ofRoot;
    } else if (mayBeRoot()) {
      return hasFsGroup() && agree(ofRoot, Rights.GROUP, modes) ? Rights.GROUP : ofRoot;
    } else if (hasFsGroup()
        || group.equals("0")
        || ofPod.items("supplementalGroups").stream().anyMatch(one -> one.is("0"))) {
      return Rights.GROUP;
    } else if (!group.isEmpty() || agree(Rights.GROUP, Rights.OTHERS, modes)) {
      return Rights.OTHERS;
    } else if (!reading.isLeftOut(name + ".groups")) {
      reading.refuse(
          mount,
          "The modes of the volume (%s) need the group 0, and only its image says whether the container (%s) has it. Maybe add an fsGroup to the pod's securityContext, or %s if it has?",
          mount.text("name"),
          name,
          reading.wording.without(name + ".groups"));
    }
    return Rights.GROUP;
  }

  private boolean overridesModes() {
    return !namesOverride("drop") || namesOverride("add");
  }

  private boolean namesOverride(String list) {
    return own.items("capabilities", list).stream()
        .anyMatch(one -> one.text().matches("(?i)ALL|(CAP_)?DAC_OVERRIDE"));
  }

  private static boolean agree(Rights one, Rights other, List<Integer> modes) {
    return modes.stream()
        .allMatch(mode -> ((one.in(mode) ^ other.in(mode)) & READ_AND_EXECUTE) == 0);
  }
}
