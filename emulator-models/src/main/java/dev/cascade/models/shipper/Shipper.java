package dev.cascade.models.shipper;

import dev.cascade.models.broker.ClientBackoff;
import dev.cascade.models.broker.ProducerCall;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Cost;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Sends the lines of one workload to a broker, in batches. A request that fails ends its
 * connection: lines then wait, and the shipper tries to connect after a back-off. Once it is
 * connected it sends its backlog without a pause.
 */
final class Shipper extends AbstractBehavior<Shipper.Command> {
  sealed interface Command {}

  private enum Due implements Command {
    CONNECT,
    FLUSH
  }

  private record Connected(Outcome outcome, boolean isAccepted) implements Command {}

  /** The outcome of a request for lines to the container daemon. */
  private record Fetched(long lines, Outcome outcome) implements Command {}

  /** A batch is read and encoded. */
  private record Encoded(int connection, int lines, long cpuNanos) implements Command {}

  private record Answered(int connection, int broker, int lines, Outcome outcome)
      implements Command {}

  /**
   * The state that a shipper finds on its host when it starts again.
   *
   * @param nanos when it was written, on the monotonic clock
   * @param hostCpuNanos the host's CPU account at that time; it is smaller after a reboot
   */
  private record Kept(Backlog.Position position, long nanos, long hostCpuNanos) {}

  /** The time of a host's last event of one kind, on the monotonic clock. */
  private record Told(long nanos) {}

  private static final String FOLDER = "shipper/";

  /** Docker's clients wait for lines as long as it takes. */
  private static final Duration READ_TIMEOUT = Duration.ofDays(1);

  private final Env<Command> env;
  private final TimerScheduler<Command> timers;
  private final String entry;
  private final ShipperConfig config;
  private final List<Address> brokers;
  private final @Nullable Address daemon;
  private final ReconnectBackoff backoff;
  private final RandomStream choice;
  private final RandomStream jitter;
  private final Disk disk;
  private final ShipperMeter meter;

  private final Backlog backlog;
  private boolean isConnected;
  private boolean isCatchingUp;
  private boolean isEncoding;
  private boolean isFetching;
  private long fetched; // lines read by the daemon but not yet batched
  private int partitions;
  private List<Integer> leaders = List.of(); // per partition; empty if leaders are fixed
  private int connection; // sequence number; replies on older ones only update the backlog
  private int inFlight;
  private int failures;
  private int failedSetups; // of all brokers, which take turns
  private int contact; // the broker to ask for metadata
  private long changedNanos; // when it last lost or got a connection
  private long shownWaiting;
  private Cause cutOffBy = Cause.NONE;

