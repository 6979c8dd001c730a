package dev.cascade.models.pekko.adapter;

import com.typesafe.config.Config;
import dev.cascade.models.pekko.link.ProgramLink;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.FunctionRef;
import org.jspecify.annotations.Nullable;
import scala.runtime.BoxedUnit;

/** One life of a node, with its ActorSystem. */
public final class Node {
  /** The time for which a local system may precede the configured one with remoting; a guess. */
  private static final long PRELUDE_NANOS = 10_000_000_000L;

  /** Each node has this field to itself; null in the test. */
  private static @Nullable Node own;

  final StoreSettings store;
  private final ProgramLink link;
  private final Actors actors;

  /** Bounded by the loggers that SLF4J keeps. */
  private final Map<String, Object> loggers = new LinkedHashMap<>();

  private @Nullable ExtendedActorSystem system;
  private Runnable whenBooted = () -> {};
  private boolean isBooted;
  private int seedNodes;
  private int numbers;

  /** Whether Cascade, and not the application, is asking the cluster to join. */
  boolean isJoining;

  private Node(ProgramLink link) {
    this.link = link;
    this.store = new StoreSettings(link);
    this.actors = new Actors(this, link);
  }

  /** Makes the calling JVM program a node. */
  public static void begin(ProgramLink link, Runnable whenBooted) {
    own = new Node(link);
    own.whenBooted = whenBooted;
  }

  /**
   * The node in which the calling code runs.
   *
   * @throws IllegalStateException outside a node
   */
  public static Node current() {
    Node node = own;
    if (node == null) {
      throw new IllegalStateException(
          "This code runs outside an emulated Pekko node. Maybe call it in an actor, or in a driver of PekkoNodes.onStart?");
    }
    return node;
  }

  public ProgramLink link() {
    return link;
  }

  Actors actors() {
    return actors;
  }

  public ExtendedActorSystem system() {
    if (system == null) {
      throw link.refuse(
          "The node has no ActorSystem. Its start must create one, and cannot use one from outside.");
    }
    return system;
  }

  boolean hasSystem() {
    return system != null;
  }

  /** Counts from 1, for the names of actors. */
  public int nextNumber() {
    return ++numbers;
  }

  /** Returns the logger of SLF4J that takes the place of one. */
  Object loggerFor(Object logger) {
    return loggers.computeIfAbsent(
        NodeLogger.nameOf(logger), name -> NodeLogger.create(this, logger));
  }

  Config configure(Config user) {
    seedNodes =
        user.hasPath(NodeSettings.SEEDS) ? user.getStringList(NodeSettings.SEEDS).size() : 0;
    return store.adapt(NodeSettings.adapt(user, link));
  }

  /** A node may have further systems without remoting, as clients often make. */
  void starting(ExtendedActorSystem created) {
    if (system != null && isRemote(system) && isRemote(created)) {
      throw link.refuse(
          "The node creates a second ActorSystem with remoting. Start one in each node.");
    }
    if (isBooted && isRemote(created)) {
      throw link.refuse(
          "The node creates an ActorSystem with remoting, but has taken an earlier local one for its own. Maybe set pekko.actor.provider in application.conf? A node then waits 10 s for that system.");
    }
    if (system == null
        || isRemote(created)
        || (!isBooted && system.whenTerminated().isCompleted())) {
      system = created;
    }
    subscribe(created, Dropped.class, event -> link.events().dropped());
    subscribe(created, DeadLetter.class, event -> link.events().deadLetter());
    if (isRemote(created)) {
      Membership.watch(created, link.events());
    }
  }

  private static boolean isRemote(ExtendedActorSystem one) {
    return !(one.provider() instanceof org.apache.pekko.actor.LocalActorRefProvider);
  }

  @SuppressWarnings("ReferenceEquality") // the guardians of two systems with one name are equal
  boolean isGuardian(ActorRef actor) {
    return system != null && actor == system.guardian();
  }

  void started(ExtendedActorSystem created) {
    if (!isRemote(created) && NodeSettings.expectsRemoting()) {
      link.after(PRELUDE_NANOS, () -> boot(created));
    } else {
      boot(created);
    }
  }

  private void boot(ExtendedActorSystem created) {
    if (!created.equals(system) || created.whenTerminated().isCompleted()) {
      return;
    }
    isBooted = true;
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(created);
    created.registerOnTermination(
        (Runnable)
            () ->
                link.events()
                    .ended(
                        shutdown
                            .getShutdownReason()
                            .map(reason -> reason.getClass().getSimpleName().replace("Reason$", ""))
                            .orElse("Exit")));
    link.events().booted();
    if (created.settings().HasCluster()) {
      Membership.offer(this, seedNodes);
    } else {
      link.events().hasNoCluster();
    }
    whenBooted.run();
  }

  /** Subscribes without an actor, so that watching takes no step and no thread. */
  static <T> void subscribe(ExtendedActorSystem system, Class<T> type, Consumer<T> listener) {
    system
        .eventStream()
        .subscribe(
            new FunctionRef(
                system.provider().tempPath(),
                system.provider(),
                system,
                (sender, event) -> {
                  listener.accept(type.cast(event));
                  return BoxedUnit.UNIT;
                }),
            type);
  }
}
