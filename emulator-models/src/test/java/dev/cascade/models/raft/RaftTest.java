package dev.cascade.models.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.machine.Storage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Protocol rules that random faults exercise too rarely. */
class RaftTest {
  private static final RaftTiming TIMING =
      new RaftTiming(
          Duration.ofMillis(100),
          Duration.ofMillis(200),
          Duration.ofSeconds(1),
          Duration.ofSeconds(1),
          Duration.ofMillis(500),
          Duration.ofMillis(50),
          64,
          1000,
          true,
          true,
          0);

  private final List<String> applied = new ArrayList<>();
  private final List<RaftMessage> sent = new ArrayList<>();
  private final RaftLog log = new RaftLog(new Texts());
  private long now;

  private final Raft raft = new Raft(TIMING, 0, 3, false, RandomStream.of(1), log, new Recording());

  /** An entry of term 1 is on this member's disk, and it knows of term 2; it leads term 3. */
  @BeforeEach
  void leadTermThree() {
    log.append(new LogEntry(1, "old"));
    log.vote(2, RaftLog.NOBODY);
    raft.start(now);
    now = raft.deadlineNanos();
    raft.due(now);
    raft.receive(new RaftMessage.Vote(1, 3, true), now);
    assertThat(raft.role()).isEqualTo(Raft.Role.LEADER);
  }

  @Test
  void aLeaderThatWaitsForACoreLongerThanItsLeaseStepsDown() {
    raft.delayed(TIMING.lease().toNanos(), now);
    assertThat(raft.role()).isEqualTo(Raft.Role.LEADER);

    raft.delayed(TIMING.lease().toNanos() + 1, now);
    assertThat(raft.role()).isEqualTo(Raft.Role.FOLLOWER);
  }

  /**
   * Two followers hear their leader last at the same time. The one whose ticks come earlier draws
   * the shortest wait once in ten times, and then stands before the other has counted ten ticks.
   */
  @Test
  void oneInTenFirstCandidatesOfEtcd3IsRefusedForTheOldLeader() {
    Duration tick = Duration.ofMillis(100);
    Duration second = Duration.ofSeconds(1);
    RaftTiming timing =
        new RaftTiming(
            tick, tick, second, second, second, tick, 64, 1000, true, true, 0, tick, false);
    int runs = 4000;
    int refused = 0;
    for (int seed = 0; seed < runs; seed++) {
      List<Raft> two = new ArrayList<>();
      for (int self = 0; self < 2; self++) {
        RandomStream random = RandomStream.of(2L * seed + self);
        Raft one =
            new Raft(timing, self, 3, false, random, new RaftLog(new Texts()), new Recording());
        one.start(0);
        one.receive(new RaftMessage.Append(2, 1, 0, 0, List.of(), 0), 0);
        two.add(one);
      }
      int first = two.get(0).deadlineNanos() < two.get(1).deadlineNanos() ? 0 : 1;
      Raft voter = two.get(1 - first);
      voter.receive(new RaftMessage.RequestVote(first, 2, 0, 0), two.get(first).deadlineNanos());
      refused += voter.term() == 1 ? 1 : 0;
    }
    double deviation = Math.sqrt(runs * 0.1 * 0.9);
    assertThat((double) refused).isBetween(runs * 0.1 - 4 * deviation, runs * 0.1 + 4 * deviation);
  }

