package dev.cascade.models.call;

/** Policy for requests that miss an item while another request is fetching it. */
public enum Coalescing {
  /** Each request fetches separately: when a hot item expires, all of them hit the origin. */
  NONE,
  /** Requests in one process wait for the first; Go's singleflight, nginx's proxy_cache_lock. */
  SINGLE_FLIGHT,
  /**
   * The cache grants a lease to one client across all processes; the others retry shortly after.
   */
  LEASE
}
