package dev.cascade.models.linux;

import dev.cascade.engine.HostKernel;
import dev.cascade.engine.UsedBinaries;
import dev.cascade.jvm.classes.JarContents;
import dev.cascade.linux.LinuxPlatform;
import dev.cascade.models.jvm.HttpBridge;
import dev.cascade.models.program.ContainerStart;
import dev.cascade.models.program.Containerized;
import dev.cascade.models.program.Dependencies;
import dev.cascade.models.program.PodBridges;
import dev.cascade.models.program.ProgramKind;
import dev.cascade.models.program.RestartAction;
import dev.cascade.models.program.Supervisor;
import dev.cascade.node.Action;
import dev.cascade.node.EventInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.ImmutableValue;
import dev.cascade.node.JoinHost;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Surroundings;
import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.net.ModelBridge;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An unchanged Linux program on each host of an entry, or in each pod of a deployment.
 *
 * @param lines a test's consumer of printed lines
 */
@ImmutableValue // a kubelet keeps it on disk, in the settings of its pods
public record LinuxModel(String name, @Nullable Consumer<String> lines)
    implements Containerized<LinuxConfig> {
  private static final String TEMPLATE = "node";
  private static final ProgramKind KIND = new ProgramKind("linux", "A Linux program");

  /** A guess at an interpreter that loads a small application. */
  private static final Duration START_TIME = Duration.ofSeconds(1);

  private static ProgramKind kindOf(LinuxConfig config) {
    return new ProgramKind(KIND.prefix(), KIND.subject(), config.stopSignalOrUsual().name());
  }

  /** The model of scenario files. */
  public LinuxModel() {
    this("linux", null);
  }

  @Override
  public String summary() {
    return "A container image, an installed Linux program or a script, unchanged; experimental.";
  }

  @Override
  public Class<LinuxConfig> configType() {
    return LinuxConfig.class;
  }

  @Override
  public void place(Placement<LinuxConfig> placement, @Nullable Surroundings others) {
    LinuxConfig config = placement.config();
    String entry = placement.entry();
    if (others == null) {
      HostNetwork.placeWith(placement, any -> ModelBridge.NONE);
    } else {
      HttpBridge.place(placement, config.httpPort(), others);
    }
    HostKernel.placeAliases(placement, config.otherNames());
    ProcessSpec<Object> process =
        Supervisor.spec(
            kindOf(config),
            entry,
            config.lifecycle(),
            others,
            lines,
            supervisor -> LinuxProcess.of(supervisor, config));
    placement.template(
        TEMPLATE,
        HostSpec.cores(config.cores()).diskSpace(config.diskSpace()),
        boot -> boot.start(entry, process));
    if (config.httpPort() != null) {
      placement.serves(TEMPLATE, entry);
    }
    placement.replicas(TEMPLATE);
  }

  @Override
  public ProcessSpec<?> container(LinuxConfig config, ContainerStart start) {
    LinuxConfig inPod =
        LinuxConfigCopy.of(config)
            .cores(start.cores())
            .environment(ContainerStart.environment(config.environment()))
            .build();
    return Supervisor.spec(
        kindOf(config),
        config.lifecycle(),
        start,
        supervisor -> LinuxProcess.of(supervisor, inPod));
  }

  @Override
  public void checkPods(LinuxConfig config, int pods) {
    Containerized.super.checkPods(config, pods);
    ContainerConfig own = config.ofImage();
    if (!own.mounts().isEmpty()
        || own.healthCheck() != null
        || own.restart() != null
        || own.job()
        || own.keepsFirstStart()
        || !own.aliases().isEmpty()
        || !own.startsAfter().isEmpty()) {
      throw new IllegalArgumentException(
          "In a pod, the deployment has the volumes, probes and names. Maybe leave out the container's mounts, healthCheck, restart, job, keepsFirstStart, aliases and startsAfter?");
    } else if (config.client() != null) {
      throw new IllegalArgumentException(
          "A client's rounds count by host, so it cannot run in a pod. Maybe make it an entry of the topology?");
    }
  }

  @Override
  public PodBridges bridges(Surroundings others) {
    return HttpBridge.forPods(others);
  }

  @Override
  public @Nullable Integer httpPort(LinuxConfig config) {
    return config.httpPort();
  }

  @Override
  public boolean runsCommands() {
    return true;
  }

  @Override
  public boolean hasCosts(LinuxConfig config) {
    return false;
  }

  @Override
  public Duration startTime() {
    return START_TIME;
  }

  @Override
  public void checkCode(LinuxConfig config) {
    if (config.image() == null) {
      var _ = HostCommands.of(config, "pod-1", null);
    } else {
      ImageProgram.of(config).check();
    }
  }

  @Override
  public void check(String entry, LinuxConfig config, Surroundings others) {
    new Dependencies(entry, config.lifecycle(), others).check();
    try {
      if (config.image() != null) {
        checkCode(config);
        requireSharedVolumes(config.ofImage(), others.replicas(entry));
        return;
      }
      HostCommands commands = HostCommands.of(config, entry + "-1", null);
      for (String path : config.files().keySet()) {
        if (commands.installed().realFileOf(path).isPresent()
            || Path.of(path).normalize().startsWith("/dev")) {
          others.problem(
              entry,
              "files",
              "The path (%s) in files is not on the host's own disk. Maybe put it into /data or /etc?"
                  .formatted(path));
        }
      }
    } catch (IllegalArgumentException wrong) {
      others.problem(entry, "config", String.valueOf(wrong.getMessage()));
    }
  }

  /** Compose's replicas share their volumes, which is settled before a --set adds any. */
  private static void requireSharedVolumes(ContainerConfig own, int replicas) {
    if (own.literal()
        && replicas > 1
        && own.mounts().stream()
            .anyMatch(
                one ->
                    !one.shared()
                        && !one.readOnly()
                        && (one.volume() != null || one.source() != null))) {
      throw new IllegalArgumentException(
          "The replicas of this service would not share its volumes. Maybe give their number in the compose file, or in the scenario's topology?");
    }
  }

  @Override
  public boolean runsJvms() {
    return false;
  }

  @Override
  public boolean showsLines(LinuxConfig config) {
    return lines != null;
  }

  @Override
  public void prepare() {
    LinuxPlatform.require();
  }

  /** Installed software counts by the first binary alone, as it can be large. */
  @Override
  public String fingerprint(LinuxConfig config) {
    if (config.image() != null) {
      return ImageProgram.of(config).fingerprint();
    }
    try {
      return binary(config).flatMap(UsedBinaries::hashOf).orElse("")
          + JarContents.fingerprint(Stream.ofNullable(Installed.of(config).app()).toList());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public Optional<Map.Entry<String, String>> image(LinuxConfig config) {
    return Optional.ofNullable(config.image())
        .map(name -> Map.entry(name, ImageProgram.of(config).image().digest));
  }

  @Override
  public Optional<FirstStart> firstStart(LinuxConfig config) {
    return config.ofImage().keepsFirstStart()
            && !config.ofImage().job()
            && config.lifecycle().ofImage() != null
        ? Optional.of(
            new FirstStart(config.lifecycle().needs(), ImageProgram.of(config).localFingerprint()))
        : Optional.empty();
  }

  @Override
  public LinuxConfig fromZero(LinuxConfig config) {
    return config.ofImage().keepsFirstStart()
        ? LinuxConfigCopy.of(config)
            .container(ContainerConfigCopy.of(config.ofImage()).keepsFirstStart(false).build())
            .build()
        : config;
  }

  @Override
  public boolean needsOneShard(LinuxConfig config) {
    return config.ofImage().keepsFirstStart()
        || config.ofImage().mounts().stream().anyMatch(ContainerConfig.Mount::shared);
  }

  @Override
  public Optional<String> binary(LinuxConfig config) {
    if (config.image() != null) {
      return Optional.empty();
    }
    HostCommands commands = new HostCommands(config, Installed.of(config), "host-1", null);
    return commands.installed().realFileOf(commands.program()).map(Path::toString);
  }

  @Override
  public Offer offer(String entry, LinuxConfig config, Surroundings others) {
    return config.httpPort() == null ? Offer.NOTHING : Offer.UNKNOWN;
  }

  @Override
  public List<String> estimates(String entry, LinuxConfig config, int replicas) {
    return List.of(
        "%s is a Linux program: its capacity and its calls are left out here.".formatted(entry));
  }

  @Override
  public List<Action<LinuxConfig, ?>> actions() {
    return List.of(
        new RestartAction<LinuxConfig>(
            KIND, "Sends the stopSignal to one program after the other, and starts it again."),
        new JoinHost<>(TEMPLATE));
  }

  @Override
  public List<MetricInfo> metrics() {
    return Stream.concat(KIND.metrics().stream(), HttpBridge.METRICS.stream()).toList();
  }

  @Override
  public List<EventInfo> events() {
    return KIND.events();
  }
}
