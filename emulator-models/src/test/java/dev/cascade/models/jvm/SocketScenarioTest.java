package dev.cascade.models.jvm;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sockets give the same results emulated as on the real loopback. */
@OnLinux
class SocketScenarioTest {
  static Stream<String> probes() {
    return Probes.namesIn(SocketProbes.class);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("probes")
  void agreesWithReality(String probe) throws Exception {
    Probes.assertAgreesWithReality(SocketProbes.class, probe);
  }
}
