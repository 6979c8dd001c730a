package dev.cascade.importer.fit;

import dev.cascade.importer.draft.Role;
import dev.cascade.importer.trace.Traces.Request;
import dev.cascade.importer.trace.Visit;
import dev.cascade.importer.trace.Visit.Attempt;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/** Traces of a chain of blocking servers whose limits are known. Times are seconds. */
final class QueueingChain {
  static final int UNLIMITED = 10_000;

  /** A server. Its own time shares its cores; a call of it first takes the network's time. */
  record Server(
      String name,
      int replicas,
      int threads,
      int cores,
      ToDoubleFunction<Random> own,
      ToDoubleFunction<Random> network) {
    Server(String name, int threads, ToDoubleFunction<Random> own) {
      this(name, 1, threads, UNLIMITED, own, exponential(0.0005));
    }
  }

  private record Event(double at, long number, Runnable action) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingDouble(Event::at).thenComparing(Event::number));
  private final List<List<Replica>> chain = new ArrayList<>();
  private final List<Request> requests = new ArrayList<>();
  private final Random random;
  private final double sampledShare;
  private double now;
  private long scheduled;

  QueueingChain(long seed, double sampledShare, List<Server> servers) {
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.sampledShare = sampledShare;
    for (Server server : servers) {
      List<Replica> replicas = new ArrayList<>();
      for (int i = 0; i < server.replicas(); i++) {
        replicas.add(new Replica(server, server.name() + "-" + i, chain.size()));
      }
      chain.add(replicas);
    }
  }

  static ToDoubleFunction<Random> exponential(double mean) {
    return random -> -mean * StrictMath.log(1 - random.nextDouble());
  }

  static ToDoubleFunction<Random> lognormal(double median, double sigma) {
    return random -> median * StrictMath.exp(sigma * random.nextGaussian());
  }

  /** Requests at these intervals, whether or not earlier ones have ended. */
  List<Request> open(ToDoubleFunction<Random> interval, double seconds) {
    for (double at = 0; at < seconds; at += interval.applyAsDouble(random)) {
      after(at, () -> send(() -> {}));
    }
    return run();
  }

  /** Requests of clients that each pause after an answer. */
  List<Request> closed(int clients, ToDoubleFunction<Random> pause, double seconds) {
    for (int i = 0; i < clients; i++) {
      repeat(pause, seconds);
    }
    return run();
  }

  private void repeat(ToDoubleFunction<Random> pause, double seconds) {
    if (now < seconds) {
      after(pause.applyAsDouble(random), () -> send(() -> repeat(pause, seconds)));
    }
  }

  private void send(Runnable then) {
    call(
        0,
        root -> {
          if (random.nextDouble() < sampledShare) {
            requests.add(new Request(random.nextLong(), "traces.json", sampledShare, root));
          }
          then.run();
        });
  }

  private List<Request> run() {
    while (!events.isEmpty()) {
      Event event = events.remove();
      now = event.at();
      event.action().run();
    }
    requests.sort(Comparator.comparingLong(request -> request.root().startMicros()));
    return requests;
  }

  private void after(double seconds, Runnable action) {
    events.add(new Event(now + seconds, scheduled++, action));
  }

  private long micros() {
    return (long) (now * 1e6);
  }

  private void call(int index, Consumer<Visit> answer) {
    Replica replica = chain.get(index).get(random.nextInt(chain.get(index).size()));
    after(
        replica.server.network().applyAsDouble(random),
        () -> {
          replica.queue.add(answer);
          replica.take();
        });
  }

  private final class Replica {
    final Server server;
    final String name;
    final int index;
    final Queue<Consumer<Visit>> queue = new ArrayDeque<>();
    int busy;

    /** Each job ends when the work that every job has got so far reaches its moment. */
    final PriorityQueue<Event> jobs = new PriorityQueue<>(events.comparator());

    double work;
    double workedUntil;
    long version;

    Replica(Server server, String name, int index) {
      this.server = server;
      this.name = name;
      this.index = index;
    }

    void take() {
      if (busy < server.threads() && !queue.isEmpty()) {
        busy++;
        Consumer<Visit> answer = queue.remove();
        long start = micros();
        share(
            () ->
                jobs.add(
                    new Event(
                        work + server.own().applyAsDouble(random),
                        scheduled++,
                        () -> callNext(start, answer))));
      }
    }

    void share(Runnable change) {
      work += (now - workedUntil) * speed();
      workedUntil = now;
      change.run();
      long own = ++version;
      if (!jobs.isEmpty()) {
        after(
            Math.max(0, jobs.element().at() - work) / speed(),
            () -> {
              if (own == version) {
                share(() -> after(0, jobs.remove().action()));
              }
            });
      }
    }

    double speed() {
      return Math.min(1, (double) server.cores() / jobs.size());
    }

    void callNext(long start, Consumer<Visit> answer) {
      long called = micros();
      if (index + 1 == chain.size()) {
        end(start, List.of(), answer);
      } else {
        call(
            index + 1,
            callee ->
                end(
                    start,
                    List.of(
                        new Visit.Hop(
                            called - start,
                            micros() - called,
                            true,
                            callee,
                            new Attempt(0, false, false))),
                    answer));
      }
    }

    void end(long start, List<Visit.Hop> hops, Consumer<Visit> answer) {
      busy--;
      answer.accept(
          new Visit(
              server.name(), name, Role.SERVER, "/", start, micros() - start, false, true, hops));
      take();
    }
  }
}
