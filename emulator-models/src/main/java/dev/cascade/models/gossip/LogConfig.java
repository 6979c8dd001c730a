package dev.cascade.models.gossip;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** Settings of the gossip log reader. */
public record LogConfig(
    @JsonPropertyDescription("Topology entries whose gossip agents write the logs.")
        List<String> pool) {
  public LogConfig {
    pool = List.copyOf(pool);
    if (pool.isEmpty()) {
      throw new IllegalArgumentException("The pool needs an entry. Maybe pool: [agents]?");
    }
  }
}
