package dev.cascade.study.audit.gate;

import dev.cascade.node.Profile;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.gate.ChangedPart.Side;
import dev.cascade.study.audit.result.SettingKind;
import dev.cascade.study.audit.system.Change;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Derives the starts and stalls that lie between a pod's old and new patience. */
public final class PodChallenges {

  /** The start of a Spring program in the table of stacks, in seconds. */
  private static final double START = 15;

  /** Seconds beyond which a probe's patience is not tried; our choice. */
  private static final double LONGEST = 900;

  /** A probe, with Kubernetes' defaults applied. */
  private record Probe(Setting keys) {
    double period() {
      return keys.get(Key.PERIOD).seconds(0);
    }

    double timeout() {
      return keys.get(Key.TIMEOUT).seconds(0);
    }

    /** Failures for less time never reach its threshold, whatever its phase. */
    double bears() {
      return period() * (keys.get(Key.FAILURE_THRESHOLD).number(1) - 1);
    }

    /** Failures for more time always do. */
    double failsAfter() {
      return bears() + period();
    }

    /** The same for checks that get no answer. */
    double timesOutAfter() {
      return failsAfter() * Math.max(1, timeout() / period()) + timeout();
    }

    double initialDelay() {
      return keys.get(Key.INITIAL_DELAY).seconds(0);
    }

    /** Whether the program itself must answer it. */
    boolean needsThread() {
      return keys.get(Key.PATH).isGiven() || keys.get(Key.TYPE).text().equals("grpc");
    }
  }

  private final ChangedPart part;
  private final String target;

  private PodChallenges(ChangedPart part) {
    this.part = part;
    this.target = PodBench.target(part.now.part());
  }

  public static void addTo(ChangedPart part) {
    if (part.old.part().isPod() && part.now.part().isPod()) {
      PodChallenges pods = new PodChallenges(part);
      pods.addStart();
      Differences.PROBES.forEach(pods::addProbe);
      new StopChallenges(part).addGrace();
      new NodeChallenges(part).addDrain();
      if (List.of(Profile.Kind.SERVER, Profile.Kind.PROXY, Profile.Kind.POOLER)
          .contains(part.now.part().kind())) {
        pods.addRollout(part.take("readiness|startupProbe|rollingUpdate\\.maxUnavailable"));
        new StopChallenges(part).addPreStop();
      } else if (!probe(part.old, Key.READINESS).keys().isGiven()) {
        pods.addRollout(part.take("readiness"));
      }
    }
  }

  private static Probe probe(Side side, Key name) {
    return new Probe(side.part().outer().get(name));
  }

  /** The stand-in's probes ask a path of their own name, so that a fault can single one out. */
  private static Map<String, String> probes(Side side, Key... names) {
    Map<String, String> probes = new LinkedHashMap<>();
    for (Key name : names) {
      if (probe(side, name).keys().isGiven()) {
        Map<String, String> keys = Change.keys(probe(side, name).keys(), "type", "cpu");
        keys.put("path", "/" + name.text);
        probes.put(name.text, Change.flow(keys));
      }
    }
    return probes;
  }

  private Trigger rollout() {
    return new Trigger("rollout", target, null, Map.of(), 0);
  }

  private Trigger onProbe(String action, Key name, String key, String value, double seconds) {
    return new Trigger(
        action,
        target,
        null,
        Bench.pairs("path", "/" + name.text, key, value),
        (int) Math.round(seconds));
  }

  /** The probe that kills a container that does not start. */
  private static Probe guard(Side side) {
    return probe(
        side, probe(side, Key.STARTUP_PROBE).keys().isGiven() ? Key.STARTUP_PROBE : Key.LIVENESS);
  }

