package dev.cascade.engine;

import dev.cascade.engine.agent.Instrumenting;
import dev.cascade.engine.agent.OutsideReadings;
import dev.cascade.engine.agent.RealCall;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.random.RandomStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Answers the calls that users' plain processes make to the JDK's clocks and chance in a search.
 * One sentry serves the whole shard and looks up the host when it is asked, so turns cost nothing
 * more.
 */
final class PlainProcesses implements Sentry.Emulator {
  private final Shard shard;
  private final Sentry sentry;
  private final Map<String, Machine> machines = new TreeMap<>();
  private final Map<String, Long> readings = new TreeMap<>(); // by calling method
  private final Map<String, String> doubts = new TreeMap<>(); // by the method to allow
  private String answered = "";

  /** It outlasts a reboot, after which random ids must differ from the earlier ones. */
  private record Machine(long nanoOrigin, Random random, Set<String> allowed) {}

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
          return new Machine(Sentry.Emulator.nanoOrigin(random), random, new TreeSet<>());
        });
  }

  void allow(String method) {
    machine().allowed().add(method);
  }

  @Override
  public boolean allows(String caller) {
    return machine().allowed().contains(caller);
  }

  /** Warnings about times and threads from outside the run. */
  List<String> doubts() {
    return doubts.entrySet().stream()
        .filter(
            one -> machines.values().stream().noneMatch(on -> on.allowed().contains(one.getKey())))
        .map(
            one ->
                "%s If it cannot affect the result, call env.allow(\"%s\")."
                    .formatted(one.getValue(), one.getKey()))
        .toList();
  }

  @Override
  public void initializerUsesThread(String caller) {
    doubts.put(
        caller,
        "A static initializer runs code on a real thread%s, which the search does not test. Use a timer of the process."
            .formatted(Sentry.place()));
  }

  @Override
  public void answering(String caller) {
    answered = caller;
  }

  /** Walking the stack is costly, so only a method's 1st, 2nd, 4th, … reading does it. */
  private void noteReading() {
    if (Long.bitCount(readings.merge(answered, 1L, Long::sum)) == 1) {
      OutsideReadings.aroundThisTurn()
          .forEach(
              (method, place) ->
                  doubts.put(
                      method,
                      "The clock is also read outside the processes (%s). A timeout that counts from that time may never fire. Read it inside the process."
                          .formatted(place)));
    }
  }

  @Override
  public Instant now() {
    noteReading();
    return START.plusNanos(host().clockNanos());
  }

  @Override
  public long nanoTime() {
    noteReading();
    return machine().nanoOrigin() + host().monotonicNanos();
  }

  @Override
  public Random random() {
    return machine().random();
  }

  @Override
  public boolean isWholeJvm() {
    return false;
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
          case FILE -> "Use env.bufferedDisk";
          case BLOCKING -> "Use a timer, or pipeToSelf";
        };
    return "%s. If the call cannot affect the result, first call env.allow(\"%s\")."
        .formatted(cure, caller);
  }
}
