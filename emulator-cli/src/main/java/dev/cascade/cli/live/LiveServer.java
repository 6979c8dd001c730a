package dev.cascade.cli.live;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.ModelCatalog;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves the live page on loopback only. Static files contain no run data and are public;
 * everything else requires the token in the printed URL.
 */
public final class LiveServer implements AutoCloseable {
  /**
   * Pages that may be open at once; each has a thread of its own. Browsers have six connections to
   * a server, and one must be left for commands.
   */
  static final int PAGES_MAX = 5;

  /** A command has some hundred bytes. */
  static final int BODY_MAX = 64 << 10;

  private static final int THREADS = PAGES_MAX + 4;
  private static final int WAITING_MAX = 64;
  private static final int HTTP_PORT = 80;
  private static final int TOKEN_BYTES = 18;

  /** Keep-alive interval; only a write detects a closed page. */
  private static final long QUIET_MILLIS = 5_000;

  /** Limits how long an incomplete request can hold a thread. */
  private static final String REQUEST_SECONDS = "10";

  private static final long BETWEEN_MILLIS = 100;

  /** Static files by URL path: resource name and content type. */
  private static final Map<String, List<String>> FILES =
      Map.ofEntries(
          file("/", "live.html", "text/html"),
          file("/live.css", "live.css", "text/css"),
          file("/live.js", "live.js", "text/javascript"),
          file("/text.js", "text.js", "text/javascript"),
          file("/charts.js", "charts.js", "text/javascript"),
          file("/remedies.js", "remedies.js", "text/javascript"),
          file("/targets.js", "targets.js", "text/javascript"),
          file("/map.js", "map.js", "text/javascript"),
          file("/map.css", "/dev/cascade/cli/report/map.css", "text/css"),
          file("/report.css", "/dev/cascade/cli/report/report.css", "text/css"),
          file("/uPlot.css", "/dev/cascade/cli/report/uPlot.min.css", "text/css"),
          file("/uPlot.js", "/dev/cascade/cli/report/uPlot.iife.min.js", "text/javascript"));

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:;"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private final Session session;
  private final ModelCatalog catalog;
  private final Function<MethodStep, String> words;
  private final Commands commands;
  private final HttpServer server;
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS, THREADS, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX));
  private final Semaphore pages = new Semaphore(PAGES_MAX);
  private final String token = newToken();

  /**
   * Listens, and serves a session.
   *
   * @param port 0 for any that is free
   * @param words describes a step
   * @throws IOException if the port is taken
   */
  public LiveServer(
      Session session, ModelCatalog catalog, Function<MethodStep, String> words, int port)
      throws IOException {
    this.session = session;
    this.catalog = catalog;
    this.words = words;
    this.commands = new Commands(session);
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    System.setProperty("sun.net.httpserver.maxReqTime", REQUEST_SECONDS);
    this.server = HttpServer.create(new InetSocketAddress(loopback, port), WAITING_MAX);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  private static Map.Entry<String, List<String>> file(String path, String resource, String type) {
    return Map.entry(path, List.of(resource, type));
  }

  private static String newToken() {
    byte[] bytes = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** The port that it listens on. */
  public int port() {
    return server.getAddress().getPort();
  }

  /** Returns the URL to open. The token is in the fragment, which browsers do not send. */
  public String address() {
    return "http://127.0.0.1:%d/#%s".formatted(port(), token);
  }

  // ---- requests

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      try {
        checkHost(exchange);
        String path = exchange.getRequestURI().getPath();
        List<String> file = FILES.get(path);
        if (file != null) {
          checkMethod(exchange, "GET");
          send(exchange, 200, file.get(1), resource(file.get(0)));
          return;
        }
        checkToken(exchange);
        switch (path) {
          case "/events" -> {
            checkMethod(exchange, "GET");
            events(exchange);
          }
          case "/scenario" -> {
            checkMethod(exchange, "GET");
            send(exchange, 200, "application/yaml", bytes(session.saved()));
          }
          case "/map" -> {
            checkMethod(exchange, "GET");
            send(exchange, 200, "text/html", bytes(session.map(moment(exchange))));
          }
          case "/commands" -> {
            checkMethod(exchange, "POST");
            commands.perform(body(exchange));
            send(exchange, 200, "application/json", bytes("{}"));
          }
          default ->
              throw new RefusedException(404, "There is nothing at this address. Maybe open /?");
        }
      } catch (RefusedException refused) {
        refuse(exchange, refused.status(), String.valueOf(refused.getMessage()));
      } catch (RuntimeException failed) {
        refuse(exchange, 500, "This should not have happened: " + failed);
      }
    }
  }

  /** Reads the query {@code at=SECONDS}. */
  private static Duration moment(HttpExchange exchange) {
    String query = String.valueOf(exchange.getRequestURI().getQuery());
    if (!query.matches("at=\\d{1,9}(\\.\\d{1,9})?")) {
      throw new RefusedException(400, "Expected a moment in seconds, as in /map?at=90.");
    }
    return Duration.parse("PT" + query.substring("at=".length()) + "S");
  }

  private static void refuse(HttpExchange exchange, int status, String why) throws IOException {
    if (exchange.getResponseCode() > 0) {
      throw new IOException("The answer had begun already: " + why);
    }
    String json = RunJson.line(RunJson.MAPPER.createObjectNode().put("error", why));
    send(exchange, status, "application/json", bytes(json));
  }

  /** Checks the Host and Origin headers against DNS rebinding and cross-site requests. */
  private void checkHost(HttpExchange exchange) {
    String host = exchange.getRequestHeaders().getFirst("Host");
    String origin = exchange.getRequestHeaders().getFirst("Origin");
    String suffix = port() == HTTP_PORT ? "" : ":" + port(); // browsers omit the default port
    List<String> own = List.of("127.0.0.1" + suffix, "localhost" + suffix);
    if (host == null || !own.contains(host)) {
      throw new RefusedException(
          403, "The host (%s) is not this server. Maybe open %s?".formatted(host, own.get(0)));
    }
    if (origin != null && !origin.equals("http://" + host)) {
      throw new RefusedException(403, "Pages of %s cannot ask this server.".formatted(origin));
    }
  }

  private static void checkMethod(HttpExchange exchange, String method) {
    if (!exchange.getRequestMethod().equals(method)) {
      throw new RefusedException(
          405, "This address takes %s, not %s.".formatted(method, exchange.getRequestMethod()));
    }
  }

  /**
   * Checks the token in the header or, for server-sent events, in the query: browsers set no header
   * there.
   */
  private void checkToken(HttpExchange exchange) {
    String header = exchange.getRequestHeaders().getFirst("Authorization");
    String query = exchange.getRequestURI().getQuery();
    boolean isKnown =
        isToken(header, "Bearer ")
            || (exchange.getRequestURI().getPath().equals("/events") && isToken(query, "token="));
    if (!isKnown) {
      throw new RefusedException(
          403,
          "The token is missing or wrong. Maybe open the whole address that the command printed?");
    }
  }

  private boolean isToken(@Nullable String text, String prefix) {
    return text != null && MessageDigest.isEqual(bytes(text), bytes(prefix + token));
  }

  private static String body(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readNBytes(BODY_MAX + 1);
    if (body.length > BODY_MAX) {
      throw new RefusedException(
          413,
          "The body has more than %d bytes; a command needs only a few hundred."
              .formatted(BODY_MAX));
    }
    return new String(body, StandardCharsets.UTF_8);
  }

  // ---- responses

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] resource(String name) throws IOException {
    try (InputStream in = LiveServer.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("The resource (" + name + ") is not in the jar.");
      }
      return in.readAllBytes();
    }
  }

  private static void head(HttpExchange exchange, String type) {
    exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    exchange.getResponseHeaders().set("Content-Security-Policy", POLICY);
    exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
    exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
  }

  private static void send(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    head(exchange, type);
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  /** Server-sent events: the state, then what is new, until the page is closed. */
  private void events(HttpExchange exchange) throws IOException {
    if (!pages.tryAcquire()) {
      throw new RefusedException(
          503, "%d pages are open already. Maybe close one?".formatted(PAGES_MAX));
    }
    try {
      head(exchange, "text/event-stream");
      exchange.sendResponseHeaders(200, 0);
      OutputStream out = exchange.getResponseBody();
      StateJson state = new StateJson(session, catalog, words);
      while (!session.isClosed()) {
        String news;
        boolean isBehind;
        synchronized (session) {
          news = RunJson.line(state.next());
          isBehind = state.isBehind();
        }
        out.write(bytes("data: " + news + "\n"));
        out.flush();
        if (!isBehind) {
          Thread.sleep(BETWEEN_MILLIS); // limits the page's redraw rate
          session.awaitChange(state.changes(), QUIET_MILLIS);
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } finally {
      pages.release();
    }
  }

  @Override
  public void close() {
    session.close();
    server.stop(0);
    threads.shutdownNow();
  }
}
