package dev.cascade.models.broker;

import dev.cascade.models.workload.Volume;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Levels;
import dev.cascade.node.MemoryAccount;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireRequest;
import dev.cascade.node.WorkerPool;
import dev.cascade.random.DurationDistribution;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The part of a broker's I/O threads that does not depend on replicas: CPU time, memory and levels.
 */
abstract class IoThreads implements WorkerPool.Service<WireRequest> {
  static final int PRODUCE = 0;
  static final int FETCH = 1;
  static final int GROUP = 2;

  private static final List<WorkerPool.Kind> KINDS =
      List.of(
          WorkerPool.Kind.of("produce"), WorkerPool.Kind.of("fetch"), WorkerPool.Kind.of("group"));

  /** The default of Kafka's connections.max.idle.ms. */
  private static final long IDLE_NANOS = Duration.ofMinutes(10).toNanos();

  private final Env<?> queue;
  private final DurationDistribution requestCpu;
  private final RandomStream cpu;
  private final MemoryAccount memory;
  private final Levels levels;
  private final boolean countsClients;
  private final Map<Address, Long> heardNanos = new LinkedHashMap<>(); // the oldest first

  IoThreads(Env<?> env, String broker, BrokerConfig config) {
    this.queue = env;
    this.requestCpu = config.requestCpu();
    this.cpu = env.random("cpu");
    this.memory = MemoryAccount.open(env, config.memory());
    this.levels =
        new Levels(env, broker, config.levels(), config.warmUp(), memory, () -> Volume.of(env));
    this.countsClients = config.levels().stream().anyMatch(level -> level.perConnection() > 0);
  }

  /**
   * Returns the process of a broker.
   *
   * @param broker metric label shared by all brokers of the entry
   */
  static ProcessSpec<WireRequest> spec(
      String broker, BrokerConfig config, boolean isCold, Function<Env<?>, IoThreads> start) {
    return new WorkerPool<WireRequest>(
            config.ioThreads(),
            config.queue(),
            new WorkerPool.Names("broker", "request", List.of("broker", broker)),
            env -> {
              IoThreads threads = start.apply(env);
              if (isCold) {
                threads.levels.makeCold();
              }
              return threads;
            })
        .spec(isCold ? config.startTime() : Duration.ZERO, null);
  }

  @Override
  public List<WorkerPool.Kind> kinds() {
    return KINDS;
  }

  @Override
  public void inFlight(int requests) {
    memory.inFlight(requests);
  }

  /** Notes that a thread takes a request, and returns its CPU time in nanoseconds. */
  long begin(WireRequest request) {
    memory.served();
    if (countsClients) {
      heard(request.replyTo().client());
    }
    return levels.slowdown("").stretch(requestCpu.sampleNanos(cpu));
  }

  private void heard(Address client) {
    int before = heardNanos.size();
    long now = queue.monotonicNanos();
    heardNanos.remove(client);
    heardNanos.put(client, now);
    Iterator<Long> oldest = heardNanos.values().iterator();
    while (now - oldest.next() > IDLE_NANOS) {
      oldest.remove();
    }
    levels.connected(heardNanos.size() - before);
  }

  /** Notes records that this broker has accepted as their leader. */
  void appended(String topic, int records) {
    levels.served("/" + topic, records);
  }
}
