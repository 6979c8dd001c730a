package dev.cascade.models.planted.audit;

import static dev.cascade.models.planted.audit.SmallSystem.CHAIN;
import static dev.cascade.models.planted.audit.SmallSystem.CLUSTER;
import static dev.cascade.models.planted.audit.SmallSystem.SHOP;
import static dev.cascade.models.planted.audit.SmallSystem.leaf;

import java.util.List;

/** A change of a system, as in a pull request. */
record Change(String name, boolean isHarmful, SmallSystem before, SmallSystem after) {
  /** Over three deviations of a share among the 30 or more requests of a window. */
  private static final double CLEARLY_MORE = 0.3;

  private static final String BULKHEAD =
      ", connectionPool: {maxConnections: 3, maxPendingRequests: 0}";
  private static final String BREAKER =
      ", circuitBreaker: {slidingWindowSize: 2, minimumNumberOfCalls: 2, permittedNumberOfCallsInHalfOpenState: 1}";
  private static final String BUDGET = ", budget: {ratio: 10%}";
  private static final String BANNER = "timeout: 200ms, fallback: true}";
  private static final String NEXT_CALL = BANNER + "\n            - ";
  private static final String SHALLOW = "readiness: {path: /health, period: 2s}";

  private static final SmallSystem OPEN_SHOP = SHOP.with(BULKHEAD, "");
  private static final SmallSystem QUICK_SHOP = OPEN_SHOP.with("timeout: 10s", "timeout: 1s");
  private static final SmallSystem TRANSACTION =
      SHOP.with("path: /buy\n", "path: /buy\n          transaction: db\n");
  private static final SmallSystem STORM =
      CHAIN.with("timeout: 1s", "timeout: 1s, retries: {max: 3}");
  private static final SmallSystem BUDGETED = STORM.with("max: 3", "max: 3" + BUDGET);
  private static final SmallSystem DEEP =
      CLUSTER.with(SHALLOW, "readiness: {path: /deep, period: 2s}");

  /** Twenty harmless changes, then twenty harmful ones. */
  static final List<Change> ALL =
      List.of(
          harmless("more threads", SHOP, "threads: 8", "threads: 12"),
          harmless("more front ends", SHOP, "replicas: 2", "replicas: 3"),
          harmless("a second replica", SHOP, "{name: payments,", "{name: payments, replicas: 2,"),
          harmless("a renamed service", OPEN_SHOP, "payments", "billing"),
          harmless("a renamed endpoint", OPEN_SHOP, "front-page", "landing"),
          harmless("a renamed path", OPEN_SHOP, "/home", "/start"),
          harmless("a renamed load", OPEN_SHOP, "browsers", "visitors"),
          harmless(
              "reordered entries",
              OPEN_SHOP,
              leaf("db") + leaf("adverts") + leaf("payments"),
              leaf("payments") + leaf("adverts") + leaf("db")),
          harmless("another seed", OPEN_SHOP, "seed: 1", "seed: 77"),
          new Change("a new optional dependency", false, SHOP, withGeo("100ms, fallback: true")),
          harmless("a slightly higher cost", OPEN_SHOP, "cpu: 10ms", "cpu: 11ms"),
          new Change("a bulkhead added", false, OPEN_SHOP, SHOP),
          new Change("a shorter time-out", false, OPEN_SHOP, QUICK_SHOP),
          harmless("a larger pool", TRANSACTION, "maxConnections: 2", "maxConnections: 10"),
          new Change("a retry budget added", false, STORM, BUDGETED),
          harmless("another seed of a storm", STORM, "seed: 1", "seed: 78"),
          harmless("a renamed service in a storm", STORM, "store", "warehouse"),
          harmless("more pods", CLUSTER, "replicas: 2", "replicas: 4"),
          new Change("a shallow probe", false, DEEP, CLUSTER),
          harmless("a renamed deployment", DEEP, "baskets", "trolleys"),
          new Change("a bulkhead removed", true, SHOP, OPEN_SHOP),
          harmful("a bulkhead of all threads", SHOP, "maxConnections: 3", "maxConnections: 8"),
          harmful("fewer threads", SHOP, "threads: 8", "threads: 2"),
          new Change("a call inside a transaction", true, SHOP, TRANSACTION),
          harmful("a fallback removed", SHOP, ", fallback: true", ""),
          harmful("an optional call waits too long", SHOP, "timeout: 200ms", "timeout: 3s"),
          harmful(
              "a costly fallback",
              SHOP,
              "fallback: true",
              "fallback: true, fallbackCost: {cpu: 900ms}"),
          harmful(
              "a hard call to a known service",
              SHOP,
              BANNER,
              NEXT_CALL + "{name: credit, target: payments, timeout: 300ms}"),
          new Change("a new hard dependency", true, SHOP, withGeo("300ms")),
          harmful(
              "a smaller pool",
              TRANSACTION.with("maxConnections: 2", "maxConnections: 10"),
              "maxConnections: 10",
              "maxConnections: 2"),
          harmful(
              "a breaker removed",
              OPEN_SHOP
                  .with("threads: 8", "threads: 4")
                  .with("timeout: 10s", "timeout: 4s" + BREAKER),
              BREAKER,
              ""),
          new Change("a longer time-out", true, QUICK_SHOP, OPEN_SHOP),
          new Change("retries added", true, CHAIN, STORM),
          harmful("users retry", CHAIN, "timeout: 5s", "timeout: 5s, retries: {max: 3}"),
          harmful(
              "a longer queue",
              STORM.with("capacity: 30", "capacity: 8"),
              "capacity: 8",
              "capacity: 30"),
          new Change("a retry budget removed", true, BUDGETED, STORM),
          new Change("a deep readiness probe", true, CLUSTER, DEEP),
          harmful(
              "a deep liveness probe",
              CLUSTER,
              SHALLOW,
              SHALLOW + "\n          liveness: {path: /deep, period: 2s}"),
          harmful("one front end", CLUSTER, "replicas: 3\n          c", "replicas: 1\n          c"),
          harmful("one back end", CLUSTER, "replicas: 2", "replicas: 1"));

  private static Change harmless(String name, SmallSystem before, String old, String replacement) {
    return new Change(name, false, before, before.with(old, replacement));
  }

  private static Change harmful(String name, SmallSystem before, String old, String replacement) {
    return new Change(name, true, before, before.with(old, replacement));
  }

  private static SmallSystem withGeo(String timeout) {
    return SHOP.with(BANNER, NEXT_CALL + "{name: place, target: geo, timeout: " + timeout + "}")
        .with("load:\n", leaf("geo") + "load:\n");
  }

  /** Whether a hand-made experiment does clearly more damage, or lasting damage, afterwards. */
  boolean worsensAProbe() {
    for (int probe = 0; probe < before.probes().size(); probe++) {
      List<Damage> old = before.damages(probe);
      List<Damage> now = after.damages(probe);
      for (int path = 0; path < old.size(); path++) {
        if (now.get(path).worstShare() > old.get(path).worstShare() + CLEARLY_MORE
            || (now.get(path).outlasts() && !old.get(path).outlasts())) {
          return true;
        }
      }
    }
    return false;
  }
}
