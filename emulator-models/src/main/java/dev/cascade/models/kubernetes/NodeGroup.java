package dev.cascade.models.kubernetes;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.List;

/** The cloud provider interface: messages between the autoscaler and any scaling group. */
public final class NodeGroup {
  /** The model name of scaling groups. */
  public static final String MODEL = "scaling-group";

  /** A call of a cloud's API, or its answer: a signed HTTP message; a guess. */
  private static final int CALL_BYTES = 1_000;

  private NodeGroup() {}

  /** Asks for a {@link Description}. */
  public record Describe(ReplyTo replyTo) implements WireRequest {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  /**
   * The current state of a group.
   *
   * @param desired target number of machines
   * @param max maximum number of machines
   * @param min minimum number of machines
   * @param cores allocatable cores per machine
   * @param memoryBytes allocatable memory per machine; {@link Long#MAX_VALUE} if it is not modeled
   * @param instances the launched machines, sorted by name
   */
  public record Description(
      int desired,
      int min,
      int max,
      double cores,
      long memoryBytes,
      Slots slots,
      List<String> instances)
      implements WireMessage {

    @Override
    public int sizeBytes() {
      return CALL_BYTES + 500 * instances.size(); // XML of each instance: a guess
    }
  }

  /** Sets the group's desired number of machines. */
  public record SetDesired(int desired) implements WireMessage {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  /** Terminates a machine and decrements the group's desired size. */
  public record Terminate(String instance) implements WireMessage {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }
}
