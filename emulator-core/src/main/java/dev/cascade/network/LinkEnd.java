package dev.cascade.network;

import dev.cascade.node.HostInfo;

/**
 * A host as the network sees it.
 *
 * @param host the host
 * @param linkClass shared by hosts that no rule distinguishes, which keeps the link table small
 */
public record LinkEnd(HostInfo host, int linkClass) {
  /** A placeholder for a host that no rule or fault names. */
  public static final LinkEnd ANY = new LinkEnd(new HostInfo("unknown", "", "", ""), -1);
}
