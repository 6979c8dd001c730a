package dev.cascade.node;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a record of settings the key {@code preset}, which names a row of the table of stacks. The
 * row's settings fill in the keys that a file omits, so the record never sees the name.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Presets {
  /** The size by which a row says that nothing limits its requests or connections. */
  int NO_LIMIT = 100_000;

  /** The role of the rows that fit this record. */
  Role value();

  /** The part of a system that a stack is. */
  enum Role {
    /** A program that answers requests. */
    SERVER,
    /** A library that makes calls, with its connection pool. */
    CLIENT,
    /** A program that runs the jobs of a queue. */
    WORKER,
    /** A program that forwards requests. */
    PROXY,
    /** A program that answers queries. */
    DATABASE,
    /** A program that shares its connections to a database among clients. */
    POOLER
  }
}
