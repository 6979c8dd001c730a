package dev.cascade.models.gossip;

import dev.cascade.node.Env;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * The rosters of one shard, which is one actor system on one thread. Agents whose messages have the
 * same sizes share one, whatever their entry, so that their packets need no translation.
 */
final class Rosters implements Extension {
  private static final ExtensionId<Rosters> ID =
      new ExtensionId<>() {
        @Override
        public Rosters createExtension(ActorSystem<?> system) {
          return new Rosters();
        }
      };

  private final Map<Sizes, Roster> bySizes = new LinkedHashMap<>();

  private Rosters() {}

  /** Returns the roster for an agent. */
  static Roster of(Env<?> agent, ProtocolSettings protocol) {
    Rosters shard = ID.apply(agent.context().getSystem());
    return shard.bySizes.computeIfAbsent(Sizes.of(protocol), sizes -> new Roster(protocol));
  }
}
