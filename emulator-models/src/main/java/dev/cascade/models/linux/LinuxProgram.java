package dev.cascade.models.linux;

import dev.cascade.linux.LinuxPlatform;
import dev.cascade.models.program.Lists;
import dev.cascade.models.program.ProgramBuilder;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.TopologyEntry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;

/**
 * An unchanged Linux program on emulated hosts {@code <name>-1} and on. It is experimental, and
 * needs Linux on x86-64. Immutable. In arguments, scripts, variables and files, {@code {host}} and
 * {@code {number}} stand for the host's name and number.
 *
 * <pre>{@code
 * LinuxProgram.of("shop", 2).app("service").command("python3", "/app/shop.py").waitingForPort(8080)
 * }</pre>
 */
public final class LinuxProgram extends ProgramBuilder<LinuxProgram> {
  private final LinuxConfig config;

  private LinuxProgram(Common common, LinuxConfig own) {
    super(common);
    this.config =
        LinuxConfigCopy.of(own)
            .environment(common.environment())
            .files(common.files())
            .httpPort(common.httpPort())
            .cores(common.cores())
            .diskSpace(common.diskSpace())
            .restartAfter(common.restartAfter())
            .readyWhen(common.readyWhen())
            .readyAfter(common.readyAfter())
            .grace(common.grace())
            .lastCheck(common.lastCheck())
            .dependsOn(common.dependsOn())
            .build();
  }

  /** A program on this many hosts. */
  public static LinuxProgram of(String name, int hosts) {
    return new LinuxProgram(
        defaults(name, hosts, LinuxConfig.class), Settings.defaults(LinuxConfig.class));
  }

  /**
   * Whether this machine can run Linux programs, for JUnit's
   * {@code @EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")}.
   */
  public static boolean isAvailable() {
    return LinuxPlatform.refusal().isEmpty();
  }

  /**
   * Makes a container image its root: a name such as {@code postgres:17}, {@code oci:FOLDER:NAME}
   * or {@code docker-archive:FILE}. A command then replaces that of the image.
   */
  public LinuxProgram image(String reference) {
    return with(copy().image(reference));
  }

  /** Replaces the entrypoint of its image, and drops the image's command. */
  public LinuxProgram entrypoint(String... arguments) {
    return with(container().entrypoint(List.of(arguments)));
  }

  /** Replaces the user of its image: a name or number, and any group after a colon. */
  public LinuxProgram user(String user) {
    return with(container().user(user));
  }

  /** Mounts a real file or folder in its image. Writes go to a copy on the emulated disk. */
  public LinuxProgram mount(String source, String path) {
    var mount = new ContainerConfig.Mount(path, null, source, null, false, false, false, false);
    return with(container().mounts(Lists.plus(config.ofImage().mounts(), List.of(mount))));
  }

  /** Makes it ready when a command in its image succeeds, which runs each second until then. */
  public LinuxProgram healthCheck(String program, String... arguments) {
    List<String> command = Lists.plus(List.of(program), List.of(arguments));
    return with(
        container()
            .healthCheck(
                new ContainerConfig.HealthCheck(
                    command, Duration.ofSeconds(1), null, null, null, false)));
  }

  /** Shows each system call in its log, as strace does. */
  public LinuxProgram logCalls() {
    return with(copy().logCalls(true));
  }

  /** Sets the program, by its name or its path, and its arguments. */
  public LinuxProgram command(String program, String... arguments) {
    return with(copy().script(null).command(Lists.plus(List.of(program), List.of(arguments))));
  }

  /** Sets a text for /bin/sh in place of a command. */
  public LinuxProgram script(String text) {
    return with(copy().command(List.of()).script(Objects.requireNonNull(text)));
  }

  /** Names the folder with your own code, which the program sees as /app and can only read. */
  public LinuxProgram app(String folder) {
    return with(copy().app(folder));
  }

  /** Adds installations outside /usr. They keep their paths, and their bin is on the PATH. */
  public LinuxProgram software(String... folders) {
    return with(copy().software(Lists.plus(config.software(), List.of(folders))));
  }

  /** Sets a text for /bin/sh that prepares a new host, before the run and without a network. */
  public LinuxProgram setUp(String script) {
    return with(copy().setUp(script));
  }

  /** Adds a file in base64, in which no {@code {host}} of the text is replaced. No API. */
  public LinuxProgram encodedFile(String path, String text) {
    return file(path, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Checks that a host with some software could start a program. No API.
   *
   * @throws IllegalArgumentException if it could not
   */
  public static void requireInstalled(String program, List<String> software) {
    LinuxConfig config =
        of("any", 1).software(software.toArray(String[]::new)).script("true").entry().config();
    var _ = Installed.of(config).locate(program);
  }

  /**
   * Sets the signal that asks it to end, such as {@code SIGQUIT}; by default that of its image, or
   * SIGTERM.
   */
  public LinuxProgram stopSignal(String name) {
    return with(
        copy()
            .stopSignal(
                Settings.of(
                        LinuxConfig.class,
                        "{stopSignal: '%s'}".formatted(name.toLowerCase(Locale.ROOT)))
                    .stopSignal()));
  }

  /**
   * Runs it again and again until the run is ending, with a pause between its rounds. Each is an
   * operation: the status 0 confirms it, 75 leaves its outcome unknown, and others fail the run.
   */
  public LinuxProgram asClient(Duration pause) {
    return with(copy().client(new LinuxConfig.Client(pause)));
  }

  /**
   * Returns an entry for {@code ScenarioBuilder.entry} or {@code Emulation.with}, spread over these
   * zones.
   */
  public TopologyEntry<LinuxConfig> entry(String... zones) {
    LinuxModel model =
        common.lines() == null
            ? new LinuxModel()
            : new LinuxModel("linux-" + common.name(), common.lines());
    return new TopologyEntry<>(
        common.name(), model, config, common.hosts(), List.of(zones), new TreeMap<>());
  }

  private LinuxConfigCopy copy() {
    return LinuxConfigCopy.of(config);
  }

  private ContainerConfigCopy container() {
    return ContainerConfigCopy.of(config.ofImage());
  }

  private LinuxProgram with(ContainerConfigCopy changed) {
    return with(copy().container(changed.build()));
  }

  private LinuxProgram with(LinuxConfigCopy changed) {
    return new LinuxProgram(common, changed.build());
  }

  @Override
  protected LinuxProgram with(Common changed) {
    return new LinuxProgram(changed, config);
  }
}
