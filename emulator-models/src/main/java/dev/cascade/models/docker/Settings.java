package dev.cascade.models.docker;

import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import java.util.function.Consumer;

/** The source of the settings that a program reads at startup. */
@FunctionalInterface
public interface Settings {
  /** For programs that need no external settings. */
  Settings NONE = (env, then) -> then.accept(true);

  /**
   * Reads the settings.
   *
   * @param then receives whether they were found; called in the program's actor, which must run
   *     each {@link Read} message
   */
  void read(Env<WireMessage> env, Consumer<Boolean> then);

  /** A callback that the program runs on receipt. */
  record Read(Runnable then) implements WireMessage {}
}
