package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.pekko.ClusterCheck;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.store.PekkoStore;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Pekko nodes with their own Pekko, Scala and clients, through crashes. */
@OnLinux
@Tag("long")
class PekkoApplicationsIT {
  @Test
  void scalaEntitiesRecoverWithSharedAndFreshClasses() throws Exception {
    RunResult shared = tickets(JvmConfig.Classes.SHARED);

    assertThat(printed(shared, "drew", 0, 90)).doesNotHaveDuplicates();
    for (String host : List.of("tickets-1", "tickets-2", "tickets-3")) {
      assertThat(printed(shared, host + " drew", 0, 20).toString())
          .contains("North", "South", "West");
      assertThat(printed(shared, host + " drew", 80, 90).toString())
          .contains("North", "South", "West");
    }
    assertThat(tickets(JvmConfig.Classes.FRESH).recording().traceHash())
        .isEqualTo(shared.recording().traceHash());
  }

  private static RunResult tickets(JvmConfig.Classes way) throws Exception {
    String jars = RealSystems.classPath("pekko-scala")[1];
    String classes =
        ScalaCompiler.compile(
            "3.3.6",
            "pekko-scala/Tickets.scala",
            jars,
            "target/classes",
            "../emulator-core/target/classes");
    try (URLClassLoader loader = new URLClassLoader(new URL[] {Path.of(classes).toUri().toURL()})) {
      PekkoNodes nodes =
          PekkoNodes.of(
                  JvmProgram.of("tickets", 3).jars(classes, jars).main("Tickets").classes(way))
              .onStart(loader.loadClass("Customer"))
              .store("db")
              .checking(ClusterCheck.values());
      return run(
          Scenario.named("tickets").entry(PekkoStore.entry("db")).entry(nodes.entry()),
          "{at: 20s, action: crash, target: tickets-1, duration: 3s}");
    }
  }

  @Test
  @EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")
  void realClientsLoseNoOrder() throws Exception {
    String[] jars = RealSystems.classPath("pekko-clients");
    Postgres db = Postgres.named("db").role("shop").schema(schemaOfPlugin());
    Kafka kafka = Kafka.cluster(1);
    JvmProgram orders =
        JvmProgram.of("orders", 2)
            .jars(jars)
            .main("Orders", db.postgresUrl(), kafka.address(), "echo-1:5000");

    RunResult run =
        run(
            Scenario.named("orders")
                .entry(db.entry())
                .entry(shared(kafka.program(), "kafka").entry())
                .entry(shared(JvmProgram.of("echo", 1).main("Echo"), "grpc").entry())
                .entry(PekkoNodes.of(orders.classes(JvmConfig.Classes.SHARED)).entry()),
            "{at: 20s, action: crash, target: orders-2, duration: 3s}",
            "{at: 30s, action: crash, target: db-1, duration: 3s}",
            "{at: 35s, action: crash, target: echo-1, duration: 3s}");

    assertThat(printed(run, "placed", 0, 70))
        .doesNotHaveDuplicates()
        .isSubsetOf(printed(run, "consumed", 0, 90));
    for (String host : List.of("orders-1", "orders-2")) {
      assertThat(printed(run, host + " placed", 0, 20)).isNotEmpty();
      assertThat(printed(run, host + " placed", 60, 70)).isNotEmpty();
    }
  }

  private static JvmProgram shared(JvmProgram program, String system) throws Exception {
    return program.jars(RealSystems.classPath(system)).classes(JvmConfig.Classes.SHARED);
  }

  private static String schemaOfPlugin() throws IOException {
    Path folder = RealSystems.folderOf("pekko-clients");
    try (FileSystem jar =
        FileSystems.newFileSystem(folder.resolve("lib/pekko-persistence-jdbc_2.13-1.1.1.jar"))) {
      return Files.write(
              folder.resolve("schema.sql"),
              Files.readAllBytes(jar.getPath("schema/postgres/postgres-create-schema.sql")))
          .toString();
    }
  }

  private static RunResult run(ScenarioBuilder scenario, String... steps) throws IOException {
    try (Emulation emulation =
        Emulation.of(scenario.duration(Duration.ofSeconds(90)))
            .with(DrawnSteps.adding(List.of(steps)))) {
      RunResult run = emulation.run();
      Path log = Files.write(RealSystems.folderOf("pekko-nodes.log"), run.recording().log());
      assertThat(run.end().failure()).as("see %s", log).isNull();
      return run;
    }
  }

  /** Returns the rest of each line that the programs print with these words. */
  private static List<String> printed(RunResult run, String words, int fromSecond, int toSecond) {
    List<String> rests = new ArrayList<>();
    for (String line : run.recording().log()) {
      String[] parts = line.split(" " + words + " ", 2);
      if (parts.length == 2) {
        double second = Double.parseDouble(line.substring(0, line.indexOf('s')));
        if (second >= fromSecond && second < toSecond) {
          rests.add(parts[1]);
        }
      }
    }
    return rests;
  }
}
