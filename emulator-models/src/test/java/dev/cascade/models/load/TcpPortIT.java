package dev.cascade.models.load;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.models.world.Specs;
import dev.cascade.port.Attempt;
import dev.cascade.port.Forward;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.EmulationTest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays both ends of real connections, with an emulated target between them. */
@EmulationTest("real-clients/stores.yaml")
@Tag("alone")
class TcpPortIT {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration FAULT = ofMillis(300);

  private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
  private final Forward forward = Forward.to("tcp://127.0.0.1:" + server.getLocalPort());
  private final List<Socket> sockets = new ArrayList<>();

  private record Ends(Socket client, Socket server) {}

  TcpPortIT() throws IOException {
    server.setSoTimeout((int) LONG.toMillis());
  }

  @AfterEach
  void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private Socket kept(Socket socket) throws IOException {
    socket.setSoTimeout((int) LONG.toMillis());
    sockets.add(socket);
    return socket;
  }

  private Socket dial(URI port) throws IOException {
    return kept(new Socket(port.getHost(), port.getPort()));
  }

  private Ends connect(URI port) throws IOException {
    return new Ends(dial(port), kept(server.accept()));
  }

  private static void pass(Socket from, Socket to) throws IOException {
    from.getOutputStream().write(7);
    assertThat(to.getInputStream().read()).isEqualTo(7);
  }

