package dev.cascade.models.kubernetes;

import java.util.ArrayList;
import java.util.List;

/**
 * A deployment's settings and the versions of its pod template. Only a step of the method adds a
 * version, which bounds their number.
 *
 * @param initialPods number of pods that existed before the run began
 * @param declared the settings that the topology or the last {@code configure} step gave it
 * @param live the settings in effect, after all rollouts and rollbacks
 * @param versions the current one is the last
 */
record DeploymentHistory(
    int initialPods, DeploymentConfig declared, DeploymentConfig live, List<Version> versions) {

  /**
   * One pod template.
   *
   * @param restarts number of restarts before it, which stands for kubectl's restartedAt annotation
   */
  record Version(int number, int restarts, DeploymentConfig template) {}

  static DeploymentHistory of(DeploymentConfig config, int initialPods) {
    return new DeploymentHistory(initialPods, config, config, List.of(new Version(0, 0, config)));
  }

  Version current() {
    return versions.get(versions.size() - 1);
  }

  DeploymentConfig template(int number) {
    for (Version version : versions) {
      if (version.number() == number) {
        return version.template();
      }
    }
    throw new IllegalArgumentException(
        "The deployment (%s) has no version %d.".formatted(live.name(), number));
  }

  /** Whether all versions have one template, because only restarts made them. */
  boolean hasOnlyRestarts() {
    return current().restarts() == versions.size() - 1;
  }

  /** Makes a new version of the same template. */
  DeploymentHistory restarted() {
    int restarts = versions.stream().mapToInt(Version::restarts).max().orElse(0) + 1;
    return with(live, new Version(versions.size(), restarts, live));
  }

  /** Takes other settings. A template that an earlier version has makes that one current again. */
  DeploymentHistory changed(DeploymentConfig next) {
    for (Version known : versions) {
      if (known.restarts() == current().restarts()
          && withPolicies(known.template(), next).equals(next)) {
        return with(next, known);
      }
    }
    return with(next, new Version(versions.size(), current().restarts(), next));
  }

  /** Takes the settings of a {@code configure} step. */
  DeploymentHistory declaredAs(DeploymentConfig next) {
    return new DeploymentHistory(initialPods, next, live, versions).changed(next);
  }

  /** Returns to the template before the current one, if there is one. */
  DeploymentHistory rolledBack() {
    Version before = versions.get(Math.max(0, versions.size() - 2));
    return with(withPolicies(before.template(), live), before);
  }

  /** Gives all versions another template, so that no pod is replaced for it. */
  DeploymentHistory overwritten(DeploymentConfig next) {
    return new DeploymentHistory(
        initialPods,
        next,
        next,
        versions.stream().map(one -> new Version(one.number(), one.restarts(), next)).toList());
  }

  private DeploymentHistory with(DeploymentConfig settings, Version current) {
    List<Version> next = new ArrayList<>(versions);
    next.removeIf(version -> version.number() == current.number());
    next.add(current);
    return new DeploymentHistory(initialPods, declared, settings, List.copyOf(next));
  }

  /**
   * Combines one deployment's pod template with the settings of another that are not part of it.
   */
  private static DeploymentConfig withPolicies(DeploymentConfig pods, DeploymentConfig policies) {
    try {
      return DeploymentConfigCopy.of(pods)
          .replicas(policies.replicas())
          .nodePorts(policies.nodePorts())
          .externalTrafficPolicy(policies.externalTrafficPolicy())
          .rollingUpdate(policies.rollingUpdate())
          .minReadySeconds(policies.minReadySeconds())
          .disruptionBudget(policies.disruptionBudget())
          .hpa(policies.hpa())
          .build();
    } catch (IllegalArgumentException incompatible) {
      return pods; // such as an hpa for a program that must run once: it keeps its own
    }
  }
}
