package dev.cascade.models.pekko.adapter;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Hook.At.RECEIVER;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.models.pekko.link.NodeEvents;
import dev.cascade.models.pekko.link.ProgramLink;
import java.util.List;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.event.DummyClassForStringSources;
import org.apache.pekko.event.Logging;

/** The hooks in a node's Pekko, apart from those for its plugins. */
public final class SystemHooks {
  static final String PEKKO = "org/apache/pekko/";
  private static final String LOGGER = "org/slf4j/Logger.";
  private static final String START = PEKKO + "actor/ActorSystemImpl.start";

  /** The levels that Pekko numbers from 1. */
  private static final List<String> LEVELS = List.of("ERROR", "WARN", "INFO", "DEBUG");

  /**
   * The logger of the stage that drops a message which it cannot serialize (Artery's Codecs.scala).
   */
  private static final String ENCODER = "org.apache.pekko.remote.artery.Encoder";

  private SystemHooks() {}

  /** The guard of hooks that replace each call. */
  public static boolean always() {
    return true;
  }

  @Hook(at = INSTEAD, of = PEKKO + "actor/ActorSystem$Settings$.amendSlf4jConfig", when = "always")
  public static Config configure(Object settings, Config given) {
    return Node.current().configure(given);
  }

  /** System properties give a list as an object, which the node's own list would not fit. */
  @Hook(
      at = BEFORE,
      of = "com/typesafe/config/impl/SimpleConfig.checkValid(Lcom/typesafe/config/Config;")
  public static Config validate(Object config, Config reference) {
    return reference.withoutPath(NodeSettings.SEEDS).withoutPath("pekko.loggers");
  }

  @Hook(at = BEFORE, of = START)
  public static void starting(ExtendedActorSystem system) {
    Node.current().starting(system);
  }

  @Hook(at = AFTER, of = START)
  public static Object started(ExtendedActorSystem system) {
    Node.current().started(system);
    return system;
  }

  public static boolean isFull(Object dispatcher, ActorCell cell, Envelope envelope) {
    return !Node.current().actors().admits(cell, envelope);
  }

  @Hook(at = INSTEAD, of = PEKKO + "dispatch/Dispatcher.dispatch", when = "isFull")
  public static void drop(Object dispatcher, ActorCell cell, Envelope envelope) {
    cell.system()
        .eventStream()
        .publish(
            new Dropped(envelope.message(), "the mailbox is full", envelope.sender(), cell.self()));
  }

  @Hook(at = BEFORE, of = PEKKO + "dispatch/Dispatcher.systemDispatch")
  public static void signal(Object dispatcher, Object cell, Object signal) {
    Node.current().actors().signalled(signal);
  }

  @Hook(at = BEFORE, of = PEKKO + "actor/ActorCell.create")
  public static void create(ActorCell cell) {
    Node.current().actors().started(cell);
  }

  @Hook(at = AFTER, of = PEKKO + "dispatch/MessageDispatcher.unregister")
  public static void stopped(Object dispatcher, ActorCell cell) {
    Node.current().actors().stopped(cell);
  }

  /** Supervisors, futures and streams all ask NonFatal before they swallow what was thrown. */
  @Hook(
      at = BEFORE,
      of = {"scala/util/control/NonFatal$.apply", "scala/util/control/NonFatal$.unapply"})
  public static void caught(Object extractor, Throwable thrown) {
    Node.current().link().reportAssertion(thrown);
  }

  @Hook(at = INSTEAD, of = PEKKO + "event/Logging$StandardOutLogger.print", when = "always")
  public static void print(Object printer, Object message) {
    if (!(message instanceof Logging.LogEvent event)) {
      return;
    }
    NodeEvents events = Node.current().link().events();
    String logger =
        event.logClass() == DummyClassForStringSources.class
            ? event.logSource().split("\\(", 2)[0]
            : event.logClass().getName();
    Throwable cause =
        event instanceof Logging.LogEventWithCause failed
                && !Logging.noCause().equals(failed.cause())
            ? failed.cause()
            : null;
    events.logged(LEVELS.get(event.level() - 1), logger, String.valueOf(event.message()), cause);
    if (cause != null
        && event instanceof Logging.Error
        && logger.contains(ENCODER)
        && !cause.getClass().getSimpleName().equals("OversizedPayloadException")) {
      events.unserializable(event.message() + " " + cause.getMessage(), cause);
    }
  }

  @Hook(at = AFTER, of = PEKKO + "remote/MessageSerializer$.serializeForArtery")
  public static void serialized(
      Object serializer, Object serialization, Object envelope, Object header, Object buffer) {
    FrameLabel.note(Node.current().link().frames(), envelope, buffer);
  }

  public static boolean skipsBootstrap() {
    return !Node.current().link().spec().ownJoining();
  }

  @Hook(
      at = INSTEAD,
      of = PEKKO + "management/cluster/bootstrap/ClusterBootstrap.start()V",
      when = "skipsBootstrap")
  public static void bootstrap() {}

  @Hook(
      at = BEFORE,
      of = {PEKKO + "cluster/Cluster.join", PEKKO + "cluster/Cluster.joinSeedNodes(Lscala/"})
  public static void join() {
    Node node = Node.current();
    if (!node.isJoining && !node.link().spec().ownJoining()) {
      node.link()
          .events()
          .logged(
              "ERROR",
              "Joining",
              "Both the application and Cascade join this node, which can hide flaws. Maybe withOwnJoining(), or the key ownJoining?",
              null);
    }
  }

  @Hook(at = BEFORE, of = PEKKO + "actor/ActorCell.invoke")
  public static void invoke(ActorCell cell) {
    Node node = Node.current();
    Actors.State state = node.actors().of(cell);
    state.recount(cell.mailbox(), 1);
    node.link().delay(state.path, state.cost(), state.isOfApplication());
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
