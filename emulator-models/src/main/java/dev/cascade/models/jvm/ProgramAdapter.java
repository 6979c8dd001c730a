package dev.cascade.models.jvm;

import dev.cascade.jvm.classes.Adapter;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.models.program.Lifecycle;
import dev.cascade.models.program.LifecycleRules;
import dev.cascade.models.program.ProgramConfig;
import dev.cascade.models.program.Supervisor;
import org.jspecify.annotations.Nullable;

/** The part that another model adds to the JVMs of a host; no API. Its defaults add nothing. */
public interface ProgramAdapter extends LifecycleRules {
  /** Creates the adapter at each boot of a host. */
  interface Factory {
    Factory NONE = any -> new ProgramAdapter() {};

    ProgramAdapter create(Supervisor supervisor);
  }

  /** The settings of such a model. */
  interface Config extends ProgramConfig {
    @Nullable JvmConfig jvm();

    @Override
    default @Nullable Lifecycle lifecycle() {
      JvmConfig jvm = jvm();
      return jvm == null ? null : jvm.lifecycle();
    }
  }

  default @Nullable Adapter classes() {
    return null;
  }

  @Override
  default boolean hasOwnReadiness() {
    return classes() != null;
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
}
