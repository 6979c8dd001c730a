package dev.cascade.testkit;

import dev.cascade.engine.agent.Origins;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.scenario.TopologyEntry;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A user's own behaviors as entries of a scenario that is built in Java, without a model. */
public final class Processes {
  private Processes() {}

  /**
   * A {@link ProtocolProcess} on several hosts, at the {@link #addresses} of its name.
   *
   * @param create returns a new instance for each start: {@code Server::new}
   */
  public static TopologyEntry<?> of(
      String name, int hosts, Supplier<? extends ProtocolProcess> create) {
    return process(name, hosts, spec(create));
  }

  /** The spec that {@link #of} runs, for a process that needs costs, events or metrics. */
  public static ProcessSpec<Object> spec(Supplier<? extends ProtocolProcess> create) {
    return ProcessSpec.of(
        env -> Behaviors.withTimers(timers -> create.get().behavior(env, timers)));
  }

  /** One process on a host of its own with one core, {@code <name>-1/<name>}. */
  public static <C> TopologyEntry<?> process(
      String name, Function<Env<C>, Behavior<C>> behavior, MetricInfo... metrics) {
    return process(name, 1, ProcessSpec.of(behavior), metrics);
  }

  /**
   * The same process on several hosts with one core each, {@code <name>-1/<name>} and on.
   *
   * @param metrics the metrics that the process records, which expressions may use
   */
  public static <C> TopologyEntry<?> process(
      String name, int hosts, ProcessSpec<C> spec, MetricInfo... metrics) {
    return process(name, hosts, spec, List.of(), metrics);
  }

  /** The same behavior on several hosts, at the {@link #addresses} of its name. */
  public static <C> TopologyEntry<?> process(
      String name, int hosts, Function<Env<C>, Behavior<C>> behavior) {
    return process(name, hosts, ProcessSpec.of(behavior));
  }

  /**
   * A process that records events.
   *
   * @param events those that expressions may use
   */
  public static <C> TopologyEntry<?> process(
      String name, int hosts, ProcessSpec<C> spec, List<EventInfo> events, MetricInfo... metrics) {
    return new TopologyEntry<>(
        name,
        new Single<>(name, spec, List.of(metrics), List.copyOf(events)),
        NoConfig.NONE,
        hosts,
        List.of(),
        new TreeMap<>());
  }

  /** The addresses of a process on this many hosts: {@code node-1/node}, {@code node-2/node} … */
  public static List<Address> addresses(String name, int hosts) {
    return IntStream.rangeClosed(1, hosts)
        .mapToObj(number -> Address.of(name + "-" + number, name))
        .toList();
  }

  /** There is nothing to configure. */
  public record NoConfig() {
    static final NoConfig NONE = new NoConfig();
  }

  private record Single<C>(
      String name, ProcessSpec<C> spec, List<MetricInfo> metrics, List<EventInfo> events)
      implements Model<NoConfig>, Origins.UsersProcesses {
    @Override
    public String summary() {
      return "A process of a test.";
    }

    @Override
    public Class<NoConfig> configType() {
      return NoConfig.class;
    }

    @Override
    public void place(Placement<NoConfig> placement) {
      placement.template("host", HostSpec.cores(1), boot -> boot.start(name, spec));
      placement.serves("host", name);
      placement.replicas("host");
    }
  }
}
