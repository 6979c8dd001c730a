package dev.cascade.models.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.run.diagram.WaitLines;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** After a client's timeout, the engine tells a service's last errors and who waits in it. */
@OnLinux
class ErrorsAndWaitsScenarioTest {
  /** The client sends its request after this time, and gives up after as much again. */
  private static final int PAUSE_MILLIS = 10_000;

  @SuppressWarnings("restricted")
  static final class Native {
    static {
      System.loadLibrary("squeeze");
    }

    static int compress() {
      return 0;
    }
  }

  static final class Apps {
    private static void serve(Callable<?> handler) throws IOException {
      HttpServer server = HttpServer.create(new InetSocketAddress(80), 9);
      server.setExecutor(Executors.newFixedThreadPool(2));
      server.createContext(
          "/",
          exchange -> {
            try {
              handler.call();
            } catch (Exception | LinkageError failed) {
              try (PrintStream log = new PrintStream("/tmp/log", UTF_8)) {
                new RuntimeException("wrapper", failed).printStackTrace(log);
              }
            }
            exchange.sendResponseHeaders(500, -1);
          });
      server.start();
    }

    private static void work(String name, Callable<?> body) {
      new Thread(
              () -> {
                try {
                  body.call();
                } catch (Exception failed) {
                  throw new IllegalStateException("wrapper", failed);
                }
              },
              name)
          .start();
    }

    static void logsAnError() throws IOException {
      new IOException("of the start").printStackTrace();
      serve(
          () -> {
            for (int i = 0; i < 9; i++) {
              new IOException("attempt " + i).printStackTrace();
            }
            return Integer.parseInt("x");
          });
    }

    static void needsNativeCode() throws IOException {
      try {
        Native.compress();
      } catch (LinkageError ignored) {
        // Each request tries again.
      }
      serve(Native::compress);
    }

    static void printsAndExits() throws IOException {
      serve(
          () -> {
            System.out.println("out of stock");
            System.exit(3);
            return null;
          });
    }

    static void losesItsWorkers() throws Exception {
      serve(() -> null);
      work("warm-up", () -> null);
      work("sender", () -> new Semaphore(0).tryAcquire(12, TimeUnit.SECONDS));
      Thread.sleep(13_000);
      work("short", () -> null);
      work("parser", () -> Integer.parseInt("y"));
      Thread.currentThread().join();
    }

    static void hasLeakedItsPermits() throws IOException {
      work("idler", () -> new LinkedBlockingQueue<>().take());
      serve(
          () -> {
            new Semaphore(0).acquire();
            return null;
          });
    }

    static void hasLeakedItsConnections() throws IOException {
      work("idler", () -> new LinkedBlockingQueue<>().take());
      serve(() -> new ArrayBlockingQueue<>(1).take());
    }

    static void readsWithoutTimeout() throws IOException {
      serve(() -> ask("bank", 0));
    }

    static void hasManyWaits() throws Exception {
      serve(() -> null);
      for (int i = 0; i < 20; i++) {
        int depth = i;
        work("w".repeat(90) + i, () -> waitAt(depth));
      }
    }

    private static Object waitAt(int depth) throws InterruptedException {
      if (depth > 0) {
        return waitAt(depth - 1);
      }
      new Semaphore(0).acquire();
      return depth;
    }

    static void rests() throws Exception {
      serve(() -> null);
      Thread.sleep(Long.MAX_VALUE);
    }

    static void neverReads() throws IOException {
      List<Socket> kept = new ArrayList<>();
      try (ServerSocket server = new ServerSocket(80)) {
        while (kept.size() < 9) {
          kept.add(server.accept());
        }
      }
    }

    private static int ask(String host, int timeoutMillis) throws IOException {
      try (Socket socket = new Socket(host, 80)) {
        socket.setSoTimeout(timeoutMillis);
        socket.getOutputStream().write("GET /buy HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(UTF_8));
        return socket.getInputStream().read();
      }
    }

    static void client() throws InterruptedException {
      Thread.sleep(PAUSE_MILLIS);
      try {
        ask("shop", PAUSE_MILLIS);
      } catch (IOException timedOut) {
        throw new AssertionError(timedOut);
      }
      Thread.sleep(PAUSE_MILLIS);
      throw new AssertionError("over");
    }
  }

  private static TopologyEntry<?> shop(String method) {
    return Inspected.program("shop", Apps.class, method).waitingForPort(80).entry();
  }

  private static Scenario system(TopologyEntry<?> shop) {
    return Inspected.scenario(
        40,
        List.of(
            shop,
            Inspected.program("bank", Apps.class, "neverReads").waitingForPort(80).entry(),
            Inspected.program("client", Apps.class, "client").entry()));
  }

