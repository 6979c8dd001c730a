package dev.cascade.models.world;

import dev.cascade.fault.FaultKind;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.random.RandomStream;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.testkit.Processes;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The parts that fault searches on the bundled models share. */
public final class Searches {
  /** A client's request, and its handler of the response, if one comes. */
  public record Request(Function<ReplyTo, WireRequest> message, Consumer<WireMessage> then) {}

  private record Answered(Request request, Outcome outcome) {}

  /** Limit of open requests. Each further one may double the work of checking a history. */
  private static final int OPEN_MAX = 8;

  private Searches() {}

  /** Returns the size of a search, which is a hundred times larger with cascade.full. */
  public static int runs(int usual) {
    return Boolean.getBoolean("cascade.full") ? 100 * usual : usual;
  }

  /** Returns every kind of fault on these entries. */
  public static FaultKind[] allKinds(String... entries) {
    return Stream.of(FaultKind.Type.values())
        .filter(type -> !type.isAction() && !type.isOfPrograms())
        .map(type -> new FaultKind(type, List.of(entries), null, null, 0, false))
        .toArray(FaultKind[]::new);
  }

  /** Returns a client that sends numbered requests at an interval, each to a random server. */
  public static TopologyEntry<?> client(
      List<Address> servers, Duration interval, BiFunction<Env<?>, Long, Request> requests) {
    return Processes.<Object>process("client", env -> client(env, servers, interval, requests));
  }

  private static Behavior<Object> client(
      Env<Object> env,
      List<Address> servers,
      Duration interval,
      BiFunction<Env<?>, Long, Request> requests) {
    RandomStream random = env.random("server");
    return Behaviors.withTimers(
        timers -> {
          timers.startSingleTimer(0L, interval);
          return Behaviors.receiveMessage(
              message -> {
                if (message instanceof Long number) {
                  Request next = requests.apply(env, number);
                  env.request(
                      random.pick(servers),
                      next.message(),
                      interval.multipliedBy(OPEN_MAX),
                      end -> new Answered(next, end));
                  timers.startSingleTimer(number + 1, interval);
                } else if (message instanceof Answered answered
                    && answered.outcome() instanceof Outcome.Reply reply) {
                  answered.request().then().accept(reply.message());
                }
                return Behaviors.same();
              });
        });
  }
}
