package dev.cascade.models.consul;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A program's client of Consul. Like the agent on a program's host it asks one server until a call
 * fails there, then the next (agent/consul/client.go, Consul 1.2.3).
 */
public final class ConsulClient {
  /** How a call ended; to be given to {@link #on}. */
  public record Answered(long call, Outcome outcome) implements WireMessage {}

  private record Open(
      Function<ReplyTo, ConsulCall> call,
      Consumer<ConsulReply> then,
      long deadlineNanos,
      int serversLeft) {}

  /** Limit of open calls per client: a guess, eight times that of Vault's storage. */
  private static final int OPEN_MOST = 1000;

  private final Env<WireMessage> env;
  private final ArrayDeque<Address> servers;
  private final TreeMap<Long, Open> open = new TreeMap<>();
  private long lastNumber;

  /** A client that begins with one of the servers at random. */
  public ConsulClient(Env<WireMessage> env, List<Address> servers) {
    if (servers.isEmpty()) {
      throw new IllegalArgumentException("The servers (0) of Consul must be at least 1.");
    }
    this.env = env;
    List<Address> shuffled = new ArrayList<>(servers);
    env.random("consul-servers").shuffle(shuffled);
    this.servers = new ArrayDeque<>(shuffled);
  }

  /**
   * Asks a server.
   *
   * @param then gets the answer; {@link ConsulReply.Failed} if there was none in time
   */
  public void ask(
      Duration timeout, Function<ReplyTo, ConsulCall> call, Consumer<ConsulReply> then) {
    if (open.size() >= OPEN_MOST) {
      ConsulReply failed = new ConsulReply.Failed("too many open calls");
      env.dropped(failed, "too-many-open-calls");
      then.accept(failed);
      return;
    }
    send(new Open(call, then, env.monotonicNanos() + timeout.toNanos(), servers.size()));
  }

  private void send(Open request) {
    long number = ++lastNumber;
    open.put(number, request);
    env.request(
        servers.getFirst(),
        request.call(),
        Duration.ofNanos(Math.max(1, request.deadlineNanos() - env.monotonicNanos())),
        outcome -> new Answered(number, outcome));
  }

  /** Handles a response. */
  public void on(Answered answered) {
    Open request = open.remove(answered.call());
    if (request == null) {
      return;
    }
    ConsulReply reply =
        answered.outcome() instanceof Outcome.Reply answer
                && answer.message() instanceof ConsulReply consul
            ? consul
            : new ConsulReply.Failed("no answer");
    if (reply instanceof ConsulReply.Failed) {
      servers.addLast(servers.removeFirst());
    }
    // A server that refused has done nothing: the next one can be asked at once, even for a write.
    if (answered.outcome() instanceof Outcome.Refused
        && request.serversLeft() > 1
        && env.monotonicNanos() < request.deadlineNanos()) {
      send(
          new Open(
              request.call(), request.then(), request.deadlineNanos(), request.serversLeft() - 1));
    } else {
      request.then().accept(reply);
    }
  }
}