  private static List<String> errorsOf(TopologyEntry<?> shop) {
    return Inspected.run(
            system(shop),
            any -> true,
            all -> Inspected.life(all, "shop").errorsSince(Duration.ofSeconds(5).toNanos()))
        .read();
  }

  /** Reads them after the client's assertion has failed the run. */
  private static String waitsOf(TopologyEntry<?> shop, String host) {
    Inspected.Outcome<List<String>> run =
        Inspected.run(system(shop), any -> true, all -> WaitLines.of(all, host::equals));
    assertThat(run.result().end().failure()).isNotNull();
    assertThat(run.read()).hasSizeLessThanOrEqualTo(16).allMatch(line -> line.length() <= 80);
    return String.join(" ", run.read()).replaceAll("\\s+", " ");
  }

  private static String waitsOf(String method) {
    return waitsOf(shop(method), "shop-1");
  }

  @Test
  void errorsAreTheDistinctRootsSinceATime() {
    List<String> errors = errorsOf(shop("logsAnError"));

    assertThat(errors).hasSize(2).allMatch(one -> one.matches("(?s)At 1\\d.*s: .*logsAnError.*"));
    assertThat(errors).asString().contains("attempt 8", "NumberFormatException");
  }

  @Test
  void errorNamesTheNativeLibraryThatAnEarlierUseHasMissed() {
    assertThat(errorsOf(shop("needsNativeCode")))
        .anyMatch(one -> one.contains("UnsatisfiedLinkError: Native code (squeeze)"));
  }

  @Test
  void deadThreadIsOneError() {
    assertThat(errorsOf(shop("losesItsWorkers")))
        .singleElement()
        .asString()
        .contains("the thread \"parser\" died of java.lang.NumberFormatException", "at ");
  }

  @Test
  void linesOfAnEarlierStartStandForAMissingException() {
    assertThat(errorsOf(shop("printsAndExits")))
        .singleElement()
        .asString()
        .containsSubsequence("Its last lines:", "out of stock", "exits with status 3");
  }

  @Test
  void handlerWaitsForAPermit() {
    assertThat(waitsOf("hasLeakedItsPermits"))
        .contains("waits for a permit since 1", "not answered GET /buy of client-1")
        .contains("Semaphore.acquire", "hasLeakedItsPermits")
        .doesNotContain("idler", "HTTP-Dispatcher");
  }

  @Test
  void handlerWaitsForAPooledObject() {
    assertThat(waitsOf("hasLeakedItsConnections"))
        .contains("ArrayBlockingQueue.take", "hasLeakedItsConnections")
        .doesNotContain("idler");
  }

  @Test
  void handlerWaitsForAPeer() {
    assertThat(waitsOf("readsWithoutTimeout"))
        .contains("waits for bank-1:80", "(untimed wait)", "Apps.ask");
    assertThat(waitsOf(shop("readsWithoutTimeout"), "bank-1"))
        .contains("Unread bytes: 30")
        .doesNotContain("thread");
  }

  @Test
  void onlyLongLivedOrFailedThreadsAreToldAsEnded() {
    assertThat(waitsOf("losesItsWorkers"))
        .contains("\"sender\" has ended at 12", "\"parser\" has ended", "NumberFormatException")
        .doesNotContain("warm-up", "short", "main");
  }

  @Test
  void idleServiceHasNoLines() {
    assertThat(waitsOf("rests")).isEmpty();
  }

  @Test
  void manyWaitsAreCounted() {
    assertThat(waitsOf("hasManyWaits")).contains("(not listed: ");
  }

  @Test
  void readingChangesNoRun() {
    Scenario system = system(shop("readsWithoutTimeout"));

    assertThat(
            Inspected.run(system, all -> WaitLines.of(all, any -> true).size() <= 16, any -> "")
                .result()
                .recording()
                .traceHash())
        .isEqualTo(Inspected.run(system, any -> true, any -> "").result().recording().traceHash());
  }

  @Test
  @EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
  void linuxProgramHasItsConnectionsAndLines() {
    TopologyEntry<?> shop =
        LinuxProgram.of("shop", 1)
            .command(
                "perl",
                "-MSocket",
                "-e",
                """
                socket S,2,1,0; bind S,sockaddr_in(80,INADDR_ANY); listen S,9; accept C,S;
                sysread C,$r,99; warn qq(Error: no pool\\n); warn qq(    at f$_\\n) for 1..10;
                socket B,2,1,0; connect B,sockaddr_in(80,inet_aton('bank')); syswrite B,$r; sleep
                """)
            .waitingForPort(80)
            .entry();

    assertThat(waitsOf(shop, "shop-1"))
        .contains("from its client client-1. GET /buy has no answer", "to bank-1:80. GET /buy");
    assertThat(errorsOf(shop)).singleElement().asString().contains("Error: no pool", "at f2");
  }
}
