package dev.cascade.testkit;

import static dev.cascade.fault.FaultKind.clockSkew;
import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.delays;
import static dev.cascade.fault.FaultKind.duplicates;
import static dev.cascade.fault.FaultKind.loss;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.fault.FaultKind.slowDisks;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static dev.cascade.testkit.Peer.IDLE;
import static dev.cascade.testkit.Peer.SERVER;
import static dev.cascade.testkit.Peer.system;
import static dev.cascade.testkit.Peer.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.node.Address;
import dev.cascade.node.World;
import dev.cascade.testkit.Peer.Note;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Issue 82: a check that could not have failed does not pass, and what may be intended warns. */
class SearchCoverageScenarioTest {
  record Paid(int order) {}

  record Refunded(int order) {}

  record Held(int order, String host) {}

  private static FaultSearchAssert publishing(Object state) {
    return assertThat(system(2, (server, message) -> server.env().publish(state), 1, IDLE))
        .under(pauses());
  }

  private static void assertInconclusive(FaultSearchAssert search, String reason) {
    assertThatThrownBy(() -> search.holdsIn(3))
        .message()
        .containsIgnoringWhitespaces("Nothing was violated", reason);
  }

  @Test
  void invariantsSeeARepeatedState() {
    FaultSearchAssert once =
        assertThat(system(1, (server, message) -> server.env().publish(new Paid(7)), 1, IDLE))
            .under(pauses())
            .always("once", world -> world.unique(Paid.class, Paid::order));

    assertThatThrownBy(() -> once.holdsWith(1))
        .hasMessageContainingAll("at 0s: Paid[order=7]", "at 100ms: Paid[order=7]");
    assertThat(
            publishing(1)
                .always("few", world -> world.ever(Integer.class).size() <= 2)
                .failsIn(1)
                .faults())
        .isEmpty();
  }

  @Test
  void refusesAgreementOnTheWholeState() {
    assertInconclusive(
        publishing(new Paid(1)).always("same", world -> world.agree(Paid.class, Paid::order)),
        "can never be false");
    assertInconclusive(
        publishing(new Held(1, "a"))
            .always(
                "same", world -> world.agree(Held.class, one -> List.of(one.host(), one.order()))),
        "can never be false");
  }

  @Test
  void acceptsAKeyThatEqualsTheStateByChance() {
    publishing(new Paid(1))
        .always("constant", world -> world.agree(Paid.class, any -> 1))
        .always("remainder", world -> world.agree(Paid.class, paid -> paid.order() % 10))
        .holdsIn(1);
  }

  record Vote(Address voter, Address candidate) {}

  @Test
  void acceptsAVoteForOneself() {
    publishing(new Vote(SERVER, SERVER))
        .always("one vote", world -> world.agree(Vote.class, Vote::voter))
        .holdsIn(1);
  }

  @Test
  void atEndNeedsTheStateOfItsOnlyPublisher() {
    assertInconclusive(
        assertThat(
                system(
                    1,
                    (server, message) -> {
                      if (!server.isRestarted) server.env().publish(0);
                    },
                    1,
                    IDLE))
            .under(crashes("server"))
            .atEnd(
                "drained",
                world -> world.current(Integer.class).stream().allMatch(left -> left == 0)),
        "has published no Integer since its restart");
  }

  private static FaultSearchAssert onlyTheFirstPublishes(BiConsumer<Peer, Object> second) {
    return assertThat(
            system(
                2,
                (server, message) -> {
                  if (server.env().self().equals(SERVER)) server.env().publish(++server.count);
                  else second.accept(server, message);
                },
                1,
                IDLE))
        .under(pauses());
  }

  @Test
  void comparisonNeedsEachReplicaUnlessItWithdraws() {
    Predicate<World> areEqual =
        world -> world.current(Integer.class).stream().distinct().count() == 1;

    assertInconclusive(
        onlyTheFirstPublishes(IDLE).atEnd("equal", areEqual),
        "server-2/server runs, but has never published");
    onlyTheFirstPublishes((server, message) -> server.env().withdraw())
        .atEnd("equal", areEqual)
        .holdsIn(1);
  }

