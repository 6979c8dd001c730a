package dev.cascade.engine;

import dev.cascade.engine.check.Meaning;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Placement;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.internal.MovingName;
import dev.cascade.node.internal.PodRoute;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * An actor that lives as long as its host has power, or as its pod exists; no fault kills or pauses
 * it. It shares the address of the process that is named after the host's entry, or of the pod's
 * main container, and takes some of its messages. No API.
 */
public abstract class HostKernel {
  /** The name of its actor, which that of a pod's kernel continues with the pod's process. */
  static final String ACTOR = "*kernel";

  private final ProcessEnv<Object> env;

  protected HostKernel(Env<Object> env) {
    this.env = (ProcessEnv<Object>) env;
  }

  /** Gives each host of an entry a kernel. */
  public static void place(Placement<?> placement, Function<Env<Object>, HostKernel> factory) {
    if (placement instanceof EntryPlacement.View<?> ofShard) {
      ofShard.kernel(factory);
    }
  }

  /** Lets the entry's name stand for one of its hosts, until a failover moves it. */
  public static void placeMovingName(Placement<?> placement, String host) {
    if (placement instanceof EntryPlacement.View<?> ofShard) {
      ofShard.movingName(host);
    }
  }

  /** Lets further names stand for the entry's hosts. */
  public static void placeAliases(Placement<?> placement, List<String> names) {
    if (placement instanceof EntryPlacement.View<?> ofShard) {
      ofShard.aliases(names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList());
    }
  }

  public final List<String> aliasesOf(String entry) {
    return env.runtime().shard().machines().aliases.getOrDefault(entry, List.of());
  }

  /** Returns the kernel of a process's pod, or else of its host. */
  public static HostKernel of(Env<?> process) {
    return Objects.requireNonNull(
        ((ProcessEnv<?>) process).runtime().kernelOf(ActorTree.queueOf(process.context())),
        "The host has no kernel.");
  }

  /**
   * Runs a process's send of a message, unless a crash falls before it; a pause there delays it.
   */
  public static void sendAsEffect(
      Env<?> process, Address to, WireMessage message, Meaning meaning, Runnable send) {
    ProcessEnv<?> sender = (ProcessEnv<?>) process;
    if (sender.sends(to, message, meaning)) {
      sender.runtime().sendWhenThawed(ActorTree.queueOf(sender.context()), true, send);
    }
  }

  static Behavior<Object> behavior(HostRuntime host, Function<Env<Object>, HostKernel> factory) {
    return Behaviors.setup(
        context -> {
          HostKernel kernel = factory.apply(new ProcessEnv<>(host, context));
          PodKernels.Pod pod = host.podOf(kernel.queue());
          if (pod == null) {
            host.kernel = kernel;
          } else {
            pod.kernel = kernel;
          }
          return Behaviors.receiveMessage(
              message -> {
                kernel.handle(message);
                return Behaviors.same();
              });
        });
  }

  /** Whether a message that arrives at the host is for its kernel. */
  protected abstract boolean takes(Object message);

  /** Whether a request that it takes meets a closed port, and so no fault on requests. */
  protected boolean isClosedTo(Object request) {
    return false;
  }

  protected abstract void handle(Object message);

  /**
   * A connection whose client waits for no reply.
   *
   * @param breaker takes whether it is dropped in silence, or else reset
   */
  public record IdleConnection(String client, String server, Consumer<Boolean> breaker) {}

  /** The idle connections whose client's end it keeps, the oldest first. */
  protected List<IdleConnection> idleConnections() {
    return List.of();
  }

  /** Resets the connections whose server's end it keeps, if that server has an outage. */
  protected void meetOutages() {}

  public final Env<Object> env() {
    return env;
  }

  /** The hosts that exist now, with or without power. */
  public final List<HostInfo> hosts() {
    return env.runtime().shard().directory().hosts();
  }

  /** The pods with real programs that exist now, on all hosts. */
  public final Collection<PodRoute> pods() {
    return env.runtime().shard().directory().pods();
  }

  /** Finds the ended pod that had an IP address. */
  public final Optional<PodRoute> formerPod(int ip) {
    return env.runtime().shard().directory().formerPods().values().stream()
        .filter(pod -> pod.ip() == ip)
        .findFirst();
  }

  /** Returns its own pod; null if it is the kernel of a host. */
  public final @Nullable PodRoute pod() {
    PodKernels.Pod pod = env.runtime().podOf(queue());
    return pod == null ? null : pod.route;
  }

  /** Returns the name of the pod at an address, if that has real programs, or else of the host. */
  public final String nameOf(Address peer) {
    return PodControl.nameOf(env, peer);
  }

  /** Returns null if the entry's name stands for all its hosts. */
  public final @Nullable MovingName movingName(String entry) {
    return env.runtime().shard().directory().movingName(entry);
  }

  /** Offers this host for the next move of its entry's name, unless that has moved since. */
  public final void offerToTake(MovingName name) {
    HostInfo own = env.host();
    MovingName offered = new MovingName(name.host(), name.term(), own.name());
    env.runtime()
        .shard()
        .changeFleet(env.runtime(), new FleetChange.Point(own.entry(), offered), Duration.ZERO);
  }

  /** The addresses at which an entry serves now. */
  public final List<Address> addresses(String entry) {
    return env.runtime().shard().directory().addresses(entry);
  }

  /** The process that tracks an entry's addresses as they change, if there is one. */
  public final Optional<Address> registry(String entry) {
    return Optional.ofNullable(env.runtime().shard().directory().registry(entry));
  }

  /** The times at which a lost SYN is sent again, counted from the first. */
  protected final List<Duration> synRetransmits() {
    return env.runtime().shard().transport().network().spec().synRetransmits();
  }

  /** Whether a host has a kernel too. */
  public final boolean runsOn(HostInfo host) {
    return env.runtime().shard().machines().kernels.containsKey(host.entry());
  }

  /** Whether the server has dropped the connection of an open request, and would reset a probe. */
  public final boolean isForgotten(ReplyTo request) {
    OpenRequest open = env.runtime().connections().find(request.connection());
    return open != null && open.isForgotten();
  }

  final ProcessQueue queue() {
    return ActorTree.queueOf(env.context());
  }
}
