package dev.cascade.run.diagram;

import dev.cascade.engine.Tape.Taped;
import org.jspecify.annotations.Nullable;

/** The key of messages that repeat each other, whatever their values. */
record Route(String from, String to, String type, @Nullable String loss, boolean isDuplicate) {
  static Route of(Taped one) {
    return new Route(
        Labels.process(one.from()),
        Labels.process(one.to()),
        one.type(),
        one.loss(),
        one.isDuplicate());
  }
}
