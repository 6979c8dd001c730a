package dev.cascade.models.http;

import dev.cascade.node.PoolClaim;
import dev.cascade.node.Presets;
import dev.cascade.node.ResourceCheck;
import dev.cascade.node.ResourceCheck.Fit;
import dev.cascade.node.SessionLimit;
import dev.cascade.node.Surroundings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares the pools of all callers, replicas times size, with the slots of their target. */
public final class PoolBudget {
  private PoolBudget() {}

  /** Returns the check of a name; empty if no pool keeps connections to it. */
  public static Optional<ResourceCheck> of(String target, Surroundings others) {
    SessionLimit limit = others.offer(target).sessions();
    List<PoolClaim> pools =
        limit == null
            ? List.of()
            : others.pools(target).stream().filter(PoolBudget::isLimited).toList();
    if (limit == null || pools.isEmpty()) {
      return Optional.empty();
    }
    long least = pools.stream().mapToLong(pool -> (long) pool.least() * pool.replicas()).sum();
    long most = pools.stream().mapToLong(pool -> (long) pool.most() * pool.mostReplicas()).sum();
    Fit fit = least > limit.slots() ? Fit.EXCEEDED : most > limit.slots() ? Fit.AT_RISK : Fit.FITS;
    String text =
        "its callers' pools may keep %d connections open, and it takes %d (%s)"
            .formatted(
                most,
                limit.slots(),
                pools.stream().map(PoolBudget::text).collect(Collectors.joining("; ")));
    return Optional.of(new ResourceCheck(target, "connections", fit, text));
  }

  /** A pool without a limit says as little about its connections as a call without a pool. */
  private static boolean isLimited(PoolClaim pool) {
    return pool.most() < Presets.NO_LIMIT || pool.least() > 0;
  }

  private static String text(PoolClaim pool) {
    return "%s: %d x %d%s"
        .formatted(
            pool.caller(),
            pool.mostReplicas(),
            pool.most(),
            pool.mostReplicas() > pool.replicas()
                ? ", as its %d replicas grow by autoscaling or a rollout's surge"
                    .formatted(pool.replicas())
                : "");
  }

  /** Warns at an entry's key if the pools may exceed the slots behind one of its names. */
  public static void warn(String entry, String key, String target, Surroundings others) {
    of(target, others)
        .filter(check -> check.fit() != Fit.FITS)
        .ifPresent(
            check ->
                others.warning(
                    entry,
                    key,
                    "The %s of (%s) may run out: %s. Maybe smaller pools?"
                        .formatted(key, target, check.text())));
  }
}
