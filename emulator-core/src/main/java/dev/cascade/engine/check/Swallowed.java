package dev.cascade.engine.check;

/**
 * An exception that a runtime has only logged, and that shows a defect of the user's system. If a
 * model publishes it in a run with {@code survives}, it counts as thrown.
 */
public record Swallowed(RuntimeException exception) {}
