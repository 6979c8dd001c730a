package dev.cascade.models.broker;

import static dev.cascade.models.world.Searches.allKinds;
import static dev.cascade.models.world.Searches.runs;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.history.Invocation;
import dev.cascade.models.broker.Consumer.Item;
import dev.cascade.models.broker.PartitionReplicas.Offsets;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.world.Searches;
import dev.cascade.models.world.Searches.Request;
import dev.cascade.models.world.Specs;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.World;
import dev.cascade.run.Emulation;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.FaultSearchAssert;
import dev.cascade.testkit.Processes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A search for faults under which three brokers and a group of consumers lose a record. */
class BrokerSearchScenarioTest {
  /** Time-outs are shorter than Kafka's, so that a run has several elections and rebalances. */
  private static final String SPEC =
      """
      duration: 200s
      sampling: 20s
      configuration: {acks: all}
      topology:
        - name: broker
          model: broker
          replicas: 3
          config:
            topics:
              - {name: orders, partitions: 3, replicationFactor: 3, acks: $(acks), minInsyncReplicas: 2}
            replication:
              replicaLagTimeMax: 6s
              replicaFetchWaitMax: 3s
              leaderImbalanceCheckInterval: 20s
        - {name: shop, model: producer, config: {broker: broker, topic: orders, requestTimeout: 10s}}
        - name: billing
          model: consumer
          replicas: 2
          config:
            broker: broker
            topic: orders
            autoOffsetReset: earliest
            fetchMaxWait: 3s
            requestTimeout: 10s
            sessionTimeout: 10s
            maxPollInterval: 15s
      """;

  private static final String NONE_LOST = "each acknowledged record is processed";

  private record Acknowledged(int key) {}

  /** Progress may take a follower's socket time-out of 30 s, and then a rebalance. */
  private static FaultSearchAssert search(String acks, FaultKind... kinds) {
    List<Address> servers = new ArrayList<>(Processes.addresses("broker", 3));
    servers.add(Address.of("shop-1", ProducerModel.PROCESS));
    Emulation cluster =
        Emulation.of(Specs.read(SPEC, "configuration.acks=" + acks).scenario())
            .with(Searches.client(servers, Duration.ofSeconds(1), BrokerSearchScenarioTest::order));
    return assertThat(cluster)
        .under(kinds)
        .shrinkingIn(60)
        .progressWithin(Duration.ofSeconds(60))
        .always(
            "in-sync replicas have all committed records", BrokerSearchScenarioTest::isrIsComplete)
        .always(
            "one record an offset",
            world -> world.agree(Item.class, item -> List.of(item.partition(), item.offset())))
        .eventually(NONE_LOST, BrokerSearchScenarioTest::allAreProcessed)
        .eventually(
            "all replicas are in sync",
            world -> partitions(world).stream().allMatch(state -> state.isr().size() == 3))
        .sometimes(
            "a second leader",
            world -> partitions(world).stream().anyMatch(state -> state.leaderEpoch() > 0));
  }

  private static Request order(Env<?> env, long key) {
    Invocation<Object> publish = env.invoke("publish");
    return new Request(
        to -> HttpRequest.until(HttpRequest.UNKNOWN, "/orders", key, to),
        reply -> {
          if (reply.equals(HttpResponse.OK)) {
            publish.ok();
            env.publish(new Acknowledged((int) key));
          }
        });
  }

  private static boolean allAreProcessed(World world) {
    BitSet open = new BitSet();
    world.ever(Acknowledged.class).forEach(record -> open.set(record.key()));
    world.ever(Item.class).forEach(item -> open.clear((int) item.label().key()));
    return open.isEmpty();
  }

  /** The controller's last decision, which outlives its process. */
  private static List<PartitionState> partitions(World world) {
    List<ReplicaWire.Metadata> all = world.ever(ReplicaWire.Metadata.class);
    return all.isEmpty() ? List.of() : all.get(all.size() - 1).partitions();
  }

  /** The controller may elect any in-sync replica, so one that lacks a record can lose it. */
  private static boolean isrIsComplete(World world) {
    List<Offsets> writes = world.ever(Offsets.class);
    for (PartitionState state : partitions(world)) {
      if (state.topic().equals(GroupRecord.TOPIC)) {
        continue;
      }
      String key = state.key();
      long[] ends = new long[3];
      long committed = 0;
      BitSet seen = new BitSet();
      for (int i = writes.size() - 1; i >= 0 && seen.cardinality() < ends.length; i--) {
        Offsets write = writes.get(i);
        if (!seen.get(write.broker()) && write.partition().equals(key)) {
          seen.set(write.broker());
          ends[write.broker()] = write.end();
          committed = Math.max(committed, write.highWatermark());
        }
      }
      for (int broker : state.isr()) {
        if (ends[broker] < committed) {
          return false;
        }
      }
    }
    return true;
  }

  @Tag("incident")
  @Test
  void noAcknowledgedRecordIsLostUnderAllFaults() {
    search("all", allKinds("broker", "shop", "billing"))
        .always("one offset a record", world -> world.agree(Item.class, Item::label))
        .holdsIn(runs(3));
  }

  /**
   * The controller adds broker 3 to the in-sync replicas and elects it, but the old leader hears of
   * neither. It once gave up its request after 30 s, and acknowledged records without broker 3.
   */
  @Tag("incident")
  @Test
  void aLeaderWaitsForAFollowerThatMayHaveJoined() {
    search("all")
        .holdsWith(
            1,
            "{at: 5s, action: crash, target: broker-3, duration: 15s}",
            "{at: 19s, action: latency, target: broker-3, against: broker-1, latency: 300ms, duration: 7s}",
            "{at: 20s500ms, action: pause, target: broker-controller, duration: 6s}",
            "{at: 26s, action: partition, target: {hosts: [broker-1, broker-2]}, against: {hosts: [broker-3, broker-controller]}, duration: 60s}");
  }

  @Tag("long")
  @Test
  void findsALostRecordIfOnlyTheLeaderAcknowledges() {
    Counterexample found = search("1", FaultKind.partitions("broker")).shrinkingIn(1).failsIn(100);
    assertThat(found.violated()).isEqualTo(NONE_LOST);
  }
}
