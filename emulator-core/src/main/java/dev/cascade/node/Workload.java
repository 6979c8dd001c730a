package dev.cascade.node;

import java.util.List;
import java.util.Optional;

/**
 * A model whose replicas are one program each, which runs on a host or in a pod alike. A deployment
 * names it as an entry does: {@code model: cache, config: {…}}.
 *
 * <p>In a pod, the methods of {@link Model} get the deployment's name as their entry. The class
 * needs a constructor without arguments, and Jackson must be able to write its configuration: both
 * travel to the nodes.
 *
 * @param <C> its configuration
 */
public interface Workload<C> extends Model<C> {

  /**
   * The program of one replica. The process may have any name, so it must not rely on one. Pods of
   * one node share its host, so each gauge needs a label such as {@code "process",
   * env.self().topProcess()}.
   *
   * @param name the entry or deployment, for the labels of metrics
   */
  ProcessSpec<?> program(String name, C config, Site site);

  /** Keys of its configuration that describe a host. A deployment must leave them out. */
  default List<String> hostKeys() {
    return List.of("cores", "cpuDiscipline", "resources");
  }

  /**
   * Checks that a configuration can work in pods.
   *
   * @param pods the most pods that the deployment is configured to have
   * @throws IllegalArgumentException with the reason if it cannot
   */
  default void checkPods(C config, int pods) {}

  /** A warning about a configuration that works otherwise in this many pods than on hosts. */
  default Optional<String> warningInPods(String name, C config, int pods) {
    return Optional.empty();
  }

  /** Whether the program accepts connections, which callers and TCP probes need. */
  default boolean listens() {
    return true;
  }

  /** Whether the program that it stands for answers HTTP, which HTTP and gRPC probes need. */
  default boolean speaksHttp(C config) {
    return listens();
  }

  /** Whether the program handles {@link WorkerPool.Finish}: it ends its open work, then stops. */
  default boolean finishes() {
    return false;
  }

  /**
   * Why an autoscaler cannot change the number of replicas, and what to do instead; empty if it
   * can.
   */
  default Optional<String> whyNotScaled() {
    return Optional.empty();
  }
}
