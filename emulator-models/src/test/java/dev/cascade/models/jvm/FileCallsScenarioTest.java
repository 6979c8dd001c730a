package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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

  static Stream<String> probes() {
    return Probes.namesIn(FileProbes.class);
  }

  @ParameterizedTest
  @MethodSource("probes")
  void eachProcessGivesTheResult(String probe) throws Exception {
    Probes.assertGives(
        FileProbes.class,
        probe,
        FileProbes.class.getMethod(probe).getAnnotation(Gives.class).value());
  }
}
