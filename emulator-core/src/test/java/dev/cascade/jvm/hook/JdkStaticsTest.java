package dev.cascade.jvm.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.jvm.hook.StaticsScan.Member;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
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

  @Test
  @Tag("incident")
  void eachMutableFieldIsClassified() throws IOException {
    StaticsScan scan = new StaticsScan();
    for (String name : SCANNED.split("\\s+", -1)) {
      Path root = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules", name);
      try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
        for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
          scan.add(Files.readAllBytes(file));
        }
      }
    }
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

  @Test
  void scanTellsStateFromConstants() throws IOException {
    StaticsScan scan = new StaticsScan();
    try (InputStream in =
        Objects.requireNonNull(getClass().getResourceAsStream("JdkStaticsTest$Sample.class"))) {
      scan.add(in.readAllBytes());
    }

    assertThat(scan.written()).extracting(Member::name).containsExactly("first", "setting");
    assertThat(scan.unguarded())
        .extracting(Member::name)
        .containsExactly("<thread>", "CORES", "COUNTER", "OUTPUT", "REGISTRY");
  }
}