  private Shipper(
      Env<Command> env,
      TimerScheduler<Command> timers,
      String entry,
      ShipperConfig config,
      List<Address> brokers,
      @Nullable Address daemon) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.entry = entry;
    this.config = config;
    this.brokers = brokers;
    this.daemon = daemon;
    this.backoff = config.backoff();
    this.choice = env.random("partition");
    this.contact = brokers.indexOf(choice.pick(brokers));
    this.jitter = env.random("backoff");
    this.disk = env.disk(Disk.Lifetime.MACHINE);
    this.meter = new ShipperMeter(env.metrics(), entry, env.self().process());
    this.backlog = backlog();
    this.changedNanos = env.monotonicNanos();
    env.costs(this::cost);
    // Shippers have random phases, as their workloads were started one by one.
    timers.startSingleTimer(
        Due.CONNECT, Due.CONNECT, part(config.flush(), env.random("phase").nextDouble()));
  }

  /**
   * A shipper.
   *
   * @param daemon container daemon that supplies the lines; null if the shipper reads them itself
   */
  static ProcessSpec<Command> spec(
      String entry, ShipperConfig config, List<Address> brokers, @Nullable Address daemon) {
    ProcessSpec<Command> spec =
        ProcessSpec.of(
            env ->
                Behaviors.withTimers(
                    timers -> new Shipper(env, timers, entry, config, brokers, daemon)));
    return config.cpuLimit() == null ? spec : spec.cpuLimit(config.cpuLimit());
  }

  private static Duration part(Duration whole, double share) {
    return Duration.ofNanos((long) (whole.toNanos() * share));
  }

  /** Files and the position in them survive a crash; a buffer does not. */
  private Backlog backlog() {
    long now = env.monotonicNanos();
    Backlog.Position none = new Backlog.Position(now, 0, 0);
    Integer limit = config.limit();
    if (limit != null) {
      return with(none, limit);
    }
    return disk.read(file(), Kept.class)
        .map(
            kept -> {
              boolean hasBooted = env.hostCpuNanos() < kept.hostCpuNanos();
              Backlog found = with(kept.position(), Backlog.UNBOUNDED);
              return hasBooted ? with(found.rebooted(kept.nanos(), now), Backlog.UNBOUNDED) : found;
            })
        .orElseGet(() -> with(none, Backlog.UNBOUNDED));
  }

  private Backlog with(Backlog.Position position, long limit) {
    return new Backlog(config.lines().perSecond(), config.collectionNanos(), limit, position);
  }

  private String file() {
    return file(env.self().process());
  }

  /** The file with a shipper's position in its log. */
  static String file(String process) {
    return FOLDER + process;
  }

  private Cost cost(Command command) {
    if (command instanceof Encoded encoded) {
      return new Cost(encoded.cpuNanos(), 0);
    }
    boolean connects =
        command instanceof Connected connected && connected.outcome() instanceof Outcome.Reply;
    return connects ? new Cost(config.connectCpu().toNanos(), 0) : Cost.FREE;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Due.class, this::onDue)
        .onMessage(Connected.class, this::onConnected)
        .onMessage(Fetched.class, this::onFetched)
        .onMessage(Encoded.class, this::onEncoded)
        .onMessage(Answered.class, this::onAnswered)
        .build();
  }

  private Behavior<Command> onDue(Due due) {
    if (due == Due.CONNECT) {
      connect();
    } else {
      read();
    }
    showWaiting();
    return this;
  }

  // ---- the connection

  /**
   * Asks the broker that answered last, or the next one if that has failed since: Kafka's client
   * and sarama both prefer an open connection, and put a broker that failed last.
   */
  private void connect() {
    Function<ReplyTo, WireRequest> request =
        replyTo -> new ProducerCall.GetMetadata(config.topic(), replyTo);
    if (config.preset() == Preset.JAVA_PRODUCER) {
      env.request(
          Purpose.REQUEST,
          brokers.get(contact),
          request,
          ClientBackoff.CONNECTION_SETUP.of(failedSetups / brokers.size() + 1, jitter.nextDouble()),
          config.requestTimeout(),
          Connected::new);
    } else {
      env.request(
          brokers.get(contact),
          request,
          config.requestTimeout(),
          outcome -> new Connected(outcome, true));
    }
  }

  private void avoid(int broker) {
    if (contact == broker) {
      contact = (broker + 1) % brokers.size();
    }
  }

  private Behavior<Command> onConnected(Connected connected) {
    failedSetups = connected.isAccepted() ? 0 : failedSetups + 1;
    if (connected.outcome() instanceof Outcome.Reply reply && partitions(reply.message()) > 0) {
      meter.cpu.add(config.connectCpu().toNanos());
      partitions = partitions(reply.message());
      leaders = reply.message() instanceof ProducerCall.Leaders known ? known.leaders() : List.of();
      isConnected = true;
      if (isCatchingUp) {
        env.resume(cutOffBy);
        meter.reconnects.increment();
        tell(ShipperMeter.RECONNECTED, "waiting", Long.toString(showWaiting()));
      }
      failures = 0;
      inFlight = 0;
      read();
    } else {
      meter.failures.increment();
      avoid(contact);
      isCatchingUp = true;
      retry();
    }
    return this;
  }

  private static int partitions(WireMessage answer) {
    if (answer instanceof ProducerCall.Leaders known) {
      return known.leaders().size();
    }
    return answer instanceof ProducerCall.Metadata metadata ? metadata.partitions() : 0;
  }

  /** A random partition; Kafka's own producer leaves out those without a leader. */
  private int partition() {
    int[] led =
        config.preset() == Preset.JAVA_PRODUCER && leaders.stream().anyMatch(one -> one < 0)
            ? IntStream.range(0, partitions).filter(one -> leaders.get(one) >= 0).toArray()
            : new int[0];
    return led.length > 0
        ? led[(int) Long.remainderUnsigned(choice.nextLong(), led.length)]
        : (int) Long.remainderUnsigned(choice.nextLong(), partitions);
  }

  /** The broker that leads a partition; if none does, one that is up and will refuse. */
  private int leader(int partition) {
    int leader = leaders.isEmpty() ? partition % brokers.size() : leaders.get(partition);
    return leader < 0 ? contact : leader;
  }

  private void disconnect() {
    isConnected = false;
    isCatchingUp = true;
    connection++;
    timers.cancel(Due.FLUSH);
    tell(ShipperMeter.CUT_OFF);
    retry();
  }

  private void retry() {
    if (failures++ == 0) {
      cutOffBy = env.cause();
    }
    timers.startSingleTimer(Due.CONNECT, Due.CONNECT, backoff.after(failures, jitter.nextDouble()));
  }

  /**
   * Records an event once per host, even if several shippers are affected at about the same time.
   */
  private void tell(String event, String... fields) {
    String file = FOLDER + entry + "/" + event;
    long last = disk.read(file, Told.class).map(Told::nanos).orElse(-1L);
    if (last < changedNanos) {
      String[] all = new String[fields.length + 2];
      all[0] = "shipper";
      all[1] = entry;
      System.arraycopy(fields, 0, all, 2, fields.length);
      env.event(event, all);
      disk.write(file, new Told(env.monotonicNanos()));
    }
    changedNanos = env.monotonicNanos();
  }

  // ---- lines

  /** Reads the next batch if it is time for it, else waits for lines. */
  private void read() {
    if (!isConnected || isEncoding || isFetching || inFlight >= config.maxInFlight()) {
      return; // a pending reply or batch calls this again
    }
    long now = env.monotonicNanos();
    meter.dropped.add(backlog.trim(now));
    if (daemon != null && fetched == 0 && backlog.waiting(now) > 0) {
      fetch(daemon, backlog.waiting(now));
      return;
    }
    int most = (int) Math.min(config.batchLines(), daemon == null ? Long.MAX_VALUE : fetched);
    int lines = backlog.take(most, now);
    if (lines > 0) {
      fetched -= daemon == null ? 0 : lines;
      isEncoding = true;
      Duration each = isCatchingUp ? config.backlogLineCpu() : config.lineCpu();
      getContext().getSelf().tell(new Encoded(connection, lines, lines * each.toNanos()));
    } else {
      isCatchingUp = false;
      awaitLines();
    }
  }

  /** Lines that were not delivered wait again; the daemon need not read them twice. */
  private void giveBack(int lines) {
    backlog.returned(lines);
    fetched += daemon == null ? 0 : lines;
  }

  private void fetch(Address from, long lines) {
    isFetching = true;
    env.request(
        from, to -> new ReadLines(lines, to), READ_TIMEOUT, outcome -> new Fetched(lines, outcome));
  }

  private Behavior<Command> onFetched(Fetched read) {
    isFetching = false;
    if (read.outcome() instanceof Outcome.Reply) {
      fetched += read.lines();
      read();
    } else {
      awaitLines();
    }
    return this;
  }

  private void awaitLines() {
    if (config.lines().perSecond() > 0 && !timers.isTimerActive(Due.FLUSH)) {
      timers.startSingleTimer(Due.FLUSH, Due.FLUSH, config.flush());
    }
  }

  private Behavior<Command> onEncoded(Encoded encoded) {
    isEncoding = false;
    meter.cpu.add(encoded.cpuNanos());
    if (!isConnected || encoded.connection() != connection) {
      giveBack(encoded.lines());
      read();
      return this;
    }
    inFlight++;
    int partition = partition();
    int leader = leader(partition);
    env.request(
        brokers.get(leader),
        replyTo ->
            new ProducerCall.Produce(
                config.topic(),
                partition,
                encoded.lines(),
                (int) (encoded.lines() * config.lineSize().bytes()),
                replyTo),
        config.requestTimeout(),
        outcome -> new Answered(encoded.connection(), leader, encoded.lines(), outcome));
    boolean isFull = encoded.lines() == config.batchLines();
    isCatchingUp = isCatchingUp && (isFull || (double) showWaiting() > quiet());
    if (isFull || isCatchingUp) {
      read();
    } else {
      awaitLines();
    }
    return this;
  }

  /** Returns the lines per flush interval; a backlog up to this size counts as caught up. */
  private double quiet() {
    return config.lines().perSecond() * config.flush().toNanos() / 1e9;
  }

  private Behavior<Command> onAnswered(Answered answered) {
    boolean isTaken =
        answered.outcome() instanceof Outcome.Reply reply
            && reply.message() instanceof ProducerCall.Produced produced
            && produced.taken();
    boolean isCurrent = isConnected && answered.connection() == connection;
    if (isCurrent) {
      inFlight--;
    }
    if (isTaken) {
      backlog.delivered(answered.lines());
      meter.shipped.add(answered.lines());
      keep();
    } else {
      giveBack(answered.lines());
      if (isCurrent) {
        if (!(answered.outcome() instanceof Outcome.Reply)) {
          avoid(answered.broker());
        }
        disconnect();
      }
    }
    showWaiting();
    if (isCurrent && (isCatchingUp || !timers.isTimerActive(Due.FLUSH))) {
      read();
    }
    return this;
  }

  private void keep() {
    if (config.limit() == null) {
      disk.write(file(), new Kept(backlog.position(), env.monotonicNanos(), env.hostCpuNanos()));
    }
  }

  private long showWaiting() {
    long now = env.monotonicNanos();
    meter.dropped.add(backlog.trim(now));
    long waiting = backlog.waiting(now);
    if (waiting != shownWaiting) {
      shownWaiting = waiting;
      meter.waiting.set((double) waiting);
    }
    return waiting;
  }
}
