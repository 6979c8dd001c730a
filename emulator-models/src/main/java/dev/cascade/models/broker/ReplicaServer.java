package dev.cascade.models.broker;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Address;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.node.WorkerPool;
import dev.cascade.random.Hash64;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** The I/O threads of one broker whose partitions have replicas. */
final class ReplicaServer extends IoThreads {

  private final List<Address> brokers;
  private final int self;

  private final DiskWrites disk;
  private final PartitionReplicas replicas;
  private final ActorRef<ReplicaManager.Command> manager;
  private final ActorRef<Coordinator.Command> coordinator;

  private int withoutKey;

  ReplicaServer(
      Env<?> env,
      String broker,
      BrokerConfig config,
      List<Address> brokers,
      int self,
      Address controller) {
    super(env, broker, config);
    this.brokers = brokers;
    this.self = self;

    this.disk = new DiskWrites(env, config);
    ReplicaPlacement layout = new ReplicaPlacement(config, brokers.size());
    this.replicas = new PartitionReplicas(env, broker, config, layout.topics(), self);
    List<ActorRef<ReplicaFetcher.Command>> fetchers = new ArrayList<>();
    List<ActorRef<Coordinator.Command>> coordinators = new ArrayList<>(); // holds one, once spawned
    this.manager =
        env.spawn(
            "replicas",
            ReplicaManager.spec(
                config,
                replicas,
                new CatchUp(config.replication().catchUp(), replicas, disk),
                brokers,
                controller,
                () -> {
                  fetchers.forEach(one -> one.tell(ReplicaFetcher.Wake.INSTANCE));
                  coordinators.forEach(one -> one.tell(Coordinator.Moved.INSTANCE));
                }));
    this.coordinator =
        env.spawn(
            "coordinator",
            Coordinator.spec(
                broker, config, new ReplicatedGroups(replicas, manager, brokers.size())));
    coordinators.add(coordinator);
    for (int leader = 0; leader < brokers.size(); leader++) {
      if (leader != self) {
        fetchers.add(
            env.spawn(
                "fetcher-" + (leader + 1),
                ReplicaFetcher.spec(
                    replicas,
                    config.replication().replicaFetchBackoff(),
                    self,
                    leader,
                    brokers.get(leader),
                    disk)));
      }
    }
    env.spawn(
        "controller-link",
        ControllerLink.spec(
            config,
            self,
            controller,
            new ReplicaWire.Metadata(0, layout.partitions()),
            metadata -> manager.tell(new ReplicaManager.Learn(metadata))));
  }

  @Override
  public @Nullable WireRequest accept(Object message) {
    if (!(message instanceof Wire.Poison poison)) {
      return (WireRequest) message;
    }
    manager.tell(new ReplicaManager.Poison(poison.topic(), poison.partition()));
    return null;
  }

  @Override
  public int kindOf(WireRequest request) {
    if (request instanceof HttpRequest
        || request instanceof ReplicaWire.Publish
        || request instanceof ProducerCall.Produce
        || request instanceof Wire.Write) {
      return PRODUCE;
    }
    return request instanceof Wire.Fetch || request instanceof ReplicaWire.FetchCopy
        ? FETCH
        : GROUP;
  }

  @Override
  public Cost cost(WireRequest request) {
    long work = begin(request);
    if (request instanceof ProducerCall.Produce batch) {
      return disk.cost(work, batch.bytes());
    }
    if (request instanceof Wire.Write write) {
      return disk.cost(work, write.bytes());
    }
    return request instanceof ReplicaWire.Publish record
        ? disk.cost(work, record.bytes())
        : new Cost(work, 0);
  }

  @Override
  public void serve(WireRequest request, WorkerPool.Worker worker) {
    Env<?> thread = worker.env();
    if (request instanceof HttpRequest http) {
      publish(http, worker);
    } else if (request instanceof ReplicaWire.Publish record) {
      Topic topic = replicas.topic(record.topic());
      if (topic != null) {
        append(topic, record.partition(), record.label(), record.replyTo(), thread);
      }
    } else if (request instanceof ProducerCall.Produce batch) {
      append(batch, thread);
    } else if (request instanceof ProducerCall.GetMetadata asked) {
      thread.reply(asked.replyTo(), new ProducerCall.Leaders(replicas.leaders(asked.topic())));
    } else if (request instanceof Wire.Write write) {
      append(write, thread);
    } else if (request instanceof Wire.ApiVersions) {
      thread.reply(request.replyTo(), new Wire.Answer(Wire.Code.NONE));
    } else if (request instanceof Wire.DescribeCluster describe) {
      thread.reply(describe.replyTo(), replicas.cluster(describe.topic()));
    } else if (request instanceof Wire.Fetch fetch) {
      manager.tell(new ReplicaManager.Read(fetch));
    } else if (request instanceof ReplicaWire.FetchCopy fetch) {
      manager.tell(new ReplicaManager.Copy(fetch));
    } else if (request instanceof Wire.ListOffsets list) {
      thread.reply(list.replyTo(), new Wire.Ends(list.topic(), replicas.ends(list.topic())));
    } else if (request instanceof Wire.FindCoordinator find) {
      int partition = ReplicatedGroups.partition(find.group(), brokers.size());
      int leader = replicas.leader(GroupRecord.TOPIC, partition);
      thread.reply(find.replyTo(), new Wire.CoordinatorFound(leader));
    } else if (request instanceof ReplicaWire.ListGroups list) {
      thread.reply(list.replyTo(), new ReplicaWire.Groups(committed()));
    } else if (request instanceof Wire.ToCoordinator member) {
      coordinator.tell(new Coordinator.Asked(member));
    }
  }

