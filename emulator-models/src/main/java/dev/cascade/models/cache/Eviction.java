package dev.cascade.models.cache;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Eviction policy of a full cache; Redis's maxmemory-policy. */
public enum Eviction {
  /** Evicts the least recently used item: exact here, whereas Redis samples five. */
  @JsonProperty("allkeys-lru")
  LRU,
  /** Evicts a random item. */
  @JsonProperty("allkeys-random")
  RANDOM,
  /** Evicts nothing; the new item is not stored. */
  @JsonProperty("noeviction")
  NONE
}
