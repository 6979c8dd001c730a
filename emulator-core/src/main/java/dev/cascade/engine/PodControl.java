package dev.cascade.engine;

import dev.cascade.engine.host.HostFiles;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Placement;
import dev.cascade.node.internal.PodRoute;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The engine's part in running real programs in pods; no API. */
public final class PodControl {
  /** Time from a pod's end until its network is gone; a guess at the call of a CNI plugin. */
  private static final long TEARDOWN_NANOS = 1_000_000_000;

  private PodControl() {}

  /**
   * Declares that a cluster has real programs.
   *
   * @param setUp what its nodes need to start them, also nodes that other entries provide
   * @param firstPods the containers that start with the run, by the full name of their program
   */
  public static void place(
      Placement<?> placement, Object setUp, Map<String, List<Address>> firstPods) {
    if (placement instanceof EntryPlacement.View<?> ofShard) {
      ofShard.pods(setUp, firstPods);
    }
  }

  /** Returns what a cluster has placed; empty if it began without real programs. */
  public static <T> Optional<T> setUpOf(Env<?> env, String cluster, Class<T> type) {
    return Optional.ofNullable(hostOf(env).shard().machines().podSetUps.get(cluster))
        .map(type::cast);
  }

  /** Returns the containers of a program, such as {@code cluster/web}, that start with the run. */
  public static List<Address> firstPods(Env<?> env, String program) {
    return hostOf(env).shard().machines().firstPods.getOrDefault(program, List.of());
  }

  /** Returns the name of the pod that has a process, or else that of its host. */
  public static String nameOf(Env<?> env, Address process) {
    PodRoute pod = hostOf(env).shard().directory().pod(process);
    return pod == null ? process.host() : pod.name();
  }

  /** Gives a pod of the caller's host its kernel, before its first container starts. */
  public static void start(
      Env<?> env, PodRoute pod, String deployment, Function<Env<Object>, HostKernel> kernels) {
    if (!((LowLevel) env).isHalted()) {
      hostOf(env).pods().start(pod, deployment, kernels);
    }
  }

  /** Returns the files that the containers of the caller's pod share; the first call makes them. */
  public static HostFiles filesOf(Env<?> env, Supplier<HostFiles.Shared> empty) {
    HostRuntime host = hostOf(env);
    PodKernels.Pod pod = Objects.requireNonNull(host.pods().of(env.self().process()));
    HostFiles files = host.disks().filesOfPod(pod.process, empty);
    files.slow(host.diskLatencyNanos(), host.nowNanos());
    return files;
  }

  /** Deletes those files of some pods of the caller's host, given their main processes. */
  public static void eraseFiles(Env<?> env, Predicate<String> isGone) {
    if (!((LowLevel) env).isHalted()) {
      hostOf(env).disks().eraseFilesOfPods(isGone);
    }
  }

  /** Ends a pod's kernel, once that has closed the connections of its killed containers. */
  public static void stop(Env<?> env, String process) {
    if (!((LowLevel) env).isHalted()) {
      hostOf(env).pods().stopAfter(process, TEARDOWN_NANOS);
    }
  }

  /** Gives a process of the caller's host a message that no fault of the network can lose. */
  public static void signal(Env<?> env, String process, Object message) {
    ProcessQueue receiver = hostOf(env).running(process);
    if (receiver != null && !((LowLevel) env).isHalted()) {
      hostOf(env).shard().machines().actors().tell(receiver, message);
    }
  }

  private static HostRuntime hostOf(Env<?> env) {
    return ((ProcessEnv<?>) env).runtime();
  }
}
