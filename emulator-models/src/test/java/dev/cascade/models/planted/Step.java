package dev.cascade.models.planted;

import org.jspecify.annotations.Nullable;

/**
 * A step of a planted case's method.
 *
 * @param name a name that does not reveal whether the step is a cause
 * @param at its time in seconds
 * @param keys its action and other keys, as YAML
 * @param undoes the earlier step whose effect it ends, if any
 */
public record Step(String name, int at, String keys, @Nullable String undoes) {
  String yaml() {
    return "{name: %s, at: %ss, %s}".formatted(name, at, keys);
  }
}
