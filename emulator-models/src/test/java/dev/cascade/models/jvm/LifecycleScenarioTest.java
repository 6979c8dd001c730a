package dev.cascade.models.jvm;

import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.rollingRestarts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.code.JavaCode;
import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.testkit.EmulationAssertions;
import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings, starts, exits and log of programs. */
@OnLinux
class LifecycleScenarioTest {
  @TempDir Path folder;

  static final class Apps {
    static void serves() throws InterruptedException {
      Thread.sleep(100_000);
    }

    static void settings() throws NoSuchFieldException {
      System.out.println(
          List.of(
              System.getProperty("id"),
              System.getenv("NAME"),
              Runtime.getRuntime().availableProcessors(),
              java.nio.Buffer.class.getDeclaredField("address").trySetAccessible()));
    }

    static void fails() throws InterruptedException {
      Thread.sleep(25_000);
      System.exit(3);
    }

    static void cannotStart() {
      throw new IllegalStateException("no configuration");
    }

    static void hooks() throws InterruptedException {
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(
                  () -> {
                    LockSupport.parkNanos(Driver.number() * 1_500_000_000L);
                    System.out.println("drained");
                  }));
      serves();
    }

    static void formats() throws Exception {
      Files.writeString(
          Files.createDirectory(Path.of("/data")).resolve("id"),
          Files.readString(Path.of("/etc", Driver.host())));
      Thread.sleep(2000);
      System.out.println("formatted");
    }

    static void readsId() throws Exception {
      System.out.println("id " + Files.readString(Path.of("/data/id")));
    }

    static void locks() throws Exception {
      Thread.sleep(3000);
      Files.createFile(Path.of("/lock"));
      serves();
    }

    static void clearsLock() throws Exception {
      if (Files.deleteIfExists(Path.of("/lock"))) {
        System.exit(1);
      }
      locks();
    }

    static void quits() throws Exception {
      new ServerSocket(80).close();
      Thread.sleep(new File("/lock").mkdir() ? 100_000 : 0);
    }

