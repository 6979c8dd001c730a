package dev.cascade.testkit;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.delays;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.loss;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static dev.cascade.testkit.Peer.IDLE;
import static dev.cascade.testkit.Peer.SERVER;
import static dev.cascade.testkit.Peer.START;
import static dev.cascade.testkit.Peer.TICK;
import static dev.cascade.testkit.Peer.system;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.node.Address;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.testkit.Peer.Note;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Issue 82: faults fall between the effects of one turn, and meet the very first messages. */
class FaultsInTurnsScenarioTest {
  private static final int RUNS = Boolean.getBoolean("cascade.full") ? 500 : 20;
  private static final List<Address> CLIENTS = Processes.addresses("client", 2);

  record Got(int number) {}

  /** A server that hands out serial numbers by these steps. */
  private static FaultSearchAssert serials(String steps) {
    return assertThat(
            system(
                1,
                (server, message) -> {
                  if (message instanceof Note ask) {
                    int next = server.stored("serial") + 1;
                    for (String step : steps.split(" ", -1)) {
                      switch (step) {
                        case "write" -> server.disk().write("serial", next);
                        case "delete" -> server.disk().delete("serial");
                        case "log" -> server.disk().append("log", next);
                        case "sync" -> server.disk().sync();
                        case "publish" -> server.env().publish(next);
                        case "reread" -> assertThat(server.stored("serial")).isEqualTo(next);
                        default -> server.send(ask.from(), "serial", next);
                      }
                    }
                  }
                },
                1,
                (client, message) -> {
                  if (message instanceof Note got) client.env().publish(new Got(got.number()));
                  else if (message.equals(TICK)) client.send(SERVER, "ask", 0);
                }))
        .under(crashes("server"))
        .always("unique", world -> world.unique(Got.class, Got::number));
  }

