package dev.cascade.engine.check;

/** A published state about something whose id may occur in the bytes of messages. */
public interface Identified {
  String id();
}
