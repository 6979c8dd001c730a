package dev.cascade.os;

/** A message to a process from itself: work for a turn. */
public record Step(Runnable work) {}
