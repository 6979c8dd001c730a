package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.StackFrame;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.VMDeathEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import dev.cascade.engine.Watchdog;
import dev.cascade.run.RunResult;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run that stops at a breakpoint, and has its variables read, stays the same. */
@OnLinux
class DebuggerIT {
  private static final String OPTIONS = "-XX:+UseSerialGC";

  /** Two threads on each host send and print times, chances and identity hashes. */
  static final class Program {
    static void talk() throws IOException {
      DatagramSocket socket = new DatagramSocket(7000);
      for (String name : List.of("a", "b")) {
        Object token = name.equals("a") ? new Object() : new int[0];

        new Thread(() -> send(socket, name, token), name).start();
      }
      DatagramPacket got = new DatagramPacket(new byte[200], 200);
      while (true) {
        socket.receive(got);
        System.out.println(
            "got " + new String(got.getData(), 0, got.getLength(), StandardCharsets.UTF_8));
      }
    }

    static synchronized void send(DatagramSocket socket, String name, Object token) {
      try {
        Thread.sleep(1000 + ThreadLocalRandom.current().nextInt(1000));
        byte[] bytes =
            List.of(
                    name,
                    token.hashCode(),
                    socket.hashCode(),
                    Program.class.hashCode(),
                    Thread.currentThread().hashCode(),
                    System.nanoTime(),
                    UUID.randomUUID())
                .toString()
                .getBytes(StandardCharsets.UTF_8);
        socket.send(new DatagramPacket(bytes, bytes.length, new InetSocketAddress("app-1", 7000)));
      } catch (IOException | InterruptedException failed) {
        throw new AssertionError(failed);
      }
    }
  }

  static final class Child {
    public static void main(String[] arguments) {
      RunResult run =
          Probes.run(Programs.of(2, Program.class, "talk").logging(System.out::println));

      assertThat(run.end().failure()).isNull();
      System.out.println("hash " + run.recording().traceHash());
    }
  }

  @Tag("incident")
  @Test
  void breakpointChangesNothing() throws Exception {
    assertUnchanged(EventRequest.SUSPEND_ALL, Duration.ofSeconds(1));
  }

  @Tag("long")
  @Test
  void oneThreadMayStopBeyondTheWatchdogsPatience() throws Exception {
    assertUnchanged(
        EventRequest.SUSPEND_EVENT_THREAD, Watchdog.PATIENCE.multipliedBy(2).plusSeconds(5));
  }

  private static void assertUnchanged(int policy, Duration firstStop) throws Exception {
    List<String> plain = RealJvm.run(OPTIONS, Child.class);
    assertThat(plain).filteredOn(line -> line.contains("got [")).hasSize(4);
    ListeningConnector connector =
        Bootstrap.virtualMachineManager().listeningConnectors().stream()
            .filter(one -> one.transport().name().equals("dt_socket"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> settings = connector.defaultArguments();
    settings.get("localAddress").setValue("127.0.0.1");
    settings.get("timeout").setValue("120000");
    String port = connector.startListening(settings).replaceAll(".*:", "");
    Process child =
        RealJvm.start(
            OPTIONS + " -agentlib:jdwp=transport=dt_socket,address=127.0.0.1:" + port, Child.class);
    try {
      assertThat(debug(connector.accept(settings), policy, firstStop))
          .containsExactlyInAnyOrder(
              "app-1 a: \"a\"", "app-1 b: \"b\"", "app-2 a: \"a\"", "app-2 b: \"b\"");
      assertThat(RealJvm.outputOf(child)).isEqualTo(plain);
    } finally {
      child.destroyForcibly();
      connector.stopListening(settings);
    }
  }

  /** Returns the thread and the variable "name" of each stop. */
  private static List<String> debug(VirtualMachine jvm, int policy, Duration firstStop)
      throws Exception {
    ClassPrepareRequest loads = jvm.eventRequestManager().createClassPrepareRequest();
    loads.addClassFilter(Program.class.getName());
    loads.enable();
    List<String> stops = new ArrayList<>();
    while (true) {
      EventSet events = jvm.eventQueue().remove();
      for (Event event : events) {
        if (event instanceof VMDeathEvent) {
          return stops;
        } else if (event instanceof ClassPrepareEvent loaded) {
          EventRequest breakpoint =
              jvm.eventRequestManager()
                  .createBreakpointRequest(
                      loaded
                          .referenceType()
                          .methodsByName("send")
                          .get(0)
                          .allLineLocations()
                          .get(0));
          breakpoint.setSuspendPolicy(policy);
          breakpoint.enable();
        } else if (event instanceof BreakpointEvent stop) {
          Thread.sleep(stops.isEmpty() ? firstStop.toMillis() : 0);
          StackFrame frame = stop.thread().frame(0);
          var values = frame.getValues(frame.visibleVariables());
          assertThat(values).hasSize(3);
          stops.add(stop.thread().name() + ": " + values.get(frame.visibleVariableByName("name")));
        }
      }
      events.resume();
    }
  }
}
