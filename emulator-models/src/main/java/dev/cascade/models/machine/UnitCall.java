package dev.cascade.models.machine;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/** A D-Bus or systemctl request to the init system, sent to {@link #PROCESS} on the same host. */
public interface UnitCall extends WireRequest {
  /** The process that answers. */
  String PROCESS = "systemd";

  /** Returns the name of the target unit; empty for all units. */
  String unit();

  @Override
  default String subject() {
    return unit();
  }

  /** Starts a unit unless it is running; answered at once. */
  record StartUnit(String unit, ReplyTo replyTo) implements UnitCall {}

  /** Stops a unit, which stays inactive regardless of Restart=; answered at once. */
  record StopUnit(String unit, ReplyTo replyTo) implements UnitCall {}

  /** Lists the loaded units and their states. */
  record ListUnits(ReplyTo replyTo) implements UnitCall {
    @Override
    public String unit() {
      return "";
    }
  }
}
