package dev.cascade.network;

import dev.cascade.node.HostInfo;

/**
 * Assigns a profile to a set of links. If several rules match, the last one wins.
 *
 * @param from hosts that send
 * @param to hosts that receive
 */
public record LinksBetween(HostSet from, HostSet to, LinkProfile profile) {
  boolean fits(HostInfo sender, HostInfo receiver) {
    return from.contains(sender) && to.contains(receiver);
  }
}
