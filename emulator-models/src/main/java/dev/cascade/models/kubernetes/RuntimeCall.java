package dev.cascade.models.kubernetes;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.List;

/** Call of a kubelet to its node's container daemon, answered by {@link Done}. */
sealed interface RuntimeCall extends WireRequest {
  /** Requests the daemon's version, as a health check. */
  record Version(ReplyTo replyTo) implements RuntimeCall {}

  /** Lists the containers. */
  record ListContainers(ReplyTo replyTo) implements RuntimeCall {}

  /** Inspects a pod's containers. */
  record Inspect(String pod, int containers, ReplyTo replyTo) implements RuntimeCall {}

  /**
   * Create and start a container.
   *
   * @param hasOwnImage whether its first start has to fetch an image
   */
  record Start(String container, boolean hasOwnImage, ReplyTo replyTo) implements RuntimeCall {}

  /** Stop and remove the containers of a pod. */
  record Stop(String pod, List<String> containers, ReplyTo replyTo) implements RuntimeCall {
    public Stop {
      containers = List.copyOf(containers);
    }
  }

  /** The call has completed. */
  record Done() implements WireMessage {}
}