  private static void assertReset(Socket socket) {
    assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "redis", "bouncer", "api", "edge"})
  void passesBytesAndFinsBothWays(String target, Emulation emulation) throws Exception {
    Ends ends = connect(emulation.expose(target, forward));
    byte[] bytes = new byte[5 << 20]; // five times what the port holds
    new SplittableRandom(53).nextBytes(bytes);

    pass(ends.server(), ends.client()); // MySQL speaks first
    assertThat(sendAll(bytes, ends.client(), ends.server())).isEqualTo(bytes);
    assertThat(sendAll(bytes, ends.server(), ends.client())).isEqualTo(bytes);
    assertThat(emulation.attempts(target)).singleElement().matches(Attempt::succeeded);
  }

  private static byte[] sendAll(byte[] bytes, Socket from, Socket to) throws Exception {
    FutureTask<byte[]> read = new FutureTask<>(() -> to.getInputStream().readAllBytes());
    new Thread(read).start();
    from.getOutputStream().write(bytes);
    from.shutdownOutput();
    return read.get();
  }

  static Stream<Fault> silences() {
    return Stream.of(
        Settings.of(Fault.Pause.class, "{target: db, duration: 300ms}"),
        Settings.of(Fault.Partition.class, "{target: db, duration: 300ms}"));
  }

  static Stream<Fault> delays() {
    return Stream.of(
        Settings.of(Fault.Slow.class, "{target: db, extra: 300ms}"),
        Settings.of(Fault.Slow.class, "{target: db, factor: 300}"),
        Settings.of(Fault.Latency.class, "{target: db, latency: 150ms}"));
  }

  @ParameterizedTest
  @MethodSource({"silences", "delays"})
  void holdsTheClientsBytes(Fault fault, Emulation emulation) throws IOException {
    Ends ends = connect(emulation.expose("db", forward));
    Duration before = emulation.now();
    emulation.inject(fault);

    pass(ends.client(), ends.server());
    assertThat(emulation.now().minus(before)).isGreaterThanOrEqualTo(FAULT);
  }

  @ParameterizedTest
  @MethodSource("silences")
  void holdsTheResponseToAnEarlierQuery(Fault fault, Emulation emulation) throws IOException {
    Ends ends = connect(emulation.expose("db", forward));
    pass(ends.client(), ends.server());
    Duration before = emulation.now();
    emulation.inject(fault);

    pass(ends.server(), ends.client());
    assertThat(emulation.now().minus(before)).isGreaterThanOrEqualTo(FAULT);
  }

  @Test
  void resetsConnectionsBeyondTheLimitUntilOneIsClosed(Emulation emulation) throws IOException {
    URI db = emulation.expose("db", forward);
    Ends first = connect(db);
    connect(db);
    assertThatThrownBy(() -> dial(db).getInputStream().read()).isInstanceOf(SocketException.class);
    emulation.await("both slots", LONG).until(() -> slots(emulation, 2));

    first.client().close();
    first.server().close();
    emulation.await("a free slot", LONG).until(() -> slots(emulation, 1));
    Ends third = connect(db);
    pass(third.client(), third.server());

    RunResult live = emulation.closePorts().runToEnd();
    RunOptions options = RunOptions.DEFAULT.shards(2).checked(true);
    assertThat(Emulation.of(live.scenario()).options(options).run().recording().traceHash())
        .isEqualTo(live.recording().traceHash());
  }

  private static boolean slots(Emulation emulation, double used) {
    return Double.valueOf(used).equals(emulation.value("max(gauge('database_connections'))"));
  }

  @Test
  void resetsIdleConnectionsOfAServerThatDies(Emulation emulation) throws IOException {
    URI api = emulation.expose("api", forward);
    Ends ends = connect(api);
    pass(ends.client(), ends.server());
    emulation.inject(Settings.of(Fault.Crash.class, "{target: api/server}"));

    assertReset(ends.client());
    assertReset(ends.server());
    assertThatThrownBy(() -> dial(api)).isInstanceOf(ConnectException.class);
  }

  @Test
  void resetsAnOldConnectionToARebootedHost(Emulation emulation) throws IOException {
    URI db = emulation.expose("db", forward);
    Ends ends = connect(db);
    emulation.inject(Settings.of(Fault.Crash.class, "{target: db, duration: 100ms}"));

    ends.client().getOutputStream().write(7);
    assertReset(ends.client());
    Ends next = connect(db);
    pass(next.client(), next.server());
  }

  @Test
  void resetsAConnectionAtAnInjectedError(Emulation emulation) throws IOException {
    Ends ends = connect(emulation.expose("redis", forward));
    emulation.inject(Fault.Errors.next(1, "redis", 500));

    ends.client().getOutputStream().write(7);
    assertReset(ends.client());
    assertReset(ends.server()); // without the byte
  }

  @Test
  void closesAnIdleSession(Emulation file) throws IOException {
    Emulation emulation =
        file.with(ScenarioPatch.EMPTY.set("topology.db.idleSessionTimeout", "300ms"));

    assertThat(dial(emulation.expose("db", forward)).getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void countsARealServerThatIsGone(Emulation emulation) throws IOException {
    URI db = emulation.expose("db", forward);
    server.close();

    assertThatThrownBy(() -> dial(db).getInputStream().read()).isInstanceOf(SocketException.class);
    assertThat(emulation.portReport().failedAtServer()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster/db", "db/writer"})
  void followsADatabaseBehindAName(String target) throws IOException {
    String spec =
        """
        duration: 10m
        warmup: 10s
        topology:
          - {name: db, model: database, replicas: 3, config: {maxConnections: 2, replication: {}, queries: [{path: /put, write: true, cpu: 1ms}]}}
          - name: cluster
            model: kubernetes
            replicas: 2
            config:
              warmStart: true
              deployments: [{name: db, replicas: 1, cores: 1, nodePorts: [30432], model: database, config: {maxConnections: 2, queries: [{path: /any, cpu: 1ms}]}}]
        """;
    try (Emulation emulation = Emulation.of(Specs.read(spec), List.of(), 1)) {
      URI db = emulation.expose(target, forward);
      Ends first = connect(db);
      Ends second = connect(db);
      pass(first.client(), first.server());
      pass(first.server(), first.client());
      assertThatThrownBy(() -> dial(db).getInputStream().read())
          .isInstanceOf(SocketException.class);

      Duration before = emulation.now();
      emulation.inject(new Fault.Pause(Target.of(target), FAULT));
      pass(second.client(), second.server());
      assertThat(emulation.now().minus(before)).isGreaterThanOrEqualTo(FAULT);

      first.client().close();
      first.server().close();
      emulation.await("a free slot", LONG).until(() -> slots(emulation, 1));
      Ends third = connect(db);
      pass(third.client(), third.server());
    }
  }

  @ParameterizedTest
  @MethodSource("silences")
  void holdsTheClientsFin(Fault fault, Emulation emulation) throws IOException {
    Ends ends = connect(emulation.expose("db", forward));
    pass(ends.client(), ends.server());
    Duration before = emulation.now();
    emulation.inject(fault);

    ends.client().close();
    assertThat(ends.server().getInputStream().read()).isEqualTo(-1);
    assertThat(emulation.now().minus(before)).isGreaterThanOrEqualTo(FAULT);
  }

  @Test
  void passesAResetOfTheRealServerOn(Emulation emulation) throws IOException {
    Ends ends = connect(emulation.expose("db", forward));
    pass(ends.server(), ends.client());

    ends.server().setSoLinger(true, 0);
    ends.server().close();
    assertReset(ends.client());
  }
}
