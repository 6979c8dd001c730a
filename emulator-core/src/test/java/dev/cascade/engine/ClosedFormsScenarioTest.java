package dev.cascade.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.HostSpec;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Queues whose answers are known, at loads from light to heavy. The time unit is the mean service
 * time (a millisecond). Tolerances come from the sample: see {@link Replications}.
 */
@Tag("incident")
class ClosedFormsScenarioTest {
  private static final double MEAN_NANOS = 1e6;

  /** From this load on single intervals are so wide that an error of some percent could pass. */
  private static final double HEAVY = 0.9;

  /** Ratios of measured to exact sojourn time, per run, for each heavily loaded system. */
  private static final List<double[]> AT_HEAVY_LOADS = new ArrayList<>();

  /** Number of heavily loaded systems when all tests run. */
  private static final int HEAVY_SYSTEMS = 14;

  /** A service time distribution and its squared coefficient of variation. */
  private enum Work implements ToDoubleFunction<RandomStream> {
    EXPONENTIAL(1) {
      @Override
      public double applyAsDouble(RandomStream random) {
        return random.nextExponential();
      }
    },
    CONSTANT(0) {
      @Override
      public double applyAsDouble(RandomStream random) {
        return 1;
      }
    },
    /** 0.1 with probability 0.9, else 9.1: the mean is 1, the second moment 8.29. */
    FAR_APART(0.9 * 0.01 + 0.1 * 82.81 - 1) {
      @Override
      public double applyAsDouble(RandomStream random) {
        return random.chance(0.9) ? 0.1 : 9.1;
      }
    },
    /** 0.5 with probability 0.8, else 3: varies as much as the exponential law. */
    APART(0.8 * 0.25 + 0.2 * 9 - 1) {
      @Override
      public double applyAsDouble(RandomStream random) {
        return random.chance(0.8) ? 0.5 : 3;
      }
    };

    private final double squaredVariation;

    Work(double squaredVariation) {
      this.squaredVariation = squaredVariation;
    }
  }

  /** A customer: when it came, and its work. */
  private record Customer(long arrivedNanos, long workNanos) {}

  /** An open queue whose arrival rate keeps the cores at utilization {@code load}. */
  private record Queue(
      double load, int cores, CpuDiscipline discipline, int threads, int capacity, Work work) {

    double perService() {
      return load * cores;
    }
  }

  /**
   * Measurements of one run.
   *
   * @param sojourn mean time from arrival to departure
   * @param shortSojourn mean sojourn time of customers with below-average work
   * @param lost fraction rejected by a full queue
   */
  private record Served(double sojourn, double shortSojourn, double lost) {}

  /** Accumulates sojourn times after the warm-up. */
  private static final class Meter {
    private long count;
    private double sojourns;
    private long shortCount;
    private double shortSojourns;

    void note(double sojourn, double work) {
      count++;
      sojourns += sojourn;
      if (work < 1) {
        shortCount++;
        shortSojourns += sojourn;
      }
    }

    void reset() {
      count = 0;
      sojourns = 0;
      shortCount = 0;
      shortSojourns = 0;
    }

    Served served(long lost) {
      return new Served(
          sojourns / count, shortSojourns / shortCount, (double) lost / (lost + count));
    }
  }

  /**
   * How long a run is warmed up and measured. A queue forgets in 2 (1 + v) / (1 - load)² services
   * at one core (the relaxation time of its diffusion, where v is the work's squared variation),
   * and several cores forget faster. From four of these times on an empty start is forgotten but
   * for e⁻³ of the mean, which over the next 45 is 0.1 %. A mean over T of these times has a
   * relative deviation of about 1 / sqrt(T / 2), halved at light loads: 20 runs of 45 give an
   * interval of ±16 %, within the ±20 % that still say something.
   */
  private record Lengths(Duration warmUp, Duration measured) {
    private static final double LEAST_CUSTOMERS = 5_000;

    static Lengths of(double load, int cores, Work work) {
      double memory = 2 * (1 + work.squaredVariation) / ((1 - load) * (1 - load)) / cores;
      double services = Math.max(60 * memory, LEAST_CUSTOMERS / (load * cores));
      return new Lengths(services(services / 15), services(services));
    }

    private static Duration services(double count) {
      return Duration.ofNanos(Math.round(count * MEAN_NANOS));
    }
  }

  /** Generates open-loop arrivals and assigns them to the threads round-robin. */
  private static Behavior<Object> door(Env<Object> env, Queue queue, Meter meter) {
    return Behaviors.setup(
        context -> {
          List<ActorRef<Customer>> threads = new ArrayList<>();
          for (int i = 0; i < queue.threads(); i++) {
            threads.add(env.spawn("thread-" + i, thread(queue, meter)));
          }
          RandomStream arrivals = env.random("arrivals");
          RandomStream services = env.random("services");
          double gap = MEAN_NANOS / queue.perService();
          int[] turn = new int[1];
          context.getSelf().tell("next");
          return Behaviors.receiveMessage(
              next -> {
                long work = Math.round(queue.work().applyAsDouble(services) * MEAN_NANOS);
                threads
                    .get(turn[0]++ % queue.threads())
                    .tell(new Customer(env.nowNanos(), Math.max(1, work)));
                Duration wait = Duration.ofNanos(Math.round(arrivals.nextExponential() * gap));
                context.scheduleOnce(wait, context.getSelf(), "next");
                return Behaviors.same();
              });
        });
  }

