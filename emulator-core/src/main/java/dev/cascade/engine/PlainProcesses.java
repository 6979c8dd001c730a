package dev.cascade.engine;

import dev.cascade.engine.agent.ClockOrigins;
import dev.cascade.engine.agent.Instrumenting;
import dev.cascade.engine.agent.QueueWorkers;
import dev.cascade.engine.agent.RealCall;
import dev.cascade.engine.agent.RealClock;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.engine.check.Usage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Answers the calls that users' plain processes make to the JDK's clocks and chance in a search.
 * One sentry serves the whole shard and looks up the host when it is asked, so turns cost nothing
 * more.
 */
final class PlainProcesses implements Sentry.Emulator {
  /** Nine years, which no machine has been up: emulated and real nanoTime differ by their size. */
  private static final long UPTIME_NANOS = 1L << 58;

  private final ClockOrigins origins = ClockOrigins.current();
  private final long startNanos = Duration.between(Instant.EPOCH, origins.wall()).toNanos();
  private final Shard shard;
  private final Sentry sentry;
  private final Map<String, Machine> machines = new TreeMap<>();
  private final Set<String> feeders = new TreeSet<>(); // methods that have added to a queue
  private final Map<String, String> doubts = new TreeMap<>(); // by the method to allow
  private @Nullable String firstReading;

  /** It outlasts a reboot, after which random ids must differ from the earlier ones. */
  private record Machine(
      long nanoOrigin, Random random, Set<String> allowed, Map<RealClock, Long> lastReadings) {}

  PlainProcesses(Shard shard) {
    Instrumenting.installForPlainProcesses();
    this.shard = shard;
    this.sentry = new Sentry("a host with a plain process", List.of(), true, this);
  }

  Sentry sentry() {
    return sentry;
  }

  private HostRuntime host() {
    return Objects.requireNonNull(shard.currentHost());
  }

  private Machine machine() {
    return machines.computeIfAbsent(
        host().name(),
        name -> {
          RandomStream stream = shard.stream("jdk").fork(name);
          Random random = new Random(stream.nextLong());
          return new Machine(
              origins.monotonic().applyAsLong(UPTIME_NANOS + Sentry.Emulator.nanoOrigin(random)),
              random,
              new TreeSet<>(),
              new EnumMap<>(RealClock.class));
        });
  }

  void allow(String method) {
    machine().allowed().add(method);
  }

  @Override
  public boolean allows(String caller) {
    return machine().allowed().contains(caller);
  }

  /** Returns the signs of times and threads from outside the run. */
  List<Usage> usage() {
    Set<String> allowed = new TreeSet<>();
    machines.values().forEach(machine -> allowed.addAll(machine.allowed()));
    List<Usage> all = new ArrayList<>();
    doubts.forEach(
        (method, doubt) -> {
          if (!allowed.contains(method)) {
            all.add(
                Usage.doubt(
                    Usage.EMULATED_TIME,
                    "%s If it cannot affect the result, call env.allow(\"%s\")."
                        .formatted(doubt, method)));
          }
        });
    if (firstReading != null && all.isEmpty()) { // a run that warns needs no further check
      all.add(Usage.of(Usage.Topic.CLOCK, "", firstReading, true));
    }
    allowed.forEach(name -> all.add(Usage.of(Usage.Topic.ALLOWED, "", name, true)));
    return all;
  }

  @Override
  public void initializerUsesThread(String caller) {
    doubts.put(
        caller,
        "A static initializer runs code on a real thread%s, which the search does not test. Use a timer of the process."
            .formatted(Sentry.place()));
  }

  @Override
  public void feeding(Object queue, String caller) {
    if (feeders.add(caller) && QueueWorkers.isAnyWaitingAt(queue.getClass())) {
      doubts.put(
          caller,
          "A process adds to a queue%s that a real thread may take from. The search does not test that thread's work. Use a child actor."
              .formatted(Sentry.place()));
    }
  }

  @Override
  public void comparing(double first, double second, String caller) {
    Machine machine = isInTurn() ? machines.get(host().name()) : null;
    if (machine == null || doubts.containsKey(caller)) {
      return;
    }
    for (Map.Entry<RealClock, Long> last : machine.lastReadings().entrySet()) {
      if (last.getKey().isMixed(first, second, last.getValue(), shard.nowNanos())) {
        doubts.put(
            caller,
            "A process compares its emulated clock with a real time%s, maybe from a static field or the test. Such a timeout fires at once or never. Read both times inside the process."
                .formatted(Sentry.place()));
      }
    }
  }

  @Override
  public Instant now() {
    return Instant.EPOCH.plusNanos(read(RealClock.WALL, startNanos + host().clockNanos()));
  }

  @Override
  public long nanoTime() {
    return read(RealClock.MONOTONIC, machine().nanoOrigin() + host().monotonicNanos());
  }

  /** A static field outlasts host and run, so it gets the real time, which can be recognized. */
  private long read(RealClock clock, long emulatedNanos) {
    if (sentry.isInUsersInitializer()) {
      return clock.nanos();
    }
    if (firstReading == null) {
      firstReading = Sentry.place();
    }
    machine().lastReadings().put(clock, emulatedNanos);
    return emulatedNanos;
  }

  @Override
  public Random random() {
    return machine().random();
  }

  @Override
  public boolean isInTurn() {
    return shard.currentHost() != null;
  }

  @Override
  public void refused(IllegalStateException refusal) {
    shard.guard().unplanned(null, new CannotEmulateException(refusal));
  }

  @Override
  public String advice(RealCall.Kind kind, String caller) {
    String cure =
        switch (kind) {
          case CLOCK -> "Use env.now() or Instant.now()";
          case RANDOM -> "Use env.random(purpose)";
          case THREAD -> "Use a child actor, or the context's executor";
          case NETWORK -> "Use env.send or env.request";
          case BLOCKING -> "Use a timer, or pipeToSelf";
        };
    return "%s. If the call cannot affect the result, first call env.allow(\"%s\")."
        .formatted(cure, caller);
  }
}
