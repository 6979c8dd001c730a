package dev.cascade.engine;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.HostInfo;
import dev.cascade.node.internal.PodRoute;
import dev.cascade.time.Event;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kernels of a host's pods that run real programs. A pod's containers share its kernel. */
final class PodKernels {
  /** One pod, from the start of its kernel until that has ended. */
  static final class Pod {
    final String process;
    final HostInfo info;
    final PodRoute route;
    @Nullable HostKernel kernel;
    boolean isEnding;

    private Pod(HostInfo info, PodRoute route) {
      this.process = route.kernel().process();
      this.info = info;
      this.route = route;
    }

    /** Names one of its containers in the log. */
    String nameOf(String container) {
      return info.name() + container.substring(process.length());
    }

    /** Names a container's program in messages, like that of a host: pod and deployment. */
    Address shown(String container) {
      return Address.of(info.name(), info.entry() + container.substring(process.length()));
    }
  }

  private final HostRuntime host;
  private final Map<String, Pod> pods = new TreeMap<>();

  PodKernels(HostRuntime host) {
    this.host = host;
  }

  /** Returns the pod of a container's process, as {@code pod-web-1.proxy}; null if it has none. */
  @Nullable Pod of(String process) {
    int dot = process.indexOf('.');
    return pods.get(dot < 0 ? process : process.substring(0, dot));
  }

  /** Returns the kernel that has exactly this name; null if there is none. */
  @Nullable HostKernel at(String process) {
    Pod pod = pods.get(process);
    return pod == null ? null : pod.kernel;
  }

  List<HostKernel> kernels() {
    return pods.values().stream().flatMap(pod -> Stream.ofNullable(pod.kernel)).toList();
  }

  /** Starts a pod's kernel, or keeps one that has not ended yet. */
  void start(PodRoute route, String deployment, Function<Env<Object>, HostKernel> factory) {
    Pod known = pods.get(route.kernel().process());
    if (known != null) {
      known.isEnding = false;
      return;
    }
    HostInfo node = host.info();
    Pod pod = new Pod(new HostInfo(route.name(), node.zone(), deployment, node.template()), route);
    pods.put(pod.process, pod);
    host.shard().changeFleet(host, new FleetChange.Route(route, true), Duration.ZERO);
    host.shard().machines().actors().startKernel(host, pod.process, factory);
  }

  /** Ends a pod's kernel after a time, unless the pod has started again. */
  void stopAfter(String process, long nanos) {
    Pod pod = pods.get(process);
    if (pod == null || pod.isEnding) {
      return;
    }
    pod.isEnding = true;
    Event end =
        new Event() {
          @Override
          public void fire() {
            if (host.isUp() && pod.isEnding && pod.kernel != null && pods.remove(process, pod)) {
              host.enter();
              host.shard()
                  .changeFleet(host, new FleetChange.Route(pod.route, false), Duration.ZERO);
              host.markDead(pod.kernel.queue());
              host.shard().machines().actors().stop(pod.kernel.queue());
            }
          }
        };
    host.shard().schedule(host, end, host.nowNanos() + nanos);
  }
}
