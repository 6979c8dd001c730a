package dev.cascade.models.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.TopologyEntry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The fault that answers one HTTP request of a program with 503. */
@OnLinux
@Tag("incident")
class UnavailableScenarioTest {
  /** Clients send three requests with 4 s before each, so this meets the second. */
  private static final String STEP = "{at: 7s, action: connection-503, target: app, duration: 4s}";

  /** More than the buffers of both ends take. */
  private static final int LARGE_BYTES = 10 << 20;

  private static final String GET = "GET /a HTTP/1.1\r\nHost: server\r\n\r\n";
  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

  static final class Server {
    public static void main(String[] arguments) throws IOException {
      HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
      server.createContext(
          "/",
          exchange -> {
            exchange.getRequestBody().readAllBytes();
            System.out.println("= served");
            exchange.sendResponseHeaders(200, exchange.getRequestMethod().equals("HEAD") ? -1 : 0);
            exchange.close();
          });
      server.start();
    }
  }

  /** Answers each GET, and tells how its one connection ends. */
  static final class RawServer {
    public static void main(String[] arguments) throws IOException {
      try (ServerSocket port = new ServerSocket(80);
          Socket socket = port.accept()) {
        while (socket.getInputStream().readNBytes(GET.length()).length > 0) {
          System.out.println("= served");
          socket.getOutputStream().write(OK.getBytes(UTF_8));
        }
        System.out.println("= server: end");
      }
    }
  }

  static final class Client {
    public static void main(String[] arguments) throws Exception {
      HttpClient client = arguments[0].equals("client") ? HttpClient.newHttpClient() : null;
      for (int i = 0; i < 3; i++) {
        Thread.sleep(4000);
        System.out.println(
            "= " + (client == null ? askByUrl(arguments[1]) : ask(client, arguments[1])));
      }
    }

    private static int askByUrl(String kind) throws IOException {
      var call = (HttpURLConnection) URI.create("http://server/a").toURL().openConnection();
      if (kind.equals("GET") || kind.equals("HEAD")) {
        call.setRequestMethod(kind);
      } else {
        byte[] body = bodyOf(kind);
        call.setDoOutput(true);
        if (kind.equals("chunked")) {
          call.setChunkedStreamingMode(1000);
        } else if (kind.equals("continue")) {
          call.setFixedLengthStreamingMode(body.length);
          call.setRequestProperty("Expect", "100-continue");
        }
        try (var out = call.getOutputStream()) {
          out.write(body);
        } catch (ProtocolException noContinue) {
          return call.getResponseCode();
        }
      }
      try (InputStream in =
          call.getResponseCode() < 400 ? call.getInputStream() : call.getErrorStream()) {
        if (in != null) {
          in.readAllBytes();
        }
      }
      return call.getResponseCode();
    }

