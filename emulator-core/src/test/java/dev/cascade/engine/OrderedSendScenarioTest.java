package dev.cascade.engine;

import static dev.cascade.testkit.protocols.Actors.actor;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.network.LinkProfile;
import dev.cascade.network.NetworkPlan;
import dev.cascade.network.ProcessNames;
import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import dev.cascade.schedule.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three hosts send rising numbers to each other and to themselves, under generated faults. */
class OrderedSendScenarioTest {
  private static final int HOSTS = 3;
  private static final int TICK_MILLIS = 10;
  private static final int TICKS = 20;
  private static final int FAULTY_TICKS = 16;
  private static final int BURST = 3;
  private static final HostSet ALL = new HostSet.All();

  record Numbered(String from, long number) implements WireMessage {}

  private record Result(Map<String, List<Long>> byPair, String traceHash, long unaccounted) {}

  private static Consumer<Object> node(
      Env<Object> env, TimerScheduler<Object> timers, boolean isOrdered) {
    timers.startTimerWithFixedDelay("tick", ofMillis(TICK_MILLIS));
    return message -> {
      long tick = env.now().toMillis() / TICK_MILLIS;
      if (message instanceof Numbered got) {
        env.event(got.from() + " to " + env.self().host(), "number", Long.toString(got.number()));
        return;
      }
      for (int i = 0; tick <= TICKS && i < BURST * HOSTS; i++) {
        Numbered next = new Numbered(env.self().host(), (tick - 1) * BURST + i / HOSTS + 1);
        if (isOrdered) {
          env.sendInOrder(World.main("node-" + (1 + i % HOSTS)), next);
        } else {
          env.send(World.main("node-" + (1 + i % HOSTS)), next);
        }
      }
    };
  }

  private static void inject(Engine engine, RandomStream random, String name, boolean mayLose) {
    String host = "node-" + (1 + random.nextInt(HOSTS));
    HostSet from =
        random.chance(0.5) ? ALL : new HostSet.Processes(ALL, ProcessNames.of(List.of("main")));
    Consumer<LinkFault.Effect> link =
        effect -> engine.applyLinkFault(name, new LinkFault(from, ALL, effect));
    switch (random.nextInt(mayLose ? 11 : 7)) {
      case 0 -> link.accept(new LinkFault.Delay(ofMillis(30), ofMillis(30)));
      case 1 -> link.accept(new LinkFault.Delay(Duration.ofHours(1), Duration.ZERO));
      case 2 -> link.accept(new LinkFault.Duplicate(0.5));
      case 3 -> link.accept(new LinkFault.Narrow(5_000));
      case 4 -> engine.bandwidth(host, 30_000);
      case 5, 6 -> engine.liftLinkFaults("fault");
      case 7 -> link.accept(new LinkFault.Loss(0.3));
      case 8 -> link.accept(new LinkFault.Swallow());
      case 9 -> {
        engine.crashProcess(World.main(host));
        engine.startProcess(World.main(host));
      }
      default -> {
        engine.crashHost(host);
        engine.bootHost(host);
      }
    }
  }

  private static Result run(World world, long seed, boolean mayLose, boolean isOrdered) {
    world
        .seed(seed)
        .network(NetworkPlan.uniform(LinkProfile.of(ofMillis(4), ofMillis(2))))
        .<Object>running("node", HOSTS, env -> actor(timers -> node(env, timers, isOrdered)));
    try (Engine engine = world.start()) {
      RandomStream random = RandomStream.of(seed);
      long unaccounted = 0;
      for (long tick = 1; tick <= FAULTY_TICKS; tick++) {
        inject(engine, random, "fault-" + tick, mayLose);
        unaccounted +=
            Math.abs(World.run(engine, ofMillis(tick * TICK_MILLIS)).messages().missing());
      }
      engine.liftLinkFaults("fault");
      World.run(engine, ofMillis(600)).gather();
      unaccounted += Math.abs(engine.messages().missing());
      Map<String, List<Long>> byPair = new TreeMap<>();
      for (RecordedEvent event : engine.takeEvents()) {
        byPair
            .computeIfAbsent(event.name(), pair -> new ArrayList<>())
            .add(Long.valueOf(event.fields().get("number")));
      }
      return new Result(byPair, engine.traceHash(), unaccounted);
    }
  }

  static LongStream seeds() {
    Long one = Long.getLong("cascade.orderSeed");
    return one != null
        ? LongStream.of(one)
        : LongStream.rangeClosed(1, Boolean.getBoolean("cascade.full") ? 100 : 6);
  }

  @Tag("incident")
  @ParameterizedTest
  @MethodSource("seeds")
  void messagesArriveAtMostOnceAndInOrderOnAnyShardsAndSchedule(long seed) {
    String repeat =
        "mvn test -pl emulator-core -Dtest=OrderedSendScenarioTest -Dcascade.orderSeed=" + seed;
    boolean mayLose = seed % 2 == 0;
    Result plain = run(World.of(), seed, mayLose, true);
    Result pct = run(World.of().schedule(Schedule.parse("pct")), seed, mayLose, true);
    Result delay = run(World.of().schedule(Schedule.parse("delay")), seed, mayLose, true);

    assertThat(run(World.of().shards(2).members(2).checked(), seed, mayLose, true))
        .as(repeat)
        .isEqualTo(plain);
    for (Result result : List.of(plain, pct, delay)) {
      assertThat(result.unaccounted()).as(repeat).isZero();
      assertThat(result.byPair()).as(repeat).hasSize(HOSTS * HOSTS);
      for (List<Long> numbers : result.byPair().values()) {
        long firstCertain = mayLose ? FAULTY_TICKS * BURST + 1 : 1;
        assertThat(numbers)
            .as(repeat)
            .isSorted()
            .doesNotHaveDuplicates()
            .containsAll(LongStream.rangeClosed(firstCertain, TICKS * BURST).boxed().toList());
      }
    }
  }

  @Test
  void plainSendReordersInTheSameWorld() {
    assertThat(run(World.of(), 1, false, false).byPair().values())
        .anyMatch(numbers -> !numbers.equals(numbers.stream().sorted().toList()));
  }
}
