package dev.cascade.models.jvm;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.RunResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM on Linux that has the name of macOS, some of its native methods, and no page map. */
@OnLinux
@Tag("incident")
class MacScenarioTest {
  /** The native methods have the names and types of those in the JDK of macOS, and no code. */
  private static final String STAND_INS =
      """
      package sun.nio.fs;

      public class BsdNativeDispatcher {
        private static native int clonefile0(long from, long to, int flags) throws UnixException;
        private static native void setattrlist0(long path, int which, long a, long b, long c, long flags);
        private static native void fsetattrlist0(int file, int which, long a, long b, long c, long flags);

        public static String callAll() {
          setattrlist0(0, 0, 0, 0, 0, 0);
          fsetattrlist0(0, 0, 0, 0, 0, 0);
          try {
            return "cloned " + clonefile0(0, 0, 0);
          } catch (UnixException failed) {
            return failed.errorString() + ", type " + new UTIFileTypeDetector().probe();
          }
        }
      }

      class UTIFileTypeDetector {
        private native String probe0(String extension);

        String probe() {
          return probe0("txt");
        }
      }
      """;

  private static List<String> onMac = List.of();

  static final class Calls {
    static void natives() throws ReflectiveOperationException {
      System.out.println(
          Class.forName("sun.nio.fs.BsdNativeDispatcher").getMethod("callAll").invoke(null));
    }

    static void system() {
      System.out.println(System.getProperty("os.name"));
    }

    static void mapping() throws IOException {
      try (FileChannel file = FileChannel.open(Path.of("index"), CREATE, READ, WRITE)) {
        MappedByteBuffer memory = file.map(FileChannel.MapMode.READ_WRITE, 0, 1 << 20);
        memory.put(500_000, (byte) 7).put(900_000, (byte) 8);
        memory.force();
        file.write(ByteBuffer.allocate(1), 900_000);
        System.out.println(
            "bytes " + Files.readAllBytes(Path.of("index"))[500_000] + " " + memory.get(900_000));
      }
    }
  }

  static final class Trial {
    public static void main(String[] methods) {
      new JvmModel().prepare(); // first, as Java 17 picks some of its classes by the system's name
      System.setProperty("os.name", "Mac OS X");
      List.of(methods).forEach(method -> System.out.println(outcomeOf(method)));
      System.exit(0);
    }
  }

  private static String outcomeOf(String method) {
    RunResult run = Programs.emulation(Programs.of(1, Calls.class, method)).run();
    assertThat(run.end().failure()).isNull();
    return run.recording().traceHash() + " " + run.recording().log().get(1);
  }

  @BeforeAll
  static void runWithStandIns(@TempDir Path folder) throws Exception {
    Path source = Files.writeString(folder.resolve("BsdNativeDispatcher.java"), STAND_INS);
    String patch = "--patch-module=java.base=" + folder;
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    patch,
                    "-d",
                    folder.toString(),
                    source.toString()))
        .isZero();
    String options =
        "%s --add-exports=java.base/sun.nio.fs=ALL-UNNAMED -Dcascade.pageMap=%s"
            .formatted(patch, folder.resolve("missing"));
    onMac = RealJvm.run(options, Trial.class, "natives", "system", "mapping");
  }

  @Test
  void nativeFileCallsAreEmulated() {
    assertThat(onMac.get(0)).endsWith("Invalid cross-device link, type null");
  }

  @Test
  void programSeesLinux() {
    assertThat(onMac.get(1)).endsWith("Linux");
  }

  @Test
  void mappedFileGivesTheSameRunWithoutAPageMap() {
    assertThat(onMac.get(2)).endsWith("bytes 7 0").isEqualTo(outcomeOf("mapping"));
  }
}
