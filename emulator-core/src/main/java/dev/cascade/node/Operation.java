package dev.cascade.node;

import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The context and operations available to an {@link Action} while it runs.
 *
 * @param <C> the model's configuration
 */
public interface Operation<C> {
  /** The entry that is acted upon. */
  String entry();

  /** The service that the step's target names: {@code web} in {@code cluster/web}. */
  Optional<String> service();

  /** The filters of the step's target. */
  Selection selection();

  /** The time of the step, as {@link Env#monotonicNanos} gives it. */
  long monotonicNanos();

  /** Its configuration. */
  C config();

  /** The entry's current hosts that match the step's target, ordered by name. */
  List<HostInfo> hosts();

  /**
   * The programs that the step's target selects: its running pods, or else a process on each host.
   *
   * @param process the name of the program's process on a host
   */
  List<Address> programs(String process);

  /** A stream of random numbers for this step, the same in every shard. */
  RandomStream random();

  /** Adds a host of one of the entry's templates after a delay. */
  void launch(
      String template, String name, String zone, Duration delay, Map<String, String> arguments);

  /** Removes a host permanently after a delay. */
  void terminate(String name, Duration delay);

  /**
   * Hands a command to a process after a delay, as from a console on its own host: it takes the
   * loopback, and it may find the process dead or its mailbox full.
   */
  void command(Address process, WireMessage command, Duration delay);
}
