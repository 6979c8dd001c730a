package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How Serf distinguishes members that left from members that failed (serf.go, v0.8). */
class IntentsTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Address SELF = Address.of("a-1", "agent");
  private static final Address X = Address.of("x-1", "agent");

  private final List<MemberEvent.Kind> events = new ArrayList<>();
  private final Roster roster = new Roster(Lan.PROTOCOL);
  private final Memberlist.Port port =
      new QuietPort() {
        @Override
        public void changed(MemberEvent.Kind kind, Address member) {
          events.add(kind);
        }
      };
  private final Memberlist agent =
      new Memberlist(SELF, Lan.PROTOCOL, null, roster, RandomStream.of(1), port, 0);
  private final View view = agent.view();
  private final Intents intents = agent.intents();
  private final Members members = agent.members();

  @BeforeEach
  void start() {
    members.start(0);
  }

  private void hear(State state, long incarnation) {
    Address from = state == State.ALIVE ? X : SELF;
    members.hear(new News(new Belief(X, state, incarnation, 0), from, 0), SECOND);
  }

  private void hear(boolean isLeave, long time) {
    members.hear(Update.of(new Intent(X, isLeave, time)), SECOND);
  }

  /** Takes the intents queued for broadcast. */
  private List<Intent> passedOn() {
    List<Intent> first = nextPacket();
    while (intents.queued() > 0) {
      nextPacket();
    }
    return first;
  }

  private List<Intent> nextPacket() {
    Cargo cargo = new Cargo();
    cargo.open(Memberlist.PACKET_BYTES);
    intents.fill(cargo);
    return Stream.of(cargo.updates()).map(update -> (Intent) update.rumor).toList();
  }

  /** Lets 99 members join and fail, and the agent forget them. */
  private void forgetFailedMembers() {
    for (Address member : Lan.members(99)) {
      members.hear(new News(new Belief(member, State.ALIVE, 1, 0), member, 0), 0);
      members.hear(new News(new Belief(member, State.DEAD, 1, 0), SELF, 0), 0);
    }
    view.nextToProbe(31 * SECOND);
    view.nextToProbe(31 * SECOND);
    assertThat(view.size()).isEqualTo(1);
  }

  @Test
  void forgottenMembersStillCountForTheRetransmitLimit() {
    forgetFailedMembers();

    intents.announce(false, 32 * SECOND);

    assertThat(Stream.generate(this::nextPacket).takeWhile(packet -> !packet.isEmpty()))
        .hasSize(4 * 3); // 4 ⌈log₁₀(100 + 1)⌉
  }

  @Test
  void forgottenMembersStillHaveAStatusInTheTable() {
    forgetFailedMembers();

    Wire.Table table = agent.table();

    assertThat(table.memberCount()).isEqualTo(1);
    assertThat(table.statusCount()).isEqualTo(100);
    assertThat(table.sizeBytes()).isEqualTo((64 + 117 + 3) + (7 + 3) + 99 * (7 + 20));
  }

  @Test
  void aMemberThatDiesHasLeftOnlyIfItSaidSo() {
    hear(State.ALIVE, 1);
    hear(true, 5);
    hear(State.DEAD, 1);
    hear(State.ALIVE, 2);
    hear(State.DEAD, 2);

    assertThat(events)
        .containsExactly(
            MemberEvent.Kind.JOINED,
            MemberEvent.Kind.LEFT,
            MemberEvent.Kind.JOINED,
            MemberEvent.Kind.FAILED);
  }

  @Test
  void anIntentThatComesAfterTheDeathMakesAFailedMemberOneThatLeft() {
    hear(State.ALIVE, 1);
    hear(State.DEAD, 1);
    assertThat(view.failed().size()).isEqualTo(1);

    hear(true, 5);

    assertThat(events).endsWith(MemberEvent.Kind.FAILED, MemberEvent.Kind.LEFT);
    assertThat(view.failed().size()).isZero();
  }

  @Test
  void theIntentWithTheLaterTimeHolds() {
    hear(State.ALIVE, 1);
    hear(true, 5);
    hear(false, 6);
    hear(true, 4);
    hear(State.DEAD, 1);

    assertThat(events).endsWith(MemberEvent.Kind.FAILED);
  }

  @Test
  void anIntentIsPassedOnOnce() {
    hear(State.ALIVE, 1);
    passedOn();

    hear(true, 5);
    hear(true, 5);
    assertThat(passedOn()).containsExactly(new Intent(X, true, 5));

    hear(true, 5);
    assertThat(passedOn()).isEmpty();
  }

  @Test
  void anIntentAboutAnUnknownMemberIsKeptUntilItJoins() {
    hear(true, 5);
    hear(State.ALIVE, 1);
    hear(State.DEAD, 1);

    assertThat(events).containsExactly(MemberEvent.Kind.JOINED, MemberEvent.Kind.LEFT);
  }

  @Test
  void whoIsSaidToLeaveAndStaysSaysSoWithALaterTime() {
    members.hear(Update.of(new Intent(SELF, true, 5)), SECOND);

    assertThat(passedOn()).containsExactly(new Intent(SELF, false, 6));
  }

  @Test
  void anExchangedTableTellsWhoLeft() {
    hear(State.ALIVE, 1);
    hear(State.DEAD, 1);

    members.merge(Lan.entries(List.of(), List.of(new Intent(X, true, 6))), 0, 1, SECOND);

    assertThat(events).endsWith(MemberEvent.Kind.LEFT);
    assertThat(agent.table().listed().written().intents()).contains(new Intent(X, true, 7));
    assertThat(passedOn()).as("tables are not passed on").isEmpty();
  }

  @Test
  void aLongQueueLosesWhatWasSentMostOften() {
    for (int i = 0; i < 5000; i++) {
      members.hear(Update.of(new Intent(Lan.member(i), true, 5)), i < 4999 ? 0 : 31 * SECOND);
    }

    assertThat(intents.queued()).isEqualTo(4096 + 1);
  }
}
