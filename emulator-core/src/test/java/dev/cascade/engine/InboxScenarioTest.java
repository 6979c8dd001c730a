package dev.cascade.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.network.LinkProfile;
import dev.cascade.network.NetworkPlan;
import dev.cascade.node.Address;
import dev.cascade.node.Alarm;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Inbox;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Inboxes, alarms, and CPU time that is spent after a turn. */
class InboxScenarioTest {
  private static final long MILLI = 1_000_000;
  private static final Address READER = World.main("reader-1");
  private static final String URGENT = "urgent";

  private static ProcessSpec<Object> process(Function<Env<Object>, Consumer<Object>> setup) {
    return ProcessSpec.of(
        env -> {
          Consumer<Object> handler = setup.apply(env);
          return Behaviors.receiveMessage(
              message -> {
                handler.accept(message);
                return Behaviors.same();
              });
        });
  }

  /** Sends one word each millisecond; the first leaves at 1 ms and arrives at 2 ms. */
  private static ProcessSpec<Object> says(String... words) {
    return process(
        env -> {
          Alarm alarm = env.alarm("next");
          alarm.ringAt(MILLI);
          return next -> {
            int count = (int) (env.monotonicNanos() / MILLI);
            env.send(READER, new Word(words[count - 1]));
            alarm.ringAt(count == words.length ? Long.MAX_VALUE : (count + 1) * MILLI);
          };
        });
  }

  /** Holds words for this long after its start, and reads them in each turn. */
  private static ProcessSpec<Object> holds(long holdNanos) {
    return process(
        env -> {
          Inbox inbox = env.inbox(word -> !((Word) word).text().equals(URGENT));
          inbox.read((word, nanos) -> {});
          inbox.holdUntil(env.monotonicNanos() + holdNanos);
          env.alarm("over").ringAt(env.monotonicNanos() + holdNanos);
          return message -> {
            inbox.read(
                (word, nanos) ->
                    env.event("read", "word", ((Word) word).text() + "@" + nanos / MILLI));
            if (message instanceof Word word) {
              env.event("got", "word", word.text());
            }
          };
        });
  }

  private static World pair(ProcessSpec<Object> sender, ProcessSpec<Object> reader) {
    return World.of()
        .network(World.STILL)
        .hosts("sender", 1, boot -> boot.start("main", sender))
        .hosts("reader", 1, boot -> boot.start("main", reader));
  }

  @Test
  void datagramsWaitForTheNextTurnUnlessTheyAreUrgentOrTheHoldIsOver() {
    try (Engine engine = pair(says("a", URGENT, "b", "c"), holds(5 * MILLI)).start()) {
      World.run(engine, Duration.ofMillis(10));

      assertThat(World.lines(engine, "reader-1"))
          .containsExactly(
              "PT0.003S main read a@2",
              "PT0.003S main got urgent",
              "PT0.005S main read b@4",
              "PT0.005S main got c");
      assertThat(engine.eventCount()).as("five alarms, two arrivals").isEqualTo(7);
      assertThat(engine.messages().missing()).isZero();
    }
  }

  /** At 3.5 ms, a and b have arrived, and c is on its way to the process that comes next. */
  @ParameterizedTest(name = "{0} shards")
  @CsvSource({"1", "2"})
  void aCrashLosesOnlyTheDatagramsThatHaveArrived(int shards) {
    try (Engine engine = pair(says("a", "b", "c"), holds(5 * MILLI)).shards(shards).start()) {
      World.run(engine, Duration.ofNanos(3_500_000));
      assertThat(engine.messages().inFlight()).isEqualTo(3);
      engine.crashProcess(READER);
      engine.startProcess(READER);
      World.run(engine, Duration.ofMillis(10));

      assertThat(World.lines(engine, "reader-1")).containsExactly("PT0.0085S main read c@4");
      assertThat(engine.messages().lostInCrashes()).isEqualTo(2);
      assertThat(engine.messages().missing()).isZero();
    }
  }

  /** Two words are held; then the alarm and two more fill the mailbox. */
  @Test
  void theMailboxOfAPausedProcessOverflowsAfterTheHold() {
    ProcessSpec<Object> reader = holds(3_500_000).mailbox(3, Overflow.DROP_NEWEST);
    try (Engine engine = pair(says("a", "b", "c", "d", "e", "f"), reader).start()) {
      World.run(engine, Duration.ofMillis(1));
      engine.pauseProcess(READER, true);
      World.run(engine, Duration.ofMillis(10));

      assertThat(engine.messages().dropped())
          .isEqualTo(Map.of(new MessageCounts.Drop("reader/main", "Word", "full"), 2L));
      assertThat(engine.messages().missing()).isZero();
    }
  }

