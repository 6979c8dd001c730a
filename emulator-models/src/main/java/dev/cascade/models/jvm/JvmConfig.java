package dev.cascade.models.jvm;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.http.ProgramSettings;
import dev.cascade.models.program.HostFileTexts;
import dev.cascade.models.program.Lifecycle;
import dev.cascade.models.program.ProgramConfig;
import dev.cascade.models.program.ReadyWhen;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Guess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The settings of a JVM program. */
@RecordBuilder
public record JvmConfig(
    @JsonPropertyDescription(
            "Class with the method main. Required, but Pekko nodes have it in their application.")
        @JsonProperty(defaultValue = "''")
        String main,
    @JsonPropertyDescription(
            "Arguments of main. Here, in setUp and in the three maps, {host} and {number} stand for the name and number of the host or pod, and {ip} for a pod's address.")
        List<String> arguments,
    @JsonPropertyDescription(
            "Class path: jars, folders of classes, and lib/* for all jars of a folder. If absent, those of --models.")
        List<String> jars,
    @JsonPropertyDescription(
            "Class path to which a rolling restart moves each host, for good, or a rollout the pods. If absent, it keeps its jars.")
        List<String> upgradeTo,
    @JsonPropertyDescription(
            "Absolute folder from which relative paths of jars start. If absent, that of the scenario's file.")
        @Nullable String relativeTo,
    @JsonPropertyDescription(
            "Main class and arguments of a program that prepares a new host. It runs to its end before the first start, and its files are synced.")
        List<String> setUp,
    @JsonPropertyDescription("System properties, as after -D.") Map<String, String> properties,
    @JsonPropertyDescription(
            "Environment variables, beside HOME and PATH. JAVA_TOOL_OPTIONS may hold -D and --add-opens.")
        Map<String, String> environment,
    @JsonPropertyDescription("Texts of the files that a new host has, by their paths.")
        Map<String, String> files,
    @JsonPropertyDescription(
            "Packages of the JDK that are open to reflection, as java.base/java.nio.")
        List<String> opens,
    @JsonPropertyDescription(
            "Port at which the program takes HTTP/1.1 from loads, balancers and calls. If absent, they cannot target it.")
        @Nullable Integer httpPort,
    @JsonPropertyDescription(
            "Classes in --models that implement Decoder. They name the messages of further protocols, for diagrams and the fault search.")
        List<String> decoders,
    @JsonPropertyDescription("Cores of each host, which size the pools and serve the costs.")
        @JsonProperty(defaultValue = "2")
        int cores,
    @JsonPropertyDescription("Costs of methods and threads. Other code takes no time.")
        List<CostRule> costs,
    @JsonPropertyDescription(DiskSpace.DESCRIPTION) @Nullable DiskSpace diskSpace,
    @JsonPropertyDescription(
            "Time from an exit with an error, or in a rolling restart, until the next start.")
        @Guess("the start of a container and a JVM")
        @JsonProperty(defaultValue = "5s")
        Duration restartAfter,
    @JsonPropertyDescription(
            "Sign that the program serves. Drawn faults, loads, and programs without such a sign wait for the first one. If absent, the httpPort is the sign.")
        @Nullable ReadyWhen readyWhen,
    @JsonPropertyDescription(
            "Time from that sign, or else from a start, until the host counts as ready, also for atOnce and a rolling restart. If absent, none after a sign, and 5 s after a start; a program without a sign that is named in a dependsOn must exit first.")
        @Nullable Duration readyAfter,
    @JsonPropertyDescription(
            "Whether the program starts only near the end of the run, when all is quiet, to examine the system.")
        @JsonProperty(defaultValue = "false")
        boolean lastCheck,
    @JsonPropertyDescription(
            "Time that shutdown hooks have after SIGTERM; the default is that of Kubernetes.")
        @JsonProperty(defaultValue = "30s")
        Duration grace,
    @JsonPropertyDescription(
            "How each start gets its own static fields. If absent, a run has fresh classes, and a search has shared ones that it checks.")
        @Nullable Classes classes,
    @JsonUnwrapped JvmExtras extras)
    implements ProgramSettings, ProgramConfig {
  /** The ways to give each start its own static fields. */
  public enum Classes {
    /** Each start loads its classes anew. */
    FRESH,
    /** Classes are loaded once, and their static fields move into the process. */
    SHARED
  }

  public JvmConfig {
    arguments = List.copyOf(arguments);
    jars = List.copyOf(jars);
    upgradeTo = List.copyOf(upgradeTo);
    setUp = List.copyOf(setUp);
    properties = Collections.unmodifiableMap(new TreeMap<>(properties));
    environment = Collections.unmodifiableMap(new TreeMap<>(environment));
    files = Collections.unmodifiableMap(new TreeMap<>(files));
    opens = List.copyOf(opens);
    if (httpPort != null && (httpPort < 1 || httpPort > 65_535)) {
      throw new IllegalArgumentException(
          "The httpPort (%s) must be from 1 to 65535. Maybe 8080?".formatted(httpPort));
    }
    decoders = List.copyOf(decoders);
    costs = List.copyOf(costs);
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (%s) must be at least 1.".formatted(cores));
    }
    if (restartAfter.toNanos() <= 0
        || (readyAfter != null && readyAfter.toNanos() <= 0)
        || grace.toNanos() <= 0) {
      throw new IllegalArgumentException(
          "The restartAfter, readyAfter and grace must be longer than zero.");
    }
    if (lastCheck && (readyWhen != null || readyAfter != null)) {
      throw new IllegalArgumentException(
          "Nothing waits for a last check. Maybe leave out its readyWhen and readyAfter?");
    }
    if (lastCheck && !extras.dependsOn().isEmpty()) {
      throw new IllegalArgumentException(
          "A last check starts at a fixed time. Maybe leave out its dependsOn?");
    }
    opens.forEach(JvmConfig::checkOpens);
    HostFileTexts.check(files.keySet());
  }

  /** Returns the settings of its supervisor. No API. */
  @Override
  public Lifecycle lifecycle() {
    return new Lifecycle(sign(), readyAfter, restartAfter, grace, extras.dependsOn(), lastCheck);
  }

  private @Nullable ReadyWhen sign() {
    if (readyWhen != null) {
      return readyWhen;
    }
    return httpPort == null || lastCheck ? null : new ReadyWhen(httpPort, null, false);
  }

  /** Takes a module and a package, with a slash between them. */
  static boolean isPackageOfJdk(String name) {
    String[] parts = name.split("/", 2);
    return parts.length == 2
        && ModuleLayer.boot()
            .findModule(parts[0])
            .filter(module -> module.getPackages().contains(parts[1]))
            .isPresent();
  }

  static void checkOpens(String opened) {
    if (!isPackageOfJdk(opened)) {
      throw new IllegalArgumentException(
          "The opens (%s) names no package of this JDK. Maybe a module and a package, as in java.base/java.nio?"
              .formatted(opened));
    }
  }
}
