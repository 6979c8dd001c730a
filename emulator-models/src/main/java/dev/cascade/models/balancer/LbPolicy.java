package dev.cascade.models.balancer;

/** Policy that selects the next host among the eligible ones; names follow Envoy. */
public enum LbPolicy {
  /** Hosts in turn; each proxy starts at a random one. */
  ROUND_ROBIN,
  /** The host with the fewest open requests from this proxy, among a sample or all hosts. */
  LEAST_REQUEST,
  /** A uniformly random host. */
  RANDOM
}