  private void addStart() {
    List<Difference> causes =
        part.take("(startupProbe|liveness)(\\.(initialDelay|period|failureThreshold))?");
    Probe old = guard(part.old);
    Probe now = guard(part.now);
    if (causes.isEmpty() || !now.keys().isGiven()) {
      return;
    }
    double fails = now.initialDelay() + now.failsAfter();
    double bears = old.initialDelay() + old.bears();
    Setting time = part.now.part().config().get(Key.START_TIME);
    Setting delay = probe(part.now, Key.READINESS).keys().get(Key.INITIAL_DELAY);
    StatedNeed need = StatedNeed.NONE.or(time, time.seconds(0), "its start time");
    need = need.amount() > 0 ? need : need.or(delay, delay.seconds(0), "its readiness delay");
    if (!old.keys().isGiven()) {
      boolean isStated = need.amount() > 0;
      addStart(
          causes,
          isStated ? need.amount() : START,
          (isStated ? need.source() : " (assumed)")
              + ", where the probe allows up to "
              + Timetable.text(fails),
          isStated);
    } else if (bears >= fails && fails <= LONGEST) {
      boolean isNeeded = need.isCutOff(bears + old.period(), fails - now.period());
      addStart(
          causes,
          ChangedPart.between(bears, fails),
          isNeeded ? need.source() : "",
          isNeeded || ChangedPart.isDeepCut(bears + old.period(), fails));
    } else if (fails < bears + old.period()) {
      part.leaveOpen(causes, fails > LONGEST ? ChangedPart.TOO_HIGH : ChangedPart.TOO_CLOSE);
    }
  }

  private void addStart(List<Difference> causes, double start, String source, boolean objects) {
    part.challenge("less-start-time", causes, "%s has less time to start")
        .objectingIf(objects)
        .add(
            "a release of %s needs %s to start%s"
                .formatted(part.label(), Timetable.text(start), source),
            PodBench.with(
                side -> {
                  PodBench pods = new PodBench(probes(side, Key.STARTUP_PROBE, Key.LIVENESS));
                  // The rollout itself must lose nothing.
                  pods.deployment.putAll(Bench.pairs("readiness", "{type: tcp}", "preStop", "5s"));
                  return pods.startingIn(start);
                }),
            start + 2 * PodBench.SETTLE,
            rollout());
  }

  private void addProbe(Key name) {
    Probe old = probe(part.old, name);
    Probe now = probe(part.now, name);
    addDependencies(name);
    if (!now.keys().isGiven()) {
      if (name == Key.LIVENESS && old.keys().isGiven()) {
        addFreeze(old);
      }
      return;
    }
    if (!old.keys().isGiven()) {
      if (name == Key.LIVENESS) {
        addFirstLiveness(now);
      }
      return;
    }
    addCheck(name, old, now);
    List<Difference> timeout = part.take(name.text + "\\.timeout");
    if (now.timeout() < old.timeout()) {
      addLate(name, timeout, ChangedPart.between(old.timeout(), now.timeout()), "as under load");
    }
    List<Difference> patience = part.take(name.text + "\\.(period|failureThreshold)");
    if (name != Key.STARTUP_PROBE && now.failsAfter() < old.failsAfter()) {
      addStall(name, old, now, patience);
    }
  }

  /** It is held against the stated times of the same check, and of a request. */
  private void addFirstLiveness(Probe now) {
    List<Difference> causes = part.changes("liveness");
    Probe ready = probe(part.old, Key.READINESS);
    if (now.needsThread()
        && ready.timeout() > now.timeout()
        && ready.keys().get(Key.PATH).text().equals(now.keys().get(Key.PATH).text())) {
      addLate(
          Key.LIVENESS,
          causes,
          ChangedPart.between(ready.timeout(), now.timeout()),
          "as its readiness probe allows");
    } else {
      addLate(Key.LIVENESS, causes, now.timeout() / 2, "half of its timeout");
    }
    Setting request = part.now.part().config().get(Key.WORKER_TIMEOUT);
    if (now.needsThread()
        && Differences.isStated(request)
        && request.seconds(0) > now.timesOutAfter() + PodBench.SETTLE) {
      addBusy(causes, now, ", as its workerTimeout allows");
    }
  }