  private static ProcessSpec<Customer> thread(Queue queue, Meter meter) {
    return station((env, customer) -> note(env, customer, meter))
        .mailbox(queue.capacity(), Overflow.DROP_NEWEST);
  }

  /** Callback for a customer whose service has finished. */
  private interface Departure {
    void accept(Env<Customer> env, Customer customer);
  }

  private static ProcessSpec<Customer> station(Departure departure) {
    return ProcessSpec.<Customer>of(
            env ->
                Behaviors.receiveMessage(
                    customer -> {
                      departure.accept(env, customer);
                      return Behaviors.same();
                    }))
        .cost(customer -> new Cost(customer.workNanos(), 0));
  }

  private static void note(Env<?> env, Customer customer, Meter meter) {
    meter.note(
        (env.nowNanos() - customer.arrivedNanos()) / MEAN_NANOS, customer.workNanos() / MEAN_NANOS);
  }

  private static List<Served> serve(Queue queue) {
    Lengths lengths = Lengths.of(queue.load(), queue.cores(), queue.work());
    return Replications.run(seed -> serve(queue, lengths, seedOf(queue, seed)));
  }

  /** Every system has seeds of its own, or one lucky stream of arrivals would bias them all. */
  private static long seedOf(Object system, long seed) {
    return 1_000L * system.toString().hashCode() + seed;
  }

  private static void assertSojourn(double load, List<Served> runs, double exact) {
    if (load >= HEAVY) {
      AT_HEAVY_LOADS.add(runs.stream().mapToDouble(run -> run.sojourn() / exact).toArray());
    }
    Replications.of(runs, Served::sojourn).assertMean(exact);
  }

  /**
   * One system's interval is up to ±16 % wide ({@link Lengths}): a standard error of 3.3 % by
   * Student's 4.9. The mean of 14 has 3.3 / √14 = 0.9 %, and 3.9 of these to each side. So an error
   * of 5 % that is common to all heavy loads is missed once in ten times, and one of 10 % never.
   */
  @AfterAll
  static void heavyLoadsTogetherAreExactWithinFivePercent() {
    if (AT_HEAVY_LOADS.size() == HEAVY_SYSTEMS) { // false when a single test is run
      Replications pooled = Replications.pooled(AT_HEAVY_LOADS);
      assertThat(pooled.halfWidth()).isLessThan(0.05);
      pooled.assertMean(1);
    }
    AT_HEAVY_LOADS.clear();
  }

  private static Served serve(Queue queue, Lengths lengths, long seed) {
    return serve(
        lengths,
        seed,
        HostSpec.cores(queue.cores()).discipline(queue.discipline()),
        meter -> ProcessSpec.<Object>of(env -> door(env, queue, meter)));
  }

  private static Served serve(
      Lengths lengths, long seed, HostSpec host, Function<Meter, ProcessSpec<Object>> customers) {
    Meter meter = new Meter();
    World world =
        World.of()
            .seed(seed)
            .hosts("node", 1, host, boot -> boot.start("main", customers.apply(meter)));
    try (Engine engine = World.run(world.start(), lengths.warmUp())) {
      meter.reset();
      long lostBefore = engine.messages().droppedTotal();
      World.run(engine, lengths.warmUp().plus(lengths.measured()));
      assertThat(engine.messages().missing()).isZero();
      return meter.served(engine.messages().droppedTotal() - lostBefore);
    }
  }

  private static Queue single(double load, Work work) {
    return new Queue(load, 1, CpuDiscipline.PROCESSOR_SHARING, 1, 1_000_000, work);
  }

