package dev.cascade.study.audit.gate;

import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.gate.ChangedPart.Side;
import java.util.List;
import java.util.Map;

/** Derives the drains and busy neighbors from which a pod's old budget or requests protected it. */
record NodeChallenges(ChangedPart part) {
  /**
   * Our choices: seconds in which a tenth too much load outgrows the users' patience; most pods.
   */
  private static final double SECONDS = 16 * PodBench.PATIENCE;

  private static final int MOST_PODS = 50;
  private static final String NO_DEFAULT = ", no LimitRange gives it a request";

  /** Its fewest pods, but two if an autoscaler allows them. */
  private static int pods(Side side) {
    return Math.max(CapacityChallenges.fewest(side), Math.min(2, CapacityChallenges.most(side)));
  }

  /** The pods that a drain must leave; Kubernetes rounds a share up. */
  private static int kept(Side side) {
    Setting budget = side.part().outer().get(Key.DISRUPTION_BUDGET);
    boolean isMost = budget.get(Key.MAX_UNAVAILABLE).isGiven();
    Setting limit = budget.get(isMost ? Key.MAX_UNAVAILABLE : Key.MIN_AVAILABLE);
    int all = pods(side);
    int count = (int) Math.ceil(limit.number(0) * (limit.text().endsWith("%") ? all : 100) / 100);
    return isMost ? Math.max(0, all - count) : Math.min(all, count);
  }

  private static double between(double old, double now) {
    return now == 0 ? old / 2 : ChangedPart.between(old, now);
  }

  void addDrain() {
    int old = kept(part.old);
    int now = kept(part.now);
    String keys = "disruptionBudget.*";
    if (part.changes(keys).isEmpty()
        || now >= old
        || pods(part.now) - now <= pods(part.old) - old) {
      return;
    }
    List<Difference> causes = part.take(keys);
    boolean isLarge = Math.max(pods(part.old), pods(part.now)) > MOST_PODS;
    if (isLarge || old < CapacityChallenges.LEAST_RATIO * now) {
      part.leaveOpen(causes, isLarge ? ChangedPart.TOO_HIGH : ChangedPart.TOO_CLOSE);
      return;
    }
    // A budget that blocked every drain may let one pod go.
    int owed = Math.min(old, pods(part.old) - 1);
    part.challenge("looser-budget", causes, "A drain of nodes leaves fewer pods of %s")
        .objectingIf(ChangedPart.isDeepCut(owed, now))
        .add(
            "its nodes are drained before new pods can start, which leaves %d of %d pods%s"
                .formatted(now, pods(part.now), now == 0 ? "" : ", and its load needs more"),
            PodBench.with(
                side -> {
                  PodBench pods =
                      new PodBench(Bench.pairs("replicas", "" + pods(side), "preStop", "5s"));
                  pods.deployment.put("disruptionBudget", "{minAvailable: " + kept(side) + "}");
                  pods.server.putAll(Bench.threads(1, 1));
                  pods.node = "{cores: %d}".formatted(Bench.CORES);
                  pods.work = ", cpu: 100ms";
                  pods.rate = 10 * between(old, now);
                  return pods;
                }),
            SECONDS,
            new Trigger("drain", PodBench.CLUSTER, null, Map.of("parallel", "100%"), 0));
  }

  /** Containers share a busy node's cores in proportion to their requests. */
  void addCpu(List<Difference> causes, double old, double now, double limit) {
    double use = Math.min(limit, between(old, now));
    if (2 * use - now < CapacityChallenges.LEAST_RATIO * now) {
      part.leaveOpen(causes, ChangedPart.TOO_CLOSE);
      return;
    }
    int cores = (int) old + 2;
    // Use and neighbors are both assumed, so only a pod without any share gets an objection.
    part.challenge("lower-cpu-request", causes, "%s gets less CPU on a busy node")
        .objectingIf(now == 0)
        .add(
            "a pod needs %dm of CPU%s, and busy neighbors have requested the rest of its node"
                .formatted(Math.round(1000 * use), now == 0 ? NO_DEFAULT : ""),
            PodBench.with(
                side -> {
                  PodBench pods =
                      PodBench.sharing(
                          "cpu", "m", 1000 * (side.equals(part.old) ? old : now), 1000.0 * cores);
                  pods.node = "{cores: %d, allocatableCores: %d}".formatted(cores, cores);
                  pods.rate *= Math.ceil(use);
                  pods.work = ", cpu: %dus".formatted(Math.round(1e6 * use / pods.rate));
                  return pods;
                }),
            SECONDS,
            new Trigger(
                "cpu",
                PodBench.CLUSTER + "/" + PodBench.NEIGHBOR,
                null,
                Map.of("cores", "" + cores),
                0));
  }

  /** A full node evicts the pod that is furthest above its request. Amounts are in MiB. */
  void addMemory(List<Difference> causes, double old, double now, double limit, StatedNeed need) {
    double stated = need.amount() / ResourceChallenges.MEBI;
    boolean fits = stated > 0 && stated <= now;
    if (fits) {
      part.aboveNeed.addAll(causes);
    }
    long use = (long) Math.ceil(fits ? stated : Math.min(limit, between(old, now)));
    long all = 4 * (long) Math.ceil(old);
    part.challenge("lower-memory-request", causes, "%s is evicted sooner from a full node")
        .objectingIf(stated > now || now == 0)
        .add(
            "a pod uses %dMi%s, and neighbors request and fill the rest of its node"
                .formatted(use, now == 0 ? NO_DEFAULT : need.source()),
            PodBench.with(
                side -> {
                  PodBench pods =
                      PodBench.sharing(
                          "memory", "Mi", side.equals(part.old) ? old : now, (double) all);
                  pods.node = "{memory: %dMi}".formatted(all);
                  pods.server.put("memory", "{base: %dMi}".formatted(use));
                  pods.neighbor.put("memory", "{base: %dMi}".formatted(all - use + 1));
                  return pods;
                }),
            2 * PodBench.SETTLE);
  }
}
