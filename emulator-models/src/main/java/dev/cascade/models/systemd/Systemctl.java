package dev.cascade.models.systemd;

import dev.cascade.models.machine.UnitCall;
import dev.cascade.node.ReplyTo;

/** Additional systemd requests that operators use. */
public sealed interface Systemctl extends UnitCall {
  /** Stops a unit, then starts it again. */
  record RestartUnit(String unit, ReplyTo replyTo) implements Systemctl {}

  /** Clears a unit's failed state and start count. */
  record ResetFailed(String unit, ReplyTo replyTo) implements Systemctl {}
}
