package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.defaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.kubernetes.ClusterView.Pod;
import dev.cascade.node.IntOrPercent;
import java.util.ArrayList;
import java.util.List;

/**
 * How a deployment replaces its pods a few at a time; rules and defaults are Kubernetes'
 * (rolling.go in pkg/controller/deployment).
 */
public record RollingUpdate(
    @JsonProperty(value = "maxSurge", defaultValue = "25%")
        @JsonPropertyDescription(
            "Pods that may exist beyond those wanted: a number, or a share of these, rounded up."
                + " The default is Kubernetes'.")
        IntOrPercent surgeLimit,
    @JsonProperty(value = "maxUnavailable", defaultValue = "25%")
        @JsonPropertyDescription(
            "Pods that may be missing: a number, or a share of those wanted, rounded down. The"
                + " default is Kubernetes'.")
        IntOrPercent unavailableLimit) {
  /** Kubernetes' defaults. */
  public static final RollingUpdate DEFAULT = defaults(RollingUpdate.class);

  public RollingUpdate {
    unavailableLimit.requireAtMostAll("maxUnavailable");
  }

  /** Maximum number of pods beyond those wanted. */
  int surge(int wanted) {
    return surgeLimit.roundedUp(wanted);
  }

  /** Maximum unavailable pods; at least 1 if the surge is 0, or the rollout could not begin. */
  private int unavailable(int wanted) {
    int missing = Math.min(wanted, unavailableLimit.roundedDown(wanted));
    return missing == 0 && surge(wanted) == 0 ? 1 : missing;
  }

  /**
   * Returns the number of pods to create now.
   *
   * @param wanted the desired replica count
   * @param all all old and new pods, except terminating ones
   * @param old the pods to replace
   */
  int toCreate(int wanted, List<Pod> all, List<Pod> old) {
    int room = wanted + surge(wanted) - all.size();
    return Math.max(0, Math.min(room, wanted - (all.size() - old.size())));
  }

  /**
   * Returns the old pods to delete now: unready ones first, then as many ready ones as
   * maxUnavailable allows.
   */
  List<Pod> toDelete(int wanted, List<Pod> all, List<Pod> old) {
    int least = wanted - unavailable(wanted);
    long ready = all.stream().filter(Pod::ready).count();
    long newUnready = all.size() - ready - old.stream().filter(pod -> !pod.ready()).count();
    long most = all.size() - least - newUnready;
    if (most <= 0) {
      return List.of();
    }
    List<Pod> inOrder = DeletionOrder.of(old);
    List<Pod> chosen =
        new ArrayList<>(inOrder.stream().filter(pod -> !pod.ready()).limit(most).toList());
    inOrder.stream().filter(Pod::ready).limit(Math.max(0, ready - least)).forEach(chosen::add);
    return chosen;
  }
}
