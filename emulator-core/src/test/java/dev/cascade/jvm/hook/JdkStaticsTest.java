package dev.cascade.jvm.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.jvm.hook.StaticsScan.Member;
import dev.cascade.jvm.jdk.PropertyHooks;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Each mutable static field of the running JDK belongs to the process, is harmless, or is refused.
 */
@EnabledOnOs(OS.LINUX)
class JdkStaticsTest {
  /** The modules and packages that servers use. */
  private static final String SCANNED =
      """
      java.base java.logging java.management java.naming java.net.http java.scripting
      java.security.sasl java.sql java.xml jdk.charsets jdk.crypto.ec jdk.httpserver jdk.management
      jdk.naming.dns jdk.net jdk.random jdk.security.auth jdk.unsupported jdk.zipfs
      java.desktop/java/beans java.desktop/com/sun/beans""";

  private static void readJdk(Consumer<byte[]> scan) throws IOException {
    for (String name : SCANNED.split("\\s+", -1)) {
      Path root = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules", name);
      try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
        for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
          scan.accept(Files.readAllBytes(file));
        }
      }
    }
  }

  @Test
  @Tag("incident")
  void eachSharedPropertyIsClassified() throws IOException {
    PropertyScan scan = new PropertyScan();
    readJdk(scan::add);
    Map<String, SortedSet<String>> shared = scan.shared();

    assertThat(shared)
        .containsKeys("crypto.policy", "java.locale.providers", "jdk.tls.keyLimits")
        .doesNotContainKey("jdk.jceks.iterationCount");
    shared.keySet().removeIf(key -> PropertyHooks.sharingOf(key) != null);
    assertThat(shared)
        .as("keys for shared-properties.txt, or fields for process-statics.txt")
        .isEmpty();
  }

  @Test
  @Tag("incident")
  void eachMutableFieldIsClassified() throws IOException {
    StaticsScan scan = new StaticsScan();
    readJdk(scan::add);
    Map<String, List<String>> refused = FieldList.read("refused-statics.txt");
    Stream<Member> written =
        scan.written().stream()
            .filter(
                one ->
                    Collections.disjoint(
                        refused.getOrDefault(one.owner(), List.of()), List.of("*", one.name())));
    List<Member> open =
        Stream.concat(written, scan.unguarded().stream())
            .filter(
                one ->
                    JdkStatics.slot(one.owner(), one.name()) == null
                        && !SharedStatics.isListed(one.owner(), one.name()))
            .toList();

    assertThat(scan.written()).contains(new Member("java/util/TimeZone", "defaultTimeZone"));
    assertThat(scan.unguarded()).contains(new Member("java/util/logging/Logging", "logManager"));
    assertThat(open).as("fields for process-statics.txt or harmless-statics.txt").isEmpty();
  }

  static final class Sample {
    static final Map<String, String> TABLE = new TreeMap<>(Map.of("a", "b"));
    static final Map<String, String> REGISTRY = new TreeMap<>();
    static final AtomicInteger COUNTER = new AtomicInteger();
    static final int CORES = Runtime.getRuntime().availableProcessors();
    static final PrintStream OUTPUT = System.out;
    static @Nullable Object constant;
    static @Nullable Object setting;
    static @Nullable Object first;

    static {
      new Thread(() -> {}).start();
    }

    private Sample() {}

    static void fill() {
      if (constant == null) {
        constant = Pattern.compile("a");
      }
      if (setting == null) {
        setting = System.getProperty("a");
      }
    }

    static void register(String name) {
      if (first == null) {
        first = TABLE.get(name);
      }
      REGISTRY.put(name, name);
    }
  }

  static final class Settings {
    static final boolean DIRECT = Boolean.getBoolean("by.initializer");
    static final String HELPED = read("by.helper");
    static final String COMPUTED = read("by.prefix." + DIRECT);
    static final String SUPPLIED =
        Objects.requireNonNullElseGet(System.getenv("A"), () -> read("by.lambda"));
    static @Nullable String lazy;

    private Settings() {}

    static String read(String key) {
      return Security.getProperty(key);
    }

    static void fill() {
      lazy = read("by.method");
    }

    static String current() {
      return read("each.time");
    }
  }

  private static byte[] fileOf(String nested) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            JdkStaticsTest.class.getResourceAsStream("JdkStaticsTest$" + nested + ".class"))) {
      return in.readAllBytes();
    }
  }

  @Test
  void scanFindsPropertiesThatAreKept() throws IOException {
    PropertyScan scan = new PropertyScan();
    scan.add(fileOf("Settings"));

    assertThat(scan.shared())
        .containsOnlyKeys("by.initializer", "by.helper", "by.prefix.", "by.lambda", "by.method");
  }

  @Test
  void scanTellsStateFromConstants() throws IOException {
    StaticsScan scan = new StaticsScan();
    scan.add(fileOf("Sample"));

    assertThat(scan.written()).extracting(Member::name).containsExactly("first", "setting");
    assertThat(scan.unguarded())
        .extracting(Member::name)
        .containsExactly("<thread>", "CORES", "COUNTER", "OUTPUT", "REGISTRY");
  }
}
