package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

  /** On a busy machine, the real results depend on a timer of 40 ms. */
  static final class OneWay {
    public static Object bytesThatSurviveAReset() throws IOException {
      List<Integer> counts = new ArrayList<>();
      for (int reads : List.of(0, 19)) {
        try (SocketProbes.Pair pair = SocketProbes.Pair.of(new Socket())) {
          for (int i = 0; i < 20; i++) {
            pair.server().getOutputStream().write(i);
          }
          int count = pair.client().getInputStream().readNBytes(reads).length;
          pair.server().setSoLinger(true, 0);
          pair.server().close();
          while (SocketProbes.outcome(pair::read).equals(String.valueOf(count))) {
            count++;
          }
          counts.add(count);
        }
      }
      return counts;
    }
  }

  /** Linux acknowledges 16 writes at once, and the 17th only when it has been read. */
  @Tag("incident")
  @Test
  void resetLosesSmallWritesThatWaitForARead() {
    Probes.assertGives(OneWay.class, "bytesThatSurviveAReset", "[17, 20]");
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
