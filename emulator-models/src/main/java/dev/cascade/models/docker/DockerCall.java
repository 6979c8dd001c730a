package dev.cascade.models.docker;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/** A client's request to a Docker daemon. */
public sealed interface DockerCall extends WireRequest {
  /** The daemon's local socket. */
  String SOCKET = "docker.socket";

  /** The container or image that it is about; empty if it is about none. */
  String name();

  @Override
  default String subject() {
    return name();
  }

  /**
   * Creates a container from a local image and reserves its name.
   *
   * @param volume whether its files are in a volume, which outlives it
   * @param autoRemove whether the daemon removes it when it has ended
   */
  record Create(String name, String image, boolean volume, boolean autoRemove, ReplyTo replyTo)
      implements DockerCall {}

  /** Starts a container. */
  record Start(String name, ReplyTo replyTo) implements DockerCall {}

  /** Streams a container's output and responds when it exits. */
  record Attach(String name, ReplyTo replyTo) implements DockerCall {}

  /** Kills a container. */
  record Kill(String name, ReplyTo replyTo) implements DockerCall {}

  /**
   * Removes a container and its files, freeing its name.
   *
   * @param force whether to remove it even if it is running
   */
  record Remove(String name, boolean force, ReplyTo replyTo) implements DockerCall {}

  /** Pulls an image. */
  record Pull(String name, ReplyTo replyTo) implements DockerCall {}

  /** Lists the containers. */
  record ListContainers(ReplyTo replyTo) implements DockerCall {
    @Override
    public String name() {
      return "";
    }
  }
}
