package dev.cascade.node.internal;

import dev.cascade.node.Address;
import dev.cascade.node.ReplyTo;
import java.util.List;

/** The engine's {@code Env} as models beside JVM programs need it. No API. */
public interface ProgramEnv {
  /**
   * Runs a listener at the {@link Hangup} of a request that this process has yet to answer, or at
   * once if that has come. It may run outside any turn, and should only tell an actor.
   */
  void onHangup(ReplyTo connection, Runnable listener);

  /** The processes that run real programs: on all hosts, and in the pods of a warm start. */
  List<Address> jvmPrograms();

  /** Whether the system should come to rest now, as a last check follows. */
  boolean awaitsLastCheck();
}
