package dev.cascade.testkit;

import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.testkit.protocols.Election;
import dev.cascade.testkit.protocols.Election.Leader;
import dev.cascade.testkit.protocols.Lease;
import dev.cascade.testkit.protocols.PrimaryBackup;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * The message and the page of a failure show both sides of a conflict, and the fault between them.
 */
class ExplanationScenarioTest {
  /** Jackson cannot write it. */
  record Note(Optional<String> text) implements WireMessage {}

  record Unprintable() implements WireMessage {
    @Override
    public String toString() {
      throw new IllegalStateException();
    }
  }

  private static String failure(Executable test) {
    String message = assertThrows(AssertionError.class, test).getMessage();
    assertThat(
            message.lines().filter(line -> !line.matches(" *(\\.holdsWith|run:|repeat:|page:).*")))
        .allMatch(line -> line.length() <= 80);
    assertThat(message.lines().filter(line -> line.matches(" *[\\d.]+s  \\S+ -> .*")))
        .hasSizeLessThanOrEqualTo(28);
    return message;
  }

  private static String diagram(String message) throws IOException {
    assertThat(message).contains("page: ");
    String page =
        Files.readString(Path.of(URI.create(message.substring(message.indexOf("file:")))));
    assertThat(page).doesNotContain("<script");
    return page.substring(page.indexOf("<svg"));
  }

  @Test
  void invariantShowsBothElectionsAndFoldsHeartbeats() throws IOException {
    String message =
        failure(
            () ->
                assertThat(Election.of(Election.Votes.UNWRITTEN))
                    .under(pauses())
                    .always("one leader a term", world -> world.agree(Leader.class, Leader::term))
                    .holdsWith(
                        9,
                        "{at: 4s, action: crash, target: {hosts: [node-2, node-3]}, duration: 1ms}"));

    assertThat(message)
        .containsOnlyOnce("The invariant is false")
        .containsSubsequence(
            "-> node-3  Vote[term=1]", "reads vote: no such file", "-> node-2  Vote[term=1]")
        .doesNotContain("Beat");
    assertThat(diagram(message))
        .contains(
            "crash of node-2, node-3", "class=\"band\"", "Leader[host=node-3", "Leader[host=node-2")
        .containsPattern("Beat\\[term=1] x\\d\\d")
        .doesNotContain("not drawn");
  }

  @Test
  void assertionShowsBothLeasesAndMarksTheGaps() throws IOException {
    String message =
        failure(
            () ->
                assertThat(Lease.of(false))
                    .under(pauses())
                    .holdsWith(
                        14, "{at: 1136ms, action: pause, target: store-1, duration: 1950ms}"));

    assertThat(message)
        .containsOnlyOnce("13 replaces 13")
        .contains("Granted[token=13]", "Granted[token=14]", "Read[token=13], handled at 3.0860s");
    assertThat(diagram(message))
        .contains("pause of store-1", "Write[value=13, token=13]", "not drawn");
  }

  @Test
  void historyShowsItsOperationsAndTheLostMessages() throws IOException {
    String message =
        failure(
            () ->
                assertThat(PrimaryBackup.of(true))
                    .under(pauses())
                    .holdsWith(
                        10,
                        "{at: 305ms, action: partition, target: node-2, against: node-1, duration: 1s}"));

    assertThat(message).contains("client-1 -> node-2  Op[id=7, write=8]", "Beat x6, dropped (cut)");
    assertThat(diagram(message))
        .contains("write(8) ok", "read() → 2", "band links", "class=\"cross\"")
        .containsOnlyOnce("bar culprit");
  }

  /** A client that sends two messages, and waits forever. */
  private static Emulation notes(Runnable onNote) {
    Address server = Address.of("server-1", "server");
    return Emulation.of(
        Scenario.named("notes")
            .duration(ofSeconds(2))
            .entry(
                Processes.process(
                    "server",
                    1,
                    env ->
                        Behaviors.receiveMessage(
                            message -> {
                              if (message instanceof Note) {
                                onNote.run();
                              }
                              return Behaviors.same();
                            })))
            .entry(
                Processes.process(
                    "client",
                    1,
                    env -> {
                      var unused = env.invoke("note");
                      env.send(server, new Unprintable());
                      env.send(server, new Note(Optional.of("<script>")));
                      return Behaviors.ignore();
                    })));
  }

  @Test
  void standstillShowsTheWaitingOperation() throws IOException {
    String message = failure(() -> assertThat(notes(() -> {})).under(pauses()).holdsWith(1));

    assertThat(message).startsWith("\"progress\" is violated").contains("Unprintable");
    assertThat(diagram(message)).contains("note, outcome unknown");
  }

  @Test
  void plainRunGetsAPageWithItsTextEscaped() throws IOException {
    String message =
        failure(
            () ->
                assertThat(
                        notes(
                                () -> {
                                  throw new AssertionError("<script>");
                                })
                            .run())
                    .passes());

    assertThat(diagram(message)).contains("Note[text=Optional[&lt;script&gt;]]");
  }

  @Test
  void runThatCannotBeRepeatedStillShowsItsViolation() {
    AtomicInteger calls = new AtomicInteger();
    Emulation once = notes(() -> assertThat(calls.getAndIncrement()).as("first call").isPositive());

    assertThat(failure(() -> assertThat(once.run()).passes()))
        .contains("first call", "No diagram: A repeat")
        .doesNotContain("page:");
  }
}
