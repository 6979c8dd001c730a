package dev.cascade.study.audit.gate;

import dev.cascade.scenario.graph.Key;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.gate.ChangedPart.Side;
import java.util.List;
import java.util.Map;

/** Derives the lags and the open work that lie between a pod's old and new time to stop. */
record StopChallenges(ChangedPart part) {
  private static double grace(Side side) {
    return side.part().outer().get(Key.TERMINATION_GRACE_PERIOD).seconds(30);
  }

  private static double preStop(Side side) {
    return Math.min(grace(side), side.part().outer().get(Key.PRE_STOP).seconds(0));
  }

  private PodBench stopping(Side side) {
    PodBench pods = new PodBench(Map.of("onSigterm", "finish"));
    pods.deployment.put("preStop", Timetable.text(preStop(side)));
    pods.deployment.put("terminationGracePeriod", Timetable.text(grace(side)));
    return pods;
  }

  private Trigger deletion() {
    return new Trigger("delete-pods", PodBench.target(part.now.part()), 1, Map.of(), 0);
  }

  void addPreStop() {
    List<Difference> causes = part.take("preStop|terminationGracePeriod");
    double now = preStop(part.now);
    double old = preStop(part.old);
    if (now >= old) {
      return;
    }
    double lag = Math.min(now + Math.max(2, now / 2), (now + old) / 2);
    part.challenge("shorter-prestop", causes, "%s stops while requests still come")
        .objectingIf(ChangedPart.isDeepCut(old, now))
        .add(
            "a pod is replaced, and routes take %s to learn of it".formatted(Timetable.text(lag)),
            PodBench.with(
                side -> {
                  PodBench pods = stopping(side);
                  pods.node = "{proxySyncTime: %s}".formatted(Timetable.text(lag));
                  pods.rate = 4 * PodBench.RATE;
                  return pods;
                }),
            lag + PodBench.SETTLE,
            deletion());
  }

  void addGrace() {
    List<Difference> causes = part.take("terminationGracePeriod");
    double now = grace(part.now);
    double old = grace(part.old);
    if (now >= old) {
      return;
    }
    double work = Math.min(1.5 * now + 2, (now + old) / 2);
    double rate = Math.min(PodBench.RATE, 4 * PodBench.RATE / (work - now));
    // The hook's time counts towards the grace period.
    double hadLeft = old - preStop(part.old);
    double hasLeft = now - preStop(part.now);
    StatedNeed need = StatedNeed.ofAnswer(List.of(part.now.part()), null, List.of());
    part.challenge("shorter-grace", causes, "%s is killed before its work is done")
        .objectingIf(
            ChangedPart.isDeepCut(old, now)
                || ChangedPart.isDeepCut(hadLeft, hasLeft)
                || need.isCutOff(old, hasLeft))
        .add(
            "a pod is replaced that would finish its open work, and that takes %s"
                .formatted(Timetable.text(work)),
            PodBench.with(
                side -> {
                  PodBench pods = stopping(side);
                  pods.deployment.put("preStop", Timetable.text(Math.min(2, now)));
                  pods.work = ", hold: " + Timetable.text(work);
                  pods.rate = rate;
                  pods.patience = 2 * work + PodBench.PATIENCE;
                  return pods;
                }),
            work + PodBench.SETTLE,
            deletion());
  }
}
