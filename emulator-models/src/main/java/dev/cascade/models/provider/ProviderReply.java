package dev.cascade.models.provider;

import dev.cascade.node.Address;
import dev.cascade.node.Fallible;
import dev.cascade.node.WireMessage;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** A provider's reply. */
public sealed interface ProviderReply extends WireMessage {
  /** The targets of all virtual addresses, by name. */
  record Routes(SortedMap<String, Address> routes) implements ProviderReply {
    public Routes {
      routes = Collections.unmodifiableSortedMap(new TreeMap<>(routes));
    }
  }

  /** The address now routes to the requested target. */
  record Moved() implements ProviderReply {}

  /**
   * The address was not moved.
   *
   * @param status as in HTTP: 404 no such address, 409 it is being moved, 429 too many moves, 503
   *     try again
   */
  record NotMoved(int status) implements ProviderReply, Fallible {
    @Override
    public String failure() {
      return Integer.toString(status);
    }
  }
}
