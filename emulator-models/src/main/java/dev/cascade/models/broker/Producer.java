package dev.cascade.models.broker;

import dev.cascade.models.broker.Accumulator.Batch;
import dev.cascade.models.broker.Accumulator.Item;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's Java producer (KafkaProducer and Sender, 4.0). A request stands for {@code send().get()}:
 * it is answered when its record is acknowledged, or with 503 when the producer gives it up.
 */
final class Producer extends AbstractBehavior<WireMessage> {
  private enum Due implements WireMessage {
    INSTANCE
  }

  private static final MetricInfo SENT =
      MetricInfo.counter(
          "producer_records_sent_total", "Records reported as written.", "producer", "topic");
  private static final MetricInfo RETRIED =
      MetricInfo.counter(
          "producer_record_retries_total",
          "Records queued again after a failed request.",
          "producer",
          "topic");
  private static final MetricInfo FAILED =
      MetricInfo.counter(
          "producer_records_failed_total",
          "Records given up: delivery-timeout, max-block or, with acks 0 and unknown to the caller,"
              + " not-delivered.",
          "producer",
          "topic",
          "reason");
  private static final MetricInfo WAITING =
      MetricInfo.gauge(
          "producer_records_waiting",
          "Records that wait for memory, a leader or its acknowledgement.",
          "producer",
          "topic",
          "process");

  static final List<MetricInfo> METRICS = List.of(SENT, RETRIED, FAILED, WAITING);

  /** Kafka's max.request.size. */
  private static final int MAX_REQUEST_BYTES = 1 << 20;

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final String name;
  private final String producerId;
  private final ProducerConfig config;
  private final ClusterClient cluster;
  private final Metrics.Counter sent;
  private final Metrics.Counter retried;
  private final Metrics.Gauge waiting;

  private final ArrayDeque<Item> blocked = new ArrayDeque<>(); // each for maxBlock at most
  private @Nullable Accumulator accumulator; // from the first metadata on
  private long records;
  private long wakeNanos = Long.MAX_VALUE;

