package dev.cascade.models.pekko;

import static dev.cascade.models.pekko.TestApplication.note;
import static dev.cascade.models.pekko.TestCluster.run;
import static dev.cascade.models.pekko.TestCluster.scenario;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.Fault;
import dev.cascade.scenario.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ddata.GCounter;
import org.apache.pekko.cluster.ddata.GCounterKey;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.typed.javadsl.DistributedData;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/**
 * Streams, supervision and distributed data follow emulated time and faults. They share one run.
 */
@Tag("incident")
class ModulesScenarioTest {
  private static final Key<GCounter> COUNT = GCounterKey.create("count");
  private static final int ECHO_PORT = 7;
  private static final int HEALED_SECOND = 10;

  private static List<String> notes;

  @BeforeAll
  static void runTwoNodesThroughAPartition() {
    TestApplication application =
        TestApplication.of(
                2,
                "",
                context -> {
                  subscribe(context);
                  if (PekkoNode.current().number() == 1) {
                    serveEcho(context.getSystem());
                    superviseFailures(context);
                  }
                })
            .at(2, 2, node -> throttle(node.system()))
            .ask(3, 2, node -> askEcho(node.system()))
            .at(7, 1, node -> increment(node.system()))
            .at(7, 2, node -> increment(node.system()));

    run(
        scenario(20, application.nodes().logging(Level.ERROR, expected -> {}))
            .at(
                ofSeconds(HEALED_SECOND - 4),
                "cut",
                Settings.of(Fault.Partition.class, "{target: node-1, duration: 4s}")));
    notes = application.notes();
  }

  private static void subscribe(ActorContext<Void> context) {
    ActorRef<Replicator.SubscribeResponse<GCounter>> subscriber =
        context.spawnAnonymous(
            Behaviors.receiveMessage(
                change -> {
                  boolean isCut = PekkoNode.current().now().toSeconds() < HEALED_SECOND;
                  GCounter count = ((Replicator.Changed<GCounter>) change).get(COUNT);
                  note("count " + count.getValue() + (isCut ? " cut" : " healed"));
                  return Behaviors.same();
                }));
    DistributedData.get(context.getSystem())
        .replicator()
        .tell(new Replicator.Subscribe<>(COUNT, subscriber));
  }

  private static void increment(ActorSystem<?> system) {
    DistributedData data = DistributedData.get(system);
    data.replicator()
        .tell(
            new Replicator.Update<>(
                COUNT,
                GCounter.empty(),
                Replicator.writeLocal(),
                system.ignoreRef(),
                count -> count.increment(data.selfUniqueAddress(), 1)));
  }

  private static void serveEcho(ActorSystem<?> system) {
    Tcp.get(system)
        .bind("0.0.0.0", ECHO_PORT, 10, List.of(), true, Optional.<Duration>empty())
        .runForeach(client -> client.handleWith(Flow.of(ByteString.class), system), system);
  }

  private static CompletionStage<String> askEcho(ActorSystem<?> system) {
    return Source.from(List.of("a", "b"))
        .map(ByteString::fromString)
        .via(Tcp.get(system).outgoingConnection("node-1", ECHO_PORT))
        .runFold("echo ", (all, bytes) -> all + bytes.utf8String(), system);
  }

  private static void throttle(ActorSystem<?> system) {
    Source.range(1, 3)
        .throttle(1, ofSeconds(5))
        .async()
        .runForeach(_ -> note("element " + PekkoNode.current().now().toSeconds()), system);
  }

  private static void superviseFailures(ActorContext<Void> context) {
    Behavior<String> failing =
        Behaviors.setup(
            _ -> {
              note("start " + PekkoNode.current().now().toMillis());
              throw new IllegalStateException("on purpose");
            });
    context.spawn(
        Behaviors.supervise(failing)
            .onFailure(SupervisorStrategy.restartWithBackoff(ofSeconds(3), ofSeconds(99), 0.5)),
        "failing");
  }

  private static List<String> notesOf(String subject) {
    return notes.stream()
        .filter(note -> note.startsWith(subject + " "))
        .map(note -> note.substring(subject.length() + 1))
        .toList();
  }

  @Test
  void distributedCounterConvergesAfterThePartition() {
    assertThat(notesOf("count")).containsExactly("1 cut", "1 cut", "2 healed", "2 healed");
  }

  @Test
  void streamsUseTheEmulatedTcp() {
    assertThat(notesOf("echo")).containsExactly("ab");
  }

  @Test
  void streamIsThrottled() {
    assertThat(notesOf("element")).containsExactly("2", "7", "12");
  }

  /** A timer may be 20 ms late, and its two messages may each be preempted for 3 ms. */
  @Test
  void backoffDoublesWithinItsRandomFactor() {
    List<Long> starts = notesOf("start").stream().map(Long::valueOf).toList();

    assertThat(starts).as("a fourth would come after 3 + 6 + 12 s").hasSize(3);
    assertThat(starts.get(1) - starts.get(0)).isBetween(3_000L, 4_500L + 26);
    assertThat(starts.get(2) - starts.get(1)).isBetween(6_000L, 9_000L + 26);
  }
}
