package dev.cascade.engine;

/** A message with a program's datagram. No API. */
public interface ProgramDatagram {
  /** Whether it is a query to the host's own name server, or its answer. */
  boolean looksUpName();

  /** Its payload, one character for each byte. */
  String bytes();
}
