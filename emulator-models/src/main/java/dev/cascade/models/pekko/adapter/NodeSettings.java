package dev.cascade.models.pekko.adapter;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import dev.cascade.models.pekko.link.ProgramLink;
import java.util.Locale;

/** The keys of the user's configuration that Cascade replaces. */
final class NodeSettings {
  private static final Config FIXED =
      ConfigFactory.parseString(
          """
      pekko {
        loggers = ["org.apache.pekko.event.Logging$StandardOutLogger"]
        logging-filter = org.apache.pekko.event.DefaultLoggingFilter
        coordinated-shutdown.exit-jvm = off # a node's JVM ends with its system anyway
        java-flight-recorder.enabled = off
        remote.artery {
          transport = tcp
          canonical.port = %s
          bind { hostname = "0.0.0.0", port = "" }
          advanced.tcp.outbound-client-hostname = ""
        }
        cluster.seed-nodes = []
      }"""
              .formatted(ProgramLink.ARTERY_PORT));

  static final String SEEDS = "pekko.cluster.seed-nodes";
  private static final String ARTERY = "pekko.remote.artery.enabled";

  private NodeSettings() {}

  /** Whether the default configuration, which a local system has not taken, has remoting. */
  static boolean expectsRemoting() {
    try {
      return !ConfigFactory.load()
          .getString("pekko.actor.provider")
          .toLowerCase(Locale.ROOT)
          .contains("local");
    } catch (ConfigException incomplete) {
      return false;
    }
  }

  static Config adapt(Config user, ProgramLink link) {
    if (user.hasPath(ARTERY) && !user.getBoolean(ARTERY)) {
      throw link.refuse(
          "Classic remoting is not emulated. Maybe pekko.remote.artery.enabled = on?");
    }
    // Errors are counted, and Pekko's warnings can be printed, also where the application hides
    // them.
    ConfigValue level =
        ConfigValueFactory.fromAnyRef(
            user.getString("pekko.loglevel").equalsIgnoreCase("DEBUG") ? "DEBUG" : "INFO");
    return FIXED
        .withValue(
            "pekko.remote.artery.canonical.hostname",
            ConfigValueFactory.fromAnyRef(link.spec().host()))
        .withValue("pekko.loglevel", level)
        .withValue("pekko.stdout-loglevel", level)
        .withFallback(user);
  }
}
