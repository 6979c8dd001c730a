package dev.cascade.models;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.world.Specs;
import dev.cascade.port.Forward;
import dev.cascade.run.Emulation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An assertion that could pass falsely warns of it. */
@Isolated("replaces System.err")
class KitWarningsScenarioTest {
  private static final String SYSTEM =
      """
      duration: 60s
      topology:
        - {name: edge, model: balancer, config: {target: shop}}
        - {name: shop, model: service, replicas: 2, config: {threads: 2, queue: {capacity: 2}, endpoints: [{path: /}]}}
        - {name: redis, model: cache}
      """;

  private final PrintStream before = System.err;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  @BeforeEach
  void capture() {
    System.setErr(new PrintStream(printed, true, UTF_8));
  }

  @AfterEach
  void restore() {
    System.setErr(before);
  }

  @ParameterizedTest
  @CsvSource({"pause, shop-2, true", "pause, edge, false", "error, shop, false"})
  void warnsOfAFaultBehindAProxy(String action, String target, boolean warns) {
    String steps =
        """
        load: [{name: users, executor: constant-arrival-rate, target: edge, path: /, rate: 1/s, timeout: 2s}]
        method: [{name: hit, at: 5s, action: %s, target: %s}]
        """
            .formatted(action, target);

    assertThat(Emulation.of(Specs.read(SYSTEM + steps).scenario()).run()).metAllFaults();

    assertThat(printed.toString(UTF_8).contains("`hit` counts as met")).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "50, false"})
  void warnsIfShrinkingStopsAtItsLimit(int runs, boolean warns) {
    String checked =
        """
        load: [{name: users, executor: constant-arrival-rate, target: shop, path: /, rate: 1/s, timeout: 1s}]
        properties: [{name: works, always: "success() > 99%"}]
        """;

    assertThat(Emulation.of(Specs.read(SYSTEM + checked).scenario()))
        .under(FaultKind.crashes("shop"))
        .perRun(2)
        .shrinkingIn(runs)
        .failsIn(20);

    assertThat(printed.toString(UTF_8).contains("Shrinking stopped at its limit")).isEqualTo(warns);
  }

  @Test
  void warnsThatATcpPortSeesNoQueries() throws IOException {
    try (Emulation emulation = Emulation.of(Specs.read(SYSTEM).scenario());
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(30_000);
      URI port = emulation.expose("redis", Forward.to("tcp://127.0.0.1:" + server.getLocalPort()));

      assertThat(emulation).clientOf("redis").madeRequests(0);
      assertThat(printed.toString(UTF_8)).contains("only connections are attempts");
      assertThatThrownBy(() -> assertThat(emulation).clientOf("redis").keptFailing(Duration.ZERO))
          .hasMessageContaining("only connections are attempts");

      try (Socket client = new Socket(port.getHost(), port.getPort())) {
        client.getOutputStream().write(7);
        server.accept().close();
      }
      printed.reset();
      var run = assertThat(emulation.giveUp());
      assertThat(printed.toString(UTF_8)).contains("pipelined commands");
      assertThatThrownBy(run::doesNoHarm).hasMessageContaining("pipelined commands");
    }
  }
}
