package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The rules of memberlist's state.go that let dead members return: one agent's view and broadcasts.
 */
class MembersTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Address SELF = Address.of("a-1", "agent");
  private static final Address X = Address.of("x-1", "agent");
  private static final Address PEER = Address.of("a-2", "agent");
  private static final Address OTHER = Address.of("a-3", "agent");

  private final List<String> heard = new ArrayList<>();
  private final ProtocolSettings protocol = Lan.PROTOCOL;
  private final View view = new View(SELF, new Roster(protocol), RandomStream.of(1), protocol);
  private final BroadcastQueue broadcasts = new BroadcastQueue(view.cells);
  private final Effort effort = new Effort();
  private final Intents intents = new Intents(protocol, view, effort, new Listener());
  private final Health health = new Health();
  private final Members members =
      new Members(protocol, view, broadcasts, intents, health, effort, new Listener());

  private final class Listener implements Members.Listener {
    @Override
    public void learnt(News news) {
      heard.add(news.state() + " " + news.member().host());
    }

    @Override
    public void suspected(Address member) {}

    @Override
    public void declared(Address member) {
      heard.add("declared " + member.host());
    }

    @Override
    public void refuted() {
      heard.add("refuted");
    }
  }

  private static News news(State state, long incarnation, Address from) {
    return new News(new Belief(X, state, incarnation, 0), from, 0);
  }

  private @Nullable State stateOfX() {
    Belief belief = view.of(X);
    return belief == null ? null : belief.state();
  }

  private void merge(Belief... table) {
    members.merge(Lan.entries(List.of(table), List.of()), 0, table.length, SECOND);
  }

  /** Drains the broadcast queue and returns its states. */
  private List<State> passedOn() {
    List<State> states = new ArrayList<>();
    while (broadcasts.size() > 0) {
      Cargo cargo = new Cargo();
      cargo.open(Memberlist.PACKET_BYTES);
      broadcasts.fill(cargo, 1);
      Stream.of(cargo.updates()).forEach(update -> states.add(update.news().state()));
    }
    return states;
  }

  @Test
  void suspicionsAndDeathsOfUnknownMembersAreNeitherBelievedNorPassedOn() {
    members.hear(news(State.SUSPECT, 5, PEER), 0);
    members.hear(news(State.DEAD, 5, PEER), 0);

    assertThat(stateOfX()).isNull();
    assertThat(passedOn()).isEmpty();
  }

  @Test
  void newsThatAnUnknownMemberLivesAreBelievedHoweverOldAndPassedOn() {
    members.hear(news(State.ALIVE, 1, X), 1000 * SECOND);

    assertThat(stateOfX()).isEqualTo(State.ALIVE);
    assertThat(passedOn()).containsExactly(State.ALIVE);
  }

  @Test
  void aDeadMemberReturnsOnlyWithAHigherIncarnation() {
    members.hear(news(State.ALIVE, 3, X), 0);
    members.hear(news(State.DEAD, 3, PEER), 0);

    members.hear(news(State.ALIVE, 3, X), 0);
    assertThat(stateOfX()).isEqualTo(State.DEAD);

    members.hear(news(State.ALIVE, 4, X), 0);
    assertThat(stateOfX()).isEqualTo(State.ALIVE);
  }

  @Test
  void aDeadMemberIsForgottenWhenAllHaveHadTheirTurnAndNotBeforeHalfAMinute() {
    members.hear(news(State.ALIVE, 1, X), 0);
    members.hear(new News(new Belief(PEER, State.ALIVE, 1, 0), PEER, 0), 0);
    members.hear(news(State.DEAD, 1, PEER), 0);

    view.nextToProbe(29 * SECOND);
    view.nextToProbe(29 * SECOND);
    assertThat(stateOfX()).isEqualTo(State.DEAD);

    view.nextToProbe(31 * SECOND);
    view.nextToProbe(31 * SECOND);
    assertThat(stateOfX()).isNull();

    members.hear(news(State.ALIVE, 1, X), 32 * SECOND);
    assertThat(stateOfX()).as("the same old news bring it back").isEqualTo(State.ALIVE);
  }

  @Test
  void whoHoldsADeathDoesNotConfirmASuspicion() {
    members.hear(news(State.ALIVE, 1, X), 0);
    members.hear(news(State.DEAD, 1, PEER), 0);
    passedOn();

    members.hear(news(State.SUSPECT, 1, OTHER), 0);

    assertThat(stateOfX()).isEqualTo(State.DEAD);
    assertThat(passedOn()).isEmpty();
  }

  @Test
  void anExchangedTableMakesLivingOutOfUnknownAndSuspectsOutOfDead() {
    members.hear(new News(new Belief(PEER, State.ALIVE, 1, 0), PEER, 0), 0);

    merge(new Belief(X, State.ALIVE, 1, 0), new Belief(PEER, State.DEAD, 1, 0));

    assertThat(stateOfX()).isEqualTo(State.ALIVE);
    assertThat(view.of(PEER)).isEqualTo(new Belief(PEER, State.SUSPECT, 1, 0));
  }

  @Test
  void theTableForOthersHasTheDeadToo() {
    members.hear(news(State.ALIVE, 1, X), 0);
    members.hear(news(State.DEAD, 1, PEER), 0);

    assertThat(new Entries(view, 0).written().members())
        .containsExactly(new Belief(X, State.DEAD, 1, 0));
  }

  @Test
  void aSuspicionEndsSoonerTheMoreOthersConfirmIt() {
    for (int i = 4; i <= 100; i++) {
      Address member = Address.of("a-" + i, "agent");
      members.hear(new News(new Belief(member, State.ALIVE, 1, 0), member, 0), 0);
    }
    members.hear(news(State.ALIVE, 1, X), 0);
    long least = 4 * 1991 * SECOND / 1000; // 98 members: log10 is 1.991

    members.hear(news(State.SUSPECT, 1, PEER), 0);
    assertThat(members.nextNanos()).isEqualTo(6 * least);

    members.hear(news(State.SUSPECT, 1, PEER), 0);
    assertThat(members.nextNanos()).as("the same accuser counts once").isEqualTo(6 * least);

    members.hear(news(State.SUSPECT, 1, OTHER), 0);
    members.hear(news(State.SUSPECT, 1, SELF), 0);
    assertThat(members.nextNanos()).isEqualTo(least);

    members.due(least);
    assertThat(stateOfX()).isEqualTo(State.DEAD);
    assertThat(heard).contains("declared x-1");
  }

  @Test
  void anEqualSuspicionInAnExchangedTableConfirmsTheOwnOne() {
    for (int i = 4; i <= 20; i++) {
      Address member = Address.of("a-" + i, "agent");
      members.hear(new News(new Belief(member, State.ALIVE, 1, 0), member, 0), 0);
    }
    members.hear(news(State.ALIVE, 1, X), 0);
    members.hear(news(State.SUSPECT, 1, PEER), 0);
    long alone = members.nextNanos();

    merge(new Belief(X, State.SUSPECT, 1, 0));

    assertThat(members.nextNanos()).isLessThan(alone);
  }

  @Test
  void whoLeavesNeitherChangesItsMetadataNorRefutes() {
    members.start(0);
    members.leave(SECOND);
    passedOn();

    members.changeMetadata(2 * SECOND);
    members.hear(new News(new Belief(SELF, State.SUSPECT, 1, 0), PEER, 0), 2 * SECOND);

    assertThat(view.of(SELF)).isEqualTo(new Belief(SELF, State.DEAD, 1, 0));
    assertThat(passedOn()).isEmpty();
  }

  @Test
  void anAccusedAgentRaisesItsIncarnationAboveTheAccusation() {
    members.start(0);
    passedOn();

    members.hear(new News(new Belief(SELF, State.SUSPECT, 7, 0), PEER, 0), 0);

    assertThat(view.of(SELF)).isEqualTo(new Belief(SELF, State.ALIVE, 8, 0));
    assertThat(passedOn()).containsExactly(State.ALIVE);
    assertThat(health.score()).isEqualTo(1);
  }
}
