package dev.cascade.models.jvm;

import dev.cascade.engine.HostKernel;
import dev.cascade.engine.check.RunsStories;
import dev.cascade.jvm.Installation;
import dev.cascade.jvm.classes.ClassPath;
import dev.cascade.jvm.classes.JarContents;
import dev.cascade.models.program.ContainerStart;
import dev.cascade.models.program.Containerized;
import dev.cascade.models.program.Dependencies;
import dev.cascade.models.program.PodBridges;
import dev.cascade.models.program.Supervisor;
import dev.cascade.node.Action;
import dev.cascade.node.EventInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.ImmutableValue;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Surroundings;
import dev.cascade.os.decode.Decoders;
import dev.cascade.scenario.TopologyEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An unchanged JVM program on each host of an entry, or in each pod of a deployment. */
@ImmutableValue // a kubelet keeps it on disk, in the settings of its pods
public final class JvmModel implements Containerized<JvmConfig>, RunsStories<JvmConfig> {
  static final String TEMPLATE = "node";

  /** A guess at a small Spring Boot service on one or two cores. */
  private static final Duration START_TIME = Duration.ofSeconds(10);

  private final String name;
  private final Supplier<Jars> jars;
  private final @Nullable Consumer<String> lines;
  private final ClassLoader test;

  /** The model of scenario files. */
  public JvmModel() {
    this(NAME, Jars::ofFile, null);
  }

  JvmModel(String name, Function<ClassLoader, Jars> jars, @Nullable Consumer<String> lines) {
    this(
        name,
        jars,
        lines,
        Objects.requireNonNullElse(
            Thread.currentThread().getContextClassLoader(), JvmModel.class.getClassLoader()));
  }

  JvmModel(
      String name,
      Function<ClassLoader, Jars> jars,
      @Nullable Consumer<String> lines,
      ClassLoader test) {
    this.name = name;
    this.jars = () -> jars.apply(test);
    this.lines = lines;
    this.test = test;
  }

  Jars jars() {
    return jars.get();
  }

  @Override
  public boolean showsLines(JvmConfig config) {
    return lines != null;
  }

  /** The user's consumer of printed lines. */
  @Nullable Consumer<String> lines() {
    return lines;
  }

  /** The loader of the classes that invariants know. */
  ClassLoader test() {
    return test;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String summary() {
    return "An unchanged JVM program, with its own threads, sockets and files.";
  }

  @Override
  public Class<JvmConfig> configType() {
    return JvmConfig.class;
  }

  @Override
  public void place(Placement<JvmConfig> placement, @Nullable Surroundings others) {
    place(placement, placement.config(), others, ProgramAdapter.Factory.NONE);
  }

  void place(
      Placement<?> placement,
      JvmConfig config,
      @Nullable Surroundings others,
      ProgramAdapter.Factory adapter) {
    if (others != null) {
      HttpBridge.place(placement, config.httpPort(), others);
    }
    HostKernel.placeAliases(placement, config.extras().aliases());
    ProcessSpec<Object> process =
        Supervisor.spec(
            JvmProcess.KIND,
            placement.entry(),
            config.lifecycle(),
            others,
            lines,
            supervisor -> new JvmProcess(supervisor, config, this, adapter));
    placement.template(
        TEMPLATE,
        HostSpec.cores(config.cores()).diskSpace(config.diskSpace()),
        boot -> boot.start(placement.entry(), process));
    if (config.httpPort() != null) {
      placement.serves(TEMPLATE, placement.entry());
    }
    placement.replicas(TEMPLATE);
  }

  @Override
  public ProcessSpec<?> container(JvmConfig config, ContainerStart start) {
    JvmConfig inPod =
        JvmConfigCopy.of(config)
            .cores(start.cores())
            .environment(ContainerStart.environment(config.environment()))
            .build();
    return Supervisor.spec(
        JvmProcess.KIND,
        config.lifecycle(),
        start,
        supervisor -> new JvmProcess(supervisor, inPod, this, ProgramAdapter.Factory.NONE));
  }

  @Override
  public PodBridges bridges(Surroundings others) {
    return HttpBridge.forPods(others);
  }

  @Override
  public @Nullable Integer httpPort(JvmConfig config) {
    return config.httpPort();
  }

  @Override
  public boolean hasCosts(JvmConfig config) {
    return !config.costs().isEmpty();
  }

  @Override
  public Duration startTime() {
    return START_TIME;
  }

  @Override
  public void checkCode(JvmConfig config) {
    jars()
        .check(
            config,
            (where, message) -> {
              throw new IllegalArgumentException(message);
            });
  }

  @Override
  public void check(String entry, JvmConfig config, Surroundings others) {
    jars().check(config, (where, message) -> others.problem(entry, where, message));
    new Dependencies(entry, config.lifecycle(), others).check();
    try {
      var unused = new JavaOptions(config);
    } catch (IllegalArgumentException wrong) {
      others.problem(entry, "environment", String.valueOf(wrong.getMessage()));
    }
    for (String decoder : config.decoders()) {
      try {
        var unused = Decoders.load(decoder, test);
      } catch (IllegalArgumentException wrong) {
        others.problem(entry, decoder, String.valueOf(wrong.getMessage()));
      }
    }
  }

  @Override
  public Program<JvmConfig> program(String entry, Class<?> main, List<String> arguments) {
    TopologyEntry<JvmConfig> made =
        JvmProgram.of(entry, 1).main(main, arguments.toArray(String[]::new)).entry();
    return new Program<>(made.model(), made.config());
  }

  @Override
  public void prepare() {
    Installation.require();
    SelfTest.require();
  }

  @Override
  public String fingerprint(JvmConfig config) {
    Path app = Jars.appOf(config);
    try {
      return JarContents.fingerprint(codeOf(config, false))
          + (app == null ? "" : JarContents.fingerprintOfWhole(app))
          + (config.upgradeTo().isEmpty() ? "" : JarContents.fingerprint(codeOf(config, true)));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The class path, and the jars that a launcher can load from its folder. */
  private List<Path> codeOf(JvmConfig config, boolean isUpgraded) {
    ClassPath path = jars().open(config, isUpgraded);
    List<Path> code = new ArrayList<>(path.paths());
    for (Path place : path.filesOf(config.main())) {
      if (!path.paths().contains(place)) {
        JarContents.files(List.of(place), ".jar").forEach(jar -> code.add(place.resolve(jar)));
      }
    }
    return code;
  }

  @Override
  public JvmConfig withSharedClasses(JvmConfig config) {
    return config.classes() == null
        ? JvmConfigCopy.of(config).classes(JvmConfig.Classes.SHARED).build()
        : config;
  }

  @Override
  public Offer offer(String entry, JvmConfig config, Surroundings others) {
    return config.httpPort() == null ? Offer.NOTHING : Offer.UNKNOWN;
  }

  @Override
  public List<String> estimates(String entry, JvmConfig config, int replicas) {
    return List.of(
        "%s is a JVM program: its capacity and its calls are left out here.".formatted(entry));
  }

  @Override
  public List<Action<JvmConfig, ?>> actions() {
    return List.of(JvmProgram.ROLLING_RESTART, JvmProgram.JOIN);
  }

  @Override
  public List<MetricInfo> metrics() {
    return Stream.concat(JvmProcess.METRICS.stream(), JvmCosts.METRICS.stream()).toList();
  }

  @Override
  public List<EventInfo> events() {
    return JvmProcess.EVENTS;
  }
}
