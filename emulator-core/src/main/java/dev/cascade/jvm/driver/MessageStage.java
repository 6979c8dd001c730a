package dev.cascade.jvm.driver;

import dev.cascade.engine.check.Identified;
import dev.cascade.node.Address;

/**
 * A driver has seen a message reach a stage: its sending, its confirmation, or an effect.
 *
 * @param startNanos when the driver's JVM started
 * @param key empty for an effect
 */
public record MessageStage(Address process, long startNanos, String stage, String id, String key)
    implements Identified {
  public static final String SENT = "sent";
  public static final String CONFIRMED = "confirmed";

  @Override
  public String toString() {
    return id + " " + stage;
  }
}
