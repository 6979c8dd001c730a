package dev.cascade.models.queue;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.workload.Volume;
import dev.cascade.node.DiskAccount;
import dev.cascade.node.Env;
import dev.cascade.node.Holder;
import dev.cascade.node.Metrics;
import dev.cascade.node.Occupancy;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Publishers that wait for RabbitMQ's disk: a quorum queue confirms a message after a flush, and
 * the disk alarm leaves publishers without any answer. So do the memory alarm, and a full queue
 * that blocks. Workers go on in all cases.
 */
final class Publishers {
  /** Interval of checks during an alarm (RabbitMQ 4, rabbit_disk_monitor.erl). */
  private static final Duration ALARM_CHECK = Duration.ofSeconds(10);

  /** Messages that wait in sockets, a guess; the senders of more get no connection. */
  static final int MAX_WAITING = 10_000;

  /** This many of the oldest messages are flushed; none after a check of the alarm. */
  record Flushed(int messages) implements WireMessage {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final boolean isRabbit;
  private final DiskUse use;
  private final DiskAccount disk;
  private final String queue;
  private final String file;
  private final BooleanSupplier isAtMaxMemory;
  private final Consumer<HttpRequest> enqueue;
  private final ArrayDeque<HttpRequest> waiting = new ArrayDeque<>();
  private final Metrics.Gauge blocked;

  /** The number of messages at which publishers are blocked. */
  private final int blocksAt;

  private final Occupancy.Account space;
  private int stored;
  private boolean lacksRoom;
  private boolean awaitsWorkers;

  Publishers(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      QueueConfig config,
      String queue,
      Metrics.Gauge blocked,
      BooleanSupplier isAtMaxMemory,
      Consumer<HttpRequest> enqueue) {
    this.env = env;
    this.timers = timers;
    this.queue = queue;
    this.isRabbit = config.protocol() == Protocol.RABBITMQ;
    this.use = DiskUse.of(config);
    this.disk = env.diskAccount();
    this.file = Volume.path(env, "messages");
    this.isAtMaxMemory = isAtMaxMemory;
    this.enqueue = enqueue;
    this.blocked = blocked;
    this.blocksAt =
        config.whenFull() == QueueConfig.WhenFull.BLOCK ? config.maxLength() : Integer.MAX_VALUE;
    blocked.set(0);
    env.metrics().onTick(this::sample);
    this.space =
        new Occupancy(env.metrics(), queue, Occupancy.Kind.QUEUE, "", 0)
            .of(Holder.of(queue, Holder.Kind.MESSAGE));
  }

  /** Enqueues a message as soon as the queue and the disk allow. */
  void publish(HttpRequest request) {
    if (waiting.isEmpty() && (!isRabbit || env.diskLatency().isZero()) && hasRoom()) {
      enqueue.accept(request);
    } else if (waiting.size() == MAX_WAITING) {
      env.discard(request, "blocked");
    } else {
      waiting.add(request);
      blocked.set(waiting.size());
      if (waiting.size() == 1) {
        awaitRoom();
      }
      if (awaitsWorkers) {
        countBlocked();
      }
    }
  }

  private void countBlocked() {
    String reason = stored >= blocksAt ? "length" : "memory";
    env.metrics()
        .counter("queue_messages_blocked_total", "queue", queue, "reason", reason)
        .increment();
  }

  void onFlushed(Flushed flushed) {
    for (int i = 0; i < flushed.messages() && hasRoom(); i++) {
      enqueue.accept(waiting.remove());
    }
    blocked.set(waiting.size());
    if (!waiting.isEmpty()) {
      awaitRoom();
    }
  }

  /** Sets the number of messages on the disk. */
  void stored(int messages) {
    stored = messages;
    if (isRabbit) {
      disk.resize(file, messages * use.messageSize().bytes());
    }
    if (awaitsWorkers) {
      awaitRoom();
    }
  }

  private void awaitRoom() {
    awaitsWorkers = isFull();
    if (awaitsWorkers) {
      return;
    }
    ActorRef<WireMessage> self = env.context().getSelf();
    Flushed all = new Flushed(waiting.size());
    if (!isRabbit) {
      self.tell(all);
    } else if (hasRoom()) {
      disk.flush(file, () -> self.tell(all));
    } else {
      timers.startSingleTimer(new Flushed(0), ALARM_CHECK);
    }
  }

  private boolean isFull() {
    return stored >= blocksAt || (isRabbit && isAtMaxMemory.getAsBoolean());
  }

  private boolean hasRoom() {
    lacksRoom = isFull() || (isRabbit && !disk.hasReserve(use.freeLimit().bytes()));
    return !lacksRoom;
  }

  /** Reports a message that found the queue full. */
  void refused() {
    space.refused();
  }

  private void sample() {
    space.set(0, lacksRoom || awaitsWorkers ? waiting.size() : 0);
  }
}
