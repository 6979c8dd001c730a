package dev.cascade.models.consul;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/**
 * Calls to the agent of a host, made by instances that start or stop there; answered by {@link
 * ConsulReply.Done} before the catalog has the change.
 */
public sealed interface AgentCall extends WireRequest {
  /** The service. */
  String service();

  @Override
  default String subject() {
    return service();
  }

  /** {@code PUT /v1/agent/service/register}. */
  record Register(String service, ReplyTo replyTo) implements AgentCall {}

  /** {@code PUT /v1/agent/service/deregister/<service>}. */
  record Deregister(String service, ReplyTo replyTo) implements AgentCall {}
}
