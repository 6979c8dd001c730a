package dev.cascade.engine;

import java.util.Map;

/**
 * An event that a process recorded.
 *
 * @param timeNanos time since the start of the run
 * @param host the host's name; its simultaneous events keep their order
 * @param process the process's address, including the host
 * @param name the event's name, as declared by its model
 * @param fields key-value details, in the order given
 */
public record RecordedEvent(
    long timeNanos, String host, String process, String name, Map<String, String> fields) {}
