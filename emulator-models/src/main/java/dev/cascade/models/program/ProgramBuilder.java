package dev.cascade.models.program;

import dev.cascade.node.DiskSpace;
import dev.cascade.node.Size;
import dev.cascade.scenario.Settings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The methods that {@code JvmProgram} and {@code LinuxProgram} share. Immutable.
 *
 * @param <P> the kind of program
 */
public abstract class ProgramBuilder<P extends ProgramBuilder<P>> {
  /** What these methods have set; each kind copies it into its own settings. No API. */
  @RecordBuilder
  public record Common(
      String name,
      int hosts,
      Map<String, String> environment,
      Map<String, String> files,
      @Nullable Integer httpPort,
      int cores,
      @Nullable DiskSpace diskSpace,
      Duration restartAfter,
      @Nullable ReadyWhen readyWhen,
      @Nullable Duration readyAfter,
      Duration grace,
      List<String> dependsOn,
      boolean lastCheck,
      @Nullable Consumer<String> lines) {}

  protected final Common common;

  protected ProgramBuilder(Common common) {
    this.common = common;
  }

  /** Returns the common part of a new program, with the defaults of its kind's settings. */
  protected static Common defaults(String name, int hosts, Class<? extends Record> settings) {
    return ProgramBuilderCommonCopy.builder()
        .name(name)
        .hosts(hosts)
        .environment(new TreeMap<>())
        .files(new TreeMap<>())
        .cores(Settings.<Integer>defaultOf(settings, "cores"))
        .restartAfter(Settings.defaultOf(settings, "restartAfter"))
        .grace(Settings.defaultOf(settings, "grace"))
        .dependsOn(List.of())
        .build();
  }

  /** Returns this program with another common part, which its settings have checked. */
  protected abstract P with(Common changed);

  /** Adds an environment variable. */
  public P environment(String key, String value) {
    return with(copy().environment(plus(common.environment, key, value)).build());
  }

  /** Adds a file that each new host has. For a Linux program, a relative path starts at /data. */
  public P file(String path, String text) {
    return with(copy().files(plus(common.files, path, text)).build());
  }

  /**
   * Names the port at which it takes HTTP/1.1, so that loads, balancers and calls can target it.
   */
  public P httpPort(int port) {
    return with(copy().httpPort(port).build());
  }

  /** Sets the cores of each host, 2 by default. */
  public P cores(int cores) {
    return with(copy().cores(cores).build());
  }

  /** Limits the space that a host's files may take beyond those of the first start. */
  public P diskSpace(Size size) {
    return with(copy().diskSpace(new DiskSpace(size, new Size(0))).build());
  }

  /**
   * Sets the time from an exit with an error, or after SIGTERM, to the next start; 5 s by default.
   */
  public P restartAfter(Duration delay) {
    return with(copy().restartAfter(delay).build());
  }

  /**
   * Makes it ready when it listens on a port. Drawn faults, and programs without such a sign, wait
   * for that.
   */
  public P waitingForPort(int port) {
    return waitingFor(new ReadyWhen(port, null, false));
  }

  /** The same when it prints a line that contains a text. */
  public P waitingForLine(String text) {
    return waitingFor(new ReadyWhen(null, text, false));
  }

  /** Sets the sign of a ready-made server. No API. */
  public P waitingFor(ReadyWhen sign) {
    return with(copy().readyWhen(sign).build());
  }

  /**
   * Sets the time until the host counts as ready: from its sign, or else from a start (5 s by
   * default).
   */
  public P readyAfter(Duration delay) {
    return with(copy().readyAfter(delay).build());
  }

  /**
   * Holds its first start back until all hosts of these programs are ready. Restarts do not wait.
   */
  public P dependsOn(ProgramBuilder<?>... programs) {
    return dependsOn(Stream.of(programs).map(one -> one.common.name).toArray(String[]::new));
  }

  /** The same for the names of entries. */
  public P dependsOn(String... entries) {
    return with(copy().dependsOn(Lists.plus(common.dependsOn, List.of(entries))).build());
  }

  /** Sets the time from SIGTERM to SIGKILL, 30 s by default. */
  public P grace(Duration time) {
    return with(copy().grace(time).build());
  }

  /**
   * Starts it only near the end of the run, when all is quiet. The run does not pass unless it then
   * exits with status 0.
   */
  public P asLastCheck() {
    return with(copy().lastCheck(true).build());
  }

  /**
   * Gives each printed line to a consumer, after its emulated time and host. Several threads may
   * call it.
   */
  public P logging(Consumer<String> consumer) {
    return with(copy().lines(consumer).build());
  }

  private ProgramBuilderCommonCopy copy() {
    return ProgramBuilderCommonCopy.of(common);
  }

  protected static Map<String, String> plus(Map<String, String> old, String key, String value) {
    Map<String, String> all = new TreeMap<>(old);
    all.put(key, Objects.requireNonNull(value, key));
    return all;
  }
}
