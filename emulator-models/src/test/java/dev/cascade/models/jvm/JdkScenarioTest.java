package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Small programs give the same result emulated as really. */
@OnLinux
class JdkScenarioTest {
  static Stream<Arguments> probes() {
    return Stream.of(
            ClassProbes.class, HandleProbes.class, ConcurrencyProbes.class, ThreadProbes.class)
        .flatMap(type -> Probes.namesIn(type).map(name -> Arguments.of(name, type)));
  }

  private static String expected(String probe, Class<?> type) throws Exception {
    return type.getMethod(probe).getAnnotation(Gives.class).value();
  }

  @Tag("incident")
  @ParameterizedTest(name = "{0}")
  @MethodSource("probes")
  void emulated(String probe, Class<?> type) throws Exception {
    Probes.assertGives(type, probe, expected(probe, type));
  }

  /** They sleep to order their threads, and so need an idle machine. */
  @Tag("long")
  @ParameterizedTest(name = "{0}")
  @MethodSource("probes")
  void real(String probe, Class<?> type) throws Exception {
    assertThat(Probes.Main.resultOf(type, probe)).isEqualTo(expected(probe, type));
  }
}
