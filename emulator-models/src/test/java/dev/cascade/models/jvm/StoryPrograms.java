package dev.cascade.models.jvm;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Opcodes;

/** A shop with some usual mistakes, and a ledger that keeps its data. */
final class StoryPrograms {
  private StoryPrograms() {}

  static ScenarioBuilder system() {
    return Scenario.named("shop")
        .entry(JvmProgram.of("ledger", 1).main(Ledger.class).waitingForPort(80).entry())
        .entry(JvmProgram.of("shop", 2).main(Shop.class).waitingForPort(80).entry());
  }

  /** Makes one request on a new connection, and never repeats it. */
  static String call(String url) throws IOException {
    var http = (HttpURLConnection) URI.create("http://" + url).toURL().openConnection();
    try {
      http.setReadTimeout(url.startsWith("shop") ? 10_000 : 3000);
      http.setRequestMethod("POST");
      http.setDoOutput(true);
      http.setFixedLengthStreamingMode(0);
      return new String(http.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } finally {
      http.disconnect();
    }
  }

  static int count(String name) throws IOException {
    return Integer.parseInt(call("ledger/get?" + name));
  }

  interface Handler {
    Object handle(String path, String query) throws Exception;
  }

  static void serve(Handler handler) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
    server.createContext("/", exchange -> answer(exchange, handler));
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
  }

  private static void answer(HttpExchange exchange, Handler handler) throws IOException {
    try (exchange) {
      URI uri = exchange.getRequestURI();
      byte[] body =
          handler.handle(uri.getPath(), uri.getQuery()).toString().getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(
          uri.getPath().equals("/gone") ? 404 : 200, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    } catch (Exception failed) {
      System.out.println("failed: " + failed);
    }
  }

  static final class Ledger {
    private static final Map<String, Integer> COUNTS = new TreeMap<>();

    public static void main(String[] none) throws IOException {
      serve(Ledger::handle);
      try (ServerSocket raw = new ServerSocket(7)) {
        while (true) {
          try (Socket client = raw.accept()) {
            if (client.getInputStream().read() > 0) {
              handle("/add", "charges");
              client.getOutputStream().write(1);
            }
          } catch (IOException broken) {
            System.out.println("failed: " + broken);
          }
        }
      }
    }

    private static synchronized Object handle(String path, String name) {
      return switch (path) {
        case "/add" -> COUNTS.merge(name, 1, Integer::sum);
        case "/addOnce" -> COUNTS.putIfAbsent(name, 1) == null;
        case "/gone" -> "";
        case "/clear" -> COUNTS.remove(name) != null;
        default -> COUNTS.getOrDefault(name, 0);
      };
    }
  }

  /** Generates another class after a restart, which a shared class loader rejects. */
  static final class Generator {
    public static void main(String[] none) throws Exception {
      boolean isFirstStart = new File("mark").createNewFile();
      define("Holder", "held", "Ldev/cascade/models/jvm/StoryPart;");
      define("Part", isFirstStart ? "first" : "later", "I");
      serve((path, query) -> "");
    }

    private static void define(String name, String field, String descriptor)
        throws IllegalAccessException {
      ClassWriter type = new ClassWriter(0);
      type.visit(
          Opcodes.V17, 0, "dev/cascade/models/jvm/Story" + name, null, "java/lang/Object", null);
      type.visitField(0, field, descriptor, null, null);
      MethodHandles.lookup().defineClass(type.toByteArray());
    }
  }

  /** Its one thread sends a heartbeat and an order alike, as one byte. */
  static final class Relay {
    public static void main(String[] none) throws Exception {
      BlockingQueue<Integer> orders = new LinkedBlockingQueue<>();
      serve((path, query) -> orders.add(1));
      while (true) {
        Integer order = orders.poll(5, TimeUnit.SECONDS);
        try (Socket ledger = new Socket("ledger", 7)) {
          ledger.getOutputStream().write(order == null ? 0 : order);
        } catch (IOException failed) {
          System.out.println("failed: " + failed);
        }
      }
    }
  }

  /** Polls for a job, which is gone once it is claimed. Its work takes a while. */
  static final class Worker {
    public static void main(String[] none) throws Exception {
      while (true) {
        Thread.sleep(5000);
        try {
          if (Boolean.parseBoolean(call("ledger/clear?jobs"))) {
            Thread.sleep(2000);
            Shop.retry("ledger/addOnce?charges");
          }
        } catch (IOException failed) {
          System.out.println("failed: " + failed);
        }
      }
    }
  }

  static final class Shop {
    public static void main(String[] none) throws Exception {
      serve(Shop::handle);
      while (true) {
        Thread.sleep(7000);
        try {
          URI.create("http://ledger/health").toURL().openStream().close();
        } catch (IOException failed) {
          System.out.println("failed: " + failed);
        }
      }
    }

    private static Object handle(String path, String query) throws Exception {
      switch (path) {
        case "/twoWrites" -> {
          call("ledger/add?orders");
          call("ledger/add?charges");
        }
        case "/retry" -> retry("ledger/add?charges");
        case "/retryWithKey" -> retry("ledger/addOnce?charges");
        case "/cancelAtTimeout" -> chargeOrCancel();
        case "/raw" -> chargeWithoutHttp();
        case "/datagrams" -> sendDatagrams();
        case "/later" -> {
          var unused =
              Executors.newScheduledThreadPool(1)
                  .schedule(() -> call("ledger/add?charges"), 20, TimeUnit.SECONDS);
        }
        case "/checkThenSell" -> {
          if (count("sold") > 0) {
            throw new IllegalStateException("sold out");
          }
          call("ledger/add?sold");
        }
        case "/sell" -> {
          if (!Boolean.parseBoolean(call("ledger/addOnce?sold"))) {
            throw new IllegalStateException("sold out");
          }
        }
        default -> throw new IllegalArgumentException(path);
      }
      return "";
    }

    /** Sends one byte to the name server, and two to an agent of metrics on the same host. */
    private static void sendDatagrams() throws IOException {
      try (DatagramSocket socket = new DatagramSocket()) {
        socket.send(new DatagramPacket(new byte[1], 1, new InetSocketAddress("127.0.0.53", 53)));
        socket.send(new DatagramPacket(new byte[2], 2, new InetSocketAddress("localhost", 8125)));
      }
    }

    private static void retry(String url) throws IOException {
      try {
        call(url);
      } catch (IOException failed) {
        call(url);
      }
    }

    private static void chargeOrCancel() throws IOException {
      try {
        call("ledger/add?charges");
      } catch (IOException failed) {
        call("ledger/clear?charges");
        call("ledger/add?cancellations");
        throw failed;
      }
    }

    private static void chargeWithoutHttp() throws IOException {
      for (int tries = 0; tries < 2; tries++) {
        try (Socket ledger = new Socket("ledger", 7)) {
          ledger.getOutputStream().write(1);
          if (ledger.getInputStream().read() == 1) {
            return;
          }
        } catch (IOException failed) {
          System.out.println("failed: " + failed);
        }
      }
    }
  }
}
