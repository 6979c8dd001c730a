package dev.cascade.models.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.IntSupplier;

/** Real programs for pods. Each prints what happens to it; properties in seconds shape its life. */
final class ContainerPrograms {
  private ContainerPrograms() {}

  /** The one thread of its pool never finishes a task, and a second task waits. */
  public static final class Stuck {
    private Stuck() {}

    public static void main(String[] arguments) {
      Executor pool = Executors.newSingleThreadExecutor();
      pool.execute(() -> sleep(1000));
      pool.execute(() -> sleep(1000));
    }
  }

  /** Serves HTTP at 8080, probes at 9090, and tells its pod's name for each byte sent to 7000. */
  public static final class Server {
    private Server() {}

    public static void main(String[] arguments) throws Exception {
      Path mark = Path.of("mark");
      System.out.printf(
          "started %s %s cores=%d marked=%s upgraded=%s%n",
          System.getenv("HOSTNAME"),
          InetAddress.getLocalHost().getHostAddress(),
          Runtime.getRuntime().availableProcessors(),
          Files.exists(mark),
          ClassLoader.getSystemResource("upgraded") != null);
      Files.writeString(mark, "");
      Runtime.getRuntime().addShutdownHook(new Thread(Server::shutDown));
      sleep(Long.getLong("listenAfter", 0));
      long began = System.nanoTime();
      long sickAfter = Long.getLong("sickAfter", 1000) * 1_000_000_000L;
      HttpServer web = listen(8080);
      answer(web, "/", Server::work);
      answer(web, "/drain", Server::drain);
      HttpServer probes = listen(9090);
      answer(probes, "/health", () -> System.nanoTime() - began < sickAfter ? 204 : 503);
      probes.createContext(
          "/guarded",
          exchange -> end(exchange, exchange.getRequestHeaders().containsKey("Token") ? 204 : 403));
      probes.createContext(
          "/moved",
          exchange -> {
            exchange.getResponseHeaders().add("Location", "/health");
            end(exchange, 302);
          });
      web.createContext(
          "/to",
          exchange -> {
            String query = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "/to");
            exchange
                .getResponseHeaders()
                .add("Location", query.replace("OWN", InetAddress.getLocalHost().getHostAddress()));
            end(exchange, 307);
          });
      new Thread(Server::tellName).start();
      sleep(Long.getLong("haltAfter", 1000));
      Runtime.getRuntime().halt(1);
    }

    private static int work() {
      return 204;
    }

    private static int drain() {
      System.out.println("draining");
      sleep(3);
      return 204;
    }

    private static void shutDown() {
      System.out.println("sigterm");
      sleep(Long.getLong("linger", 0));
      System.out.println("ended");
    }

    private static HttpServer listen(int port) throws IOException {
      HttpServer server = HttpServer.create(new InetSocketAddress(port), 100);
      server.setExecutor(Executors.newFixedThreadPool(4));
      server.start();
      return server;
    }

    private static void answer(HttpServer server, String path, IntSupplier status) {
      server.createContext(path, exchange -> end(exchange, status.getAsInt()));
    }

    private static void end(HttpExchange exchange, int status) throws IOException {
      exchange.sendResponseHeaders(status, -1);
      exchange.close();
    }

    private static void tellName() {
      try (ServerSocket listener = new ServerSocket(7000)) {
        while (true) {
          Socket socket = listener.accept();
          new Thread(() -> tellName(socket)).start();
        }
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }

    private static void tellName(Socket accepted) {
      try (Socket socket = accepted) {
        while (socket.getInputStream().read() >= 0) {
          socket.getOutputStream().write((System.getenv("HOSTNAME") + "\n").getBytes(UTF_8));
        }
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  /**
   * Each second it does as its arguments say: {@code http URL}, {@code tcp NAME PORT} or {@code
   * look-up NAME}.
   */
  public static final class Client {
    private Client() {}

    public static void main(String[] arguments) {
      while (true) {
        sleep(1);
        try {
          System.out.println(
              "got "
                  + switch (arguments[0]) {
                    case "http" -> status(arguments[1]);
                    case "tcp" -> names(arguments[1], Integer.parseInt(arguments[2]));
                    default ->
                        Arrays.stream(InetAddress.getAllByName(arguments[1]))
                            .map(InetAddress::getHostAddress)
                            .sorted()
                            .toList();
                  });
        } catch (IOException failed) {
          System.out.println("got " + failed.getClass().getSimpleName());
        }
      }
    }

    private static int status(String url) throws IOException {
      HttpURLConnection call = (HttpURLConnection) URI.create(url).toURL().openConnection();
      call.setConnectTimeout(500);
      call.setReadTimeout(500);
      return call.getResponseCode();
    }

    /** The pods that answer five questions on one connection. */
    private static Set<String> names(String host, int port) throws IOException {
      Set<String> names = new TreeSet<>();
      try (Socket socket = new Socket(host, port)) {
        BufferedReader lines =
            new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        for (int i = 0; i < 5; i++) {
          socket.getOutputStream().write(0);
          names.add(lines.readLine());
        }
      }
      return names;
    }
  }

  private static void sleep(long seconds) {
    try {
      Thread.sleep(seconds * 1000);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }
}
