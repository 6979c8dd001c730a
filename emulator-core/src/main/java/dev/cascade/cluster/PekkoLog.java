package dev.cascade.cluster;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.event.Logging;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards Pekko's log at level DEBUG, without stack traces. {@link Cluster} itself notifies users,
 * except of refused connections, which only Pekko sees. Named in cascade-cluster.conf.
 */
public final class PekkoLog extends AbstractActor {
  private static final Logger LOG = LoggerFactory.getLogger(PekkoLog.class);

  /** Matches Pekko's log line for a connection with wrong magic bytes or without the key. */
  private static final Pattern REFUSED =
      Pattern.compile("Aborting connection from (\\S+) because of .*(Framing|IllegalArg).*");

  /** Matches Pekko's log line for a server whose certificate is not the one of this JVM's key. */
  private static final Pattern OTHER_KEYS =
      Pattern.compile("\\[outbound connection to .*SSLHandshakeException: .*PKIX.*");

  /** Hands the receiver of notices to this actor, which Pekko creates. */
  static final class Notices extends Setup {
    private final Consumer<String> receiver;
    private final Runnable onOtherKeys;

    Notices(Consumer<String> receiver, Runnable onOtherKeys) {
      this.receiver = receiver;
      this.onOtherKeys = onOtherKeys;
    }
  }

  /** Called by Pekko. */
  public PekkoLog() {}

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(
            Logging.InitializeLogger.class,
            start -> getSender().tell(Logging.loggerInitialized(), getSelf()))
        .match(Logging.LogEvent.class, event -> log(String.valueOf(event.message())))
        .build();
  }

  private void log(String message) {
    String line = message.lines().findFirst().orElse("");
    LOG.debug("{}", line);
    Matcher refused = REFUSED.matcher(line);
    if (refused.matches()) {
      notices().ifPresent(notices -> notices.receiver.accept(sentence(refused.group(1))));
    } else if (OTHER_KEYS.matcher(line).matches()) {
      notices().ifPresent(notices -> notices.onOtherKeys.run());
    }
  }

  private Optional<Notices> notices() {
    return getContext().getSystem().settings().setup().get(Notices.class);
  }

  private static String sentence(String stranger) {
    return "refused: a connection from "
        + stranger
        + " that is not from Cascade or lacks the cluster key";
  }
}
