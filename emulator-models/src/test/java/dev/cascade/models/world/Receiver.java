package dev.cascade.models.world;

import dev.cascade.engine.Entry;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.HostSpec;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Test servers that succeed, fail or stay silent on command, and record incoming requests. */
public final class Receiver {
  /** How servers respond to requests. */
  public enum Mood {
    /** They answer 200. */
    WELL,
    /** They answer 503. */
    SICK,
    /** They drop connections. */
    SILENT
  }

  /**
   * A received request.
   *
   * @param host receiving host
   * @param path requested path
   * @param seconds arrival time
   */
  public record Arrival(String host, String path, double seconds) {}

  private record Be(Mood mood) implements WireMessage {}

  private static final String PROCESS = "receiver";

  private final String name;
  private final List<Arrival> arrivals = new ArrayList<>();

  /** Servers that will be hosts {@code <name>-1} and on. */
  public Receiver(String name) {
    this.name = name;
  }

  /** Returns the servers' topology entry; all start healthy. */
  public Entry entry(int hosts) {
    return Entry.of(
        name,
        hosts,
        placement -> {
          placement.template(
              "host",
              HostSpec.cores(1),
              boot ->
                  boot.start(
                      PROCESS, ProcessSpec.<WireMessage>of(env -> behavior(env, Mood.WELL))));
          placement.serves("host", PROCESS);
          placement.replicas("host");
        });
  }

  private Behavior<WireMessage> behavior(Env<WireMessage> env, Mood mood) {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Be be) {
            return behavior(env, be.mood());
          } else if (message instanceof HttpRequest request) {
            arrivals.add(new Arrival(env.host().name(), request.path(), env.nowNanos() / 1e9));
            switch (mood) {
              case WELL -> env.reply(request.replyTo(), HttpResponse.OK);
              case SICK -> env.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
              case SILENT -> env.discard(request, "silent");
            }
          }
          return Behaviors.same();
        });
  }

  /** Returns the address of one server. */
  public Address address(int number) {
    return Address.of(name + "-" + number, PROCESS);
  }

  /** Sets how one server responds from now on. */
  public void become(TestWorld world, int number, Mood mood) {
    world.engine().command(address(number), new Be(mood), Duration.ZERO);
  }

  /** Returns all received requests in arrival order. */
  public List<Arrival> arrivals() {
    return arrivals;
  }

  /** Returns the requests received for a path. */
  public List<Arrival> arrivals(String path) {
    return arrivals.stream().filter(arrival -> arrival.path().equals(path)).toList();
  }
}
