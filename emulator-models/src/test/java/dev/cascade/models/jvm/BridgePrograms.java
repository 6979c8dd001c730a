package dev.cascade.models.jvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/** Servers and clients that talk to models. Their results begin with an equals sign. */
final class BridgePrograms {
  static final int PORT = 8080;

  private BridgePrograms() {}

  private static void result(Object text) {
    System.out.println("= " + text);
  }

  /** The bytes of the property "bytes", in which a tilde ends a line. */
  private static byte[] given() {
    return System.getProperty("bytes").replace("~", "\r\n").getBytes(ISO_8859_1);
  }

  static void server() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 2);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", BridgePrograms::echo);
    server.start();
  }

  private static void echo(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    result(
        "%s %s %s %s from %s:%d"
            .formatted(
                exchange.getRequestMethod(),
                exchange.getRequestURI(),
                exchange.getRequestHeaders().get("X-Tag"),
                body.length > 50 ? "long" : URLEncoder.encode(new String(body, UTF_8), UTF_8),
                exchange.getRemoteAddress().getHostName(),
                exchange.getRemoteAddress().getPort()));
    String path = exchange.getRequestURI().getPath();
    if (path.equals("/slow")) {
      new CompletableFuture<>().completeOnTimeout("", 1, TimeUnit.SECONDS).join();
    } else if (path.equals("/close")) {
      exchange.getResponseHeaders().add("Connection", "close");
    }
    exchange.getResponseHeaders().put("Set-Cookie", List.of("a=1", "b=2"));
    exchange.sendResponseHeaders(path.equals("/broken") ? 500 : 200, 0);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  static void rawServer() throws IOException {
    try (ServerSocket server = new ServerSocket(PORT);
        Socket socket = server.accept()) {
      result(socket.getInputStream().read(new byte[1000]) > 0);
      socket.getOutputStream().write(given());
    }
  }

  static void silentServer() throws Exception {
    try (ServerSocket server = new ServerSocket(PORT);
        Socket socket = server.accept()) {
      long start = System.nanoTime();
      socket.getInputStream().readAllBytes();
      result("end after " + Math.round((System.nanoTime() - start) / 1e9));
      for (int i = 0; i < 2; i++) {
        socket.getOutputStream().write('H');
        result("written");
        Thread.sleep(100);
      }
    } catch (SocketException broken) {
      result(broken.getMessage());
    }
  }

  /** Connects in the fourth second, and writes two seconds later. */
  static void rawClient() throws Exception {
    Thread.sleep(3000);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress("api", 80), 1500);
      socket.setSoTimeout(5000);
      Thread.sleep(2000);
      socket.getOutputStream().write(given());
      socket.shutdownOutput();
      result(
          "["
              + new String(socket.getInputStream().readAllBytes(), UTF_8).replace("\r\n", "~")
              + "]");
    } catch (IOException failed) {
      result(failed.getMessage());
    }
  }

  static void lateServer() throws Exception {
    Thread.sleep(5000);
    server();
  }

  /** Sends three requests, and gives them up within a second, the last one first. */
  static void impatientClient() throws Exception {
    Deque<Socket> sockets = new ArrayDeque<>();
    for (int i = 0; i < 3; i++) {
      sockets.push(new Socket("api", 80));
      sockets.element().getOutputStream().write(given());
      Thread.sleep(100);
    }
    for (Socket socket : sockets) {
      socket.close();
      Thread.sleep(100);
    }
  }

  /** Connects within a second, writes three seconds later, and reads without a timeout. */
  static void patientClient() throws Exception {
    long start = System.nanoTime();
    try (Socket socket = new Socket("api", 80)) {
      Thread.sleep(3000);
      socket.getOutputStream().write(given());
      result(new String(socket.getInputStream().readNBytes(12), UTF_8));
    } catch (IOException failed) {
      result(
          failed.getMessage()
              + " after "
              + TimeUnit.NANOSECONDS.toMinutes(System.nanoTime() - start));
    }
  }

  static void probingClient() throws Exception {
    Thread.sleep(1000);
    try (Socket socket = new Socket("api", PORT)) {
      socket.getOutputStream().write(given());
      readWithKeepalive(socket);
    }
  }

  static void pipeliningClient() throws Exception {
    Thread.sleep(1000);
    try (Socket socket = new Socket("api", PORT)) {
      for (int i = 0; i < 2; i++) {
        socket.getOutputStream().write(given());
        Thread.sleep(Duration.ofMinutes(21).toMillis());
      }
    }
  }

  static void probingServer() throws IOException {
    try (ServerSocket server = new ServerSocket(PORT);
        Socket socket = server.accept()) {
      readWithKeepalive(socket);
    }
  }

  /** Gives a silent peer up after 2 + 3 × 1 seconds. */
  private static void readWithKeepalive(Socket socket) {
    try {
      socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, Integer.getInteger("idleSeconds", 2));
      socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
      socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
      socket.setKeepAlive(true);
      socket.getInputStream().readAllBytes();
      result("end");
    } catch (IOException failed) {
      result(failed.getMessage());
    }
  }

  static void client() throws Exception {
    Thread.sleep(1000);
    HttpClient client = HttpClient.newHttpClient();
    byte[] bytes = new byte[100_000];
    new Random(1).nextBytes(bytes);
    for (String uri :
        List.of("api/rates/eur?at=noon", "api/missing", "api/slow", "proxy/echo?a=%20")) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://" + uri))
              .header("X-Tag", "x")
              .header("X-Tag", "y")
              .timeout(Duration.ofSeconds(1))
              .expectContinue(uri.startsWith("proxy"))
              .PUT(HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(bytes)))
              .build();
      try {
        HttpResponse<byte[]> response =
            client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        result(
            "%d %s %s."
                .formatted(
                    response.statusCode(),
                    response.headers().allValues("Set-Cookie"),
                    Arrays.equals(response.body(), bytes)
                        ? "same"
                        : new String(response.body(), UTF_8)));
      } catch (IOException failed) {
        result(failed.getMessage());
      }
    }
  }
}
