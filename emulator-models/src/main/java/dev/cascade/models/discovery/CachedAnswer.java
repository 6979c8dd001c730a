package dev.cascade.models.discovery;

import dev.cascade.node.Address;
import java.util.List;

/**
 * The addresses behind a name as held in three places: the name server, a caching resolver that
 * asks it, and the client that asks the resolver.
 */
final class CachedAnswer {
  private final Dns.ClientCache clientCache;
  private List<Address> current; // at the name server
  private List<Address> record; // in the resolver's cache
  private List<Address> answer; // in the client's cache

  /** The client's first lookup, of a record that the resolver does not have yet. */
  CachedAnswer(Dns.ClientCache clientCache, List<Address> first) {
    this.clientCache = clientCache;
    this.current = first;
    this.record = first;
    this.answer = first;
  }

  /** The name server has another record from now on. */
  void moved(List<Address> addresses) {
    current = addresses;
  }

  /**
   * The record's time to live has passed, for the resolver and for clients that respect it: both
   * ask anew.
   */
  void recordExpired() {
    record = current;
    if (clientCache == Dns.ClientCache.RESPECT_TTL) {
      answer = record;
    }
  }

  /** The client's fixed cache time has elapsed: it queries the resolver again. */
  void answerExpired() {
    answer = record;
  }

  /** The addresses that the client uses. */
  List<Address> answer() {
    return answer;
  }

  /** Whether the client uses an address that the name server no longer gives out. */
  boolean isStale() {
    return !current.containsAll(answer);
  }
}
