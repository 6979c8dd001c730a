package dev.cascade.models.logs;

import dev.cascade.models.records.Level;
import dev.cascade.models.records.LineKind;
import dev.cascade.models.records.Lines;
import dev.cascade.models.records.TokenBucket;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.MetricInfo;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The logger of a process: {@code Log log = Log.to(env, config);}, then {@code
 * log.warn("cannot_open_session");}. Any actor of the process may write, in its turn; if the queue
 * is full, the actor blocks after its turn until its lines are enqueued.
 *
 * <p>Lines go through a queue to the appender's thread, which formats them and writes them to a
 * file; the agent of the host ({@link LogAgent#start}) reads that.
 */
public final class Log {
  /** Name of the appender's child actor. */
  private static final String CHILD = "log";

  private final Env<?> env;
  private final String service;
  private final @Nullable LogConfig config; // null: lines go nowhere
  private final @Nullable Sink sink;

  /** State that exists only when logging is configured. */
  private record Sink(
      AppenderQueue queue, Runnable noted, LogMeter meter, ActorRef<Appender.Command> appender) {}

  private final Map<Level, Map<String, LineKind>> kinds = new EnumMap<>(Level.class);
  private final Map<LineKind, TokenBucket> limits = new LinkedHashMap<>();
  private int blocked;

  private Log(Env<?> env, String service, @Nullable LogConfig config, @Nullable Sink sink) {
    this.env = env;
    this.service = service;
    this.config = config;
    this.sink = sink;
  }

  /**
   * Creates the log of a process, labeled with the name of its host's entry. Call it once per
   * process.
   *
   * @param env environment of the process, or of the actor that creates the log
   * @param config log settings; null to discard lines at no cost
   */
  public static Log to(Env<?> env, @Nullable LogConfig config) {
    return to(env, env.host().entry(), config);
  }

  /** Creates the log of a process, labeled with the given service name. */
  public static Log to(Env<?> env, String service, @Nullable LogConfig config) {
    return to(env, service, config, null);
  }

  /**
   * Creates the log of a process whose lines stay on its host's disk.
   *
   * @param files null if they take no space
   */
  public static Log to(
      Env<?> env, String service, @Nullable LogConfig config, @Nullable LogFiles files) {
    if (config == null) {
      return new Log(env, service, null, null);
    }
    Disk disk = env.disk(Disk.Lifetime.MACHINE);
    String file = LogFile.PREFIX + env.self().process();
    LogFile found = disk.read(file, LogFile.class).orElseGet(() -> LogFile.empty(config));
    LogMeter meter = new LogMeter(env.metrics(), service, env.self().process());
    meter.lostInCrash.add(found.inProcess()); // unwritten lines of the previous process
    disk.write(file, found.inProcess(0));
    AppenderQueue queue =
        new AppenderQueue(
            config.queueSize(),
            (int) (config.queueSize() * config.discardingThreshold().value()),
            config.neverBlock());
    ActorRef<Appender.Command> appender =
        env.spawn(CHILD, Appender.spec(service, config, queue, file, meter, files));
    Runnable noted = () -> note(disk, file, queue, meter);
    return new Log(env, service, config, new Sink(queue, noted, meter, appender));
  }

  /** Records how many lines the process has not yet written to its file. */
  static void note(Disk disk, String file, AppenderQueue queue, LogMeter meter) {
    disk.write(file, LogFile.of(disk, file).inProcess(queue.held()));
    meter.queued.set((double) queue.held());
  }

  /** Returns the metrics of logs and agents, which every model that logs must include. */
  public static List<MetricInfo> metrics() {
    return Stream.concat(LogMeter.DOCUMENTATION.stream(), LogAgent.metrics().stream()).toList();
  }

  /** Writes a line at WARN. */
  public void warn(String kind) {
    write(Level.WARN, kind, 1);
  }

  /** Writes an error: as many lines at ERROR as are configured. */
  public void error(String kind) {
    write(Level.ERROR, kind, config == null ? 0 : config.errorLines());
  }

  /**
   * Writes identical lines.
   *
   * @param kind message name, such as {@code cannot_open_session}; rate limits apply per kind
   * @param count number of lines; each is admitted separately
   */
  public void write(Level level, String kind, int count) {
    if (config != null && count > 0) {
      write(
          kinds
              .computeIfAbsent(level, any -> new LinkedHashMap<>())
              .computeIfAbsent(
                  kind,
                  name -> new LineKind(service, kind, level, (int) config.lineSize().bytes())),
          count);
    }
  }

  /** Writes identical lines with a custom size, such as stack traces. */
  public void write(LineKind kind, int count) {
    Sink to = sink;
    if (to == null || count < 1) {
      return;
    }
    to.meter.written(kind.level(), count);
    int allowed = allowed(kind, count);
    to.meter.suppressed.add(count - allowed);
    if (allowed == 0) {
      return;
    }
    Lines lines = new Lines(kind, allowed, env.nowNanos());
    boolean idle = to.queue.size() == 0;
    AppenderQueue.Offered offered = to.queue.offer(lines);
    to.meter.discarded.add(offered.discarded());
    to.meter.refused.add(offered.refused());
    if (offered.waiting() > 0) {
      block(to, lines.of(offered.waiting()));
    }
    to.noted.run();
    if (idle && to.queue.size() > 0) {
      to.appender.tell(Appender.Work.INSTANCE);
    }
  }

  private void block(Sink to, Lines rest) {
    Runnable resume = env.block();
    long since = env.monotonicNanos();
    to.meter.blocked.set(++blocked);
    to.queue.await(
        rest,
        () -> {
          to.meter.blocked.set(--blocked);
          to.meter.blockedTime.recordNanos(env.monotonicNanos() - since);
          resume.run();
        });
  }

  private int allowed(LineKind kind, int count) {
    if (config == null || config.rateLimit() == null) {
      return count;
    }
    double perSecond = config.rateLimit().perSecond();
    return limits
        .computeIfAbsent(kind, one -> new TokenBucket(perSecond, perSecond))
        .takeUpTo(count, env.monotonicNanos());
  }
}
