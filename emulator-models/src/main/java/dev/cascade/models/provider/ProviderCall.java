package dev.cascade.models.provider;

import dev.cascade.node.Address;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/** A customer's request to a provider. */
public sealed interface ProviderCall extends WireRequest {
  /** Lists the targets of all virtual addresses. */
  record ListRoutes(ReplyTo replyTo) implements ProviderCall {}

  /**
   * Routes a virtual address to a new target; answered when the move completes.
   *
   * @param vip the host that stands for the virtual address
   * @param to the process that is to get its traffic
   */
  record MoveVip(String vip, Address to, ReplyTo replyTo) implements ProviderCall {
    @Override
    public String subject() {
      return vip;
    }
  }
}