  /** The last offsets of the groups that this broker coordinates. */
  private List<GroupRecord> committed() {
    ReplicatedGroups groups = new ReplicatedGroups(replicas, manager, brokers.size());
    return groups.groups().stream()
        .map(group -> new GroupRecord(0, group, null, groups.committed(group)))
        .toList();
  }

  // ---- producers

  /** Appends a record to the partition of its key, here or at the broker that leads it. */
  private void publish(HttpRequest request, WorkerPool.Worker worker) {
    Env<?> thread = worker.env();
    Topic topic =
        request.path().startsWith("/")
            ? replicas.topic(Label.topicPath(request.path()).substring(1))
            : null;
    if (topic == null || topic.name().equals(GroupRecord.TOPIC)) {
      thread.reply(request.replyTo(), HttpResponse.NOT_FOUND);
      return;
    }
    int partition = partition(request, topic);
    int leader = replicas.leader(topic.name(), partition);
    int bytes = (int) topic.recordSize().bytes();
    if (topic.acks().equals(Acks.NONE)) {
      thread.reply(request.replyTo(), HttpResponse.OK);
      manager.tell(new ReplicaManager.Send(topic.name(), partition, Label.of(request), bytes));
    } else if (leader == PartitionState.NO_LEADER) {
      failed(topic, "leader-not-available");
      thread.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
    } else if (leader == self) {
      worker.spend(
          disk.cost(0, bytes),
          () -> append(topic, partition, Label.of(request), request.replyTo(), thread));
    } else {
      thread.forward(
          brokers.get(leader),
          new ReplicaWire.Publish(
              topic.name(), partition, Label.of(request), bytes, request.replyTo()));
    }
  }

  private void append(Topic topic, int partition, Label label, ReplyTo to, Env<?> thread) {
    append(
        topic, partition, label, 1, to, HttpResponse.OK, HttpResponse.SERVICE_UNAVAILABLE, thread);
  }

  private void append(ProducerCall.Produce batch, Env<?> thread) {
    Topic topic = replicas.topic(batch.topic());
    ProducerCall.Produced taken = new ProducerCall.Produced(true);
    if (topic == null) {
      thread.reply(batch.replyTo(), new ProducerCall.Produced(false));
    } else {
      append(
          topic,
          batch.partition(),
          Label.NONE,
          batch.records(),
          batch.replyTo(),
          taken,
          topic.acks().equals(Acks.NONE) ? taken : new ProducerCall.Produced(false),
          thread);
    }
  }

  private void append(
      Topic topic,
      int partition,
      Label label,
      int records,
      ReplyTo to,
      WireMessage good,
      WireMessage bad,
      Env<?> thread) {
    manager.tell(
        new ReplicaManager.Append(
            topic.name(),
            partition,
            (log, now) -> log.append(now, label, records),
            topic.acks(),
            refusal -> {
              thread.reply(to, isTaken(topic, records, refusal) ? good : bad);
            }));
  }

  /** Answers when each batch is acknowledged or refused. */
  private void append(Wire.Write write, Env<?> thread) {
    Topic topic = Objects.requireNonNull(replicas.topic(write.topic()), write.topic());
    List<Integer> open = new ArrayList<>();
    List<Integer> failed = new ArrayList<>();
    for (Wire.Batch batch : write.batches()) {
      Integer partition = batch.partition();
      open.add(partition);
      manager.tell(
          new ReplicaManager.Append(
              topic.name(),
              partition,
              (log, now) ->
                  topic.acks().equals(Acks.ALL) ? log.append(batch) : log.append(batch.stamps()),
              topic.acks(),
              refusal -> {
                if (!isTaken(topic, batch.stamps().count(), refusal)) {
                  failed.add(partition);
                }
                open.remove(/* element */ partition);
                if (open.isEmpty()) {
                  thread.reply(write.replyTo(), new Wire.Written(failed));
                }
              }));
    }
  }

  /** Counts the records, or their refusal. */
  private boolean isTaken(Topic topic, int records, PartitionReplicas.@Nullable Refusal refusal) {
    if (refusal != null) {
      failed(topic, refusal.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    } else {
      appended(topic.name(), records);
    }
    return refusal == null;
  }

  private void failed(Topic topic, String reason) {
    replicas
        .meter()
        .counter("broker_produce_errors_total", "topic", topic.name(), "reason", reason)
        .increment();
  }

  /** Picks the partition by key hash or, without a key, round-robin over those led here. */
  private int partition(HttpRequest request, Topic topic) {
    if (request.key() != HttpRequest.UNKNOWN) {
      return (int) Long.remainderUnsigned(Hash64.mix(request.key()), topic.partitions());
    }
    List<Integer> led = replicas.led(topic.name());
    int turn = withoutKey;
    withoutKey = (withoutKey + 1) & Integer.MAX_VALUE;
    return led.isEmpty() ? turn % topic.partitions() : led.get(turn % led.size());
  }

  @Override
  public void reject(WireRequest request, Env<?> queue) {
    if (request instanceof HttpRequest || request instanceof ReplicaWire.Publish) {
      queue.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
    } else {
      queue.refuse(request, "rejected");
    }
  }
}
