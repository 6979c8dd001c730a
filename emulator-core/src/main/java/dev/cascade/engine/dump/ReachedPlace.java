package dev.cascade.engine.dump;

/**
 * A place in a program's code at which a thread has been, and could be stalled.
 *
 * @param name as a step has it
 * @param group the start of its package's name, which roughly stands for its library
 * @param isOwn whether it is in the user's classes
 * @param isShared whether threads have taken turns there
 * @param isClassShared whether they have done so at the places of its class
 * @param lastNanos the time of the last visit
 */
public record ReachedPlace(
    String name,
    String group,
    boolean isOwn,
    boolean isShared,
    boolean isClassShared,
    long lastNanos) {}