  /**
   * Returns a queue with enough threads that customers rarely share one and compete only for cores.
   */
  private static Queue crowd(double load, int cores, CpuDiscipline discipline, Work work) {
    return new Queue(load, cores, discipline, load > 0.9 ? 1_000 : 400, 1_000_000, work);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.3, 0.5, 0.7, 0.9, 0.95})
  void mm1(double load) {
    List<Served> runs = serve(single(load, Work.EXPONENTIAL));

    assertSojourn(load, runs, 1 / (1 - load));
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(doubles = {0.3, 0.5, 0.7, 0.9, 0.95})
  void md1(double load) {
    List<Served> runs = serve(single(load, Work.CONSTANT));

    assertSojourn(load, runs, 1 + load / (2 * (1 - load)));
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "4, 0.3", "4, 0.5", "4, 0.7", "4, 0.9", "4, 0.95",
    "16, 0.3", "16, 0.5", "16, 0.7", "16, 0.9", "16, 0.95"
  })
  void mmc(int cores, double load) {
    double offered = cores * load;
    double term = 1;
    double sum = 0;
    for (int i = 0; i < cores; i++) {
      sum += term;
      term *= offered / (i + 1);
    }
    double waits = term / (1 - load) / (sum + term / (1 - load)); // Erlang's C

    List<Served> runs =
        serve(crowd(load, cores, CpuDiscipline.FIRST_COME_FIRST_SERVED, Work.EXPONENTIAL));

    assertSojourn(load, runs, 1 + waits / (cores * (1 - load)));
  }

  /** Capacities are chosen to reject a few percent of customers; one queue is overloaded. */
  @Tag("long")
  @ParameterizedTest
  @CsvSource({"0.3, 3", "0.5, 4", "0.7, 6", "0.9, 10", "0.95, 10", "1.5, 10"})
  void mm1k(double load, int places) {
    double weights = 0;
    double number = 0;
    for (int n = 0; n <= places; n++) {
      weights += Math.pow(load, n);
      number += n * Math.pow(load, n);
    }
    double full = Math.pow(load, places) / weights;
    Queue queue = new Queue(load, 1, CpuDiscipline.PROCESSOR_SHARING, 1, places, Work.EXPONENTIAL);
    // A full queue relaxes in about places² service times, so 20,000 span hundreds of those.
    Lengths lengths = new Lengths(Lengths.services(1_000), Lengths.services(20_000));

    List<Served> runs = Replications.run(seed -> serve(queue, lengths, seed));

    Replications.of(runs, Served::lost).assertMean(full);
    Replications.of(runs, Served::sojourn).assertMean(number / weights / (load * (1 - full)));
  }

  /** The heaviest load uses less variable work, so that its queue relaxes four times as fast. */
  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "0.3, FAR_APART",
    "0.5, FAR_APART",
    "0.7, FAR_APART",
    "0.9, FAR_APART",
    "0.95, APART"
  })
  void mg1FirstComeFirstServed(double load, Work work) {
    // Pollaczek and Khinchine
    double wait = load * (1 + work.squaredVariation) / (2 * (1 - load));

    List<Served> runs = serve(crowd(load, 1, CpuDiscipline.FIRST_COME_FIRST_SERVED, work));

    assertSojourn(load, runs, 1 + wait);
    Replications.of(runs, Served::shortSojourn).assertMean(shortWork(work) + wait);
  }

  /**
   * A service of x takes x / (1 - load), whatever the distribution: the two disciplines differ by a
   * factor of 21 for the short ones at a load of 0.5 (4.2 against 0.2 services).
   */
  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "0.3, FAR_APART",
    "0.5, FAR_APART",
    "0.7, FAR_APART",
    "0.9, FAR_APART",
    "0.95, APART"
  })
  void mg1ProcessorSharing(double load, Work work) {
    List<Served> runs = serve(crowd(load, 1, CpuDiscipline.PROCESSOR_SHARING, work));

    assertSojourn(load, runs, 1 / (1 - load));
    Replications.of(runs, Served::shortSojourn).assertMean(shortWork(work) / (1 - load));
  }

  private static double shortWork(Work work) {
    return work == Work.APART ? 0.5 : 0.1;
  }

  @ParameterizedTest
  @CsvSource({"0.3, CONSTANT", "0.3, EXPONENTIAL", "0.7, CONSTANT", "0.7, EXPONENTIAL"})
  void processorSharingDoesNotCareForTheDistribution(double load, Work work) {
    List<Served> runs = serve(crowd(load, 1, CpuDiscipline.PROCESSOR_SHARING, work));

    assertSojourn(load, runs, 1 / (1 - load));
  }

  /** Burke: what leaves M/M/1 is Poisson again. Two threads on two cores, each with its queue. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(doubles = {0.3, 0.5, 0.7, 0.9, 0.95})
  void aTandemIsTwoQueuesThatKnowNothingOfEachOther(double load) {
    Lengths lengths = Lengths.of(load, 1, Work.EXPONENTIAL);

    List<Served> runs =
        Replications.run(
            seed ->
                serve(
                    lengths,
                    seedOf("tandem " + load, seed),
                    HostSpec.cores(2),
                    meter -> ProcessSpec.<Object>of(env -> tandem(env, load, meter))));

    assertSojourn(load, runs, 2 / (1 - load));
  }

  private static Behavior<Object> tandem(Env<Object> env, double load, Meter meter) {
    return Behaviors.setup(
        context -> {
          RandomStream random = env.random("tandem");
          ActorRef<Customer> second =
              env.spawn("second", station((at, customer) -> note(at, customer, meter)));
          ActorRef<Customer> first =
              env.spawn(
                  "first",
                  station(
                      (at, customer) ->
                          second.tell(
                              new Customer(
                                  customer.arrivedNanos(),
                                  Math.round(random.nextExponential() * MEAN_NANOS)))));
          context.getSelf().tell("next");
          return Behaviors.receiveMessage(
              next -> {
                long work = Math.round(random.nextExponential() * MEAN_NANOS);
                first.tell(new Customer(env.nowNanos(), work));
                context.scheduleOnce(
                    Duration.ofNanos(Math.round(random.nextExponential() * MEAN_NANOS / load)),
                    context.getSelf(),
                    "next");
                return Behaviors.same();
              });
        });
  }
}
