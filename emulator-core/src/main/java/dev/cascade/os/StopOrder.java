package dev.cascade.os;

import dev.cascade.node.WireMessage;

/** Tells a supervised program to stop by its signal, and not to start again. */
public record StopOrder() implements WireMessage {}
