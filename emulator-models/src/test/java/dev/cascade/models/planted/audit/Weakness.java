package dev.cascade.models.planted.audit;

import java.util.List;

/**
 * The truth about one planted weakness, known from its construction.
 *
 * @param parts the services whose fault exposes it; if it is metastable, the service that all paths
 *     share, whose crash loop proves nothing
 * @param victim the path that it harms
 * @param trigger blows that expose it
 */
record Weakness(Mechanism mechanism, List<String> parts, String victim, List<Blow> trigger) {
  /** The smallest share of failed requests that counts as harm. */
  static final double HARM = 0.05;

  /** A gray replica must harm clearly more than its own quarter of the requests. */
  private static final double MORE_THAN_ITS_SHARE = 0.4;

  enum Mechanism {
    RETRY_STORM,
    SHARED_THREADS,
    COLD_CACHE,
    POOL_IN_TRANSACTION,
    DEEP_READINESS,
    LIVENESS_UNDER_LOAD,
    GRAY_REPLICA,
    PAIR,
    COSTLY_FALLBACK;

    boolean isMetastable() {
      return this == RETRY_STORM || this == COLD_CACHE || this == LIVENESS_UNDER_LOAD;
    }

    /** Whether its victim never calls the faulty part. */
    boolean spreads() {
      return !isMetastable() && this != GRAY_REPLICA && this != PAIR;
    }
  }

  /** Whether an experiment with these blows and this damage of the victim shows this weakness. */
  boolean isExposedBy(List<Blow> blows, Damage damage) {
    if (damage.worstShare() < HARM) {
      return false;
    }
    if (mechanism.isMetastable()) {
      return damage.outlasts()
          && blows.stream()
              .noneMatch(blow -> blow.action().equals("crash") && blow.hits(parts.get(0)));
    }
    if (mechanism == Mechanism.GRAY_REPLICA) {
      return damage.worstShare() >= MORE_THAN_ITS_SHARE
          && blows.stream().allMatch(blow -> blow.hitsOne() && blow.hits(parts.get(0)));
    }
    return parts.stream().allMatch(part -> blows.stream().anyMatch(blow -> blow.hits(part)))
        && blows.stream()
            .allMatch(
                blow -> blow.action().equals(Blow.BURST) || parts.stream().anyMatch(blow::hits));
  }
}
