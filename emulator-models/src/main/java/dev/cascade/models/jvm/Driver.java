package dev.cascade.models.jvm;

import dev.cascade.jvm.process.GuestJvm;

/** The calls by which a JVM program takes part in a test. */
public final class Driver {
  private Driver() {}

  /** The name of the calling program's host, such as {@code client-2}. */
  public static String host() {
    return GuestJvm.current().env().host().name();
  }
}
