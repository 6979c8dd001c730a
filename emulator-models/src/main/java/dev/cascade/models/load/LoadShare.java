package dev.cascade.models.load;

/**
 * What part of a load falls to one of its hosts.
 *
 * @param host its number, from 0
 * @param hosts how many share the load
 */
record LoadShare(int host, int hosts) {
  /** Virtual users on this host. */
  int users(LoadConfig config) {
    return of(config.vus() == null ? 0 : config.vus());
  }

  /** Part of so many: those that do not divide evenly go to the first hosts. */
  int of(int all) {
    return all / hosts + (host < all % hosts ? 1 : 0);
  }
}
