package dev.cascade.models.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import dev.cascade.models.pekko.jvm.NodeScheduler;
import dev.cascade.models.pekko.tcp.TcpManager;

/** The keys of the user's configuration that Cascade replaces. */
final class NodeSettings {
  private static final Config FIXED =
      ConfigFactory.parseString(
          """
      pekko {
        scheduler.implementation = "%s"
        loggers = ["org.apache.pekko.event.Logging$StandardOutLogger"]
        logging-filter = org.apache.pekko.event.DefaultLoggingFilter
        jvm-shutdown-hooks = off
        coordinated-shutdown.exit-jvm = off # a node's JVM ends with its system anyway
        java-flight-recorder.enabled = off
        remote.artery {
          transport = tcp
          canonical.port = %s
          bind { hostname = "0.0.0.0", port = "" }
          advanced.tcp.outbound-client-hostname = ""
        }
        cluster { jmx.enabled = off, seed-nodes = [] }
      }"""
              .formatted(NodeScheduler.class.getName(), TcpManager.ARTERY_PORT));

  private NodeSettings() {}

  static Config adapt(Config user, String host) {
    if (!user.getBoolean("pekko.remote.artery.enabled")) {
      throw new IllegalStateException(
          "Classic remoting is not emulated. Maybe pekko.remote.artery.enabled = on?");
    }
    // Errors are counted, and Pekko's warnings can be printed, also where the application hides
    // them.
    ConfigValue level =
        ConfigValueFactory.fromAnyRef(
            user.getString("pekko.loglevel").equalsIgnoreCase("DEBUG") ? "DEBUG" : "INFO");
    return FIXED
        .withValue("pekko.remote.artery.canonical.hostname", ConfigValueFactory.fromAnyRef(host))
        .withValue("pekko.loglevel", level)
        .withValue("pekko.stdout-loglevel", level)
        .withFallback(user);
  }
}