  private static Counterexample findsAndRepeats(FaultSearchAssert search) {
    Counterexample found = search.shrinkingIn(30).failsIn(100);

    assertThat(found.faults()).anyMatch(fault -> fault.contains("afterEffects"));
    assertThatThrownBy(() -> search.holdsWith(found.seed(), found.faults().toArray(String[]::new)))
        .message()
        .containsIgnoringWhitespaces(found.violated(), "just before");
    return found;
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "write reply sync publish",
        "write reply sync log",
        "write reply sync sync",
        "delete write sync reply"
      })
  void laterEffectsHideNoUnsafeOrder(String steps) {
    findsAndRepeats(serials(steps));
  }

  @Test
  void interruptedCodeStillReadsItsWrites() {
    serials("write reread sync reply").holdsIn(RUNS);
  }

  @Test
  void noCrashSeparatesAStateFromTheEffectBeforeIt() {
    serials("write sync reply publish")
        .always(
            "known",
            world ->
                world.current(Got.class).stream()
                    .allMatch(got -> world.ever(Integer.class).contains(got.number())))
        .holdsIn(RUNS);
  }

  private static FaultSearchAssert publishesEachSerial(String steps) {
    return serials(steps)
        .always(
            "no gap",
            world ->
                world.current(Integer.class).stream()
                    .allMatch(last -> last == world.ever(Integer.class).size()));
  }

  @Test
  void singleSyncedWriteStaysWithItsState() {
    assertThat(Peer.warningsOf(publishesEachSerial("write sync publish reply"), RUNS)).isEmpty();
  }

  @Test
  void namesAStateThatACrashPartedFromItsWrite() {
    String steps = "write sync log publish reply";
    String words = "crashed between a write and its publish";

    assertThatThrownBy(
            () ->
                publishesEachSerial(steps)
                    .holdsWith(
                        1,
                        "{at: 1s, afterEffects: 2, action: crash, target: server, duration: 1s}"))
        .message()
        .containsIgnoringWhitespaces(words);
    assertThat(
            Peer.warningsOf(
                serials(steps)
                    .always("once", world -> world.unique(Integer.class, serial -> serial)),
                20))
        .contains(words);
  }

  /** Books order after order: first into a file, then as done. */
  private static FaultSearchAssert bookings(String base) {
    return assertThat(
            system(
                1,
                (server, message) -> {
                  int order = server.stored("done") + 1;
                  server.disk().write("total", server.stored(base) + 1);
                  server.disk().sync();
                  server.disk().write("done", order);
                  server.disk().sync();
                  server.env().publish(order);
                },
                1,
                Peer.IDLE))
        .under(crashes("server"))
        .always("once", world -> world.unique(Integer.class, order -> order));
  }

  @Test
  void doubledWriteWithOnePublishDoesNotPass() {
    String crash = "{at: 1s, afterEffects: 2, action: crash, target: server, duration: 1s}";

    assertThatThrownBy(() -> bookings("total").holdsWith(1, crash))
        .message()
        .containsIgnoringWhitespaces("changed its file (total) twice");
    bookings("done").holdsWith(1, crash); // the second write changes nothing
  }

  private static FaultSearchAssert transfers() {
    return assertThat(
            system(
                1,
                (server, message) -> {
                  server.env().publish(server.stored("debit") - server.stored("credit"));
                  for (String file : List.of("debit", "credit")) {
                    server.disk().write(file, server.stored(file) + 1);
                    server.disk().sync();
                  }
                  server.send(CLIENTS.get(0), "done", 0);
                },
                1,
                IDLE))
        .under(kills("server"))
        .always("balanced", world -> world.agree(Integer.class, any -> 0));
  }

  @Test
  void killsBetweenTwoWrites() {
    assertThat(findsAndRepeats(transfers()).faults()).hasSize(1);
  }

  /** Each turn has five effects, and a kill loses no write. */
  @ParameterizedTest
  @CsvSource({"0,", "1, syncs", "2, writes credit", "3,", "4,", "7, writes credit"})
  void writtenStepCountsEffectsFromItsTime(int effects, String harmfulBefore) {
    String kill =
        "{at: 950ms, afterEffects: %d, action: crash, target: server-1/server, duration: 1s}"
            .formatted(effects);

    if (harmfulBefore == null) {
      transfers().holdsWith(1, kill);
    } else {
      assertThatThrownBy(() -> transfers().holdsWith(1, kill))
          .message()
          .containsIgnoringWhitespaces(
              "violated at 1.95s", "just before server-1 " + harmfulBefore);
    }
  }

  @Test
  void crashesBetweenTwoSends() {
    findsAndRepeats(
        assertThat(
                system(
                    1,
                    (server, message) -> CLIENTS.forEach(to -> server.send(to, "commit", 0)),
                    2,
                    (client, message) ->
                        client
                            .env()
                            .publish(message instanceof Note ? ++client.count : client.count)))
            .under(crashes("server"))
            .eventually(
                "alike", world -> world.current(Integer.class).stream().distinct().count() == 1)
            .atEnd(
                "equal", world -> world.current(Integer.class).stream().distinct().count() == 1));
  }

  /** The client sends two numbers, once. */
  private static Emulation greeting(Duration at) {
    return system(
        1,
        (server, message) -> {
          if (message instanceof Note note) server.env().publish(note.number());
        },
        1,
        (client, message) -> {
          if (message.equals(START)) client.after(at, "greet");
          if (message.equals(at.isZero() ? START : "greet")) {
            client.env().sendInOrder(SERVER, new Note("hello", 1, SERVER));
            client.env().sendInOrder(SERVER, new Note("hello", 2, SERVER));
          }
        });
  }

  private static FaultSearchAssert greets(Duration at, FaultKind kind) {
    return assertThat(greeting(at))
        .under(kind)
        .atEnd("greeted", world -> world.ever(Integer.class).equals(List.of(1, 2)));
  }

  @Test
  void pauseHoldsBackTheLaterSendsOfItsTurn() {
    String pause = "{at: 0s, afterEffects: 1, action: pause, target: client, duration: 1s}";
    FaultSearchAssert first =
        assertThat(greeting(Duration.ofMillis(100)))
            .under()
            .always("first", world -> !world.ever(Integer.class).contains(1));
    FaultSearchAssert second =
        assertThat(greeting(Duration.ofMillis(100)))
            .under()
            .always("second", world -> !world.ever(Integer.class).contains(2));

    assertThatThrownBy(() -> first.holdsWith(1, pause)).hasMessageContaining("violated at 10");
    assertThatThrownBy(() -> second.holdsWith(1, pause)).hasMessageContaining("violated at 1.00");
  }

  /** The turn has ended, so its writes and states may say that they were sent. */
  @ParameterizedTest
  @ValueSource(strings = {"client", "client-1/client"})
  void crashDuringThatPauseLosesNoSendOfAPlainProcess(String target) {
    FaultSearchAssert second =
        assertThat(greeting(Duration.ofMillis(100)))
            .under()
            .always("second", world -> !world.ever(Integer.class).contains(2));

    assertThatThrownBy(
            () ->
                second.holdsWith(
                    1,
                    "{at: 0s, afterEffects: 1, action: pause, target: client, duration: 1s}",
                    "{at: 500ms, action: crash, target: %s}".formatted(target)))
        .hasMessageContaining("violated at 50");
  }

  @Test
  void meetsTheFirstMessage() {
    assertThat(findsAndRepeats(greets(Duration.ZERO, loss())).faults())
        .singleElement()
        .asString()
        .startsWith("{at: 0s");
  }

  /** A uniform time is a whole millisecond, and so misses this message. */
  @Test
  void meetsTheMessageThatCuedIt() {
    findsAndRepeats(
        greets(Duration.ofNanos(1_234_567_890), partitions().longest(Duration.ofNanos(1000))));
  }

  @Test
  void heldMessagesKeepTheirOrder() {
    greets(Duration.ZERO, delays())
        .holdsWith(
            1,
            "{at: 0s, afterEffects: 0, action: latency, target: client, latency: 1s, jitter: 1s, duration: 2s}");
  }

  @Test
  void writtenFaultAtZeroStillFollowsTheStart() {
    greets(Duration.ZERO, partitions())
        .holdsWith(1, "{at: 0s, action: partition, target: client, duration: 1s}");
  }

  @Test
  void stepWithoutItsEffectIsAMissedFault() {
    RunResult run =
        greeting(Duration.ZERO)
            .with(
                DrawnSteps.adding(
                    List.of(
                        "{at: 0s, afterEffects: 2, action: crash, target: client, duration: 1s}")))
            .run();

    assertThat(run.findings().missedFaults())
        .singleElement()
        .asString()
        .contains("no further send");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{at: 1s, afterEffects: -1, action: crash, target: client} | cannot be negative",
        "{at: 1s, afterEffects: 1, action: restart, target: client} | Only a crash, a pause",
        "{at: 1s, afterEffects: 1, action: pause, target: client/client} | Maybe name one host",
        "{at: 1s, afterEffects: 1, action: crash, target: {name: client, mode: one}} | Maybe name one host",
        "{when: 'seconds() > 1', afterEffects: 1, action: crash, target: client} | only be used with at"
      })
  void rejectsBadSteps(String step, String message) {
    assertThatThrownBy(() -> greeting(Duration.ZERO).with(DrawnSteps.adding(List.of(step))))
        .hasMessageContaining(message);
  }
}
