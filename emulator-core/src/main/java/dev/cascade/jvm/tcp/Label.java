package dev.cascade.jvm.tcp;

import dev.cascade.node.Caption;
import org.jspecify.annotations.Nullable;

/**
 * Describes bytes for diagrams and the fault search; the receiver does not read it.
 *
 * @param type one word for all messages of a kind; empty if that is unknown
 */
public record Label(String type, String text, Caption.Role role) {
  public static final Label NONE = new Label("", "data", Caption.Role.DRAWN);

  Caption caption(@Nullable Object identity) {
    return new Caption(role, type.isEmpty() ? text : type, text, identity);
  }
}
