package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only an access beyond the last page of a mapped file is refused. */
@OnLinux
class TruncatedMappingScenarioTest {
  private static final int PAGE = 4096;

  static final class Beyond {
    /** Maps the second and third page of a file, which then loses the third. */
    private static MappedByteBuffer mapped(FileChannel.MapMode mode) throws IOException {
      FileChannel file = FileProbes.open("a");
      MappedByteBuffer mapped = file.map(mode, PAGE, 2L * PAGE);
      file.truncate(PAGE + 1L);
      return mapped;
    }

    private static MappedByteBuffer mapped() throws IOException {
      return mapped(FileChannel.MapMode.READ_WRITE);
    }

    public static Object oneByte() throws IOException {
      return mapped().get(PAGE);
    }

    public static Object acrossTheBorder() throws IOException {
      return mapped().getLong(PAGE - 7);
    }

    public static Object privateCopy() throws IOException {
      return mapped(FileChannel.MapMode.PRIVATE).get(PAGE);
    }

    public static Object bulk() throws IOException {
      return mapped().get(new byte[PAGE + 1]);
    }

    public static Object view() throws IOException {
      return mapped().asIntBuffer().get(new int[PAGE / 2]);
    }

    public static Object comparison() throws IOException {
      return mapped().mismatch(ByteBuffer.allocate(2 * PAGE));
    }

    public static Object handle() throws IOException {
      return MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN)
          .getAcquire(mapped(), PAGE);
    }

    public static Object storeOfZero() throws IOException {
      return mapped().put(PAGE, (byte) 0);
    }

    public static Object load() throws IOException {
      return mapped().load();
    }

    public static void checksum() throws IOException {
      new CRC32C().update(mapped());
    }

    public static Object compression() throws IOException {
      Deflater deflater = new Deflater();
      deflater.setInput(mapped());
      return deflater.deflate(new byte[PAGE]);
    }

    public static Object write() throws IOException {
      return FileProbes.open("b").write(mapped());
    }

    public static Object gatheredWrite() throws IOException {
      return FileProbes.open("b").write(new ByteBuffer[] {mapped()});
    }

    public static Object unsafe() throws Exception {
      Class<?> type = Class.forName("sun.misc.Unsafe");
      Field instance = type.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      Object unsafe = instance.get(null);
      Object offset =
          type.getMethod("objectFieldOffset", Field.class)
              .invoke(unsafe, Buffer.class.getDeclaredField("address"));
      long address =
          (long)
              type.getMethod("getLong", Object.class, long.class).invoke(unsafe, mapped(), offset);
      return type.getMethod("getInt", long.class).invoke(unsafe, address + PAGE - 3);
    }
  }

  static Stream<String> accesses() {
    return Probes.namesIn(Beyond.class);
  }

  @ParameterizedTest
  @MethodSource("accesses")
  void refusesWithTheLine(String probe) {
    assertThat(Probes.failureOf(Beyond.class, probe))
        .containsIgnoringWhitespaces(
            "beyond the end of its file (/a)", probe + "(TruncatedMappingScenarioTest.java:");
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "getInt(end - 3)",
        "putLong(null, end - 7, 0L)",
        "copyMemory(end - 1, end - 9, 2)"
      })
  void refusesTheJdksOwnUnsafe(String access, @TempDir Path folder) throws IOException {
    String source =
        """
    class Raw {
      public static void main(String[] arguments) throws Exception {
        var file = new java.io.RandomAccessFile("a", "rw").getChannel();
        var mapped = file.map(java.nio.channels.FileChannel.MapMode.READ_WRITE, 0, 8192);
        var unsafe = jdk.internal.misc.Unsafe.getUnsafe();
        long end = unsafe.getLong(mapped, unsafe.objectFieldOffset(java.nio.Buffer.class, "address")) + 4096;
        file.truncate(1);
        unsafe.getLong(end - 8);
        unsafe.%s;
      }
    }
    """
            .formatted(access);
    String opened = "java.base/jdk.internal.misc";
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-cp",
                    folder.toString(),
                    "--add-exports",
                    opened + "=ALL-UNNAMED",
                    Files.writeString(folder.resolve("Raw.java"), source).toString()))
        .isZero();

    assertThat(
            Probes.run(JvmProgram.of("app", 1).jars(folder.toString()).main("Raw").opens(opened))
                .end()
                .failure()
                .message())
        .containsIgnoringWhitespaces("beyond the end of its file (/a)", "Raw.java:9");
  }

  static final class Within {
    public static Object read() throws IOException {
      MappedByteBuffer mapped = Beyond.mapped();
      long last = mapped.getLong(PAGE - 8);
      FileProbes.open("a").write(ByteBuffer.wrap(new byte[] {7}), 2L * PAGE);
      return List.of(last, (long) mapped.get(PAGE));
    }
  }

  @Test
  void lastPageAndRegrownPagesAreReadable() {
    Probes.assertGives(Within.class, "read", "[0, 7]");
  }
}
