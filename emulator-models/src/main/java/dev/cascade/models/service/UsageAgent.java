package dev.cascade.models.service;

import dev.cascade.models.workload.ThreadUse;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Env;
import dev.cascade.node.Fallible;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Sidecar of an autoscaled server. It reports usage when the autoscaler polls, and registers the
 * server if the autoscaler launched the host. It costs no CPU.
 */
public final class UsageAgent extends AbstractBehavior<WireMessage> {
  /** Process name of the agent on each host. */
  public static final String PROCESS = "agent";

  /** The argument of a host that was started by an autoscaler: the autoscaler's address. */
  public static final String REGISTRY = "registry";

  /** Timeout and retry delay of a registration: a guess. */
  private static final Duration RETRY = Duration.ofSeconds(5);

  /** Size of a metrics or discovery API request or reply: a guess. */
  private static final int CALL_BYTES = 500;

  /**
   * An autoscaler asks how busy the server is; answered by a {@link Reading}, or by {@link
   * NotServing}.
   */
  public record Read(ReplyTo replyTo) implements WireRequest {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  /**
   * How busy a server was since its host booted.
   *
   * @param atNanos the host's clock
   * @param busyNanos for how long threads were busy, added up
   * @param cpuNanos CPU time that the host's processes used: requests, refusals, fallbacks, caches
   * @param threads number of threads
   * @param cores number of cores
   */
  public record Reading(long atNanos, long busyNanos, long cpuNanos, int threads, int cores)
      implements WireMessage {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  /** The host is well, but its server process does not listen. */
  public record NotServing() implements WireMessage, Fallible {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }

    @Override
    public String failure() {
      return "not-serving";
    }
  }

  /** A new server serves at this address; answered by {@link Registered}. */
  public record Register(Address server, ReplyTo replyTo) implements WireRequest {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  /** Confirms a registration. */
  public record Registered() implements WireMessage {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  private enum RegistrationDue implements WireMessage {
    INSTANCE
  }

  private record RegistrationEnded(Outcome outcome) implements WireMessage {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final int cores;
  private final Address server;
  private final @Nullable Address registry;

  private UsageAgent(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      int cores,
      Address server,
      @Nullable Address registry,
      Duration startTime) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.cores = cores;
    ThreadUse.reset(env);
    this.server = server;
    this.registry = registry;
    if (registry != null) {
      timers.startSingleTimer(RegistrationDue.INSTANCE, startTime);
    }
  }

  /** Starts the agent beside any program, which listens after the start time. */
  public static void start(Boot boot, String program, Duration startTime, int cores) {
    String starter = boot.arguments().get(REGISTRY);
    Address registry = starter == null ? null : Address.parse(starter);
    boot.start(PROCESS, spec(cores, Address.of(boot.host().name(), program), registry, startTime));
  }

  /**
   * The agent of a server.
   *
   * @param registry address to register the server with; null if it is already registered
   * @param startTime time until the server listens, and is registered
   */
  private static ProcessSpec<WireMessage> spec(
      int cores, Address server, @Nullable Address registry, Duration startTime) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new UsageAgent(env, timers, cores, server, registry, startTime)));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Read.class, this::onRead)
        .onMessage(RegistrationDue.class, this::onRegistrationDue)
        .onMessage(RegistrationEnded.class, this::onRegistrationEnded)
        .build();
  }

  private Behavior<WireMessage> onRead(Read read) {
    env.reply(
        read.replyTo(), env.control().listens(server.process()) ? reading() : new NotServing());
    return this;
  }

  private Reading reading() {
    ThreadUse use = ThreadUse.read(env);
    return new Reading(
        use.sinceNanos(), use.busyNanos(), env.hostCpuNanos(), Math.max(1, use.threads()), cores);
  }

  private Behavior<WireMessage> onRegistrationDue(RegistrationDue due) {
    if (registry != null) {
      env.request(
          registry, connection -> new Register(server, connection), RETRY, RegistrationEnded::new);
    }
    return this;
  }

  private Behavior<WireMessage> onRegistrationEnded(RegistrationEnded ended) {
    if (!(ended.outcome() instanceof Outcome.Reply)) {
      timers.startSingleTimer(RegistrationDue.INSTANCE, RETRY);
    }
    return this;
  }
}
