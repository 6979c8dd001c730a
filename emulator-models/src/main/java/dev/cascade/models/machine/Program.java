package dev.cascade.models.machine;

import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import org.apache.pekko.actor.typed.Behavior;

/** A program that runs as the main process of a systemd unit or a docker container. */
@FunctionalInterface
public interface Program {
  /**
   * The main function, called at each start. Persistent state belongs in {@link Exec#storage}.
   *
   * @param env environment of the process
   * @param exec services of the launcher
   */
  Behavior<WireMessage> main(Env<WireMessage> env, Exec exec);

  /**
   * Whether it handles {@link Terminate} and then exits by itself. One that does not is ended by
   * SIGTERM at once.
   */
  default boolean catchesTerm() {
    return false;
  }
}
