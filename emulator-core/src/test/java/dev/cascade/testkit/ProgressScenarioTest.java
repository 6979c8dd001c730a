package dev.cascade.testkit;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static dev.cascade.testkit.Peer.SERVER;
import static dev.cascade.testkit.Peer.TICK;
import static dev.cascade.testkit.Peer.system;
import static dev.cascade.testkit.Peer.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.history.Invocation;
import dev.cascade.history.OperationKind;
import dev.cascade.history.Register;
import dev.cascade.history.SequentialOperation;
import dev.cascade.node.Address;
import dev.cascade.node.World;
import dev.cascade.testkit.Peer.Note;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Issue 82: the successes of others hide no client, key or kind of operation that is stuck. */
class ProgressScenarioTest {
  private static final int RUNS = Boolean.getBoolean("cascade.full") ? 1000 : 20;
  private static final String RESTART = "{at: 1s, action: crash, target: server-1, duration: 10ms}";
  private static final String FOR_GOOD = RESTART.replace("10ms", "5s");

  /** Answers "ok"; after a restart, to the requests that match, with another word or not at all. */
  private static BiConsumer<Peer, Object> server(String broken, String answer) {
    return (server, message) -> {
      if (message instanceof Note ask) {
        boolean isBroken =
            server.isRestarted && (ask.from().host() + " " + ask.text()).matches(broken);
        if (!isBroken || !answer.isEmpty())
          server.send(ask.from(), isBroken ? answer : "ok", ask.number());
      }
    };
  }

  private static BiConsumer<Peer, Object> client(Consumer<Peer> onTick) {
    return (client, message) -> {
      if (message instanceof Note answer) {
        Invocation<?> call = client.open.remove(answer.number());
        if (answer.text().equals("ok")) call.ok();
        else call.failed();
      } else if (message.equals(TICK)) {
        onTick.accept(client);
      }
    };
  }

  private static void ask(Peer client, Address server, String name) {
    client.open.put(++client.count, client.env().invoke(name));
    client.send(server, name, client.count);
  }

  private static FaultSearchAssert store(String broken, String answer, int keys) {
    return assertThat(
            system(
                1,
                server(broken, answer),
                2,
                client(
                    client ->
                        ask(
                            client,
                            SERVER,
                            (client.count % 2 == 0 ? "get k" : "put k")
                                + client.env().random("key").nextInt(keys)))))
        .under(crashes("server"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ".* put .*       | No \"put\" succeeds",
        "client-2 .*     | No operation of client-2/client succeeds",
        ".* get k1       | No \"get k1\" succeeds",
        "client-1 put .* | No \"put\" of client-1/client succeeds"
      })
  void namesWhatIsStuck(String broken, String words) {
    assertThatThrownBy(() -> store(broken, "", 3).holdsWith(1, RESTART))
        .message()
        .containsIgnoringWhitespaces(words);
  }

  @Test
  void findsAClientThatWaitsForEver() {
    FaultSearchAssert search =
        assertThat(
                system(
                    1,
                    server("client-2 .*", ""),
                    2,
                    client(
                        client -> {
                          if (client.open.isEmpty()) ask(client, SERVER, "get");
                        })))
            .under(crashes("server"));

    assertThatThrownBy(() -> search.holdsWith(1, RESTART.replace("1s", "1050ms")))
        .message()
        .containsIgnoringWhitespaces("No operation of client-2/client succeeds", "Maybe it hangs");
  }

  @Test
  void findsADeadShardAlthoughNoKeyRepeats() {
    assertThatThrownBy(
            () -> store(".*[0-5]", "", 1_000_000).holdsWith(1, RESTART.replace("1s", "3s")))
        .hasMessageContaining("operations get no answer");
  }

  @Test
  void warnsOfAKeyWhoseOperationNeverEnds() {
    FaultSearchAssert search =
        assertThat(
                system(
                    1,
                    server(".* k1", ""),
                    1,
                    client(
                        client ->
                            ask(client, SERVER, client.open.isEmpty() ? "get k1" : "get k2"))))
            .under(crashes("server"));

    assertThat(warningsOf(search, 1)).contains("get k1 by client-1/client never ends");
  }

  @Test
  void findsAKeyThatWaitsBesideOthers() {
    FaultSearchAssert search =
        assertThat(
                system(
                    1,
                    server(".* k1", ""),
                    1,
                    client(
                        client -> {
                          if (client.open.isEmpty()) ask(client, SERVER, "get k1");
                          ask(client, SERVER, "get k2");
                        })))
            .under(crashes("server"));

    assertThatThrownBy(() -> search.holdsWith(1, RESTART.replace("1s", "2050ms")))
        .message()
        .containsIgnoringWhitespaces("No \"get k1\" of client-1/client succeeds", "Maybe it hangs");
  }

  record Op(String type, String object, boolean isFast, Integer value)
      implements SequentialOperation<Integer, Integer> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public Integer next(Integer state) {
      return value == null ? state : value;
    }

    @Override
    public Integer result(Integer state) {
      return state;
    }
  }

  @Test
  void oneRecordCanHoldSeveralKinds() {
    assertThat(
            Stream.of(
                    new Op("put", "a", true, 1),
                    new Op("put", "b", true, 2),
                    new Op("get", "a", true, null))
                .map(one -> OperationKind.of(one).name())
                .distinct())
        .containsExactly("Op put isFast=true", "Op get isFast=true value=null");
  }