  private ChangedPart.Draft stricter(Key name, List<Difference> causes) {
    String harm = name == Key.READINESS ? "takes it out of service" : "kills it";
    return part.challenge(
        "stricter-" + name.text,
        causes,
        "The " + name.text.replace("Probe", "") + " probe of %s " + harm + " sooner");
  }

  private void addLate(Key name, List<Difference> causes, double late, String reason) {
    Probe now = probe(part.now, name);
    double seconds = now.initialDelay() + now.timesOutAfter() + 2 * PodBench.SETTLE;
    Trigger delay = onProbe("delay", name, "latency", Timetable.text(late), seconds);
    Probe old = probe(part.old, name);
    stricter(name, causes)
        .objectingIf(!old.keys().isGiven() || ChangedPart.isDeepCut(old.timeout(), now.timeout()))
        .add(
            "the probe's check takes %s, %s".formatted(Timetable.text(late), reason),
            // A fault must meet a request, also on a side without the probe.
            side ->
                new PodBench(probes(side, name))
                    .of(side)
                    .load("bench-checks", target, "/" + name.text, 0.1, 2 * late, 0),
            seconds + PodBench.SETTLE,
            name == Key.STARTUP_PROBE ? new Trigger[] {delay, rollout()} : new Trigger[] {delay});
  }

  private void addStall(Key name, Probe old, Probe now, List<Difference> causes) {
    // Users must have time to meet a service without pods.
    double seconds = Math.min(old.bears(), now.failsAfter() + PodBench.SETTLE);
    if (seconds < now.failsAfter() || seconds > LONGEST) {
      part.leaveOpen(causes, ChangedPart.TOO_CLOSE);
      return;
    }
    stricter(name, causes)
        .objectingIf(ChangedPart.isDeepCut(old.failsAfter(), now.failsAfter()))
        .add(
            "the probe's check fails for " + Timetable.text(seconds),
            PodBench.with(side -> new PodBench(probes(side, name))),
            seconds + 2 * PodBench.SETTLE,
            onProbe("error", name, "share", "100%", seconds));
  }

  /** Another kind of check, or another path. */
  private void addCheck(Key name, Probe old, Probe now) {
    List<Difference> causes = part.changes(name.text + "\\.(type|path)");
    if (!part.now.part().askedBy(name).containsAll(part.old.part().askedBy(name))) {
      part.take(name.text + "\\.(type|path)");
    } else {
      part.leaveOpen(causes, "no file tells what this check does");
    }
    if (name == Key.LIVENESS
        && old.keys().get(Key.TYPE).text().equals("tcp")
        && now.needsThread()
        && !causes.isEmpty()) {
      addBusy(causes, now, "");
    }
  }

  private void addBusy(List<Difference> causes, Probe now, String reason) {
    double seconds = now.timesOutAfter() + PodBench.SETTLE;
    part.challenge("busy-liveness", causes, "The liveness probe of %s kills it when it is busy")
        .add(
            "slow requests hold all threads of %s for %s%s"
                .formatted(part.label(), Timetable.text(seconds), reason),
            PodBench.with(
                side -> {
                  PodBench pods = new PodBench(probes(side, Key.LIVENESS));
                  if (side.equals(part.old)) {
                    pods.deployment.replace(
                        Key.LIVENESS.text, probe(side, Key.LIVENESS).keys().written());
                  }
                  pods.server.clear();
                  pods.server.putAll(Bench.threads(1, 1));
                  pods.rate = 1;
                  pods.patience = 3 * seconds;
                  return pods;
                }),
            seconds + 2 * PodBench.SETTLE,
            new Trigger(
                "slow", target, null, Map.of("extra", Timetable.text(seconds)), Timetable.BUCKET));
  }

