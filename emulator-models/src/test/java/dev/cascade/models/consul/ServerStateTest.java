package dev.cascade.models.consul;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.raft.Fields;
import dev.cascade.node.Address;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sessions and locks: acquiring a key and handing it over. */
class ServerStateTest {
  private static final ReplyTo CLIENT = new ReplyTo(Address.parse("client/client"), 1);
  private static final Duration TTL = Duration.ofSeconds(10);
  private static final Duration LOCK_DELAY = ConsulCall.LOCK_DELAY;

  private long nowNanos = 1;
  private int sessions;
  private final List<String> ended = new ArrayList<>();
  private final ServerState state =
      new ServerState(() -> nowNanos, session -> ended.add(session.id()));

  @BeforeEach
  void registerNodes() {
    call(ConsulCall.registerNode("a", true, CLIENT));
    call(ConsulCall.registerNode("b", true, CLIENT));
  }

  /** Returns the leader's reply; a call that yields no command is denied. */
  private ConsulReply call(ConsulCall call) {
    String command = state.command(call, () -> "s" + ++sessions);
    return command == null ? new ConsulReply.Denied() : state.apply(1, command);
  }

  private String session(String node, boolean deletesKeys) {
    ConsulReply reply = call(ConsulCall.createSession(node, TTL, LOCK_DELAY, deletesKeys, CLIENT));
    return ((ConsulReply.Session) reply).id();
  }

  private ConsulReply acquire(String session) {
    return call(ConsulCall.acquire("lock", "by " + session, session, CLIENT));
  }

  @Test
  void oneSessionHoldsALockUntilItReleasesIt() {
    String first = session("a", false);
    String second = session("b", false);

    assertThat(acquire(first)).isEqualTo(new ConsulReply.Done());
    assertThat(acquire(first)).isEqualTo(new ConsulReply.Done());
    assertThat(acquire(second)).isEqualTo(new ConsulReply.Denied());
    assertThat(call(ConsulCall.release("lock", "", second, CLIENT)))
        .isEqualTo(new ConsulReply.Denied());
    assertThat(state.values.get("lock")).isEqualTo("by s1");

    call(ConsulCall.release("lock", "", first, CLIENT));
    assertThat(acquire(second)).isEqualTo(new ConsulReply.Done()); // without a delay
  }

  @Test
  void aLockThatWasLostIsHeldByNobodyForItsDelay() {
    String first = session("a", false);
    acquire(first);
    String second = session("b", false);

    call(ConsulCall.registerNode("a", false, CLIENT));

    assertThat(ended).containsExactly(first);
    assertThat(acquire(first)).isEqualTo(new ConsulReply.Denied());
    nowNanos += LOCK_DELAY.toNanos() - 1;
    assertThat(acquire(second)).isEqualTo(new ConsulReply.Denied());
    nowNanos += 1;
    assertThat(acquire(first)).isEqualTo(new ConsulReply.Failed("invalid session"));
    assertThat(acquire(second)).isEqualTo(new ConsulReply.Done());
  }

  @Test
  void keysOfASessionAreDeletedIfItWasMadeSo() {
    acquire(session("a", true));

    call(ConsulCall.deregisterNode("a", CLIENT));

    assertThat(state.values.get("lock")).isNull();
    assertThat(state.sessions.locks()).isZero();
  }

  @Test
  void sessionsNeedANodeThatLives() {
    call(ConsulCall.registerNode("a", false, CLIENT));
    call(ConsulCall.register("by-hand", "web", CLIENT));

    for (String node : List.of("a", "by-hand", "unknown")) {
      assertThat(call(ConsulCall.createSession(node, TTL, LOCK_DELAY, false, CLIENT)))
          .isInstanceOf(ConsulReply.Failed.class);
    }
  }

  @Test
  void aTtlOutsideOfConsulsLimitsIsRejected() {
    for (Duration ttl : List.of(TTL.minusNanos(1), Duration.ofDays(1).plusNanos(1))) {
      assertThat(call(ConsulCall.createSession("a", ttl, LOCK_DELAY, false, CLIENT)))
          .isEqualTo(new ConsulReply.Failed("invalid session TTL"));
    }
  }

  @Test
  void aLockDelayIsAMinuteAtMost() {
    Duration minute = Duration.ofMinutes(1);
    ConsulReply reply =
        call(ConsulCall.createSession("a", TTL, minute.multipliedBy(2), false, CLIENT));
    String first = ((ConsulReply.Session) reply).id();
    acquire(first);
    String second = session("b", false);
    call(ConsulCall.destroySession(first, CLIENT));

    nowNanos += minute.toNanos();

    assertThat(acquire(second)).isEqualTo(new ConsulReply.Done());
  }

  @Test
  void aSnapshotHoldsAllOfIt() {
    acquire(session("a", false));
    call(new ConsulCall.Put("key", "value", CLIENT));
    ServerState other = new ServerState(() -> nowNanos, session -> {});

    other.restore(state.snapshot());

    assertThat(other.snapshot()).isEqualTo(state.snapshot());
    assertThat(other.sessions.locks()).isEqualTo(1);
    assertThat(other.values.get("key")).isEqualTo("value");
  }

  @Test
  void aSnapshotOfKeysAloneIsTheirPairs() {
    ServerState keys = new ServerState(() -> nowNanos, session -> {});
    keys.apply(1, Fields.join("put", "key", "value"));

    assertThat(keys.snapshot()).isEqualTo(Fields.join("key", "value"));
    keys.restore(keys.snapshot());
    assertThat(keys.values.get("key")).isEqualTo("value");
  }
}
