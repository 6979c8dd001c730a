package dev.cascade.models.docker;

import dev.cascade.node.Fallible;
import dev.cascade.node.WireMessage;
import java.util.List;

/** A Docker daemon's response. */
public sealed interface DockerReply extends WireMessage {
  /** The call succeeded. */
  record Done() implements DockerReply {}

  /** The container has ended. */
  record Exited(int code) implements DockerReply {}

  /** The names of all containers. */
  record Containers(List<String> names) implements DockerReply {
    public Containers {
      names = List.copyOf(names);
    }
  }

  /**
   * The call failed.
   *
   * @param status as in HTTP: 404 no such container or image, 409 the name is taken or the
   *     container is running, 500 the pull failed
   */
  record Failed(int status) implements DockerReply, Fallible {
    @Override
    public String failure() {
      return status == 404 ? "" : Integer.toString(status);
    }
  }
}
