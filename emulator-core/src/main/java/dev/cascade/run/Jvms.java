package dev.cascade.run;

import dev.cascade.cluster.ClusterException;
import dev.cascade.cluster.ClusterSettings;
import dev.cascade.run.remote.EmulationWorker;
import dev.cascade.run.remote.Workers;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Other JVMs that share the work of emulations with this one. */
public final class Jvms implements AutoCloseable {
  private final Workers workers;

  private Jvms(Workers workers) {
    this.workers = workers;
  }

  /**
   * Starts JVMs on this machine, with the class path and the options of this one; they end with
   * {@link #close}.
   *
   * @param count number of JVMs, this one included
   */
  public static Jvms start(int count) {
    return start(count, command(EmulationWorker.class.getName()), line -> {});
  }

  /**
   * Starts JVMs with a custom command, which must run {@link EmulationWorker#main}.
   *
   * @param errors receives the lines that they write to stderr
   */
  public static Jvms start(int count, List<String> command, Consumer<String> errors) {
    return new Jvms(Workers.start(count, command, errors));
  }

  /** This JVM's command, with another main class and no arguments. */
  public static List<String> command(String mainClass) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      if (option.startsWith("-X")
          || option.startsWith("-Dcascade.")
          || option.startsWith("--enable-native-access")
          || option.startsWith("--sun-misc-unsafe-memory-access")) {
        command.add(option);
      }
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
    return command;
  }

  /**
   * Joins a cluster of worker JVMs, see {@code ./cascade node}.
   *
   * @param atLeast number of workers to wait for; if fewer take part in a run or a batch, the
   *     notices of the settings say which are missing and why
   * @throws ClusterException if too few join in time, or they differ from this JVM
   */
  public static Jvms join(ClusterSettings settings, int atLeast, Duration atMost) {
    return new Jvms(Workers.join(settings, atLeast, atMost));
  }

  /** Uses threads of this JVM in place of other JVMs; only the transport differs. */
  public static Jvms threads(int others) {
    return new Jvms(Workers.threads(others));
  }

  /** Returns the workers, for Cascade's own use; not part of the API. */
  public Workers workers() {
    return workers;
  }

  /** Ends the JVMs that were started for this one, and leaves their cluster. */
  @Override
  public void close() {
    workers.close();
  }
}
