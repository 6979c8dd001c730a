package dev.cascade.models.kubernetes;

import dev.cascade.node.WireMessage;

/** Operator commands to a cluster, for tests in other packages. */
public final class ScaleOrders {
  private ScaleOrders() {}

  /** Returns a command that sets a deployment's replica count. */
  public static WireMessage deployment(String name, int replicas) {
    return new ApiServer.ScaleDeployment(name, replicas);
  }
}