  @Test
  void aHoldIsNotExtendedWithoutReading() {
    ProcessSpec<Object> lazy =
        process(
            env -> {
              env.inbox(word -> true).holdUntil(MILLI);
              return message -> {};
            });
    try (Engine engine = pair(says("a"), lazy).start()) {
      engine.runUntil(MILLI);

      assertThat(String.valueOf(engine.failure())).contains("Maybe read it first?");
    }
  }

  /** Each word takes 1.5 ms of a core that is half stolen, after it was handled. */
  @Test
  void timeSpentAfterATurnUsesTheCoresAndDelaysTheNextMessage() {
    ProcessSpec<Object> spends =
        process(
            env ->
                word -> {
                  env.event("got", "word", ((Word) word).text());
                  env.spend(new Cost(MILLI, 0));
                  env.spend(new Cost(MILLI / 2, 0));
                });
    try (Engine engine = pair(says("a", "b"), spends).start()) {
      engine.stealCores("reader-1", 0.5);
      World.run(engine, Duration.ofMillis(10));

      assertThat(World.lines(engine, "reader-1"))
          .containsExactly("PT0.002S main got a", "PT0.005S main got b");
      assertThat(engine.cpuUsedNanos("reader-1")).isEqualTo(3.0 * MILLI);
    }
  }

  @Test
  void anAlarmRingsOnceAtTheTimeThatWasSetLast() {
    ProcessSpec<Object> moves =
        process(
            env -> {
              Alarm alarm = env.alarm("ring");
              alarm.ringAt(3 * MILLI);
              return message -> {
                if (message instanceof Word word) {
                  alarm.ringAt(Long.parseLong(word.text()) * MILLI);
                } else {
                  env.event("rang");
                }
              };
            });
    try (Engine engine = pair(says("9", "8", "7", "0", "8"), moves).start()) {
      World.run(engine, Duration.ofMillis(10));

      assertThat(World.lines(engine, "reader-1"))
          .containsExactly("PT0.005S main rang ", "PT0.008S main rang ");
    }
  }

  /** Wakes at whole milliseconds, holds or not by chance, and sends to three others. */
  private static ProcessSpec<Object> gossips(int hosts) {
    return process(
        env -> {
          RandomStream random = env.random("gossip");
          Inbox inbox = env.inbox(word -> !((Word) word).text().equals(URGENT));
          Alarm alarm = env.alarm("round");
          alarm.ringAt(0);
          return message -> {
            inbox.read((word, nanos) -> env.spend(new Cost(nanos % 1000, 0)));
            if (!(message instanceof Word)) {
              long next = (env.monotonicNanos() / MILLI + 1 + random.nextInt(4)) * MILLI;
              alarm.ringAt(next);
              inbox.holdUntil(random.chance(0.8) ? next : 0);
              for (String text : List.of("a", "b", random.chance(0.2) ? URGENT : "c")) {
                env.send(World.main("peer-" + (1 + random.nextInt(hosts))), new Word(text));
              }
            }
          };
        });
  }

  private static List<Object> history(long jitterMicros, int shards, int jvms) {
    LinkProfile link = LinkProfile.of(World.LATENCY, Duration.ofNanos(1000 * jitterMicros));
    World world =
        World.of()
            .network(NetworkPlan.uniform(link))
            .shards(shards)
            .members(jvms)
            .hosts("peer", 12, boot -> boot.start("main", gossips(12)));
    try (Engine engine = world.start()) {
      for (int round = 1; round <= 12; round++) {
        World.run(engine, Duration.ofMillis(10L * round));
        engine.crashProcess(World.main("peer-" + round));
        engine.startProcess(World.main("peer-" + (1 + (round + 10) % 12)));
      }
      assertThat(engine.messages().missing()).isZero();
      return List.of(engine.traceHash(), engine.messages());
    }
  }

  /** Without jitter, arrivals, alarms and crashes often share an instant. */
  @Tag("incident")
  @ParameterizedTest(name = "jitter {0} µs, {1} shards, {2} JVMs")
  @CsvSource({"0, 3, 1", "300, 3, 1", "0, 1, 2", "300, 2, 2"})
  void theHistoryIsTheSameHoweverHostsAreSpread(long jitterMicros, int shards, int jvms) {
    assertThat(history(jitterMicros, shards, jvms)).isEqualTo(history(jitterMicros, 1, 1));
  }
}
