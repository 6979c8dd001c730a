package dev.cascade.models.pekko;

import static dev.cascade.models.pekko.TestApplication.note;
import static dev.cascade.models.pekko.TestCluster.run;
import static dev.cascade.models.pekko.TestCluster.scenario;
import static dev.cascade.models.pekko.TestCluster.times;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.Fault;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.Settings;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.Terminated;
import org.apache.pekko.actor.UntypedAbstractActor;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;
import scala.reflect.ClassTag;

/** Classic actors on the real Artery, over the emulated TCP. */
@Slow
class ArteryScenarioTest {
  private TestApplication application;

  private interface Sender extends Consumer<ActorSelection>, Serializable {}

  private record Watch() implements Serializable {}

  private static final class Peer extends UntypedAbstractActor {
    @Override
    public void onReceive(Object message) {
      if (message instanceof Watch) {
        peer(PekkoNode.current(), 2).tell(new Identify(1), getSelf());
      } else if (message instanceof ActorIdentity found) {
        getContext().watch(found.getActorRef().orElseThrow());
      } else {
        note(
            PekkoNode.current().now().toMillis()
                + " "
                + (message instanceof Terminated
                    ? "Terminated"
                    : message instanceof byte[] ? "bytes" : message));
      }
    }
  }

  /** Two nodes. The first watches the second's actor, and at 5 s runs code with its selection. */
  private ScenarioBuilder pair(String settings, Sender atFive) {
    application =
        TestApplication.of(
                2,
                """
        pekko.actor.provider = remote
        pekko.remote.use-unsafe-remote-features-outside-cluster = on
        pekko.remote.watch-failure-detector.acceptable-heartbeat-pause = 1h
        """
                    + settings,
                context ->
                    Adapter.actorOf(
                        context, Props.apply(Peer::new, ClassTag.<Peer>apply(Peer.class)), "peer"))
            .at(2, 1, node -> peer(node, 1).tell(new Watch(), null))
            .at(5, 1, node -> atFive.accept(peer(node, 2)));
    return scenario(40, application.nodes().logging(Level.ERROR, line -> {}));
  }

  private static ActorSelection peer(PekkoNode node, int number) {
    return node.system()
        .classicSystem()
        .actorSelection("pekko://node@node-%d:17355/user/peer".formatted(number));
  }

  private List<String> received() {
    return application.notes().stream().map(note -> note.split(" ")[1]).toList();
  }

  private List<Duration> arrivals() {
    return application.notes().stream()
        .map(note -> ofMillis(Long.parseLong(note.split(" ")[0])))
        .toList();
  }

  private static void sendNumbers(ActorSelection to, int count, Duration apart) {
    IntStream.range(0, count)
        .forEach(i -> PekkoNode.current().after(apart.multipliedBy(i), () -> to.tell(i, null)));
  }

  private static Fault cut(String keys) {
    return Settings.of(Fault.Partition.class, "{target: node-2, " + keys + "}");
  }

  private static double total(ScenarioBuilder scenario, String counter) {
    return TestCluster.total(Emulation.of(scenario), 39, counter);
  }

  @Test
  @Tag("long")
  void keepsTheOrderUnderLossDuplicatesAndJitter() {
    run(
        pair("", other -> sendNumbers(other, 500, ofMillis(2)))
            .at(
                ofSeconds(4),
                "loss",
                Settings.of(Fault.Loss.class, "{target: node-2, loss: 20%, duration: 10s}"))
            .at(
                ofSeconds(4),
                "twice",
                Settings.of(Fault.Duplicate.class, "{target: node-2, duplicate: 50%}"))
            .at(
                ofSeconds(4),
                "slow",
                Settings.of(Fault.Latency.class, "{target: node-2, latency: 20ms, jitter: 20ms}")));

    assertThat(received()).isEqualTo(IntStream.range(0, 500).mapToObj(String::valueOf).toList());
  }

  @Test
  @Tag("long")
  void shortCutDelaysMessagesUntilTheNextRetransmission() {
    run(
        pair("", other -> sendNumbers(other, 5, ofSeconds(1)))
            .at(ofMillis(4900), "cut", cut("duration: 4s")));

    assertThat(received()).containsExactly("0", "1", "2", "3", "4");
    // Waits of 0.2, 0.2, 0.4, 0.8, 1.6 and 3.2 s, each up to an eighth late.
    assertThat(arrivals())
        .allMatch(time -> time.toMillis() > 5000 + 6400 && time.toMillis() < 5000 + 7300);
  }

  @Test
  @Tag("long")
  void terminationCrossesACut() {
    run(
        pair("", other -> other.tell(PoisonPill.getInstance(), null))
            .at(ofMillis(4900), "cut", cut("direction: from, duration: 10s")));

    assertThat(received()).containsExactly("Terminated");
    assertThat(arrivals().get(0)).isGreaterThan(ofMillis(14_900));
  }

  @Test
  void longCutQuarantinesAWatchedPeer() {
    RunResult run =
        run(
            pair("pekko.remote.watch-failure-detector.acceptable-heartbeat-pause = 2s", other -> {})
                .at(ofSeconds(5), "cut", cut("duration: 10s")));

    assertThat(times(run, "quarantined", "node-2")).hasSize(1);
    assertThat(received().get(0)).isEqualTo("Terminated");
  }

  @Test
  void dropsAndCountsAFrameThatIsTooLarge() {
    double dropped =
        total(
            pair(
                "",
                other -> {
                  other.tell("x".repeat(256 * 1024), null);
                  other.tell("small", null);
                }),
            "pekko_dropped_total");

    assertThat(dropped).isEqualTo(1);
    assertThat(received()).containsExactly("small");
  }

  @Test
  @Tag("long")
  void fullSocketFillsTheSendQueueWhoseDropsAreCounted() {
    double dropped =
        total(
            pair(
                    "pekko.remote.artery.advanced.outbound-message-queue-size = 16",
                    other ->
                        IntStream.range(0, 200)
                            .forEach(
                                i ->
                                    PekkoNode.current()
                                        .after(
                                            ofMillis(i),
                                            () -> other.tell(new byte[100_000], null))))
                .at(ofMillis(4900), "cut", cut("duration: 2s")),
            "pekko_dropped_total");

    assertThat(received().size())
        .as("4 MiB, the queue, and stages between them")
        .isBetween(42 + 16, 100);
    assertThat(dropped).isEqualTo(200 - received().size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"node-2", "node-2/node"})
  @Tag("long")
  void reachesTheNextLifeOfACrashedPeer(String target) {
    run(
        pair("", other -> sendNumbers(other, 30, ofSeconds(1)))
            .at(
                ofMillis(7500),
                "crash",
                Settings.of(Fault.Crash.class, "{target: " + target + ", duration: 3s}")));

    assertThat(received()).startsWith("0", "1", "2").endsWith("28", "29").doesNotHaveDuplicates();
  }

  private double unconfirmed(int messages) {
    int bytes = 200_000; // Pekko's write buffer has 128 KiB
    return total(
        pair(
                "pekko.remote.watch-failure-detector.heartbeat-interval = 1h",
                other ->
                    IntStream.range(0, messages).forEach(i -> other.tell(new byte[bytes], null)))
            .at(ofMillis(4900), "cut", cut("duration: 1s"))
            .at(
                ofMillis(5500),
                "crash",
                Settings.of(Fault.Crash.class, "{target: node-2, duration: 1s}")),
        "pekko_unconfirmed_total");
  }

  @Test
  void countsEachUnconfirmedMessageOnce() {
    assertThat(unconfirmed(5)).as("with the handshake that Artery repeats").isEqualTo(5 + 1);
  }
}
