package dev.cascade.models.jvm;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.fault.FaultKind.slowDisks;
import static dev.cascade.testkit.EmulationAssertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.jvm.JvmConfig.Classes;
import dev.cascade.models.jvm.WorkloadStates.Leadership;
import dev.cascade.models.jvm.WorkloadStates.Registration;
import dev.cascade.models.jvm.WorkloadStates.Term;
import dev.cascade.models.jvm.WorkloadStates.Version;
import dev.cascade.node.World;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.FaultSearchAssert;
import java.time.Duration;
import java.util.List;

/**
 * The use of one feature of a real product, with its kinds of fault and its checks. The products'
 * timeouts are cut to seconds, so that runs are short.
 */
enum Workload {
  QUEUE(Product.CURATOR),
  LATCH(Product.CURATOR),
  REGISTRY(Product.CURATOR),
  REGISTER(Product.ZOOKEEPER),
  ELECTION(Product.JGROUPS_RAFT);

  static final String SOME_LEADER = "there is a leader";
  static final String NO_SECOND_LEADER = "there is no second leader";
  static final String LEADER_PER_TERM = "a term has one leader";
  static final String VALUE_PER_VERSION = "a version has one value";
  static final String ONLY_LIVING = "only the living are listed";

  private static final Duration FAULTS_END = Duration.ofSeconds(42);

  private static final String JGROUPS_LOGGING =
      """
      handlers=java.util.logging.ConsoleHandler
      java.util.logging.ConsoleHandler.level=ALL
      java.util.logging.SimpleFormatter.format=%4$s %5$s%6$s%n
      org.jgroups.protocols.raft.ELECTION.level=ALL
      """;

  /** The folder of a product's drivers in jvm-programs, its artifact, and its newest release. */
  private enum Product {
    CURATOR("bugs-curator", "org.apache.curator:curator-recipes", "5.9.0"),
    ZOOKEEPER("bugs-zookeeper", "org.apache.zookeeper:zookeeper", "3.10.0"),
    JGROUPS_RAFT("bugs-jgroups-raft", "org.jgroups:jgroups-raft", "1.1.4.Final");

    private final String drivers;
    private final String artifact;
    private final String newest;

    Product(String drivers, String artifact, String newest) {
      this.drivers = drivers;
      this.artifact = artifact;
      this.newest = newest;
    }

    String[] classPath(String release) throws Exception {
      return new String[] {
        RealSystems.compiled(RealSystems.libOf(artifact + ":" + release), drivers),
        RealSystems.jarsOf("org.slf4j:slf4j-simple:1.7.36"), // before the product's own logger
        RealSystems.jarsOf(artifact + ":" + release),
        RealSystems.jarsOf("io.dropwizard.metrics:metrics-core:4.1.12.1"),
        RealSystems.jarsOf("org.xerial.snappy:snappy-java:1.1.10.5"),
        "target/test-classes"
      };
    }
  }

  private final Product product;

  Workload(Product product) {
    this.product = product;
  }

  String newestRelease() {
    return product.newest;
  }

  String[] newestClassPath() throws Exception {
    return product.classPath(product.newest);
  }

  /** Fetches the release and compiles the drivers, unless that is done. */
  Scenario scenario(String release, Classes classes) throws Exception {
    Duration duration = FAULTS_END.plus(recovery().multipliedBy(4).dividedBy(3));
    ScenarioBuilder builder =
        Scenario.named("workload").warmup(Duration.ofSeconds(10)).duration(duration);
    for (JvmProgram program : programs(release)) {
      builder = builder.entry(program.classes(classes).entry());
    }
    return Emulation.of(builder).scenario();
  }

  private List<JvmProgram> programs(String release) throws Exception {
    String[] jars = product.classPath(release);
    return switch (product) {
      case CURATOR ->
          List.of(
              zooKeeper(1, "3.9.5"), JvmProgram.of("client", 2).jars(jars).main("Recipe", name()));
      case ZOOKEEPER ->
          List.of(zooKeeper(3, release), JvmProgram.of("client", 3).jars(jars).main("Writer"));
      case JGROUPS_RAFT ->
          List.of(
              JvmProgram.of("node", 3)
                  .jars(jars)
                  .main("Voter")
                  .file("/etc/logging.properties", JGROUPS_LOGGING)
                  .property("java.util.logging.config.file", "/etc/logging.properties")
                  .property("jgroups.use.jdk_logger", "true"));
    };
  }

  private static JvmProgram zooKeeper(int hosts, String release) throws Exception {
    return ZooKeeperEnsemble.of(hosts)
        .setting("tickTime", "500")
        .setting("preAllocSize", "64")
        .setting("extendedTypesEnabled", "true")
        .program()
        .property("znode.container.checkIntervalMs", "1000")
        .jars(Product.ZOOKEEPER.classPath(release));
  }

  FaultSearchAssert search(Scenario scenario, Runner runner) {
    FaultSearchAssert search =
        assertThat(Emulation.of(scenario)).on(runner).under(faults()).progressWithin(recovery());
    return switch (this) {
      case QUEUE -> search;
      case LATCH -> electing(search);
      case ELECTION ->
          electing(search).always(LEADER_PER_TERM, world -> world.agree(Term.class, Term::number));
      case REGISTER ->
          search.always(VALUE_PER_VERSION, world -> world.agree(Version.class, Version::number));
      case REGISTRY ->
          search
              .eventually(ONLY_LIVING, world -> living(world).containsAll(listed(world)))
              .eventually(
                  "the living are listed", world -> listed(world).containsAll(living(world)));
    };
  }

  /**
   * TCP and ZooKeeper's election double their waits from 0.2 s, to 25.6 s within the 32 s of
   * faults. The catch-up and the client's next attempt follow.
   */
  private Duration recovery() {
    return Duration.ofSeconds(this == REGISTER ? 36 : 21);
  }

  private FaultKind[] faults() {
    return switch (this) {
      case QUEUE -> new FaultKind[] {kills("zk"), pauses(), partitions()};
      case LATCH, REGISTRY, ELECTION -> new FaultKind[] {kills(), pauses(), partitions()};
      case REGISTER ->
          new FaultKind[] {
            crashes("zk"), kills("zk"), pauses("zk"), partitions("zk"), slowDisks("zk")
          };
    };
  }

  /** A paused leader cannot know of its successor, so two are allowed for a while. */
  private static FaultSearchAssert electing(FaultSearchAssert search) {
    return search
        .eventually(SOME_LEADER, world -> leaders(world) >= 1)
        .eventually(NO_SECOND_LEADER, world -> leaders(world) <= 1);
  }

  private static long leaders(World world) {
    return world.current(Leadership.class).stream().filter(Leadership::isLeader).count();
  }

  private static List<String> living(World world) {
    return world.current(Registration.class).stream().map(Registration::name).toList();
  }

  private static List<String> listed(World world) {
    return world.current(Registration.class).stream()
        .flatMap(one -> one.listed().stream())
        .toList();
  }
}
