package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sockets give the same results emulated as on the real loopback. */
@OnLinux
class SocketScenarioTest {
  static Stream<String> probes() {
    return Probes.namesIn(SocketProbes.class);
  }

  @Tag("incident")
  @ParameterizedTest(name = "{0}")
  @MethodSource("probes")
  void agreesWithReality(String probe) throws Exception {
    Probes.assertAgreesWithReality(SocketProbes.class, probe);
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(strings = {"plain", "tls"})
  void httpAgreesWithRealityAndRepeats(String probe) throws Exception {
    JvmProgram program = Probes.program("app", 1, HttpProbes.class, probe);
    String first = Probes.run(program).recording().traceHash();
    Probes.assertAgreesWithReality(HttpProbes.class, probe);
    assertThat(Probes.run(program).recording().traceHash()).isEqualTo(first);
  }
}