  /**
   * After one timeout of silence, the present wait still has to end. Of waits from one to two
   * timeouts, E[X²] / 2E[X] = 7/9 of a timeout is left on average, with a deviation below 1/2.
   */
  @Test
  void aFollowerThatLooksAtIntervalsNoticesLaterAndRefusesItsVoteUntilThen() {
    Duration beat = Duration.ofMillis(100);
    Duration second = Duration.ofSeconds(1);
    RaftTiming timing =
        new RaftTiming(
            beat,
            beat,
            second,
            second,
            second,
            beat,
            64,
            1000,
            false,
            true,
            0,
            Duration.ZERO,
            true);
    int runs = 1000;
    long silentFrom = 20 * second.toNanos();
    double sum = 0;
    for (int seed = 0; seed < runs; seed++) {
      Raft follower =
          new Raft(
              timing,
              0,
              3,
              false,
              RandomStream.of(seed),
              new RaftLog(new Texts()),
              new Recording());
      follower.start(0);
      for (long time = 0; time <= silentFrom; time += beat.toNanos()) {
        if (follower.deadlineNanos() <= time) {
          follower.due(follower.deadlineNanos());
        }
        follower.receive(new RaftMessage.Append(2, 1, 0, 0, List.of(), 0), time);
      }
      long noticed = 0;
      while (follower.role() == Raft.Role.FOLLOWER) {
        noticed = follower.deadlineNanos();
        follower.receive(new RaftMessage.RequestVote(1, 2, 0, 0), noticed);
        assertThat(sent.get(sent.size() - 1)).isEqualTo(new RaftMessage.Vote(0, 1, false));
        follower.due(noticed);
      }
      double seconds = (noticed - silentFrom) / 1e9;
      assertThat(seconds).isBetween(1.0, 3.0);
      sum += seconds;
    }
    double error = 4 * 0.5 / Math.sqrt(runs);
    assertThat(sum / runs).isBetween(16.0 / 9 - error, 16.0 / 9 + error);
  }

  /** Paper, figure 8: another leader might still replace it. */
  @Test
  void anEntryOfAnEarlierTermIsNotCommittedBecauseAMajorityHasIt() {
    raft.receive(new RaftMessage.Appended(1, 3, true, 1), now);
    assertThat(applied).isEmpty();
    assertThat(raft.isReady()).isFalse();

    raft.receive(new RaftMessage.Appended(1, 3, true, 2), now);
    assertThat(applied).containsExactly("old");
    assertThat(raft.isReady()).isTrue();
  }

  /** The member gets the whole log again, regardless of its earlier acknowledgements. */
  @Test
  void aMemberThatLostItsDiskGetsTheWholeLogAgain() {
    raft.receive(new RaftMessage.Appended(1, 3, true, 2), now);
    raft.receive(new RaftMessage.Appended(1, 3, false, 0), now);

    RaftMessage last = sent.get(sent.size() - 1);
    assertThat(last).isInstanceOf(RaftMessage.Append.class);
    assertThat(((RaftMessage.Append) last).prevIndex()).isZero();
    assertThat(((RaftMessage.Append) last).entries()).hasSize(2);
  }

  /** Paper, figure 13, step 6: a late snapshot takes back nothing that was acknowledged. */
  @Test
  void aSnapshotOfWhatAMemberHasLeavesItsLaterEntries() {
    List<LogEntry> entries = List.of(new LogEntry(4, "third"), new LogEntry(4, "fourth"));
    raft.receive(new RaftMessage.Append(2, 4, 2, 3, entries, 0), now);

    raft.receive(new RaftMessage.Install(2, 4, 3, 4, "state"), now);

    assertThat(log.lastIndex()).isEqualTo(4);
    assertThat(applied).containsExactly("old", "third");
  }

  @Test
  void aVoteOfAnEarlierTermElectsNobody() {
    raft.receive(new RaftMessage.Append(2, 4, 2, 3, List.of(), 0), now);
    assertThat(raft.role()).isEqualTo(Raft.Role.FOLLOWER);
    now = raft.deadlineNanos();
    raft.due(now);
    assertThat(raft.term()).isEqualTo(5);

    raft.receive(new RaftMessage.Vote(1, 4, true), now);
    assertThat(raft.role()).isEqualTo(Raft.Role.CANDIDATE);
    raft.receive(new RaftMessage.Vote(1, 5, true), now);
    assertThat(raft.role()).isEqualTo(Raft.Role.LEADER);
  }

