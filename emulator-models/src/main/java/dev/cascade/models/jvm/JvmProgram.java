package dev.cascade.models.jvm;

import dev.cascade.jvm.classes.JarContents;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.models.program.Lists;
import dev.cascade.models.program.ProgramBuilder;
import dev.cascade.models.program.RestartAction;
import dev.cascade.node.Action;
import dev.cascade.node.Cost;
import dev.cascade.node.JoinHost;
import dev.cascade.node.RollingRestart;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.TopologyEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.stream.Stream;

/**
 * An unchanged JVM program on emulated hosts {@code <name>-1} and on. Immutable. In arguments,
 * properties, variables and files, {@code {host}} and {@code {number}} stand for the host's name
 * and number.
 *
 * <pre>{@code
 * Scenario.named("shop").entry(JvmProgram.of("shop", 3).main(Shop.class, "--id={number}").entry())
 * }</pre>
 */
public final class JvmProgram extends ProgramBuilder<JvmProgram> {
  /** Restarts one host after the other by SIGTERM; see {@link #upgradeTo}. */
  public static final Action<JvmConfig, RollingRestart.Keys> ROLLING_RESTART =
      new RestartAction<>(
          JvmProcess.KIND,
          "Sends SIGTERM to one JVM after the other, and starts it again, with the jars of upgradeTo if there are any.");

  /** Starts the program on one more host. */
  public static final Action<JvmConfig, JoinHost.Keys> JOIN = new JoinHost<>(JvmModel.TEMPLATE);

  private final JvmConfig config;
  private final List<Class<?>> mains;

  private JvmProgram(Common common, JvmConfig own, List<Class<?>> mains) {
    super(common);
    this.mains = mains;
    this.config =
        JvmConfigCopy.of(own)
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
            .extras(JvmExtrasCopy.of(own.extras()).dependsOn(common.dependsOn()).build())
            .build();
  }

  /** A program on this many hosts, with the test's class path. */
  public static JvmProgram of(String name, int hosts) {
    return new JvmProgram(
        defaults(name, hosts, JvmConfig.class), Settings.defaults(JvmConfig.class), List.of());
  }

  /**
   * Replaces the class path by jars, folders of classes, and {@code lib/*} for all jars of a
   * folder.
   */
  public JvmProgram jars(String... paths) {
    return with(copy().jars(atLeastOne(paths)));
  }

  /** The same for paths. */
  public JvmProgram jars(List<Path> paths) {
    return jars(paths.stream().map(Path::toString).toArray(String[]::new));
  }

  /**
   * Replaces the class path by the project's main classes and their runtime dependencies. The build
   * must name them in the system property {@code cascade.runtimeClassPath}.
   *
   * @throws IllegalStateException if it does not; the message has the lines to add
   */
  public JvmProgram runtimeJars() {
    return jars(RuntimeClassPath.parse(System.getProperty(RuntimeClassPath.PROPERTY)));
  }

  /**
   * Leaves jars or folders out of the class path.
   *
   * @param names file names in which * stands for any text, such as {@code xercesImpl-*}
   */
  public JvmProgram withoutJars(String... names) {
    return with(extras().withoutJars(Lists.plus(config.extras().withoutJars(), List.of(names))));
  }

  /**
   * Gives each new host a copy of a real folder, such as a server's distribution. It has the same
   * absolute path, for which {@code {app}} stands wherever {@code {host}} is allowed.
   */
  public JvmProgram app(String folder) {
    return with(extras().app(Objects.requireNonNull(folder)));
  }

  /** Lets other programs reach its hosts by further names. */
  public JvmProgram aliases(String... names) {
    return with(extras().aliases(Lists.plus(config.extras().aliases(), List.of(names))));
  }

  /** Makes a rolling restart an upgrade: it moves each host to this class path, for good. */
  public JvmProgram upgradeTo(String... paths) {
    return with(copy().upgradeTo(FatJar.classPathFor(config.main(), atLeastOne(paths))));
  }

  /** Sets the main class. If the jars lack it, its own jar or folder is put before them. */
  public JvmProgram main(Class<?> type, String... arguments) {
    return locating(type).main(type.getName(), arguments);
  }

