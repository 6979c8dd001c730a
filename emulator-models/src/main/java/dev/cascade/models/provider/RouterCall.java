package dev.cascade.models.provider;

import dev.cascade.node.Address;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;

/** A request from the provider's API to one of its routers. */
sealed interface RouterCall extends WireRequest {
  /** Queries the current target of the address. */
  record GetRoute(ReplyTo replyTo) implements RouterCall {}

  /** Sets a new target; traffic is dropped for the first {@code swallowNanos}. */
  record SetRoute(Address to, long swallowNanos, ReplyTo replyTo) implements RouterCall {}

  /** The current target of the address. */
  record Route(Address to) implements WireMessage {}
}
