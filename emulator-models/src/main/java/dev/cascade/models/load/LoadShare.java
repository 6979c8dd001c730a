package dev.cascade.models.load;

/**
 * One host's share of a load.
 *
 * @param host host index, from 0
 * @param hosts number of hosts that share the load
 */
record LoadShare(int host, int hosts) {
  /** Virtual users on this host. */
  int users(LoadConfig config) {
    return of(config.vus() == null ? 0 : config.vus());
  }

  /** Returns this host's part of a total; the remainder goes to the first hosts. */
  int of(int all) {
    return all / hosts + (host < all % hosts ? 1 : 0);
  }
}
