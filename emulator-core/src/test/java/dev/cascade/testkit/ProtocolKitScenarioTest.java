package dev.cascade.testkit;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.delays;
import static dev.cascade.fault.FaultKind.loss;
import static dev.cascade.fault.FaultKind.pauses;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.history.Register;
import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import dev.cascade.run.Checks;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Issue 86: {@link ProtocolProcess} and {@link ProtocolClient}. */
class ProtocolKitScenarioTest {
  private static final Register<String> REGISTER = Register.startingAt("");
  private static final Address SERVER = Address.of("server-1", "server");

  record Request(String id, Address from, boolean writes) implements WireMessage {}

  record Done(String id, String value) implements WireMessage {}

  private static class Server extends ProtocolProcess {
    @Override
    protected void onMessage(Object message) {
      if (message instanceof Request request) {
        if (request.writes()) {
          store(request.id());
        }
        String value = disk().read("value", String.class).orElse("");
        env().send(request.from(), new Done(request.id(), value));
      }
    }

    void store(String value) {
      disk().write("value", value);
      disk().sync();
    }
  }

  private static class Client extends ProtocolClient {
    Client() {
      super(ofMillis(300), ofMillis(100));
    }

    @Override
    protected void onNext(String id) {
      boolean writes = env().random("kind").chance(0.5);
      if (writes) {
        invoke(REGISTER.write(id));
      } else {
        invoke(REGISTER.read(), Done.class, Done::value);
      }
      env().send(SERVER, new Request(id, env().self(), writes));
    }

    @Override
    protected void onMessage(Object message) {
      if (message instanceof Done done) {
        ok(done.id(), done);
      }
    }
  }

  private static FaultSearchAssert search(Supplier<Server> server, Supplier<Client> client) {
    return EmulationAssertions.assertThat(
            Emulation.of(
                Scenario.named("kit")
                    .duration(ofSeconds(10))
                    .entry(Processes.of("server", 1, server))
                    .entry(Processes.of("client", 2, client))))
        .under(pauses(), loss(), delays(), crashes());
  }

  private static Supplier<Client> beginning(BiConsumer<Client, String> next) {
    return () ->
        new Client() {
          @Override
          protected void onNext(String id) {
            next.accept(this, id);
          }
        };
  }

  private static void assertFails(Supplier<Client> client, String... parts) {
    assertThatThrownBy(() -> search(Server::new, client).holdsWith(1))
        .satisfies(
            failure -> assertThat(failure.toString().replaceAll("\\s+", " ")).contains(parts));
  }

  @Test
  void findsALostWriteAndPassesItsFix() {
    class Unsynced extends Server {
      @Override
      void store(String value) {
        disk().write("value", value);
      }
    }

    assertThat(search(Unsynced::new, Client::new).shrinkingIn(5).failsIn(50).violated())
        .isEqualTo(Checks.LINEARIZABLE);
    search(Server::new, Client::new).holdsIn(30);
  }

  @Test
  void crashResetsFieldsAndTimers() {
    List<String> seen = new ArrayList<>();
    class Timed extends Server {
      private int count;

      @Override
      protected void onStart() {
        every(ofSeconds(2), "tick");
        after(ofSeconds(1), "replaced");
        after(ofSeconds(3), "replaced");
        after(ofSeconds(1), "cancelled");
        cancel("cancelled");
      }

      @Override
      protected void onMessage(Object message) {
        super.onMessage(message);
        if (message instanceof String name) {
          seen.add(++count + ": " + name + " at " + env().now().toSeconds());
        }
      }
    }

    search(Timed::new, Client::new)
        .holdsWith(1, "{at: 2500ms, action: crash, target: server-1, duration: 2s}");

    assertThat(seen)
        .containsExactly("1: tick at 2", "1: tick at 6", "2: replaced at 7", "3: tick at 8");
  }

  @Test
  void ignoresRepliesAfterATimeoutOrRestartAndStopsAtTheEnd() {
    List<String> ids = new ArrayList<>();
    List<String> late = new ArrayList<>();
    List<String> timedOut = new ArrayList<>();
    class Watched extends Client {
      private String last = "";

      @Override
      protected void onNext(String id) {
        assertThat(env().isEnding()).isFalse();
        last = id;
        ids.add(id);
        super.onNext(id);
      }

      @Override
      protected void onTimeout() {
        timedOut.add(last);
      }

      @Override
      protected void onMessage(Object message) {
        if (message instanceof Done done && !isOpen(done.id())) {
          late.add(done.id());
          ok(done.id(), new Done(done.id(), "never written"));
          failed(done.id());
        }
        super.onMessage(message);
      }
    }

    search(Server::new, Watched::new)
        .holdsWith(
            1,
            "{at: 1ms, action: pause, target: server-1, duration: 2s}",
            "{at: 200ms, action: crash, target: client-1, duration: 1s}");

    assertThat(ids).doesNotHaveDuplicates();
    assertThat(timedOut).contains("client-2/client#1");
    assertThat(late).containsAll(timedOut).contains("client-1/client#1");
  }

  @Test
  void failedWriteMustHaveNoEffect() {
    class Denying extends Client {
      @Override
      protected void onMessage(Object message) {
        if (message instanceof Done done && done.value().equals(done.id())) {
          failed(done.id());
        }
        super.onMessage(message);
      }
    }

    assertFails(Denying::new, Checks.LINEARIZABLE, "violated");
  }

  @Test
  void rejectsUseInAConstructor() {
    class Early extends Client {
      Early() {
        after(ofSeconds(1), "early");
      }
    }

    assertFails(Early::new, "Early uses env(), disk() or a timer before its start", "onStart()");
  }

  @Test
  void rejectsOneInstanceTwice() {
    Client shared = new Client();

    assertFails(() -> shared, "Client a second time");
  }

  @Test
  void rejectsMissingAndSecondOperation() {
    assertFails(beginning((client, id) -> {}), "onNext recorded no operation");
    assertFails(
        beginning((client, id) -> List.of("a", "b").forEach(client::invoke)), "twice in it");
  }

  @Test
  void rejectsReplyOfAnotherType() {
    assertFails(
        beginning(
            (client, id) -> {
              client.invoke(REGISTER.read(), Done.class, Done::value);
              client.ok(id, new Request(id, SERVER, false));
            }),
        "expects a Done, but ok() got Request");
  }

  @Test
  void rejectsZeroPause() {
    assertThatThrownBy(
            () ->
                new ProtocolClient(ofSeconds(1), Duration.ZERO) {
                  @Override
                  protected void onNext(String id) {}

                  @Override
                  protected void onMessage(Object message) {}
                })
        .hasMessageContaining("must be positive");
  }

  @Test
  void agentWatchesSubclassesAndTheirConstructors() {
    class Waiting extends Client {
      private final long createdNanos = System.nanoTime();

      @Override
      protected void onNext(String id) {
        assertThat(System.nanoTime() - createdNanos).isEqualTo(env().monotonicNanos());
        LockSupport.parkNanos(1);
      }
    }

    assertFails(Waiting::new, "parkNanos", "ProtocolKitScenarioTest.java:");
  }
}
