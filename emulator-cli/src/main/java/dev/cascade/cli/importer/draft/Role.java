package dev.cascade.cli.importer.draft;

/** The kind of program that a service runs; it chooses the model. */
public enum Role {
  /** Answers requests. */
  SERVER,
  /** Listens on no port, and works by itself or for a broker. */
  WORKER,
  DATABASE,
  CACHE,
  BROKER
}
