package dev.cascade.models.linux;

import dev.cascade.engine.LowLevel;
import dev.cascade.linux.LinuxLaunch;
import dev.cascade.linux.kernel.Command;
import dev.cascade.models.program.Placeholders;
import dev.cascade.models.program.Supervisor;
import dev.cascade.oci.ImageConfig;
import dev.cascade.os.Timers;
import dev.cascade.os.fs.EmptyDirs;
import dev.cascade.os.fs.HostDisk;
import dev.cascade.os.fs.ImageFiles;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs a program from an image, with its health check. */
final class ImageProcess extends LinuxProcess {
  /** The characters of a failed check that a message shows. */
  private static final int OUTPUT_MAX = 300;

  private final Timers checks;
  private @Nullable ImageProgram opened;
  private long startNanos;

  ImageProcess(Supervisor supervisor, LinuxConfig config) {
    super(supervisor, config);
    this.checks = new Timers(env);
  }

  private ImageProgram program() {
    if (opened == null) {
      opened = refusing(() -> ImageProgram.of(config));
    }
    return opened;
  }

  private Placeholders values() {
    return new Placeholders(supervisor.hostName(), supervisor.podAddress(), null);
  }

  @Override
  public String name() {
    return Objects.requireNonNull(config.image());
  }

  @Override
  public String stopSignal(String usual) {
    return signal().name();
  }

  @Override
  LinuxConfig.StopSignal signal() {
    return program().stopSignal();
  }

  /** A kubelet ignores an image's check. */
  private Optional<ImageConfig.HealthCheck> healthCheck() {
    boolean serves = !config.ofImage().job() && config.client() == null && !config.lastCheck();
    return program()
        .healthCheck()
        .filter(
            _ -> serves && config.lifecycle().sign() == null && supervisor.podAddress() == null);
  }

  @Override
  public boolean givesSign() {
    return healthCheck().isPresent();
  }

  @Override
  Command commandOf(List<String> arguments) {
    return program().command(arguments, new TreeMap<>(), values());
  }

  @Override
  LinuxLaunch start(Map<String, String> variables, Map<String, String> texts) {
    ImageProgram program = program();
    ImageFiles files = refusing(() -> program.files(texts, values()));
    ((LowLevel) env).noteImage(name(), program.image().digest);
    LinuxLaunch launch =
        refusing(
            () ->
                new LinuxLaunch(
                    env,
                    disk -> install(files, disk),
                    program.command(program.arguments(), variables, values()),
                    this));
    if (!program.own().init()) {
      launch.runAsInit();
    }
    startNanos = env.monotonicNanos();
    checks.cancelAll();
    healthCheck().ifPresent(check -> awaitHealth(check, "Its first health check is not over."));
    return launch;
  }

  private void install(ImageFiles files, HostDisk disk) {
    boolean shares =
        files.mounts().stream().anyMatch(one -> one.place() == ImageFiles.Place.SHARED_DISK);
    EmptyDirs shared = shares ? (EmptyDirs) ((LowLevel) env).sharedDisk(EmptyDirs::new) : null;
    files.installOn(disk.volume, disk.isNew(), supervisor.hostName(), shared);
  }

  /** Compose restarts nothing for a failed check, so none follows the first success. */
  private void awaitHealth(ImageConfig.HealthCheck check, String missing) {
    supervisor.awaitsBoot(missing);
    boolean isStarting = env.monotonicNanos() - startNanos < check.startPeriod().toNanos();
    checks.after(
        (isStarting ? check.startInterval() : check.interval()).toNanos(), () -> run(check));
  }

  private void run(ImageConfig.HealthCheck check) {
    StringBuilder output = new StringBuilder();
    Runnable kill =
        Objects.requireNonNull(running)
            .check(
                commandOf(check.command()),
                line ->
                    output.append(output.length() < OUTPUT_MAX ? "\n  %.300s".formatted(line) : ""),
                status -> {
                  checks.cancelAll();
                  if (status == 0) {
                    supervisor.booted();
                  } else if (!supervisor.isTerminating()) {
                    awaitHealth(
                        check,
                        "Its health check exits with status %d.%s".formatted(status, output));
                  }
                });
    checks.after(check.timeout().toNanos(), kill);
  }

  @Override
  public void listens(int port, List<String> arguments) {
    LinuxLaunch launch = Objects.requireNonNull(running);
    new StoreLogins(commandOf(arguments).environment(), launch::textOf)
        .at(port, arguments)
        .ifPresent(((LowLevel) env).life()::servesStore);
    super.listens(port, arguments);
  }

  @Override
  public void kill() {
    checks.cancelAll();
    super.kill();
  }

  @Override
  public void exited(int status) {
    checks.cancelAll();
    super.exited(status);
  }
}
