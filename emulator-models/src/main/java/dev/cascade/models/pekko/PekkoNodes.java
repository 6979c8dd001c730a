package dev.cascade.models.pekko;

import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmModel;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.program.Lists;
import dev.cascade.node.Cost;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.TopologyEntry;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.event.Level;

/**
 * An unchanged Pekko application on emulated hosts {@code <name>-1} and on. Immutable.
 *
 * <pre>{@code
 * Scenario.named("bank").entry(PekkoNodes.of("bank", 3, Bank.class).entry())
 * }</pre>
 */
public final class PekkoNodes {
  private final String name;
  private final int nodes;
  private final NodeProgram program;
  private final Consumer<String> lines;
  private final PekkoConfig config;

  private PekkoNodes(
      String name, int nodes, NodeProgram program, Consumer<String> lines, PekkoConfig config) {
    this.name = name;
    this.nodes = nodes;
    this.program = program;
    this.lines = lines;
    this.config = config;
  }

  /** Nodes that are each a JVM program, which starts with this class's main method. */
  public static PekkoNodes of(String name, int nodes, Class<?> main, String... arguments) {
    return of(JvmProgram.of(name, nodes).main(main, arguments));
  }

  /** The same for a program with its own jars, properties or files. */
  public static PekkoNodes of(JvmProgram program) {
    TopologyEntry<JvmConfig> entry = program.entry();
    JvmConfig jvm = entry.config();
    if (jvm.jars().isEmpty()) {
      PekkoVersions.checkStatedVersion();
    }
    return new PekkoNodes(
        entry.name(),
        entry.replicas(),
        NodeProgram.ofTest((JvmModel) entry.model()),
        line -> System.err.println(line),
        PekkoConfigCopy.of(Settings.defaults(PekkoConfig.class))
            .application(
                new ApplicationConfig(
                    null, jvm.main(), jvm.arguments(), null, List.of(), List.of()))
            .cores(jvm.cores())
            .restartAfter(jvm.restartAfter())
            .grace(jvm.grace())
            .jvm(NodeProgram.withoutOwnKeys(jvm))
            .isolated(true)
            .build());
  }

  /**
   * Adds code of the test, such as a client, that runs in each node after each of its starts.
   *
   * @param driver has one public static method that takes a {@link PekkoNode}
   */
  public PekkoNodes onStart(Class<?> driver) {
    List<String> methods =
        Stream.of(driver.getMethods())
            .filter(
                one ->
                    Modifier.isStatic(one.getModifiers())
                        && List.of(one.getParameterTypes()).equals(List.of(PekkoNode.class)))
            .map(one -> driver.getName() + "." + one.getName())
            .toList();
    ApplicationConfig named = Objects.requireNonNull(config.application());
    if (methods.size() != 1) {
      throw new IllegalArgumentException(
          "The driver (%s) has %d public static methods that take a PekkoNode. Give it exactly one."
              .formatted(driver.getName(), methods.size()));
    }
    return new PekkoNodes(
        name,
        nodes,
        program.locating(driver),
        lines,
        copy()
            .application(
                new ApplicationConfig(
                    null,
                    named.main(),
                    named.arguments(),
                    null,
                    List.of(),
                    Lists.plus(named.onStart(), methods)))
            .build());
  }

  /** Makes these nodes join the cluster of another entry, as nodes with another role do. */
  public PekkoNodes joining(String entry) {
    return with(copy().joins(entry));
  }

  /** Leaves joining to the application's own code; Cascade supplies no seed nodes. */
  public PekkoNodes withOwnJoining() {
    return with(copy().ownJoining(true));
  }

  /** Puts their journal, snapshots and leases on an entry of the model {@code pekko-store}. */
  public PekkoNodes store(String entry) {
    return with(copy().store(entry));
  }

  /** Adds ready-made invariants. */
  public PekkoNodes checking(ClusterCheck... checks) {
    return with(copy().checks(Lists.plus(config.checks(), List.of(checks))));
  }

  /** Sets the cores of each host, 2 by default. */
  public PekkoNodes cores(int cores) {
    return with(copy().cores(cores));
  }

  /**
   * Gives each message of some actors a cost, which occupies a thread of their dispatcher.
   *
   * @param path such as {@code /user/worker/*}; a last {@code **} stands for the rest
   */
  public PekkoNodes cost(String path, Cost cost) {
    return with(
        new ActorRule(
            path,
            Duration.ofNanos(cost.workNanos()),
            Duration.ofNanos(cost.holdNanos() + cost.diskNanos()),
            null));
  }

  /** Limits the messages that wait for some actors; further ones are dropped and counted. */
  public PekkoNodes mailbox(String path, int capacity) {
    return with(new ActorRule(path, Duration.ZERO, Duration.ZERO, capacity));
  }

  /** Sets the time from the end of a node's ActorSystem to its next start, 5 s by default. */
  public PekkoNodes restartAfter(Duration delay) {
    return with(copy().restartAfter(delay));
  }

  /** Keeps a node down whose ActorSystem has ended by itself, as after it was downed. */
  public PekkoNodes withoutRestarts() {
    return with(copy().restarts(false));
  }

  /** Sets the time from SIGTERM to SIGKILL, 30 s by default. */
  public PekkoNodes grace(Duration time) {
    return with(copy().grace(time));
  }

  /** Prints the log lines of this level and above to the standard error. That changes no run. */
  public PekkoNodes logging(Level lowest) {
    return with(copy().log(lowest));
  }

  /** Gives these lines to a consumer instead. */
  public PekkoNodes logging(Level lowest, Consumer<String> lines) {
    return new PekkoNodes(name, nodes, program, lines, config).logging(lowest);
  }

  /**
   * Returns an entry for {@code ScenarioBuilder.entry} or {@code Emulation.with}, spread over these
   * zones.
   */
  public TopologyEntry<PekkoConfig> entry(String... zones) {
    return new TopologyEntry<>(
        name,
        new PekkoModel("pekko-nodes-" + name, program, lines),
        config,
        nodes,
        List.of(zones),
        new TreeMap<>());
  }

  private PekkoConfigCopy copy() {
    return PekkoConfigCopy.of(config);
  }

  private PekkoNodes with(PekkoConfigCopy changed) {
    return new PekkoNodes(name, nodes, program, lines, changed.build());
  }

  private PekkoNodes with(ActorRule rule) {
    return with(copy().actors(Lists.plus(config.actors(), List.of(rule))));
  }
}
