package dev.cascade.models.jvm;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.run.Emulation;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.TopologyEntry;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The choice of a program's jars, and the folder of a distribution. */
@OnLinux
class ProgramPathsScenarioTest {
  @TempDir private Path folder;
  private Path app;

  static final class Server {
    public static void main(String[] arguments) throws Exception {
      Path jar = Path.of(Server.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      Path home = jar.getParent().getParent();
      try (Stream<Path> all = Files.walk(home)) {
        System.out.println(all.map(home::relativize).map(Path::toString).sorted().toList());
      }
      Path state = Path.of(arguments[0], "conf/state");
      System.out.println(Files.readString(state) + Files.readString(home.resolve("same/id")));
      try (ZipFile plugin = new ZipFile(home.resolve("lib/plugin.jar").toFile());
          FileChannel mapped = FileChannel.open(home.resolve("mapped"))) {
        var bytes = mapped.map(FileChannel.MapMode.READ_ONLY, 0, mapped.size());
        System.out.println(plugin.size() + " " + StandardCharsets.UTF_8.decode(bytes));
      }
      Files.writeString(state, "+", APPEND);
      Files.writeString(home.resolve("lib/cache"), "");
      Files.deleteIfExists(home.resolve("obsolete"));
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  static final class Lister {
    public static void main(String[] arguments) {
      System.out.println("plugin " + (ClassLoader.getSystemResource("plugin") != null));
    }
  }

  /** Loads a class anew, as a launcher does. The real JVM then runs its initializer. */
  static final class Launcher {
    public static void main(String[] arguments) throws Exception {
      URL[] own = {Launcher.class.getProtectionDomain().getCodeSource().getLocation()};
      try (URLClassLoader loader = new URLClassLoader(own, null)) {
        Class.forName(Launcher.class.getName() + "$Plugin", true, loader);
      }
    }

    static final class Plugin {
      static {
        LockSupport.parkNanos(1_000_000);
        System.out.println("loaded");
      }
    }
  }

  private static void jar(Path path, String entry, byte[] bytes, String... attributes)
      throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    for (int i = 0; i < attributes.length; i += 2) {
      manifest.getMainAttributes().putValue(attributes[i], attributes[i + 1]);
    }
    try (OutputStream file = Files.newOutputStream(path);
        JarOutputStream out = new JarOutputStream(file, manifest)) {
      out.putNextEntry(new ZipEntry(entry));
      out.write(bytes);
    }
  }

  @BeforeEach
  void unpack() throws IOException {
    app = folder.resolve("server");
    for (String name : List.of("lib", "conf", "providers")) {
      Files.createDirectories(app.resolve(name));
    }
    for (String name : List.of("conf/state", "conf/id", "obsolete", "mapped")) {
      Files.writeString(app.resolve(name), "real");
    }
    Files.createSymbolicLink(app.resolve("same"), Path.of("conf"));
    String file = Server.class.getName().replace('.', '/') + ".class";
    byte[] server = Files.readAllBytes(Jars.locationOf(Server.class).get(0).resolve(file));
    String main = Server.class.getName();
    jar(app.resolve("lib/run.jar"), file, server, "Main-Class", main, "Class-Path", "named.jar");
    jar(app.resolve("lib/named.jar"), "named", new byte[0]);
    jar(app.resolve("lib/plugin.jar"), "plugin", new byte[0]);
  }

  private JvmProgram server() {
    return JvmProgram.of("app", 2)
        .app(app.toString())
        .executableJar(app + "/lib/run.jar", "{app}")
        .file("{app}/conf/id", " {number}");
  }

  private JvmProgram lister() {
    return JvmProgram.of("app", 1).jars(app + "/lib/*").main(Lister.class);
  }

  private static String fingerprint(JvmProgram program) {
    TopologyEntry<JvmConfig> entry = program.entry();
    return ((JvmModel) entry.model()).fingerprint(entry.config());
  }

  @Test
  void eachHostChangesItsOwnCopyOfTheWholeFolder() {
    String before = fingerprint(server());
    String listing =
        "app-1 [, conf, conf/id, conf/state, lib, %slib/named.jar, lib/plugin.jar, lib/run.jar, mapped, %sproviders, same]";

    assertThat(Programs.log(server(), "{at: 45s, action: crash, target: app-1, duration: 1s}"))
        .containsSubsequence(
            listing.formatted("", "obsolete, "),
            "app-1 real 1",
            "app-1 2 real",
            listing.formatted("lib/cache, ", ""),
            "app-1 real+ 1")
        .contains("app-2 real 2");
    assertThat(fingerprint(server())).isEqualTo(before);
  }

  @Test
  void fingerprintFollowsEachFileAndEmptyFolder() throws IOException {
    String first = fingerprint(server());
    Files.writeString(app.resolve("conf/state"), "edited");
    String second = fingerprint(server());
    Files.delete(app.resolve("providers"));

    assertThat(List.of(first, second, fingerprint(server()))).doesNotHaveDuplicates();
  }

  @Test
  void scenarioFileNamesTheFolderFromItsOwn() throws IOException {
    String text =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: paths}
        spec:
          duration: 5s
          topology:
            - name: app
              model: jvm
              config:
                main: %s
                app: server
                jars: [server/lib/*]
                withoutJars: [plugin*]
                arguments: ["{app}"]
        """
            .formatted(Server.class.getName());
    Path file = Files.writeString(folder.resolve("paths.yaml"), text);
    ScenarioFile read = new ScenarioReader(ModelCatalog.load()).read(file);

    assertThat(Emulation.of(read, List.of(), 1).run().recording().log())
        .anyMatch(one -> one.endsWith("realreal"));
  }

  /** Other programs with shared classes have virtual threads, which cannot. */
  @Test
  void classesThatADistributionLoadsCanWaitInTheirInitializers() {
    JvmProgram launcher = JvmProgram.of("app", 1).app(app.toString()).main(Launcher.class);

    assertThat(Programs.log(launcher.classes(JvmConfig.Classes.SHARED))).contains("app-1 loaded");
  }

  @Test
  void jarCanBeLeftOut() {
    assertThat(Programs.log(lister())).contains("app-1 plugin true");
    assertThat(Programs.log(lister().withoutJars("plug*.jar"))).contains("app-1 plugin false");
  }

  @Test
  void programRunsOnTheRuntimeClassPathAlone() {
    System.setProperty(RuntimeClassPath.PROPERTY, "maven:" + List.of(app.resolve("lib/run.jar")));
    try {
      assertThat(Programs.log(JvmProgram.of("app", 1).runtimeJars().main(Lister.class)))
          .contains("app-1 plugin false");
    } finally {
      System.clearProperty(RuntimeClassPath.PROPERTY);
    }
  }

  @Test
  void settingWithoutEffectIsRefused() {
    assertThatThrownBy(() -> Programs.log(lister().withoutJars("plugin")))
        .hasMessageContainingAll("matches no file name", "\"plugin.jar\"");
    assertThatThrownBy(() -> Programs.log(lister().withoutJars("named.jar")))
        .hasMessageContaining("cannot be left out");
    assertThatThrownBy(() -> Programs.log(lister().app(app + "/absent")))
        .hasMessageContaining("is no folder");
    assertThatThrownBy(
            () ->
                Programs.log(
                    server().app(Files.createDirectory(app.resolve("lib/conf")).toString())))
        .hasMessageContaining("lies in a read-only folder");
  }

  /** Prints why a program cannot run. */
  public static void main(String[] arguments) {
    try {
      Programs.log(JvmProgram.of("app", 1).main(Lister.class));
    } catch (UnsupportedScenarioException refused) {
      System.out.println(refused.getMessage());
    }
    System.exit(0);
  }

  @Test
  @Tag("long")
  void oldScalaOnTheTestsClassPathIsNamed() throws Exception {
    String path =
        System.getProperty("java.class.path")
            .replaceAll(
                "[^:]*/scala-library-[^:]*",
                RealSystems.jarsOf("org.scala-lang:scala-library:2.12.8"));

    assertThat(RealJvm.outputOf(RealJvm.command(path, "-ea", getClass().getName()).start()))
        .anyMatch(line -> line.contains("does not fit (scala-library-2.12.8.jar)"));
  }

  @Test
  void runtimeClassPathComesFromMavenOrGradle() {
    List<Path> paths = List.of(app.resolve("conf"), app.resolve("lib/run.jar"));

    assertThat(RuntimeClassPath.parse("maven:" + paths)).isEqualTo(paths);
    assertThat(RuntimeClassPath.parse(paths.get(0) + ":" + app + "/absent:" + paths.get(1)))
        .isEqualTo(paths);
    assertThatThrownBy(() -> JvmProgram.of("app", 1).runtimeJars())
        .hasMessageContainingAll("${project.runtimeClasspathElements}", "runtimeClasspath.asPath");
  }
}
