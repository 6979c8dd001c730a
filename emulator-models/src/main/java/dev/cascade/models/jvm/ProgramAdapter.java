package dev.cascade.models.jvm;

import dev.cascade.jvm.classes.Adapter;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.node.Env;
import org.jspecify.annotations.Nullable;

/** The part that another model adds to the JVMs of a host; no API. Its defaults add nothing. */
public interface ProgramAdapter {
  ProgramAdapter NONE = new ProgramAdapter() {};

  /** Creates the adapter at each boot of a host. */
  interface Factory {
    ProgramAdapter create(Host host);
  }

  /** The settings of such a model. */
  interface Config {
    @Nullable JvmConfig jvm();
  }

  /** The process around the JVMs. */
  interface Host {
    Env<Object> env();

    /** Says what is missing until {@link #booted}. */
    void awaitsBoot(String words);

    /** Gives the sign of readiness for a program that has no other. */
    void booted();

    /** Lets a rolling restart go on, if program and adapter are ready. */
    void passOrderOn();

    /** Sends SIGTERM, if a JVM runs. */
    void terminate();

    void printed(String line);

    /** Notes that the program has stopped to serve, unless SIGTERM has asked for that. */
    void gaveUp(String reason);

    /** Returns a failure that is no find, with the program's last lines. */
    RuntimeException refusal(String reason);
  }

  default @Nullable Adapter classes() {
    return null;
  }

  default boolean hasCosts() {
    return false;
  }

  /** Precedes the first turn of a JVM. */
  default void launched(GuestJvm jvm, ClassLoader test) {}

  /** Returns whether it has taken the message. */
  default boolean handle(Object message) {
    return false;
  }

  /** A future keeps an AssertionError, which the program may still collect. */
  default void swallowed(Throwable assertion) {}

  /** The program has given its sign of readiness. */
  default void serves() {}

  /** A driver has taken back all states of the process. */
  default void withdrawn() {}

  default boolean isReady() {
    return true;
  }

  /** Learns of a JVM's end, and returns whether that is part of its work, whatever the status. */
  default boolean exited(int status) {
    return false;
  }

  /** Whether a JVM that has ended by itself may be followed by another. */
  default boolean restarts() {
    return true;
  }

  /** Whether none may start any more. */
  default boolean staysDown() {
    return false;
  }

  /** Learns that no start is planned, for one of these two reasons. */
  default void retired() {}
}
