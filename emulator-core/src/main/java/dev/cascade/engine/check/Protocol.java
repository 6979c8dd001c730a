package dev.cascade.engine.check;

/** The protocol of a connection, as far as a built-in decoder knows it. */
public enum Protocol {
  OTHER,
  /** HTTP/1.x. */
  HTTP,
  POSTGRES,
  MYSQL,
  REDIS,
  KAFKA
}
