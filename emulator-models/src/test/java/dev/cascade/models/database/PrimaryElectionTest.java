package dev.cascade.models.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.database.ReplicationWire.Heartbeat;
import dev.cascade.node.Address;
import dev.cascade.node.ReplyTo;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which host the monitor names as primary, and what the others must discard. */
class PrimaryElectionTest {
  private static final long DETECTION = 30;
  private static final ReplyTo ANYONE = new ReplyTo(Address.of("client", "main"), 1);

  private final PrimaryElection leadership =
      new PrimaryElection(List.of("a", "b", "c"), DETECTION, true);

  private boolean heard(String host, long term, int received, boolean writable, long now) {
    return leadership.heard(new Heartbeat(host, term, received, 90, writable, ANYONE), now);
  }

  @Test
  void theReplicaWithTheNewestLogIsElected() {
    heard("a", 1, 100, true, 0);
    heard("b", 1, 80, false, 20);
    heard("c", 1, 90, false, 20);

    leadership.beginElection();
    assertThat(leadership.standing("b").primary()).isNull();
    heard("b", 1, 85, false, 31);
    assertThat(leadership.haveAllReported(31)).isFalse();
    heard("c", 1, 90, false, 31);
    assertThat(leadership.haveAllReported(31)).isTrue(); // the dead one is not waited for

    assertThat(leadership.elect()).isEqualTo("c");
    assertThat(leadership.term()).isEqualTo(2);
  }

  @Test
  void othersFollowOnceThePrimaryTakesWritesAndDiscardWhatItNeverHad() {
    leadership.beginElection();
    heard("c", 1, 90, false, 31);
    leadership.elect();

    assertThat(leadership.standing("c").primary()).isEqualTo("c");
    assertThat(leadership.standing("b").primary()).isNull();
    assertThat(heard("c", 2, 90, false, 32)).isFalse();
    assertThat(heard("c", 2, 95, true, 35)).isTrue();

    heard("a", 1, 100, false, 50);
    assertThat(leadership.standing("a").primary()).isEqualTo("c");
    assertThat(leadership.standing("a").fork()).isEqualTo(90);
    assertThat(leadership.standing("c").fork()).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void aLogOfAnEarlierPrimaryIsOlderHoweverLong() {
    leadership.beginElection();
    heard("b", 2, 50, false, 31);
    heard("a", 1, 100, false, 31);

    assertThat(leadership.elect()).isEqualTo("b");
  }

  @Test
  void withoutReportsNobodyIsElected() {
    leadership.beginElection();

    assertThat(leadership.elect()).isNull();
    assertThat(leadership.isElecting()).isTrue();
  }

  @Test
  void readersGoToLivingReplicasOrElseToThePrimary() {
    heard("b", 1, 0, false, 0);
    heard("c", 1, 0, false, 10);

    assertThat(leadership.readers(20)).containsExactly("b", "c");
    assertThat(leadership.readers(35)).containsExactly("c");
    assertThat(leadership.readers(50)).containsExactly("a");
  }
}