  private void addDependencies(Key name) {
    List<Difference> asks = part.take(name.text + "\\.asks");
    Set<String> added = new TreeSet<>(part.now.part().askedBy(name));
    added.removeAll(part.old.part().askedBy(name));
    boolean isNewReadiness = name == Key.READINESS && !probe(part.old, name).keys().isGiven();
    if (added.isEmpty()) {
      return;
    }
    if (name == Key.STARTUP_PROBE) {
      part.leaveOpen(asks, "no file tells whether requests can do without it");
      return;
    }
    String callee = added.iterator().next();
    double seconds = probe(part.now, name).failsAfter() + 2 * PodBench.SETTLE;
    part.challenge(
            "deeper-" + name.text,
            null,
            part.changes(name.text + "(\\.(asks|path|type))?"),
            "The %s probe of %s fails with %s".formatted(name.text, part.label(), callee))
        .objectingIf(!isNewReadiness)
        .add(
            "%s fails for %s%s"
                .formatted(
                    callee,
                    Timetable.text(seconds),
                    name == Key.READINESS ? ", and some requests do not need it" : ""),
            side -> {
              PodBench pods = new PodBench(probes(side, name));
              if (side.part().askedBy(name).contains(callee)) {
                pods.probeCalls =
                    ", calls: [{target: %s, path: %s}]".formatted(Bench.CALLEE, Bench.PATH);
              }
              return pods.of(side).callee(false, 1, 0.001);
            },
            seconds + PodBench.SETTLE,
            new Trigger("crash", Bench.CALLEE, null, Map.of(), (int) seconds));
  }

  private void addFreeze(Probe old) {
    List<Difference> causes = part.changes("liveness");
    if (!old.needsThread()) {
      part.leaveOpen(causes, "no file tells what this check did");
      return;
    }
    part.challenge("no-liveness", causes, "Nothing restarts a pod of %s that hangs")
        .add(
            "a pod of %s hangs".formatted(part.label()),
            PodBench.with(
                side -> {
                  PodBench pods = new PodBench(probes(side, Key.LIVENESS));
                  pods.deployment.put("terminationGracePeriod", "2s");
                  return pods;
                }),
            4 * (old.failsAfter() + old.timeout() + PodBench.SETTLE),
            new Trigger("pause", target, 1, Map.of(), 0));
  }

  /** New pods that get requests too early, or old ones that go too early. */
  private void addRollout(List<Difference> changes) {
    List<Difference> causes =
        changes.stream()
            .filter(
                one ->
                    one.after().isEmpty()
                        || one.key().equals("readiness")
                        || one.kind() == SettingKind.ROLLOUT)
            .toList();
    if (causes.isEmpty()) {
      return;
    }
    // A shorter start would be over before the pod can get requests.
    double start = START + part.now.part().outer().get(Key.READY_AFTER).seconds(0);
    if (start > LONGEST) {
      part.leaveOpen(causes, ChangedPart.TOO_HIGH);
      return;
    }
    int replicas = Math.max(1, Math.min(2 * PodBench.PODS, CapacityChallenges.fewest(part.now)));
    part.challenge("early-traffic", causes, "A rollout of %s loses requests while pods start")
        .add(
            "a release of %s needs %s to start".formatted(part.label(), Timetable.text(start)),
            PodBench.with(
                side -> {
                  PodBench pods =
                      new PodBench(probes(side, Key.STARTUP_PROBE, Key.READINESS))
                          .startingIn(start);
                  Setting delay = side.part().outer().get(Key.READY_AFTER);
                  if (delay.isGiven()) {
                    pods.deployment.put(Key.READY_AFTER.text, delay.written());
                  }
                  pods.deployment.put("replicas", String.valueOf(replicas));
                  pods.deployment.put("preStop", "5s");
                  pods.deployment.put(
                      "rollingUpdate", side.part().outer().get(Key.ROLLING_UPDATE).written());
                  return pods;
                }),
            4 * (start + PodBench.SETTLE),
            rollout());
  }
}
