package dev.cascade.models.linux;

import dev.cascade.linux.kernel.Command;
import dev.cascade.models.program.Lists;
import dev.cascade.models.program.Placeholders;
import dev.cascade.oci.ContainerImage;
import dev.cascade.oci.Digests;
import dev.cascade.oci.ImageConfig;
import dev.cascade.oci.ImageStore;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.ImageFiles;
import dev.cascade.os.fs.ImageFiles.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings of a program, joined with those of its image as Docker joins them. */
record ImageProgram(LinuxConfig config, ContainerConfig own, ContainerImage image) {
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** Docker's defaults (moby, daemon/health.go). */
  private static final Duration CHECK_TIME = Duration.ofSeconds(30);

  private static final Duration START_INTERVAL = Duration.ofSeconds(5);

  /**
   * Opens the image, which may have to be pulled or unpacked.
   *
   * @throws IllegalArgumentException if it is unfit, or this command may not start it
   */
  static ImageProgram of(LinuxConfig config) {
    ContainerConfig own = config.ofImage();
    return new ImageProgram(
        config,
        own,
        ImageStore.open(
            new ImageStore.Request(
                Objects.requireNonNull(config.image()),
                folderOf(config),
                own.builtBy(),
                Installed::requireAllowed)));
  }

  private static Path folderOf(LinuxConfig config) {
    return Path.of(Objects.requireNonNullElse(config.relativeTo(), "")).toAbsolutePath();
  }

  /** Fails for all that can be seen without a start. */
  void check() {
    if (arguments().isEmpty()) {
      throw new IllegalArgumentException(
          "The image (%s) has no command. Maybe give the program one?".formatted(config.image()));
    } else if (own.healthCheck() != null
        && own.healthCheck().required()
        && healthCheck().isEmpty()) {
      throw new IllegalArgumentException(
          "The image (%s) has no health check, but another program waits for one. Maybe give it the command of one?"
              .formatted(config.image()));
    }
    var _ = stopSignal();
    var _ = mounts(false);
  }

  List<String> arguments() {
    if (config.script() != null) {
      return List.of("/bin/sh", "-c", config.script());
    }
    List<String> given = own.entrypoint();
    List<String> entrypoint = given == null ? image.config.entrypoint() : given;
    return Lists.plus(
        entrypoint.equals(List.of("")) ? List.of() : entrypoint,
        config.command().isEmpty() && (given == null || given.isEmpty())
            ? image.config.command()
            : config.command());
  }

  LinuxConfig.StopSignal stopSignal() {
    String name = image.config.stopSignal();
    return config.stopSignal() != null || name.isEmpty()
        ? config.stopSignalOrUsual()
        : LinuxConfig.StopSignal.named(name);
  }

  /** With all its times; empty if there is none, or another sign takes its place. */
  Optional<ImageConfig.HealthCheck> healthCheck() {
    ImageConfig.HealthCheck base = image.config.healthCheck();
    var given =
        Objects.requireNonNullElse(
            own.healthCheck(),
            new ContainerConfig.HealthCheck(null, null, null, null, null, false));
    return Optional.of(
            new ImageConfig.HealthCheck(
                Objects.requireNonNullElse(given.command(), base.command()),
                firstOf(given.interval(), base.interval(), CHECK_TIME),
                firstOf(given.timeout(), base.timeout(), CHECK_TIME),
                firstOf(given.startPeriod(), base.startPeriod(), Duration.ZERO),
                firstOf(given.startInterval(), base.startInterval(), START_INTERVAL)))
        .filter(one -> !one.command().isEmpty());
  }

  private static Duration firstOf(@Nullable Duration given, Duration ofImage, Duration usual) {
    return given != null && given.isPositive() ? given : ofImage.isPositive() ? ofImage : usual;
  }

  private String folder() {
    return FileTree.normal(Objects.requireNonNullElse(own.folder(), image.config.folder()));
  }

  private String filled(String text, Placeholders values) {
    return own.literal() ? text : values.fill(text);
  }

