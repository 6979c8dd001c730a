package dev.cascade.models.linux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.compose.Compose;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.oci.ImageStore;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the CPU time of each installed server's start and idle minute; see .ci/long servers. */
class ServerCostsRatio {
  /** Each server is ready by then; etcd has had its election. */
  private static final Duration START = Duration.ofSeconds(4);

  private static final int ROUNDS = 5;

  /** Linux's USER_HZ. */
  private static final double TICKS_A_SECOND = 100;

  @Test
  void printsTheCostOfEachServer(@TempDir Path folder) throws IOException {
    System.out.println("CPU s of this JVM and the server     start  idle minute");
    if (Postgres.isAvailable()) {
      print("PostgreSQL", Postgres.named("db").entry());
    }
    if (System.getenv(ImageStore.VARIABLE) != null) {
      Path file =
          Files.writeString(
              folder.resolve("compose.yaml"),
              "services: {db: {image: 'postgres:17', environment: [POSTGRES_USER=a, POSTGRES_PASSWORD=b]}}");
      Scenario system =
          Emulation.of(Compose.file(file.toString()).system().duration(START)).scenario();
      print("PostgreSQL from an image", system.topology().getFirst());
    }
    if (Redis.isAvailable()) {
      print(
          "Redis, with a replica",
          Redis.named("db").replicas(1).setting("appendonly", "yes").entry());
    }
    if (Etcd.isAvailable()) {
      print("etcd, three members", Etcd.cluster(3).entry());
    }
    if (MySql.isAvailable()) {
      print("MySQL or MariaDB", MySql.named("db").entry());
    }
  }

  private static void print(String name, TopologyEntry<?> server) throws IOException {
    double longer = medianOf(server, START.plusMinutes(1));
    double start = medianOf(server, START);
    System.out.printf(Locale.ROOT, "%-35s %6.2f %12.2f%n", name, start, longer - start);
  }

  /** The first run makes the image, and warms the JVM up. */
  private static double medianOf(TopologyEntry<?> server, Duration duration) throws IOException {
    double[] seconds = new double[1 + ROUNDS];
    for (int round = 0; round < seconds.length; round++) {
      double before = cpuSeconds();
      RunResult run = Emulation.of(Scenario.named("idle").duration(duration).entry(server)).run();
      seconds[round] = cpuSeconds() - before;
      assertThat(run.end().failure()).isNull();
      assertThat(run.recording().log())
          .filteredOn(line -> line.endsWith("=== is ready"))
          .hasSize(server.replicas());
    }
    Arrays.sort(seconds, 1, seconds.length);
    return seconds[1 + ROUNDS / 2];
  }

  /** Fields 14 to 17 of proc_pid_stat(5): this process, and its children that have ended. */
  private static double cpuSeconds() throws IOException {
    String[] fields = Files.readString(Path.of("/proc/self/stat")).split(" ", -1);
    return IntStream.range(13, 17).mapToLong(i -> Long.parseLong(fields[i])).sum() / TICKS_A_SECOND;
  }
}
