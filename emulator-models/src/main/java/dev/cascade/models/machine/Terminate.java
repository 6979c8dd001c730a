package dev.cascade.models.machine;

import dev.cascade.node.WireMessage;

/** SIGTERM, for a program that catches it: it cleans up, then exits. */
public record Terminate() implements WireMessage {}
