package dev.cascade.models.pekko;

import com.typesafe.config.Config;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The code of an entry's nodes.
 *
 * @param main creates the ActorSystem, at each start of a node
 * @param drivers run after it, in their order
 */
record Application(PekkoNodes.Main main, List<Consumer<PekkoNode>> drivers, ClassLoader loader) {
  /** Returns one without drivers, whose classes and resources come from this loader. */
  static Application of(PekkoNodes.Main main, ClassLoader loader) {
    return new Application(main, List.of(), NodeClassLoader.over(loader));
  }

  static PekkoNodes.Main typed(Config config, Supplier<? extends Behavior<?>> guardian) {
    return node -> ActorSystem.create(guardian.get(), node.cluster(), config);
  }

  Application plus(Consumer<PekkoNode> driver) {
    return new Application(
        main, Stream.concat(drivers.stream(), Stream.of(driver)).toList(), loader);
  }
}