  private Producer(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      String name,
      ProducerConfig config,
      List<Address> brokers) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.name = name;
    this.producerId = env.self() + "@" + env.monotonicNanos();
    this.config = config;
    String[] labels = {"producer", name, "topic", config.topic()};
    this.sent = env.metrics().counter(SENT.name(), labels);
    this.retried = env.metrics().counter(RETRIED.name(), labels);
    this.waiting =
        env.metrics()
            .gauge(
                WAITING.name(),
                "producer",
                name,
                "topic",
                config.topic(),
                "process",
                env.self().process());
    this.cluster =
        new ClusterClient(
            env,
            timers,
            brokers,
            config.topic(),
            config.requestTimeout(),
            config.maxInFlight(),
            this::work);
    cluster.refresh();
  }

  static ProcessSpec<WireMessage> spec(String name, ProducerConfig config, List<Address> brokers) {
    return ProcessSpec.<WireMessage>of(
            env -> Behaviors.withTimers(timers -> new Producer(env, timers, name, config, brokers)))
        .mailbox(100_000, Overflow.REFUSE);
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(WireRequest.class, this::onRequest)
        .onMessage(Due.class, due -> onDue())
        .onMessage(BrokerConnection.Step.class, this::onStep)
        .build();
  }

  private Behavior<WireMessage> onRequest(WireRequest request) {
    if (request instanceof HttpRequest http
        && Label.topicPath(http.path()).equals("/" + config.topic())) {
      blocked.add(new Item(Label.of(http), env.nowNanos(), env.monotonicNanos(), http.replyTo()));
      records++;
      work();
    } else {
      env.reply(request.replyTo(), HttpResponse.NOT_FOUND);
    }
    return this;
  }

  private Behavior<WireMessage> onDue() {
    wakeNanos = Long.MAX_VALUE;
    work();
    return this;
  }

  private Behavior<WireMessage> onStep(BrokerConnection.Step step) {
    step.action().run();
    return this;
  }

  /** One round of Kafka's sender thread. */
  private void work() {
    long now = env.monotonicNanos();
    Wire.Cluster known = cluster.known();
    if (known != null) {
      if (accumulator == null) {
        accumulator = new Accumulator(config, known.recordBytes(), env.random("partitions"));
      }
      do {
        expire(accumulator);
        while (!blocked.isEmpty() && accumulator.add(blocked.element(), known.leaders(), now)) {
          blocked.remove();
        }
      } while (sendDue(accumulator, known, now));
    }
    while (!blocked.isEmpty() && isOver(blocked.element().arrivedNanos(), config.maxBlock())) {
      fail(List.of(blocked.remove()), "max-block");
    }
    waiting.set((double) records);
  }

  private void expire(Accumulator batches) {
    for (Batch oldest = batches.oldest();
        oldest != null && isOver(oldest.createdNanos, config.deliveryTimeout());
        oldest = batches.oldest()) {
      batches.remove(oldest);
      fail(oldest.items, "delivery-timeout");
    }
  }

  /** Whether a time limit has passed; if not, the producer wakes when it does. */
  private boolean isOver(long sinceNanos, Duration limit) {
    return hasCome(sinceNanos + limit.toNanos());
  }

  private boolean hasCome(long nanos) {
    long rest = nanos - env.monotonicNanos();
    if (rest > 0 && nanos < wakeNanos) {
      wakeNanos = nanos;
      timers.startSingleTimer(Due.INSTANCE, Duration.ofNanos(rest));
    }
    return rest <= 0;
  }

  /** Sends a request to each leader that has a due batch and can take it; false if none has. */
  private boolean sendDue(Accumulator batches, Wire.Cluster known, long now) {
    List<Batch> heads = batches.heads();
    TreeSet<Integer> leaders = new TreeSet<>();
    for (Batch head : heads) {
      int leader = cluster.leader(head.partition);
      if (leader == PartitionState.NO_LEADER) {
        cluster.refresh();
      } else if (hasCome(batches.dueNanos(head, leader, now))) {
        leaders.add(leader);
      }
    }
    leaders.removeIf(leader -> !cluster.broker(leader).prepare());
    for (int leader : leaders) {
      List<Batch> taken = new ArrayList<>();
      long bytes = 0;
      for (Batch head : heads) {
        if (cluster.leader(head.partition) == leader && !head.backsOff(leader, now)) {
          bytes += (long) head.items.size() * known.recordBytes();
          if (taken.isEmpty() || bytes <= MAX_REQUEST_BYTES) {
            taken.add(head);
          }
        }
      }
      send(batches, known, leader, taken);
    }
    return !leaders.isEmpty();
  }

  private void send(Accumulator batches, Wire.Cluster known, int leader, List<Batch> taken) {
    List<Wire.Batch> parts = new ArrayList<>();
    for (Batch batch : taken) {
      batches.sent(batch, leader);
      long[] stamps = batch.items.stream().mapToLong(Item::stamp).toArray();
      parts.add(
          new Wire.Batch(
              batch.partition,
              new Stamps(stamps, batch.items.stream().map(Item::label).toList()),
              config.numbersBatches() ? batches.id(producerId, batch) : null));
      if (!known.acknowledges()) {
        succeed(batches, batch);
      }
    }
    cluster
        .broker(leader)
        .send(
            replyTo -> new Wire.Write(config.topic(), parts, known.recordBytes(), replyTo),
            config.requestTimeout(),
            outcome -> taken.forEach(batch -> onAnswered(batches, known, batch, outcome)));
  }

  private void onAnswered(Accumulator batches, Wire.Cluster known, Batch batch, Outcome outcome) {
    if (outcome instanceof Outcome.Reply reply
        && reply.message() instanceof Wire.Written written
        && !written.failed().contains(batch.partition)) {
      succeed(batches, batch);
      return;
    }
    cluster.refresh();
    if (!known.acknowledges()) {
      count(batch.items, "not-delivered");
    } else if (batches.retry(batch, env.monotonicNanos())) {
      retried.add(batch.items.size());
    }
  }

  private void succeed(Accumulator batches, Batch batch) {
    if (batches.remove(batch)) {
      sent.add(batch.items.size());
      answer(batch.items, HttpResponse.OK);
    }
  }

  private void fail(List<Item> items, String reason) {
    count(items, reason);
    answer(items, HttpResponse.SERVICE_UNAVAILABLE);
  }

  private void count(List<Item> failed, String reason) {
    env.metrics()
        .counter(FAILED.name(), "producer", name, "topic", config.topic(), "reason", reason)
        .add(failed.size());
  }

  private void answer(List<Item> items, HttpResponse response) {
    records -= items.size();
    items.forEach(item -> env.reply(item.caller(), response));
  }
}
