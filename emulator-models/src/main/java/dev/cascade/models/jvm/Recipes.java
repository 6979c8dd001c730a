package dev.cascade.models.jvm;

import dev.cascade.models.program.ReadyWhen;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The common parts of the ready-made servers. */
final class Recipes {
  static final String KAFKA = "kafka.Kafka";
  static final String ZOOKEEPER = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

  /** A main class, a class that it needs, and the artifact with that in a tested version. */
  private record Need(String main, String type, String coordinates) {}

  private static final List<Need> NEEDS =
      List.of(
          new Need(KAFKA, KAFKA, "org.apache.kafka:kafka_2.13:4.0.0"),
          new Need(ZOOKEEPER, ZOOKEEPER, "org.apache.zookeeper:zookeeper:3.9.4"),
          new Need(
              ZOOKEEPER,
              "com.codahale.metrics.Reservoir",
              "io.dropwizard.metrics:metrics-core:4.1.12.1"),
          new Need(
              ZOOKEEPER,
              "org.xerial.snappy.SnappyInputStream",
              "org.xerial.snappy:snappy-java:1.1.10.5"));

  /** Logback, which a test's class path often has, would print each debug line. */
  private static final String LOGBACK =
      """
    <configuration>
      <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
        <encoder><pattern>%level %logger{0} %msg%n</pattern></encoder>
      </appender>
      <root level="${log.level:-WARN}"><appender-ref ref="out"/></root>
    </configuration>
    """;

  private Recipes() {}

  /** A server that starts before the user's programs, and is ready once it listens on a port. */
  static JvmProgram server(String name, int hosts, int port) {
    return JvmProgram.of(name, hosts)
        .waitingFor(new ReadyWhen(port, null, true))
        .file("/etc/logback.xml", LOGBACK)
        .property("logback.configurationFile", "/etc/logback.xml");
  }

  /** Lists the hosts with commas, each by a format that takes its name and its number. */
  static String eachHost(String name, int hosts, String format) {
    return IntStream.rangeClosed(1, hosts)
        .mapToObj(number -> format.formatted(name + "-" + number, String.valueOf(number)))
        .collect(Collectors.joining(","));
  }

  /** Returns a line of a properties file, in which a later line wins. */
  static String line(String key, String value) {
    return escaped(key) + "=" + escaped(value) + "\n";
  }

  private static String escaped(String text) {
    return text.chars()
        .mapToObj(
            one ->
                one <= ' ' || one > '~' || one == '\\'
                    ? "\\u%04x".formatted(one)
                    : Character.toString(one))
        .collect(Collectors.joining());
  }

  /** Gives the lines that add the missing jars of a known main class. */
  static Optional<String> missingJars(String main, Predicate<String> hasClass) {
    List<String> missing =
        NEEDS.stream()
            .filter(one -> one.main.equals(main) && !hasClass.test(one.type))
            .map(Need::coordinates)
            .toList();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    StringBuilder text =
        new StringBuilder(
            "The server's jars are missing. Maybe add these, in the version that you run?\n");
    for (String one : missing) {
      text.append(
          """
    <dependency>
      <groupId>%s</groupId>
      <artifactId>%s</artifactId>
      <version>%s</version>
      <scope>test</scope>
    </dependency>
    """
              .formatted((Object[]) one.split(":")));
    }
    text.append("With Gradle:");
    missing.forEach(one -> text.append("\ntestImplementation(\"%s\")".formatted(one)));
    return Optional.of(text.toString());
  }
}
