package dev.cascade.models.pekko.adapter;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.jspecify.annotations.Nullable;

/** Recognizes Pekko's special actors. Their modules are optional, hence the names of classes. */
final class ActorNames {
  private static final String PEKKO = "org.apache.pekko.";
  private static final String TYPED = PEKKO + "actor.typed.internal.adapter.ActorAdapter";
  private static final Pattern COORDINATOR = Pattern.compile("/system/[^/]+/([^/]+)Coordinator");

  /** Pekko's own typed actors, which share their class with all others. */
  private static final Pattern OWN_TYPED =
      Pattern.compile(
          "/system/(clusterReceptionist|localReceptionist|clusterState|clusterManager|eventstream|typed\\w*Replicator|ShardedDaemonProcess.*)");

  private ActorNames() {}

  /** Names a singleton, a shard coordinator or an entity; null for any other actor. */
  static @Nullable String instanceOf(ActorCell cell) {
    ActorCell above = cellOf(cell.parent());
    Object parent = above == null ? null : above.actor();
    ActorPath path = cell.self().path();
    if (parent == null || cell.props().actorClass().getName().startsWith(PEKKO + "cluster.")) {
      return null; // a helper of the parent
    }
    return switch (parent.getClass().getName()) {
      case PEKKO + "cluster.sharding.Shard" ->
          "entity " + path.parent().parent().name() + "/" + path.name();
      case PEKKO + "cluster.singleton.ClusterSingletonManager" ->
          singleton(path.parent().toStringWithoutAddress()) + roleOf(parent);
      default -> null;
    };
  }

  private static String singleton(String manager) {
    Matcher coordinator = COORDINATOR.matcher(manager);
    return coordinator.matches()
        ? "shard coordinator of " + coordinator.group(1)
        : "singleton " + manager.replace("/system/singletonManager", "");
  }

  private static String roleOf(Object manager) {
    try { // Scala's name for a parameter that inner classes use
      Object settings =
          manager
              .getClass()
              .getField(manager.getClass().getName().replace('.', '$') + "$$settings")
              .get(manager);
      scala.Option<?> role =
          (scala.Option<?>) settings.getClass().getMethod("role").invoke(settings);
      return role.isEmpty() ? "" : " of the role " + role.get();
    } catch (ReflectiveOperationException changed) {
      throw Node.current()
          .link()
          .refuse(
              "This Pekko cannot be emulated: its ClusterSingletonManager has no role (%s)."
                  .formatted(changed));
    }
  }

  /** Names one of Pekko's own actors by its kind; null for a user's. */
  static @Nullable String ofPekkos(ActorRef actor) {
    ActorCell cell = cellOf(actor);
    String type = cell == null ? "" : cell.props().actorClass().getName();
    if (type.equals(TYPED)) {
      return OWN_TYPED.matcher(actor.path().toStringWithoutAddress()).matches()
          ? actor.path().name()
          : null;
    }
    return type.startsWith(PEKKO) && !type.startsWith(PEKKO + "actor.")
        ? type.substring(type.lastIndexOf('.') + 1)
        : null;
  }

  private static @Nullable ActorCell cellOf(ActorRef actor) {
    return actor instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell cell
        ? cell
        : null;
  }
}
