package dev.cascade.models.program;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.List;

/**
 * Asks a container to run a command, for a probe or a hook. No API.
 *
 * @param waits whether it waits for the program's start; otherwise it fails before that
 */
public record ExecRequest(List<String> command, Duration timeout, boolean waits, ReplyTo replyTo)
    implements WireRequest {
  /** The status of the command, as a shell reports it. */
  public record Exited(int status) implements WireMessage {}

  /** Its arguments may hold secrets. */
  @Override
  public String toString() {
    return "exec " + command.getFirst();
  }
}
