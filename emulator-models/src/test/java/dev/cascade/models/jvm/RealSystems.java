package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.schedule.Schedule;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Five systems of real programs, each under faults for two minutes. Their drivers are in
 * jvm-programs.
 */
final class RealSystems {
  static final List<String> NAMES = List.of("zookeeper", "kafka", "grpc", "spring", "pekko");

  static final Path SOURCES = Path.of("src/test/resources/jvm-programs");

  static final String ZOOKEEPER =
      """
      tickTime=2000
      initLimit=10
      syncLimit=5
      dataDir=/data
      clientPort=2181
      admin.enableServer=false
      server.1=zk-1:2888:3888
      server.2=zk-2:2888:3888
      server.3=zk-3:2888:3888
      """;

  private static final String KAFKA =
      """
      process.roles=broker,controller
      node.id={number}
      controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
      listeners=PLAINTEXT://{host}:9092,CONTROLLER://{host}:9093
      controller.listener.names=CONTROLLER
      log.dirs=/data
      min.insync.replicas=2
      offsets.topic.num.partitions=3
      log.cleaner.dedupe.buffer.size=2097152
      """;

  private RealSystems() {}

  /** The hashes of a run's messages and of their bytes, and the last line of its client. */
  record Outcome(String trace, long bytes, String served) {}

  private record Plan(List<JvmProgram> programs, String killed, String cutOff, int cutSeconds) {}

  static JvmProgram zooKeeper() {
    return JvmProgram.of("zk", 3)
        .main("org.apache.zookeeper.server.quorum.QuorumPeerMain", "zoo.cfg")
        .file("zoo.cfg", ZOOKEEPER)
        .file("/data/myid", "{number}");
  }

  private static Plan plan(String name) {
    JvmProgram client = JvmProgram.of("client", 1);
    return switch (name) {
      case "zookeeper" ->
          new Plan(
              List.of(zooKeeper(), client.main("Client", "zk-1", "zk-2", "zk-3")),
              "zk-3/zk",
              "zk-2",
              25);
      case "kafka" ->
          new Plan(
              List.of(
                  JvmProgram.of("kafka", 3)
                      .main("kafka.Kafka", "server.properties")
                      .file("server.properties", KAFKA)
                      .setUp(
                          "kafka.tools.StorageTool",
                          "format",
                          "-t",
                          "AAAAAAAAAAAAAAAAAAABAg",
                          "-c",
                          "server.properties"),
                  client.main("Client", "kafka-1:9092,kafka-2:9092,kafka-3:9092")),
              "kafka-1/kafka",
              "kafka-2",
              20);
      case "grpc" ->
          new Plan(
              List.of(JvmProgram.of("echo", 1).main("Echo"), client.main("Echo", "echo-1")),
              "echo-1/echo",
              "echo-1",
              10);
      case "spring" ->
          new Plan(
              List.of(
                  JvmProgram.of("db", 1)
                      .main(
                          "org.h2.tools.Server",
                          "-tcp",
                          "-tcpAllowOthers",
                          "-ifNotExists",
                          "-baseDir",
                          "/data"),
                  JvmProgram.of("shop", 1)
                      .main("shop.Shop", "--spring.datasource.url=jdbc:h2:tcp://db-1/shop"),
                  client.main("Client", "http://shop-1:8080/orders")),
              "shop-1/shop",
              "db-1",
              10);
      case "pekko" ->
          new Plan(
              List.of(JvmProgram.of("node", 3).main("Member", "{host}")),
              "node-3/node",
              "node-2",
              5);
      default ->
          throw new IllegalArgumentException(
              "The system (%s) is none of %s.".formatted(name, NAMES));
    };
  }

  static Outcome run(String name, long seed, JvmConfig.Classes classes) throws Exception {
    Plan plan = plan(name);
    List<String> lines = Collections.synchronizedList(new ArrayList<>());
    ScenarioBuilder builder = Scenario.named(name).duration(Duration.ofSeconds(120));
    for (JvmProgram program : plan.programs()) {
      builder =
          builder.entry(program.jars(classPath(name)).classes(classes).logging(lines::add).entry());
    }
    Scenario scenario =
        Emulation.of(builder)
            .with(
                DrawnSteps.adding(
                    List.of(
                        "{at: 20s, action: crash, target: %s, duration: 10s}"
                            .formatted(plan.killed()),
                        "{at: 50s, action: partition, target: %s, duration: %ds}"
                            .formatted(plan.cutOff(), plan.cutSeconds()))))
            .scenario();
    try (Emulation emulation = Emulation.of(scenario.seed(seed).schedule(Schedule.RANDOM))) {
      RunResult run = emulation.run();
      Path log = Files.write(folderOf(name).resolve(classes + ".log"), lines);
      assertThat(run.end().failure()).as("%s with seed %d; see %s", name, seed, log).isNull();
      return new Outcome(
          run.recording().traceHash(),
          run.findings().checks().contents().bytesHash(),
          lines.stream()
              .filter(line -> line.matches(".* served [1-9]\\d*"))
              .findFirst()
              .orElseThrow(() -> new AssertionError("Nobody was served; see " + log))
              .strip());
    }
  }

