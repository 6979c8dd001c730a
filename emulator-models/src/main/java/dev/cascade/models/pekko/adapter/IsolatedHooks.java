package dev.cascade.models.pekko.adapter;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.RECEIVER;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.models.pekko.link.ProgramLink;
import org.apache.pekko.actor.ActorCell;

/** The further hooks of an isolated node, whose dispatchers and scheduler are Pekko's own. */
public final class IsolatedHooks {
  private static final String LOGGER = "org/slf4j/Logger.";

  private IsolatedHooks() {}

  @Hook(at = BEFORE, of = SystemHooks.PEKKO + "actor/ActorCell.invoke")
  public static void invoke(ActorCell cell) {
    Node node = Node.current();
    Actors.State state = node.actors().of(cell);
    state.recount(cell.mailbox(), 1);
    ((ProgramLink) node.link()).delay(state.path, state.cost(), state.isOfApplication());
  }

  @Hook(at = AFTER, of = "com/typesafe/config/ConfigFactory.defaultOverrides()")
  public static Config withOverrides(Config properties) {
    Config all = properties;
    for (String line : ProgramLink.current().start().overrides()) {
      all = ConfigFactory.parseString(line).withFallback(all);
    }
    return all;
  }

  @Hook(
      at = RECEIVER,
      of = {
        LOGGER + "trace",
        LOGGER + "debug",
        LOGGER + "info",
        LOGGER + "warn",
        LOGGER + "error",
        LOGGER + "isTraceEnabled",
        LOGGER + "isDebugEnabled",
        LOGGER + "isInfoEnabled",
        LOGGER + "isWarnEnabled",
        LOGGER + "isErrorEnabled",
        LOGGER + "atTrace",
        LOGGER + "atDebug",
        LOGGER + "atInfo",
        LOGGER + "atWarn",
        LOGGER + "atError",
        LOGGER + "atLevel"
      })
  public static Object logger(Object given) {
    return Node.current().loggerFor(given);
  }
}
