package dev.cascade.models.coreos;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.consul.ConsulConfig;
import dev.cascade.models.docker.RegistryConfig;
import dev.cascade.models.systemd.Restart;
import dev.cascade.models.systemd.StartLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A set of identical units that run one of consul, registry and application. */
public record UnitConfig(
    @JsonPropertyDescription(
            "Name of the unit. If there are several, each name ends with a number, such as app-1.")
        String name,
    @JsonProperty(defaultValue = "1") @JsonPropertyDescription("Number of units.") int count,
    @JsonPropertyDescription(
            "Numbers of the machines to which the units are pinned, one for each unit. If absent, the units run anywhere.")
        List<Integer> machines,
    @JsonPropertyDescription(
            "Role of the machines to which fleet may give the units: central for those that run etcd, worker for the others. If absent, either.")
        @Nullable Role role,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether systemd starts the unit when its machine boots, which needs machines. Otherwise an operator starts it, for example with fleetctl.")
        boolean enabled,
    @JsonPropertyDescription("Consul server that the unit runs.") @Nullable ConsulConfig consul,
    @JsonPropertyDescription("Image registry that the unit runs.")
        @Nullable RegistryConfig registry,
    @JsonPropertyDescription(
            "Store from which a registry reads its settings when it starts. If absent, it needs none. Other programs do not use it.")
        @Nullable SettingsConfig settings,
    @JsonPropertyDescription(
            "Application that the unit runs. It serves the requests of front ends.")
        @Nullable ApplicationConfig application,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether the program runs in a container. Otherwise systemd starts it directly.")
        boolean docker,
    @JsonPropertyDescription(
            "Name of the container, or of the program's process if there is none. If absent, it is the unit's name.")
        @Nullable String container,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription("Number of different images, which the units use in turn.")
        int images,
    @JsonPropertyDescription(
            "Unit or topology entry that is the registry of the images. If absent, they are on all machines.")
        @Nullable String from,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the unit pulls its image before each start. Without the registry the start then fails, even if the machine has the image.")
        boolean pull,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the unit removes a leftover container of the same name by force before each start.")
        boolean clean,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the program's files are in a volume, which outlives the container.")
        boolean volume,
    @JsonProperty(defaultValue = "always")
        @JsonPropertyDescription(
            "Restart= of the unit: the exits after which systemd starts it again.")
        Restart restart,
    @JsonProperty(defaultValue = "100ms")
        @JsonPropertyDescription(
            "RestartSec= of the unit: the delay from its end to its next start. The default is systemd's.")
        Duration restartSec,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Start limit of the unit. Beyond it systemd gives up.")
        StartLimit startLimit,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Requires=docker.service: the unit starts the daemon, and stops and restarts with it. A daemon that ends by itself leaves the unit alone.")
        boolean requiresDocker,
    @JsonPropertyDescription(
            "Mean time between two lines that the program logs when nothing happens. If absent, it logs none.")
        @Nullable Duration idleLine,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "BindsTo=docker.service: the unit also stops when the daemon ends by itself, and systemd does not start it again for that.")
        boolean bindsToDocker) {
  /** A machine's role in a cluster, as in CoreOS's documentation. */
  public enum Role {
    /** A machine that runs etcd. */
    CENTRAL,
    /** A machine that does not run etcd. */
    WORKER
  }

  /** Settings in a key-value store. */
  public record SettingsConfig(
      @JsonPropertyDescription("Name of the units whose Consul servers the program asks.")
          String consul,
      @JsonPropertyDescription("Consul key that the program needs to start.") String key,
      @JsonProperty(defaultValue = "true")
          @JsonPropertyDescription(
              "Whether the program reads its settings from Consul. If not, they are in its image.")
          boolean enabled) {}

  public UnitConfig {
    machines = List.copyOf(machines);
    if (count < 1 || images < 1) {
      throw new IllegalArgumentException(
          "The count (" + count + ") and the images (" + images + ") must be at least 1.");
    }
    if (!machines.isEmpty() && machines.size() != count) {
      throw new IllegalArgumentException(
          "The machines ("
              + machines.size()
              + ") must be as many as the count ("
              + count
              + "), or none.");
    }
    if (enabled && machines.isEmpty()) {
      throw new IllegalArgumentException(
          "A unit (" + name + ") that is enabled needs machines. Maybe machines: [1]?");
    }
    long programs = Stream.of(consul, registry, application).filter(each -> each != null).count();
    if (programs != 1) {
      throw new IllegalArgumentException(
          "A unit ("
              + name
              + ") runs one of consul, registry and application, not "
              + programs
              + ".");
    }
    if (pull && from == null) {
      throw new IllegalArgumentException(
          "A unit (" + name + ") that pulls needs a registry. Maybe from: registry?");
    }
  }

  /** Returns the names of all instances. */
  List<String> instances() {
    List<String> names = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      names.add(count == 1 ? name : name + "-" + i);
    }
    return names;
  }

  /** Returns an instance's container name, which is also its process name. */
  String container(String instance) {
    return container == null ? instance : container;
  }

  /** Returns an instance's image name. */
  String image(int index) {
    return images == 1 ? name : name + "-" + (index % images + 1);
  }
}
