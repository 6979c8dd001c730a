package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.ConcurrencyProbes.go;
import static dev.cascade.models.jvm.ConcurrencyProbes.nap;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.cascade.run.Verdict;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Hashtable;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program that cannot get on fails with its stacks, and one that ends leaves no thread. */
@OnLinux
class StuckProgramsScenarioTest {
  static final class Programs {
    public static Object deadlock() {
      Object monitor = new Object();
      ReentrantLock lock = new ReentrantLock();
      go(
          () -> {
            synchronized (monitor) {
              nap(10);
              lock.lock();
            }
          });
      lock.lock();
      nap(20);
      synchronized (monitor) {
        return "free";
      }
    }

    public static Object cycleWithTimeout() throws InterruptedException {
      Object monitor = new Object();
      ReentrantLock lock = new ReentrantLock();
      go(
          () -> {
            lock.lock();
            nap(10);
            synchronized (monitor) {
              lock.unlock();
            }
          });
      synchronized (monitor) {
        nap(20);
        return lock.tryLock(1, TimeUnit.SECONDS);
      }
    }

    static final class Hen {
      static final Object EGG = after(() -> Egg.HEN);
    }

    static final class Egg {
      static final Object HEN = after(() -> Hen.EGG);
    }

    private static Object after(Supplier<Object> value) {
      nap(10);
      return value.get();
    }

    public static Object initializers() {
      go(() -> System.out.println(Hen.EGG));
      return Egg.HEN;
    }

    public static Object twoMonitorsOfTheJdk() {
      Hashtable<String, Object> outer = new Hashtable<>();
      Hashtable<String, Object> inner = new Hashtable<>();
      go(() -> outer.computeIfAbsent("a", a -> inner.computeIfAbsent("b", b -> after(() -> 1))));
      nap(5);
      return inner.size();
    }

    /** The JDK's thread that drains a response ends only after more than its timeout of 5 s. */
    public static Object halfReadResponse() throws IOException {
      HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
      server.createContext(
          "/",
          exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write('a');
            exchange.getResponseBody().flush();
            nap(100);
            exchange.getResponseBody().write('b');
            exchange.close();
          });
      server.start();
      URI.create("http://localhost:8080/").toURL().openStream().close();
      boolean wasDraining = isDraining();
      nap(6000);
      return wasDraining + " " + isDraining();
    }

    private static boolean isDraining() {
      return Thread.getAllStackTraces().keySet().stream()
          .anyMatch(thread -> thread.getName().equals("Keep-Alive-SocketCleaner"));
    }

    public static Object endlessLoop() {
      long sum = 2;
      while (sum != 1) {
        sum += 2;
      }
      return sum;
    }

    public static Object catchesEverything() {
      go(
          () -> {
            while (true) {
              try {
                Thread.sleep(1000);
              } catch (Throwable ignored) {
                System.out.println("result: caught");
              } finally {
                System.out.println("result: finally");
              }
            }
          });
      nap(10);
      return "done";
    }

    public static Object lambdaAndTrace() {
      Runnable lambda = () -> {};
      return lambda + " " + List.of(new Throwable().getStackTrace());
    }

    public static Object race() throws InterruptedException {
      StringBuffer order = new StringBuffer();
      IntStream.range(0, 8).forEach(number -> go(() -> order.append(number)));
      nap(10);
      return order;
    }
  }

  @ParameterizedTest
  @CsvSource({"deadlock, Programs.lambda$deadlock", "initializers, Hen.<clinit>"})
  void deadlockShowsEachThread(String probe, String frame) {
    assertThat(Probes.failureOf(Programs.class, probe))
        .contains("Deadlock: 2 threads", "Thread \"main\"", "Thread \"Thread-0\"", frame);
  }

  @Test
  void deadlockIsAViolationWithoutASearch() {
    assertThat(Probes.run(Probes.program("app", 1, Programs.class, "deadlock")).verdict())
        .isEqualTo(Verdict.FAIL);
  }

  @Test
  void timePassesWhileTheJdkRepeatsAWaitOfZero() {
    Probes.assertGives(Programs.class, "halfReadResponse", "true false");
  }

  @Test
  void cycleWithATimeoutIsNoDeadlock() {
    Probes.assertGives(Programs.class, "cycleWithTimeout", "false");
  }

  @Tag("incident")
  @Test
  void refusesAWaitWithTwoRealMonitors() {
    assertThat(Probes.failureOf(Programs.class, "twoMonitorsOfTheJdk"))
        .containsIgnoringWhitespaces(
            "lock of a java.util.Hashtable", "cannot be emulated", "Thread \"Thread-0\"");
  }

  /** The watchdog waits for a minute of real time. */
  @Test
  @Tag("long")
  void endlessLoopShowsItsLine() {
    assertThat(Probes.failureOf(Programs.class, "endlessLoop"))
        .contains("is stuck in one turn", "Programs.endlessLoop");
  }

  @Test
  void endOfTheProcessRunsNoHandler() {
    Probes.assertGives(Programs.class, "catchesEverything", "done");

    assertThat(
            Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .map(StackTraceElement::getMethodName))
        .noneMatch(name -> name.contains("catchesEverything"));
  }

  @Test
  void namesAndTracesAreTheSameInEachProcess() {
    String first =
        Probes.results(Probes.program("app", 1, Programs.class, "lambdaAndTrace")).get(0);

    assertThat(first).contains("$$Lambda/0x").doesNotContain("Carrier");
    Probes.assertGives(Programs.class, "lambdaAndTrace", first);
  }

  @Test
  void seedOrdersThreads() {
    JvmProgram racing = Probes.program("app", 3, Programs.class, "race");

    assertThat(Probes.results(racing))
        .hasSize(3)
        .doesNotHaveDuplicates()
        .isEqualTo(Probes.results(racing));
  }
}