  @Test
  void warnsOfASilentReplicaIfEachIsJudgedAlone() {
    FaultSearchAssert search =
        onlyTheFirstPublishes(IDLE)
            .atEnd(
                "advanced",
                world -> world.current(Integer.class).stream().allMatch(count -> count > 1));

    assertThat(warningsOf(search, 1)).contains("server-2/server runs, but has never published");
  }

  @Test
  void eachTypeThatAnInvariantReadsMustExist() {
    assertInconclusive(
        publishing(new Paid(1))
            .always(
                "paid first",
                world ->
                    world.current(Paid.class).stream()
                        .allMatch(
                            paid ->
                                !world.ever(Refunded.class).contains(new Refunded(paid.order())))),
        "reads Refunded, which no process published");
  }

  @Test
  void forbiddenTypeNeedNotExist() {
    assertThat(
            warningsOf(
                publishing(new Paid(1))
                    .always(
                        "not both",
                        world ->
                            world.ever(Paid.class).isEmpty()
                                || world.ever(Refunded.class).isEmpty()),
                2))
        .isEmpty();
  }

  /** After a restart, server-2 publishes no more. */
  private static FaultSearchAssert fallingSilent() {
    return assertThat(
            system(
                2,
                (server, message) -> {
                  if (!server.isRestarted) server.env().publish(++server.count);
                },
                1,
                IDLE))
        .under(crashes("server-2"));
  }

  @Test
  void silentReplicaDoesNotPassForConverged() {
    assertInconclusive(
        fallingSilent()
            .eventually(
                "equal", world -> world.current(Integer.class).stream().distinct().count() == 1),
        "server-2/server runs, but has published no Integer since its restart");
  }

  @Test
  void silenceMayBeWhatAConditionCounts() {
    assertThat(
            warningsOf(
                fallingSilent()
                    .eventually("one", world -> world.current(Integer.class).size() == 1),
                3))
        .isEmpty();
  }

  private static FaultSearchAssert ordered(FaultKind... kinds) {
    return assertThat(
            system(
                1,
                (server, message) -> {
                  if (message instanceof Note note) server.env().publish(new Paid(note.number()));
                  server.after(Duration.ofMinutes(1), "fail over");
                },
                1,
                (client, message) ->
                    client.env().sendInOrder(SERVER, new Note("pay", ++client.count, SERVER))))
        .under(kinds)
        .always("once", world -> world.unique(Paid.class, Paid::order));
  }

  @Test
  void faultsThatMetNothingAreNoTest() {
    assertInconclusive(ordered(duplicates()), "The kind (duplicate) had no effect");
    assertInconclusive(ordered(slowDisks()), "The kind (disk) had no effect");
  }

  @Test
  void warnsOfOneIdleKindAndOfATimerThatNeverFired() {
    assertThat(
            warningsOf(ordered(duplicates(), loss(), partitions(), delays(), clockSkew()), 15)
                .lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("The kind (duplicate) had no effect"),
            line -> assertThat(line).startsWith("The kind (clock) had no effect"),
            line ->
                assertThat(line)
                    .startsWith(
                        "The timer \"fail over\" of server was set for up to 1m, but never fired"));
  }

  @Test
  void searchWithoutChecksSaysSo() {
    assertInconclusive(
        assertThat(system(1, IDLE, 1, IDLE)).under(crashes()), "Nothing was checked");
    assertThat(
            warningsOf(
                assertThat(system(1, IDLE, 1, (client, message) -> client.send(SERVER, "hello", 0)))
                    .under(crashes()),
                1))
        .contains("Only assertions and exceptions");
  }

  @Test
  void repeatComparesThePublishedStates() {
    AtomicInteger outside = new AtomicInteger();
    FaultSearchAssert search =
        assertThat(
                system(
                    1,
                    (server, message) -> server.env().publish(new Paid(outside.incrementAndGet())),
                    1,
                    IDLE))
            .under(crashes())
            .always("once", world -> world.unique(Paid.class, Paid::order));

    assertThatThrownBy(() -> search.holdsIn(1))
        .message()
        .containsIgnoringWhitespaces("published other states the second time");
  }
}
