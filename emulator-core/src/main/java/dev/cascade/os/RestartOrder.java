package dev.cascade.os;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Operation;
import dev.cascade.node.RollingRestart;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A stop signal and a new start, as a part of a rolling restart. A process passes it on when it is
 * ready again.
 */
public interface RestartOrder extends WireMessage {
  /** The processes that follow. */
  List<Address> next();

  /** The time after which no further restart begins. */
  long untilNanos();

  /** Sends the first order, which a factory makes of the two values. */
  static void begin(
      Operation<?> operation,
      RollingRestart.Keys keys,
      BiFunction<List<Address>, Long, RestartOrder> factory) {
    List<Address> all =
        keys.hosts(operation).stream().map(host -> Address.of(host, operation.entry())).toList();
    if (!all.isEmpty()) {
      long until =
          keys.within() == null
              ? Long.MAX_VALUE
              : operation.monotonicNanos() + keys.within().toNanos();
      operation.command(all.get(0), factory.apply(rest(all), until), Duration.ZERO);
    }
  }

  /** Sends the next order, if there is one. */
  default void passOn(Env<?> env, BiFunction<List<Address>, Long, RestartOrder> factory) {
    if (!next().isEmpty() && env.monotonicNanos() < untilNanos()) {
      env.sendInOrder(next().get(0), factory.apply(rest(next()), untilNanos()));
    }
  }

  private static List<Address> rest(List<Address> all) {
    return List.copyOf(all.subList(1, all.size()));
  }
}