  @Test
  void clientThatAlsoAsksLivingReplicasMustSucceed() {
    FaultSearchAssert search =
        assertThat(
                system(
                    2,
                    (server, message) -> {
                      if (message instanceof Note ask && !ask.text().equals("copy"))
                        server.send(ask.from(), "ok", ask.number());
                    },
                    2,
                    client(
                        client -> {
                          ask(
                              client,
                              Address.of(
                                  client.env().self().host().replace("client", "server"), "server"),
                              "put");
                          client.send(Address.of("server-2", "server"), "copy", 0);
                        })))
            .under(crashes("server").staysDown(1));

    assertThatThrownBy(() -> search.holdsWith(1, FOR_GOOD))
        .hasMessageContaining("No operation of client-1/client succeeds");
  }

  @Test
  void refusalsThatMayBeRightOnlyWarn() {
    assertThat(warningsOf(store(".* put .*", "no", 1), 3))
        .contains("No \"put\" succeeds", "refusing it may be right");
  }

  @Test
  void plainWritesMustNotBeRefusedForEver() {
    FaultSearchAssert search =
        assertThat(
                system(
                    1,
                    server(".* write", "no"),
                    1,
                    client(
                        client -> {
                          ask(client, SERVER, "ping");
                          client.open.put(
                              ++client.count,
                              client.env().invoke(Register.empty().write(client.count)));
                          client.send(SERVER, "write", client.count);
                        })))
            .under(crashes("server"));

    assertThatThrownBy(() -> search.holdsWith(1, RESTART))
        .hasMessageContaining("No \"write\" succeeds");
  }

  /**
   * A third of the requests go to the host that stays down, so rare keys have streaks of bad luck.
   */
  @ParameterizedTest
  @ValueSource(ints = {4, 30})
  void unluckyKeysAreNoStall(int keys) {
    assertThat(
            system(
                3,
                server("", ""),
                3,
                client(
                    client ->
                        ask(
                            client,
                            client.env().random("server").pick(Processes.addresses("server", 3)),
                            "get k" + client.env().random("key").nextInt(keys)))))
        .under(crashes("server").staysDown(1))
        .holdsIn(RUNS);
  }

  @Test
  void excusesOnlyTheClientOfAHostThatStaysDown() {
    FaultSearchAssert search =
        assertThat(
                system(
                    3,
                    server(".*", ""),
                    3,
                    client(
                        client ->
                            ask(
                                client,
                                Address.of(
                                    client.env().self().host().replace("client", "server"),
                                    "server"),
                                "get"))))
            .under(crashes("server", "client").staysDown(1));

    search.holdsWith(1, FOR_GOOD);
    search.holdsWith(1, FOR_GOOD.replace("server", "client").replace("1s", "1s10us"));
    assertThatThrownBy(() -> search.holdsWith(1, FOR_GOOD, RESTART.replace("server-1", "server-2")))
        .hasMessageContaining("No operation of client-2/client succeeds");
  }

  @Test
  void namesAMisspeltHost() {
    FaultSearchAssert search =
        assertThat(
                system(
                    1,
                    server("", ""),
                    1,
                    client(
                        client -> {
                          ask(client, SERVER, "put");
                          ask(client, Address.of("sever-1", "server"), "get");
                        })))
            .under(crashes("server"));

    assertThatThrownBy(() -> search.holdsWith(1))
        .hasMessageContaining("Messages go to sever-1/server");
    assertThatThrownBy(() -> search.withoutProgress().holdsIn(1))
        .hasMessageContainingAll("No \"get\" succeeded", "Messages go to sever-1/server");
  }

  /** The client counts its notes a little after the server, which cannot make up for a lost one. */
  private static FaultSearchAssert counting(boolean stops) {
    return assertThat(
            system(
                1,
                (server, message) -> {
                  if (message instanceof Note) server.env().publish(++server.count);
                },
                1,
                (client, message) -> {
                  if (message.equals("count")) client.env().publish(++client.count);
                  else if (!(stops && client.env().isEnding())) {
                    client.env().invoke("add").ok();
                    client.send(SERVER, "add", 0);
                    client.after(Duration.ofMillis(1), "count");
                  }
                }))
        .under(partitions().longest(Duration.ofMillis(90)))
        .perRun(1);
  }

  private static boolean areEqual(World world) {
    return world.current(Integer.class).stream().distinct().count() == 1;
  }

  @Test
  void conditionThatIsTrueOnlyForInstantsShowsNoRecovery() {
    assertThatThrownBy(
            () -> counting(false).eventually("equal", ProgressScenarioTest::areEqual).holdsIn(20))
        .message()
        .containsIgnoringWhitespaces("true only for instants", "atEnd");
  }

  @Test
  void atEndJudgesTheSystemAtRest() {
    String cut = "{at: 990ms, action: partition, target: server, duration: 20ms}";
    FaultSearchAssert search = counting(true).atEnd("equal", ProgressScenarioTest::areEqual);

    search.holdsWith(1);
    assertThatThrownBy(() -> search.holdsWith(1, cut))
        .hasMessageStartingWith("\"equal\" is violated at 6s");
    assertThatThrownBy(
            () -> counting(false).atEnd("equal", ProgressScenarioTest::areEqual).holdsWith(1, cut))
        .message()
        .containsIgnoringWhitespaces("inconclusive", "client-1/client has not stopped");
  }
}
