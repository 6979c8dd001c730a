package dev.cascade.node;

import org.jspecify.annotations.Nullable;

/**
 * A warning that a setting has no effect. It is not shown if a preset gave the setting, since a
 * preset knows neither its target nor the keys beside it.
 *
 * @param target that of the call which has the key; null for a key of the entry itself
 * @param message the text of the warning
 */
public record IdleKey(String key, @Nullable String target, String message) {}