  /**
   * Starts a jar as {@code java -jar} does. A fat jar of Spring Boot is unpacked into
   * target/cascade-jars.
   *
   * @throws IllegalArgumentException if it cannot be read, or names no main class
   */
  public JvmProgram executableJar(String path, String... arguments) {
    Attributes manifest = JarContents.ofExecutable(Path.of(path));
    Stream<String> opened =
        Stream.of("Add-Opens", "Add-Exports")
            .map(manifest::getValue)
            .filter(Objects::nonNull)
            .flatMap(list -> Stream.of(list.split(" ")));
    JvmProgram program =
        FatJar.isOne(manifest)
            ? jars(FatJar.unpack(Path.of(path)))
                .main(manifest.getValue(FatJar.MAIN).strip(), arguments)
            : jars(path).main(manifest.getValue(Attributes.Name.MAIN_CLASS).strip(), arguments);
    return program.opens(opened.filter(JvmConfig::isPackageOfJdk).toArray(String[]::new));
  }

  /** Sets a main class that the test need not have. */
  public JvmProgram main(String type, String... arguments) {
    return with(copy().main(type).arguments(List.of(arguments)));
  }

  /**
   * Sets a program that runs to its end on each new host, before the first start. Its files are
   * synced.
   */
  public JvmProgram setUp(Class<?> type, String... arguments) {
    return locating(type).setUp(type.getName(), arguments);
  }

  /** The same for a class that the test need not have. */
  public JvmProgram setUp(String type, String... arguments) {
    return with(copy().setUp(Lists.plus(List.of(type), List.of(arguments))));
  }

  /** Adds a system property. */
  public JvmProgram property(String key, String value) {
    return with(copy().properties(plus(config.properties(), key, value)));
  }

  /** Opens packages of the JDK, such as {@code java.base/java.nio}, as --add-opens does. */
  public JvmProgram opens(String... packages) {
    return with(copy().opens(Lists.plus(config.opens(), List.of(packages))));
  }

  /** Adds a decoder that names the messages which this program sends. Give it to its peers too. */
  public JvmProgram decoding(Class<? extends Decoder> decoder) {
    return with(copy().decoders(Lists.plus(config.decoders(), List.of(decoder.getName()))));
  }

  /**
   * Gives each call of a method a cost, which the calling thread spends before the method's body.
   *
   * @param method such as {@code com.example.Shop.price}, or {@code com.example.Shop.price(String,
   *     int)} for one overload
   */
  public JvmProgram cost(String method, Cost cost) {
    return with(copy().costs(Lists.plus(config.costs(), List.of(CostRule.of(method, null, cost)))));
  }

  /**
   * Gives the workers of a ThreadPoolExecutor or a ForkJoinPool a cost, which they pay once before
   * each task. For other threads, or a loop inside a task, use {@link #cost}.
   *
   * @param thread a name in which * stands for any text, such as {@code http-nio-*-exec-*}
   */
  public JvmProgram threadCost(String thread, Cost cost) {
    return with(copy().costs(Lists.plus(config.costs(), List.of(CostRule.of(null, thread, cost)))));
  }

  /** Fixes how classes are loaded. A search then does not compare the two ways. */
  public JvmProgram classes(JvmConfig.Classes way) {
    return with(copy().classes(way));
  }

  /**
   * Returns an entry for {@code ScenarioBuilder.entry} or {@code Emulation.with}, spread over these
   * zones.
   *
   * @throws IllegalStateException if it has no main class
   */
  public TopologyEntry<JvmConfig> entry(String... zones) {
    if (config.main().isEmpty()) {
      throw new IllegalStateException(
          "The program (%s) has no main class. Maybe call main(Server.class)?"
              .formatted(common.name()));
    }
    return new TopologyEntry<>(
        common.name(),
        new JvmModel("jvm-" + common.name(), test -> Jars.ofTest(test, mains), common.lines()),
        config,
        common.hosts(),
        List.of(zones),
        new TreeMap<>());
  }

  private List<String> atLeastOne(String... paths) {
    if (paths.length == 0) {
      throw new IllegalArgumentException(
          "The list of jars for the program (%s) is empty. Maybe build them first?"
              .formatted(common.name()));
    }
    return List.of(paths);
  }

  private JvmProgram locating(Class<?> type) {
    return new JvmProgram(common, config, Lists.plus(mains, List.of(type)));
  }

  private JvmConfigCopy copy() {
    return JvmConfigCopy.of(config);
  }

  private JvmExtrasCopy extras() {
    return JvmExtrasCopy.of(config.extras());
  }

  private JvmProgram with(JvmExtrasCopy changed) {
    return with(copy().extras(changed.build()));
  }

  private JvmProgram with(JvmConfigCopy changed) {
    return new JvmProgram(common, changed.build(), mains);
  }

  @Override
  protected JvmProgram with(Common changed) {
    return new JvmProgram(changed, config, mains);
  }
}
