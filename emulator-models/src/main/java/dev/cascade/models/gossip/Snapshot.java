package dev.cascade.models.gossip;

import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Serf's snapshot file as in Consul 1.2.2 (snapshot.go, 4b67f2c), written inline with member
 * events, one line each. Above a fixed size it is rewritten with one line per live member; in a
 * large pool, every event causes a rewrite. Events queue meanwhile, and a full queue holds the
 * {@link MemberLock}. Events are only counted, and a thread does the rewrites in batches.
 */
final class Snapshot {
  private static final String NAME = "snapshot";

  /** Assumed without the setting nameBytes. */
  private static final int USUAL_NAME_BYTES = 22;

  /** The line "alive: NAME 10.128.34.101:8301" without the name. */
  private static final int ALIVE_BYTES = 27;

  /** The line "not-alive: NAME" without the name. */
  private static final int NOT_ALIVE_BYTES = 12;

  /** The line "clock: 12345". */
  private static final int CLOCK_BYTES = 13;

  /**
   * The CPU time of creating and renaming the file, in lines: with it, 2,000 and 41,000 members
   * take the measured 3.6 and 57 ms.
   */
  private static final int FIXED_LINES = 600;

  /** Length of a batch. Longer ones need fewer engine events, but come in greater bursts. */
  private static final long BATCH_NANOS = 200_000_000;

  /** Length of a batch while the queue is full, and so the longest undue wait of a ping. */
  private static final long FULL_BATCH_NANOS = 50_000_000;

  /** Rewrites for the thread, and the number of events that wait for them. */
  private record Batch(int rewrites, int events, long startNanos, Cost cost)
      implements WireMessage {}

  private final Env<?> env;
  private final GossipConfig.SnapshotConfig config;
  private final MemberLock lock;
  private final int nameBytes;
  private final ActorRef<Batch> thread;
  private long fileBytes;
  private int writtenClock = 1;
  private int waitingEvents;
  private int dueRewrites;
  private long dueLines;
  private long lastRewriteNanos;
  private boolean isWriting;
  private boolean holdsLock;

  /** Starts the thread of an agent's file. */
  Snapshot(Env<?> agent, GossipConfig config, MemberLock lock) {
    this.env = agent;
    this.config = config.snapshot();
    this.lock = lock;
    this.nameBytes = config.nameBytes() == null ? USUAL_NAME_BYTES : config.nameBytes();
    this.thread =
        agent.spawn(
            NAME,
            ProcessSpec.<Batch>of(
                    unused ->
                        Behaviors.receiveMessage(
                            batch -> {
                              written(batch);
                              return Behaviors.same();
                            }))
                .cost(Batch::cost));
  }

  /** Sets the file to the size that it has for a pool that was formed before the run. */
  void start(int alive) {
    fileBytes = bytesOf(alive);
  }

  /**
   * Appends the line of an event, and one for Serf's Lamport clock if that has advanced.
   *
   * @param alive number of live members after the event
   */
  void add(MemberEvent.Kind event, int alive, int clock) {
    int lineBytes =
        switch (event) {
          case JOINED -> ALIVE_BYTES + nameBytes;
          case FAILED, LEFT -> NOT_ALIVE_BYTES + nameBytes;
          case REAPED, UPDATED -> 0;
        };
    boolean rewrites = lineBytes > 0 && append(lineBytes, alive);
    if (clock > writtenClock) {
      writtenClock = clock;
      rewrites |= append(CLOCK_BYTES, alive);
    }
    if (dueRewrites > 0 || isWriting) {
      waitingEvents++;
      if (!isWriting && (!rewrites || dueRewrites >= batchSize())) {
        write();
      }
      lockIfFull();
    }
  }

  /** Returns whether the line causes a rewrite. */
  private boolean append(int lineBytes, int alive) {
    fileBytes += lineBytes;
    if (fileBytes <= config.limitBytes()) {
      return false;
    }
    fileBytes = bytesOf(alive);
    dueRewrites++;
    dueLines += alive;
    return true;
  }

  private long bytesOf(long lines) {
    return lines * (ALIVE_BYTES + nameBytes);
  }

  private long cpuNanos(int rewrites, long lines) {
    return ((long) rewrites * FIXED_LINES + lines) * config.lineCpu().toNanos();
  }

  /** Number of rewrites in a batch: at least one, and at most half the queue. */
  private int batchSize() {
    long leastNanos =
        cpuNanos(1, dueLines / dueRewrites)
            + config.rewrite().toNanos()
            + env.diskLatency().toNanos();
    long rewrites =
        (holdsLock ? FULL_BATCH_NANOS : BATCH_NANOS) / Math.max(leastNanos, lastRewriteNanos);
    return (int) Math.max(1, Math.min(config.capacity() / 2, rewrites));
  }

  private void write() {
    int rewrites = Math.min(dueRewrites, batchSize());
    long lines = dueLines * rewrites / dueRewrites;
    int events = (int) ((long) waitingEvents * rewrites / dueRewrites);
    dueRewrites -= rewrites;
    dueLines -= lines;
    long transferNanos = (long) (bytesOf(lines) * 1e9 / config.throughput().bytesPerSecond());
    long diskNanos =
        env.diskAccount().occupy(transferNanos) + rewrites * config.rewrite().toNanos();
    Cost cost =
        new Cost(cpuNanos(rewrites, lines), diskNanos, rewrites * env.diskLatency().toNanos());
    isWriting = true;
    thread.tell(new Batch(rewrites, events, env.monotonicNanos(), cost));
  }

  private void written(Batch batch) {
    isWriting = false;
    lastRewriteNanos = (env.monotonicNanos() - batch.startNanos()) / batch.rewrites();
    waitingEvents = dueRewrites == 0 ? 0 : waitingEvents - batch.events();
    if (dueRewrites > 0 && (dueRewrites >= batchSize() || waitingEvents > dueRewrites)) {
      write();
    }
    if (holdsLock) {
      holdsLock = false;
      lockIfFull();
      lock.release();
    }
  }

  private void lockIfFull() {
    if (!holdsLock && waitingEvents > config.capacity()) {
      holdsLock = true;
      lock.take();
    }
  }
}