    private static int ask(HttpClient client, String kind) throws Exception {
      HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://server/a"));
      switch (kind) {
        case "GET", "HEAD" -> request.method(kind, BodyPublishers.noBody());
        case "chunked" ->
            request.POST(
                BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(bodyOf(kind))));
        default -> request.POST(BodyPublishers.ofByteArray(bodyOf(kind)));
      }
      request.expectContinue(kind.equals("continue"));
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).statusCode();
    }

    private static byte[] bodyOf(String kind) {
      return new byte[kind.equals("large") ? LARGE_BYTES : kind.equals("small") ? 10 : 50_000];
    }
  }

  /** Sends a request at 4 s, reads some bytes of its reply, and sends another text at 8 s. */
  static final class RawClient {
    public static void main(String[] arguments) throws Exception {
      Thread.sleep(4000);
      try (Socket socket = new Socket("server", 80)) {
        socket.getOutputStream().write(GET.getBytes(UTF_8));
        socket.getInputStream().readNBytes(Integer.parseInt(arguments[0]));
        Thread.sleep(4000);
        socket.getOutputStream().write(arguments[1].getBytes(UTF_8));
        socket.shutdownOutput();
        String rest = new String(socket.getInputStream().readAllBytes(), UTF_8);
        System.out.println("= " + rest.replace("\r\n", "|").replace('\n', '$'));
      }
    }
  }

  private static TopologyEntry<?> program(String name, Class<?> main, String... arguments) {
    return JvmProgram.of(name, 1).main(main, arguments).classes(JvmConfig.Classes.SHARED).entry();
  }

  private static RunResult run(String step, TopologyEntry<?> server, TopologyEntry<?> client) {
    RunResult run =
        Emulation.of(
                Scenario.named("unavailable")
                    .duration(Duration.ofSeconds(20))
                    .entry(server)
                    .entry(client))
            .with(DrawnSteps.adding(List.of(step)))
            .options(RunOptions.DEFAULT.checked(true))
            .run();
    assertThat(run.recording().messages().missing()).isZero();
    return run;
  }

  private static void assertOnlyTheSecondFails(String step, TopologyEntry<?> client) {
    RunResult run = run(step, program("server", Server.class), client);

    assertThat(EverydayPrograms.results(run))
        .containsExactly("served", "200", "503", "served", "200");
    assertThat(run.findings().missedFaults()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "HEAD", "small", "large", "chunked", "continue"})
  void clientsOfTheJdkReadThe503(String kind) {
    assertOnlyTheSecondFails(STEP, program("app", Client.class, "url", kind));
    assertOnlyTheSecondFails(STEP, program("app", Client.class, "client", kind));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "-I",
        "-H Expect: --data-binary @-",
        "-H Expect: -T -",
        "-H Expect:100-continue --data-binary @-"
      })
  void curlReadsThe503(String options) {
    assumeTrue(LinuxProgram.isAvailable() && Files.exists(Path.of("/usr/bin/curl")));
    String script =
        "for i in 1 2 3; do sleep 4; head -c 300000 /dev/zero | curl -sS -o /dev/null -w '= %{http_code}\\n' "
            + options
            + " server/a || echo = failed; done; sleep 60";

    assertOnlyTheSecondFails(STEP, LinuxProgram.of("app", 1).script(script).entry());
  }

  @Test
  void letsSomeWritesPass() {
    assertOnlyTheSecondFails(
        "{at: 0s, afterEffects: 1, action: connection-503, target: server, duration: 20s}",
        program("app", Client.class, "url", "GET"));
  }

  @Test
  void answersForAModel() {
    ServiceModel model = new ServiceModel();
    String config =
        "{threads: 1, queue: {capacity: 1}, keepAliveTimeout: 60s, endpoints: [{path: /a, cpu: 1ms}]}";
    TopologyEntry<?> server =
        new TopologyEntry<>(
            "server",
            model,
            Settings.of(model.configType(), config),
            1,
            List.of(),
            new TreeMap<>());

    RunResult run =
        run(
            "{at: 7s, action: connection-503, target: server, duration: 4s}",
            server,
            program("app", Client.class, "client", "small"));

    assertThat(EverydayPrograms.results(run)).containsExactly("200", "503", "200");
  }

  private static RunResult runRaw(int readBytes, String second) {
    return run(
        STEP,
        program("server", RawServer.class),
        program("app", RawClient.class, Integer.toString(readBytes), second));
  }

  @ParameterizedTest
  @CsvSource({"GET, Service Unavailable$", "HEAD, ''"})
  void bothEndsSeeAnOrderlyClose(String method, String body) {
    RunResult run = runRaw(OK.length(), GET.replace("GET", method));

    assertThat(EverydayPrograms.results(run))
        .containsExactlyInAnyOrder(
            "served",
            "server: end",
            "HTTP/1.1 503 Service Unavailable|Content-Type: text/plain|Content-Length: 20|Connection: close||"
                + body);
    assertThat(String.join("\n", run.recording().log()))
        .contains("503 from a proxy in front of server-1, as app-1 sends %s /a".formatted(method));
  }

  @Test
  void missesWhileAReplyIsOwedAndAtOtherBytes() {
    for (RunResult run :
        List.of(runRaw(0, GET), runRaw(OK.length() - 1, GET), runRaw(OK.length(), "hello\n"))) {
      assertThat(EverydayPrograms.results(run)).anyMatch(line -> line.endsWith("||ok"));
      assertThat(run.findings().missedFaults())
          .singleElement()
          .asString()
          .contains("no real program began an HTTP/1.x request");
    }
  }
}
