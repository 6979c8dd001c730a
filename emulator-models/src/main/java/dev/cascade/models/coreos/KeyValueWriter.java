package dev.cascade.models.coreos;

import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.WireMessage;
import java.util.function.Function;

/** Writes to the key-value store on behalf of a console. */
@FunctionalInterface
interface KeyValueWriter {
  /** Writes a key; the console receives exactly one message on completion. */
  void put(
      Env<WireMessage> env,
      String key,
      String value,
      Function<Outcome, ? extends WireMessage> whenDone);
}
