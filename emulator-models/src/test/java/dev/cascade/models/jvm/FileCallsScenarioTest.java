package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A program's file calls answer as on Linux, and stay on its host. */
@OnLinux
class FileCallsScenarioTest {
  @TempDir Path folder;

  private void assertAnswersAsLinux(int count) throws IOException {
    List<String> real = RandomFileCalls.answers(folder.toRealPath(), count);
    List<String> emulated =
        Probes.results(
            JvmProgram.of("app", 1).main(RandomFileCalls.class, Integer.toString(count)));

    assertThat(emulated).hasSize(count);
    assertThat(
            IntStream.range(0, count)
                .filter(i -> !real.get(i).equals(emulated.get(i)))
                .limit(5)
                .mapToObj(i -> "\nreal:     " + real.get(i) + "\nemulated: " + emulated.get(i)))
        .isEmpty();
  }

  @Test
  void randomCallsAnswerAsOnLinux() throws IOException {
    assertAnswersAsLinux(1500);
  }

  @Test
  @Tag("long")
  void manyRandomCallsAnswerAsOnLinux() throws IOException {
    assertAnswersAsLinux(20_000);
  }

  /** Tries to change the file that it is given, and to put one beside it. Leaves it open. */
  static final class Changer {
    public static void main(String[] arguments) {
      Path path = Path.of(arguments[0]);
      File file = path.toFile();
      Stream.<Callable<?>>of(
              () -> Files.newBufferedReader(path).readLine(),
              () -> Files.writeString(path, "new"),
              () -> new FileOutputStream(file),
              () -> new RandomAccessFile(file, "rw"),
              () -> Files.move(path, Path.of("moved")),
              () -> Files.createDirectories(path.resolveSibling("more")),
              () -> Files.writeString(Files.createSymbolicLink(Path.of("link"), path), "new"),
              () -> file.setLastModified(0) || file.delete())
          .forEach(call -> System.out.println("result: " + FileProbes.outcome(call)));
    }
  }

  private List<String> changeRealFile(UnaryOperator<JvmProgram> setUp) throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "old");
    List<String> outcomes =
        Probes.results(setUp.apply(JvmProgram.of("app", 1)).main(Changer.class, file.toString()));
    assertThat(file).hasContent("old");
    assertThat(file.toFile().lastModified()).isPositive();
    assertThat(folder.toFile().list()).containsExactly("file");
    assertThat(new File("/proc/self/fd").listFiles())
        .extracting(File::getCanonicalFile)
        .doesNotContain(file.toFile().getCanonicalFile());
    return outcomes;
  }

  @Tag("incident")
  @Test
  void classPathIsReadOnly() throws IOException {
    List<String> outcomes = changeRealFile(program -> program.jars(List.of(folder)));

    assertThat(outcomes).startsWith("old").endsWith("false");
    assertThat(outcomes.subList(1, 7)).allMatch(one -> one.contains("Read-only file system"));
  }

  @Test
  void otherRealFilesAreAbsent() throws IOException {
    assertThat(changeRealFile(program -> program).get(0)).contains("NoSuchFileException");
  }

  static final class Refused {
    public static Object watch() throws IOException {
      return FileSystems.getDefault().newWatchService();
    }

    public static Object extendedAttribute() throws IOException {
      return Files.setAttribute(Files.createFile(Path.of("a")), "user:a", new byte[1]);
    }

    public static Object farMapping() throws IOException {
      return FileProbes.open("a").map(FileChannel.MapMode.READ_WRITE, 5L << 30, 1);
    }

    public static Object storeBeyondTheEnd() throws IOException {
      FileChannel file = FileProbes.open("a");
      MappedByteBuffer mapped = file.map(FileChannel.MapMode.READ_WRITE, 0, 1);
      file.truncate(0);
      mapped.put((byte) 1);
      return mapped.force();
    }

    public static void endlessFile() throws IOException {
      byte[] data = "x".repeat(1 << 20).getBytes(StandardCharsets.UTF_8);
      try (RandomAccessFile file = new RandomAccessFile("a", "rwd")) {
        while (true) {
          file.write(data);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "watch, WatchService",
    "extendedAttribute, fsetxattr0",
    "farMapping, beyond 4 GiB",
    "storeBeyondTheEnd, SIGBUS"
  })
  void refusalNamesTheLine(String probe, String reason) {
    assertThat(Probes.failureOf(Refused.class, probe))
        .containsIgnoringWhitespaces(reason, probe + "(FileCallsScenarioTest.java:");
  }

  @Test
  @Tag("long")
  void memoryIsBounded() {
    refusalNamesTheLine("endlessFile", "more than 256 MiB of memory, after a write to /a");
  }

  static Stream<String> probes() {
    return Probes.namesIn(FileProbes.class);
  }

  @Tag("incident")
  @ParameterizedTest
  @MethodSource("probes")
  void eachProcessGivesTheResult(String probe) throws Exception {
    Probes.assertGives(
        FileProbes.class,
        probe,
        FileProbes.class.getMethod(probe).getAnnotation(Gives.class).value());
  }
}