    static void floods() throws InterruptedException {
      for (int line = 0; line < 1500; line++) {
        System.out.println(line + "x".repeat(10_000));
        Thread.sleep(line < 500 ? 0 : 10);
      }
    }
  }

  /** Apart from the others, which would count as drivers too. */
  static final class Publisher {
    static void version() throws InterruptedException {
      String version = new com.typesafe.config.ConfigException.Generic("").toString();
      System.out.println(version);
      Driver.publish(version);
      Apps.serves();
    }
  }

  private static JvmProgram app(int hosts, String method) {
    return Programs.of(hosts, Apps.class, method);
  }

  /** A folder with its own version of a class that Cascade's libraries have too. */
  private String library(String version) throws IOException {
    Path source = Files.createDirectory(folder.resolve(version)).resolve("ConfigException.java");
    Files.writeString(
        source,
        """
        package com.typesafe.config;
        public class ConfigException {
          public static class Generic {
            public Generic(String text) {}
            public String toString() { return "%s"; }
          }
        }
        """
            .formatted(version));
    String classes = folder.resolve(version).toString();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-cp", classes, "-d", classes, source.toString()))
        .isZero();
    return classes;
  }

  @Test
  void joinedHostGetsItsOwnSettings() {
    JvmProgram program =
        app(1, "settings")
            .property("id", "{number}")
            .environment("NAME", "$(x) ${host} $${z} {host}")
            .cores(5)
            .opens("java.base/java.nio");

    assertThat(Programs.log(program, "{at: 5s, action: join, target: app}"))
        .containsOnlyOnce(
            "app-1 [1, $(x) ${host} $${z} app-1, 5, true]",
            "app-2 [2, $(x) ${host} $${z} app-2, 5, true]");
    assertThat(Programs.emulation(program).scenario().merged())
        .doesNotContain(".jar", "test-classes");
  }

  @Test
  void exitWithAnErrorIsFollowedByAStart() {
    RunResult run = Programs.emulation(app(1, "fails").restartAfter(Duration.ofSeconds(20))).run();
    List<JournalEntry> events =
        run.recording().journal().stream()
            .filter(one -> one.kind() == JournalEntry.Kind.EVENT)
            .toList();

    assertThat(events)
        .extracting(JournalEntry::name)
        .containsExactly("jvm-started", "jvm-exited", "jvm-started");
    assertThat(events.get(1).fields()).containsEntry("status", "3");
    assertThat(events.get(2).timeNanos() - events.get(1).timeNanos())
        .isStrictlyBetween(20_000_000_000L, 21_000_000_000L);
  }

  @Test
  void rollingRestartRunsHooksUntilTheGraceEnds() {
    assertThat(
            Programs.log(
                app(2, "hooks"),
                "{at: 5s, action: rolling-restart, target: app, order: [app-2, app-1]}"))
        .endsWith(
            "app-2 === gets SIGTERM",
            "app-2 === exits with status 137",
            "app-2 === starts Programs$Main",
            "app-1 === gets SIGTERM",
            "app-1 drained",
            "app-1 === exits with status 143",
            "app-1 === starts Programs$Main");
  }

  @Tag("incident")
  @Test
  void upgradeOutlastsARebootAndIsDrawnByASearch() throws IOException {
    JvmProgram program =
        Programs.of(2, Publisher.class, "version").jars(library("old")).upgradeTo(library("new"));

    assertThat(
            Programs.log(
                program,
                "{at: 5s, action: rolling-restart, target: app-1}",
                "{at: 20s, action: crash, target: app, duration: 1s}"))
        .filteredOn(line -> !line.contains("==="))
        .containsExactlyInAnyOrder("app-1 old", "app-2 old", "app-1 new", "app-1 new", "app-2 old");
    assertThat(
            EmulationAssertions.assertThat(Programs.emulation(program))
                .under(rollingRestarts())
                .always(
                    "one version",
                    world -> world.current(String.class).stream().distinct().count() < 2)
                .failsIn(5)
                .faults())
        .singleElement()
        .asString()
        .contains("rolling-restart");
  }

  @Test
  void rebuiltJarIsReadAnew() throws IOException {
    String jar = folder.resolve("library.jar").toString();
    for (String version : List.of("old", "rebuilt")) {
      java.util.spi.ToolProvider.findFirst("jar")
          .orElseThrow()
          .run(System.out, System.err, "cf", jar, "-C", library(version), "com");

      assertThat(Programs.log(Programs.of(1, Publisher.class, "version").jars(jar)))
          .contains("app-1 " + version);
    }
  }

  @Test
  void executableJarBringsItsMainClassAndOpens() throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    Path jar = folder.resolve("app.jar");
    JvmProgram program = app(1, "serves").property("id", "7").environment("NAME", "jar");
    assertThatThrownBy(() -> program.executableJar(jar.toString()))
        .hasMessageContaining("build it first");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    assertThatThrownBy(() -> program.executableJar(jar.toString()))
        .hasMessageContaining("no Main-Class");

    manifest.getMainAttributes().putValue("Main-Class", Programs.Main.class.getName());
    manifest.getMainAttributes().putValue("Add-Opens", "no.such/thing java.base/java.nio");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();

    assertThat(
            Programs.log(program.executableJar(jar.toString(), Apps.class.getName(), "settings")))
        .contains("app-1 [7, jar, 2, true]");
  }

  @Tag("incident")
  @Test
  void rebuiltFolderIsReadAnew() throws IOException {
    Path classes = folder.resolve("classes");
    for (String version : List.of("old", "rebuilt")) {
      Files.move(Path.of(library(version)), classes);

      assertThat(Programs.log(Programs.of(1, Publisher.class, "version").jars(classes.toString())))
          .contains("app-1 " + version);
      Files.move(classes, folder.resolve("used-" + version));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"settings.txt", "config/settings.txt", "com/example/Added.class"})
  void fileThatABuildAddsToAFolderIsFound(String name) throws IOException {
    JvmProgram program = JvmProgram.of("app", 1).main(Finder.class, name).jars(folder.toString());
    assertThat(Programs.log(program)).contains("app-1 false");

    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), "new");

    assertThat(Programs.log(program)).contains("app-1 true");
  }

  static final class Finder {
    public static void main(String[] names) {
      System.out.println(Finder.class.getResource("/" + names[0]) != null);
    }
  }

  private static JvmProgram afterSetUp(String method) {
    return app(1, "readsId")
        .file("/etc/{host}", "{number}")
        .setUp(Programs.Main.class, Apps.class.getName(), method);
  }

  @Test
  void setUpBeginsAnewAfterAKillAndIsSyncedAtItsEnd() {
    assertThat(
            Programs.log(
                afterSetUp("formats"),
                "{at: 1500ms, action: crash, target: app-1/app, duration: 100ms}",
                "{at: 4800ms, action: crash, target: app, duration: 1s}"))
        .filteredOn(line -> !line.contains("==="))
        .containsExactly("app-1 formatted", "app-1 id 1", "app-1 id 1");
  }

  @Test
  void killIsTheCrashOfTheProgram() {
    String step = "{at: 20s, action: %s, target: %s, duration: 1s}";
    List<String> crashed = Programs.log(app(1, "serves"), step.formatted("crash", "app-1/app"));

    assertThat(crashed).filteredOn(line -> line.contains("=== starts")).hasSize(2);
    for (String target : List.of("app-1/app", "app-1")) {
      assertThat(Programs.log(app(1, "serves"), step.formatted("kill", target))).isEqualTo(crashed);
    }
  }

  @Test
  void rejectsAKillOfAZone() {
    assertThat(
            org.assertj.core.api.Assertions.catchThrowable(
                () -> Programs.log(app(1, "serves"), "{at: 20s, action: kill, target: 'zone:a'}")))
        .hasMessageContaining("A kill needs a process");
  }

  private static void holdsWithAKill(JvmProgram program) {
    EmulationAssertions.assertThat(Programs.emulation(program))
        .under(kills())
        .holdsWith(1, "{at: 30s, action: crash, target: app-1/app, duration: 1s}");
  }

  @Test
  void setUpThatFailsOrHangsIsNoPass() {
    assertThat(Programs.failureOf(() -> holdsWithAKill(afterSetUp("fails"))))
        .contains("exited with status 3");
    assertThat(Programs.failureOf(() -> holdsWithAKill(afterSetUp("serves"))))
        .contains("set-up has not ended");
  }

  @Test
  void plainRunFailsIfAProgramNeverStarts() {
    JvmProgram broken = app(1, "cannotStart");
    for (Emulation emulation :
        List.of(
            Programs.emulation(broken),
            Programs.emulation(broken, "{at: 30s, action: crash, target: app}"),
            Emulation.of(
                Scenario.named("brief")
                    .sampling(Duration.ofMillis(1))
                    .duration(Duration.ofMillis(1))
                    .entry(app(1, "serves").entry())))) {
      assertThat(emulation.run().end().failure()).asString().contains("never starts");
    }
  }

  @Test
  void plainRunWarnsOfAProgramThatKeepsFailing() {
    assertThat(Programs.emulation(app(1, "fails")).run().findings().checks())
        .asString()
        .contains("app-1 is down at the end");
  }

  @Test
  void serverMustComeBackButMayFailOnTheWay() {
    holdsWithAKill(app(1, "clearsLock"));

    assertThat(Programs.failureOf(() -> holdsWithAKill(app(1, "locks"))))
        .contains("\"programs recover\" is violated", "FileAlreadyExistsException: /lock");
    assertThat(Programs.failureOf(() -> holdsWithAKill(app(1, "quits"))))
        .contains("app-1 does not come back", "status 0");
  }

  @Test
  void logIsBoundedAndKeepsItsEnds() {
    List<String> log =
        Programs.log(app(1, "floods"), "{at: 3s, action: pause, target: app, duration: 1s}");

    assertThat(log.stream().mapToInt(String::length).sum()).isLessThan(10 << 20);
    assertThat(String.join("\n", log).replace("x", ""))
        .containsSubsequence(
            "app-1 0\n", "lines are left out", "drawn-1: pause ends", "app-1 1499\n");
  }

  @Test
  void badSettingsFailAtLoad() throws IOException {
    JvmProgram program = app(1, "serves");
    Path broken = Files.writeString(folder.resolve("broken.jar"), "no zip");
    String classes = Files.createDirectory(folder.resolve("classes")).toString();
    Files.createFile(Path.of(classes, "Server.class"));

    assertThatThrownBy(() -> Programs.emulation(program.jars("none.jar")))
        .hasMessageContaining("none.jar) does not exist");
    assertThatThrownBy(() -> Programs.emulation(program.upgradeTo(classes + "/*")))
        .hasMessageContaining("has no jars");
    assertThatThrownBy(() -> Programs.emulation(program.jars(List.of(broken))))
        .hasMessageContaining("cannot be read");
    assertThatThrownBy(
            () -> Programs.emulation(JvmProgram.of("app", 1).jars(classes).main("Servre")))
        .hasMessageContaining("Maybe \"Server\"?");
    assertThatThrownBy(() -> JvmProgram.of("app", 1).entry()).hasMessageContaining("no main class");
    assertThatThrownBy(() -> program.opens("java.nio")).hasMessageContaining("java.base/java.nio");
    assertThatThrownBy(() -> program.file("a", "").file("/a/b", ""))
        .hasMessageContaining("is a folder");
  }

  /** Prints the hashes of runs in a new JVM, in the order of its arguments. */
  static final class Neighbours {
    public static void main(String[] order) {
      for (String kind : order) {
        TopologyEntry<?> entry =
            switch (kind) {
              case "code" ->
                  JavaCode.of(
                          host -> {
                            var unused =
                                host.scheduler()
                                    .scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.SECONDS);
                          })
                      .entry("code", 2);
              default -> app(2, "hooks").entry();
            };
        RunResult run =
            Emulation.of(Scenario.named(kind).duration(Duration.ofSeconds(10)).entry(entry)).run();
        System.out.println(
            "ran "
                + kind
                + " "
                + run.recording().traceHash()
                + " "
                + (run.end().failure() == null ? run.verdict() : run.end().failure()));
      }
      System.exit(0);
    }
  }

  @Test
  @Tag("incident")
  void javaCodeRunsAlikeBeforeAndAfterAProgram() throws Exception {
    List<String> runs = new ArrayList<>();
    for (String order : List.of("code jvm code", "jvm code jvm")) {
      RealJvm.run("-XX:+UseSerialGC", Neighbours.class, order.split(" ")).stream()
          .filter(line -> line.startsWith("ran "))
          .forEach(runs::add);
    }

    assertThat(runs).hasSize(6).allMatch(line -> line.endsWith("PASS"));
    assertThat(runs.stream().distinct()).hasSize(2);
  }
}
