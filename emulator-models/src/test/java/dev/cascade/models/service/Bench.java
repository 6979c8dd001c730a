package dev.cascade.models.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.Entry;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.world.Asker;
import dev.cascade.models.world.Entries;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.Address;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.SessionLimit;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;

/** A topology with a service named front, and a client that asks it. */
final class Bench implements AutoCloseable {
  static final Address FRONT = Address.of("front-1", ServiceModel.PROCESS);

  final TestWorld world;
  private final Asker asker = new Asker();

  /** Starts entries that are written as in a scenario. */
  Bench(String topology) {
    this(Entries.read(topology).stream());
  }

  private Bench(Stream<Entry> entries) {
    world =
        TestWorld.start(1, Stream.concat(entries, Stream.of(asker.entry())).toArray(Entry[]::new));
  }

  /** Starts entries with a database named db, to which pools keep their connections. */
  static Bench withDatabase(String topology) {
    SessionLimit limit = new SessionLimit(Integer.MAX_VALUE, true, false);
    return new Bench(
        Entries.read(topology).stream()
            .map(
                entry ->
                    new Entry(
                        entry.name(),
                        entry.place().andThen(placement -> placement.sessions("db", limit)),
                        entry.replicas(),
                        entry.zones())));
  }

  /** Sends requests at once, and returns the number of the last. */
  int send(String path, int requests) {
    int last = -1;
    for (int i = 0; i < requests; i++) {
      last = send(to -> new HttpRequest(path, to));
    }
    return last;
  }

  int send(Function<ReplyTo, WireRequest> request) {
    return send(Duration.ofHours(1), request);
  }

  int send(Duration timeout, Function<ReplyTo, WireRequest> request) {
    return asker.ask(world, FRONT, timeout, request);
  }

  /** Sends a request to the server of another host. */
  void sendTo(String host, String path) {
    Address server = Address.of(host, ServiceModel.PROCESS);
    asker.ask(world, server, Duration.ofHours(1), to -> new HttpRequest(path, to));
  }

  Outcome outcome(int request) {
    return asker.answer(request);
  }

  /** Sends one request, and returns its status and the whole seconds that it took: "200 3s". */
  String ask(String path) {
    int request = send(path, 1);
    world.runFor(Duration.ofMillis(500));
    int seconds = 0;
    for (; !asker.hasAnswer(request) && seconds < 600; seconds++) {
      world.runFor(Duration.ofSeconds(1));
    }
    return status(request) + " " + seconds + "s";
  }

  int status(int request) {
    return ((HttpResponse) Asker.message(asker.answer(request))).status();
  }

  void run(int seconds) {
    world.runFor(Duration.ofSeconds(seconds));
  }

  /** The number of calls of a name that have ended. */
  long calls(String name) {
    return world.count("http_client_calls_total", "call=\"" + name + "\"");
  }

  @Override
  public void close() {
    try (TestWorld closing = world) {
      assertThat(closing.engine().messages().missing()).isZero();
    }
  }
}