  /**
   * A member whose log is too short asks for votes in a later term. In hashicorp/raft the
   * up-to-date members keep their election timers; in etcd they reset them.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whoCannotBeElectedPutsOthersOffInEtcdOnly(boolean laterTermRestarts) {
    RaftTiming timing =
        new RaftTiming(
            TIMING.heartbeatMin(),
            TIMING.heartbeatMax(),
            TIMING.followerTimeout(),
            TIMING.electionTimeout(),
            TIMING.lease(),
            TIMING.commitDelay(),
            TIMING.batch(),
            TIMING.snapshotEntries(),
            laterTermRestarts,
            true,
            0);
    Raft follower = new Raft(timing, 0, 3, false, RandomStream.of(1), log, new Recording());
    follower.start(now);
    follower.receive(new RaftMessage.Append(2, 4, 2, 3, List.of(), 0), now);
    long due = follower.deadlineNanos();

    follower.receive(new RaftMessage.RequestVote(1, 5, 0, 0), due - 1);
    assertThat(sent.get(sent.size() - 1)).isEqualTo(new RaftMessage.Vote(0, 5, false));
    assertThat(follower.deadlineNanos() > due).isEqualTo(laterTermRestarts);

    long last = follower.deadlineNanos() - 1;
    follower.receive(new RaftMessage.RequestVote(1, 6, 99, 6), last);
    assertThat(follower.deadlineNanos()).isGreaterThan(last + 1); // a vote that it grants
  }

  /**
   * etcd 3 and hashicorp/raft have a leader that hears nobody step down, and members that hear it
   * vote for nobody else. etcd 2.2 and 2.3 do neither (raft.go, checkQuorum).
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLeaderThatHearsNobodyStepsDownIfItChecksItsQuorum(boolean checks) {
    RaftTiming timing =
        new RaftTiming(
            TIMING.heartbeatMin(),
            TIMING.heartbeatMax(),
            TIMING.followerTimeout(),
            TIMING.electionTimeout(),
            TIMING.lease(),
            TIMING.commitDelay(),
            TIMING.batch(),
            TIMING.snapshotEntries(),
            true,
            checks,
            0);
    Raft member = new Raft(timing, 0, 3, false, RandomStream.of(1), log, new Recording());
    member.start(now);
    member.receive(new RaftMessage.Append(2, 4, 2, 3, List.of(), 0), now);
    member.receive(new RaftMessage.RequestVote(1, 5, 99, 4), now + 1);
    assertThat(sent.get(sent.size() - 1))
        .isEqualTo(new RaftMessage.Vote(0, checks ? 4 : 5, !checks));

    now = member.deadlineNanos();
    member.due(now);
    member.receive(new RaftMessage.Vote(1, member.term(), true), now);
    assertThat(member.role()).isEqualTo(Raft.Role.LEADER);
    for (int i = 0; i < 100; i++) {
      now = member.deadlineNanos();
      member.due(now);
      if (member.role() != Raft.Role.LEADER) {
        break;
      }
    }
    assertThat(member.role() == Raft.Role.LEADER).isEqualTo(!checks);
  }

  private final class Recording implements Raft.Port {
    @Override
    public void send(int to, RaftMessage message) {
      sent.add(message);
    }

    @Override
    public void apply(long index, String command) {
      applied.add(command);
    }

    @Override
    public String snapshot() {
      return String.join(",", applied);
    }

    @Override
    public void restore(String state) {
      applied.clear();
    }

    @Override
    public void changed() {
      // Nobody listens.
    }
  }

  private static final class Texts implements Storage {
    private final TreeMap<String, String> files = new TreeMap<>();

    @Override
    public Optional<String> read(String file) {
      return Optional.ofNullable(files.get(file));
    }

    @Override
    public void write(String file, String text) {
      files.put(file, text);
    }

    @Override
    public void delete(String file) {
      files.remove(file);
    }

    @Override
    public List<String> files() {
      return List.copyOf(files.keySet());
    }
  }
}
