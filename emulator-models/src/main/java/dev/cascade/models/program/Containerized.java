package dev.cascade.models.program;

import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Site;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Workload;
import dev.cascade.scenario.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A model of real programs that can also be containers of a pod; no API.
 *
 * @param <C> the model's configuration
 */
public interface Containerized<C extends ProgramConfig> extends Workload<C>, SupervisedModel<C> {
  /** The process of one start of a container. It ends with its program. */
  ProcessSpec<?> container(C config, ContainerStart start);

  /** Returns what joins the sockets of pods to the models of a scenario. */
  PodBridges bridges(Surroundings others);

  /** The port at which the program takes the requests of models; null if it takes none. */
  @Nullable Integer httpPort(C config);

  /** Whether probes and hooks can run commands beside the program. */
  default boolean runsCommands() {
    return false;
  }

  /** Whether the program uses any CPU time. */
  boolean hasCosts(C config);

  /** The time from a container's start until its program begins, unless the user states it. */
  Duration startTime();

  /**
   * Checks that the program's code exists.
   *
   * @throws IllegalArgumentException with the reason if it does not
   */
  void checkCode(C config);

  @Override
  default ProcessSpec<?> program(String name, C config, Site site) {
    throw new UnsupportedOperationException(
        "The model (%s) runs on hosts of its own, or in the pods of the model kubernetes."
            .formatted(name()));
  }

  @Override
  default List<String> hostKeys() {
    return List.of("cores", "diskSpace");
  }

  @Override
  default void checkPods(C config, int pods) {
    Lifecycle own = Objects.requireNonNull(config.lifecycle());
    if (own.lastCheck()) {
      throw new IllegalArgumentException(
          "A last check runs once, but a kubelet restarts its containers. Maybe make it an entry of the topology?");
    } else if (!own.grace()
        .equals(Settings.defaultOf(configType().asSubclass(Record.class), "grace"))) {
      throw new IllegalArgumentException(
          "In a pod, the kubelet ends the program. Maybe terminationGracePeriod in the deployment, in place of the grace?");
    } else if (own.readyAfter() != null
        || !own.restartAfter()
            .equals(Settings.defaultOf(configType().asSubclass(Record.class), "restartAfter"))) {
      throw new IllegalArgumentException(
          "In a pod, probes decide on readiness, and the kubelet restarts the program. Maybe leave out its readyAfter and restartAfter?");
    }
  }
}