  static Path folderOf(String name) {
    return Path.of("target/jvm-programs", name).toAbsolutePath();
  }

  /** Fetches a system's jars with Maven, and compiles its drivers, unless that is done. */
  static String[] classPath(String name) throws Exception {
    Path folder = folderOf(name);
    Path lib = folder.resolve("lib");
    if (!Files.exists(lib)) {
      fetch(
          Files.readAllLines(SOURCES.resolve(name).resolve("jars.txt")),
          Files.createDirectories(folder));
    }
    return new String[] {compiled(lib, name), lib + "/*"};
  }

  /**
   * Compiles folders of drivers against a folder of jars, unless that is done; returns their
   * classes.
   */
  static String compiled(Path lib, String... names) throws IOException {
    Path classes = lib.resolveSibling("classes");
    List<String> sources = new ArrayList<>();
    for (String name : names) {
      sources.addAll(filesIn(SOURCES.resolve(name), ".java"));
    }
    if (sources.stream()
        .anyMatch(source -> new File(source).lastModified() > classes.toFile().lastModified())) {
      List<String> arguments =
          new ArrayList<>(
              List.of(
                  "--release",
                  "17",
                  "-proc:none",
                  "-d",
                  classes.toString(),
                  "-cp",
                  String.join(File.pathSeparator, filesIn(lib, ".jar"))
                      + File.pathSeparator
                      + System.getProperty("java.class.path")));
      arguments.addAll(sources);
      assertThat(
              ToolProvider.getSystemJavaCompiler()
                  .run(null, null, null, arguments.toArray(String[]::new)))
          .isZero();
      classes.toFile().setLastModified(System.currentTimeMillis());
    }
    return classes.toString();
  }

  /** Fetches artifacts, parted by spaces, with their dependencies, unless that is done. */
  static String jarsOf(String coordinates) throws Exception {
    return libOf(coordinates) + "/*";
  }

  static Path libOf(String coordinates) throws Exception {
    Path folder = folderOf(coordinates.replaceAll("[: ]", "-"));
    if (!Files.exists(folder.resolve("lib"))) {
      fetch(List.of(coordinates.split(" ", -1)), Files.createDirectories(folder));
    }
    return folder.resolve("lib");
  }

  private static List<String> filesIn(Path folder, String ending) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(Path::toString).filter(file -> file.endsWith(ending)).sorted().toList();
    }
  }

  private static void fetch(List<String> coordinates, Path folder) throws Exception {
    String artifact = "<groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>";
    Files.writeString(
        folder.resolve("pom.xml"),
        "<project><modelVersion>4.0.0</modelVersion>%s<dependencies>%s</dependencies></project>"
            .formatted(
                artifact.formatted("example", "jars", "1"),
                coordinates.stream()
                    .map(
                        one ->
                            "<dependency>"
                                + artifact.formatted((Object[]) one.split(":"))
                                + "</dependency>")
                    .collect(Collectors.joining())));
    boolean hasOwnLogger = coordinates.toString().contains("slf4j-simple");
    Process maven =
        new ProcessBuilder(
                "mvn",
                "-B",
                "-q",
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies",
                "-DoutputDirectory=lib",
                "-DexcludeGroupIds=" + (hasOwnLogger ? "ch.qos.logback" : "none"))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(maven.waitFor()).as(output).isZero();
  }

  /**
   * Takes a system and seeds, and prints the outcome and CPU time of each run; "fresh" ends
   * sharing.
   */
  public static void main(String[] arguments) throws Exception {
    JvmConfig.Classes classes = JvmConfig.Classes.SHARED;
    Duration before = Duration.ZERO;
    for (String seed : List.of(arguments).subList(1, arguments.length)) {
      if (seed.equals("fresh")) {
        classes = JvmConfig.Classes.FRESH;
        continue;
      }
      Outcome outcome = run(arguments[0], Long.parseLong(seed), classes);
      Duration used = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
      System.out.printf(
          "%s, seed %s: %s in %d CPU ms%n",
          arguments[0], seed, outcome, used.minus(before).toMillis());
      before = used;
    }
  }
}