  /** Takes variables beside those of the image and the settings. */
  Command command(List<String> arguments, Map<String, String> variables, Placeholders values) {
    String hostname = Objects.requireNonNullElse(own.hostname(), values.host());
    Map<String, String> all = new TreeMap<>(variables);
    all.put("PATH", PATH);
    all.put("HOSTNAME", hostname);
    all.putAll(image.config.environment());
    config
        .environment()
        .forEach((name, value) -> all.put(filled(name, values), filled(value, values)));
    boolean isOfImage = image.config.healthCheck().command().equals(arguments);
    return new Command(
        arguments.stream()
            .map(one -> isOfImage || isInImage(one) ? one : filled(one, values))
            .toList(),
        all,
        List.of(),
        config.cores(),
        null,
        new Command.InImage(user(), own.groups(), folder(), hostname));
  }

  /** A group alone goes with the image's user. */
  private String user() {
    String user = Objects.requireNonNullElse(own.user(), image.config.user());
    return user.startsWith(":") ? image.config.user().replaceFirst(":.*", "") + user : user;
  }

  private boolean isInImage(String argument) {
    return image.config.entrypoint().contains(argument)
        || image.config.command().contains(argument);
  }

  /** Takes further files by their paths. */
  ImageFiles files(Map<String, String> further, Placeholders values) {
    Map<String, String> texts = new TreeMap<>(further);
    texts.put("/etc/hosts", "127.0.0.1\tlocalhost\n");
    texts.put("/etc/hostname", Objects.requireNonNullElse(own.hostname(), values.host()) + "\n");
    texts.put("/etc/resolv.conf", "nameserver 127.0.0.11\n");
    config
        .files()
        .forEach(
            (path, text) ->
                texts.put(
                    FileTree.normal(
                        (path.startsWith("/") ? "" : folder() + "/") + filled(path, values)),
                    filled(text, values)));
    return new ImageFiles(
        image::root, mounts(values.podAddress() != null), texts, folder(), own.readOnly());
  }

  /** On a host, the image's own volumes count too. */
  private List<ImageFiles.Mount> mounts(boolean isInPod) {
    List<ImageFiles.Mount> all = new ArrayList<>(own.mounts().stream().map(this::mountOf).toList());
    for (String written : isInPod ? List.<String>of() : image.config.volumes()) {
      String path = FileTree.normal(written);
      if (!path.matches("/|/(dev|proc|sys)(/.*)?")
          && all.stream().noneMatch(one -> one.path().equals(path))) {
        all.add(
            mountOf(new ContainerConfig.Mount(path, null, null, null, false, false, false, false)));
      }
    }
    return all;
  }

  /** A source is named as it is written, since its real path differs between machines. */
  private ImageFiles.Mount mountOf(ContainerConfig.Mount mount) {
    String path = FileTree.normal(mount.path());
    String source = mount.source();
    return new ImageFiles.Mount(
        path,
        mount.inMemory() ? Place.MEMORY : mount.shared() ? Place.SHARED_DISK : Place.OWN_DISK,
        Digests.of(
            mount.volume() != null
                ? "volume " + mount.volume()
                : source != null ? "source " + source : "path " + path),
        source == null ? null : realPathOf(source),
        FileTree.namesIn(Objects.requireNonNullElse(mount.subPath(), "")),
        source == null && !mount.noCopy(),
        mount.readOnly());
  }

  private Path realPathOf(String source) {
    Path real;
    try {
      real = folderOf(config).resolve(source).toRealPath();
    } catch (IOException | InvalidPathException missing) {
      throw new IllegalArgumentException(
          "The source of a mount (%s) is missing. Maybe create it, or use a volume?"
              .formatted(source),
          missing);
    }
    if (Stream.of("/dev", "/proc", "/sys")
            .anyMatch(one -> real.startsWith(one) || Path.of(one).startsWith(real))
        || !(Files.isDirectory(real) || Files.isRegularFile(real))) {
      throw new IllegalArgumentException(
          "The source of a mount (%s) is a socket, a device or a part of the running machine, which no program may reach. Maybe leave it out?"
              .formatted(source));
    }
    Installed.requireAllowed(real);
    return real;
  }

  /** Changes with the image, and with the name, mode, size or time of a mounted file. */
  String fingerprint() {
    return fingerprint("");
  }

  /** Also sees a file that was replaced with its size and time, but holds on this machine alone. */
  String localFingerprint() {
    return fingerprint(",ctime");
  }

  private String fingerprint(String furtherAttributes) {
    StringBuilder all = new StringBuilder(image.digest);
    for (ImageFiles.Mount mount : mounts(false)) {
      if (mount.source() != null) {
        all.append(RealTree.stampOf(mount.source(), furtherAttributes));
      }
    }
    return Digests.of(all.toString());
  }
}
