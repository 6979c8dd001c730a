package dev.cascade.study.audit.gate;

import dev.cascade.node.Quantity;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.gate.ChangedPart.Side;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Derives uses of memory for a part's new limit or heap, and finds resources that only grow. */
public record ResourceChallenges(ChangedPart part) {
  private static final double NONE = Double.POSITIVE_INFINITY;
  static final double MEBI = 1 << 20;
  private static final String LIMIT = "resources\\.limits\\.memory";
  private static final String HEAP = "memory\\.heap\\.size";
  private static final String SHARED = "its effect depends on what else runs on the machine";

  public static void addTo(ChangedPart part) {
    ResourceChallenges resources = new ResourceChallenges(part);
    resources.addFullHeap();
    part.take("(.*\\.)?resources\\.limits\\.memory|" + HEAP).forEach(resources::add);
    part.take("(.*\\.)?resources\\.requests\\..*").forEach(resources::addRequest);
    part.changes("resources\\.limits\\.cpu").stream()
        .filter(one -> amount(one.after(), 0) > amount(one.before(), NONE))
        .forEach(one -> resources.addHigher(one, Key.CPU));
  }

  /** Cores or bytes. */
  private static double amount(String written, double otherwise) {
    String text = written.replaceAll("[\"' ]", "");
    return text.isEmpty() ? otherwise : Quantity.parse(text).cores();
  }

  private static double limit(Side side) {
    return amount(side.resources().get(Key.LIMITS).get(Key.MEMORY).text(), NONE);
  }

  private static Setting heap(Side side) {
    return side.part().config().get(Key.MEMORY).get(Key.HEAP).get(Key.SIZE);
  }

  private static String size(double bytes) {
    return (long) Math.ceil(bytes / MEBI) + "Mi";
  }

  private void add(Difference change) {
    double old = amount(change.before(), NONE);
    double now = amount(change.after(), 0);
    if (change.key().matches(HEAP)) {
      if (now == 0 || old == NONE) {
        part.leaveOpen(List.of(change), "no file tells the default size of its heap");
      } else if (old >= limit(part.old)) {
        part.leaveOpen(List.of(change), "its former heap did not fit its limit");
      } else if (now < old) {
        addLower(change, old, now);
      }
    } else if (now >= old) {
      addHigher(change, Key.MEMORY);
    } else if (now == 0) {
      part.leaveOpen(List.of(change), SHARED);
    } else {
      addLower(change, old, now);
    }
  }

  private void addRequest(Difference change) {
    List<Difference> causes = List.of(change);
    Key key = change.key().endsWith("cpu") ? Key.CPU : Key.MEMORY;
    boolean isOwn =
        change.key().startsWith("resources") && part.old.part().isPod() && part.now.part().isPod();
    Function<Side, String> limits =
        side -> isOwn ? side.resources().get(Key.LIMITS).get(key).text() : "";
    // A limit without a request is also the request.
    double old = amount(change.before(), amount(limits.apply(part.old), 0));
    double now = amount(change.after(), amount(limits.apply(part.now), 0));
    double limit = amount(limits.apply(part.now), NONE);
    if (now > old || (now < old && !isOwn)) {
      part.leaveOpen(
          causes, now > old ? "with a higher request it may no longer fit its nodes" : SHARED);
    } else if (now < Math.min(old, limit) && key == Key.CPU) {
      new NodeChallenges(part).addCpu(causes, old, now, limit);
    } else if (now < Math.min(old, limit)) {
      Setting used = part.now.part().config().get(Key.MEMORY).get(Key.BASE);
      StatedNeed need = StatedNeed.NONE.or(used, amount(used.text(), 0), "its usual use");
      new NodeChallenges(part).addMemory(causes, old / MEBI, now / MEBI, limit / MEBI, need);
    } else if (now < old) {
      part.leaveOpen(causes, "its limit is no higher, and is judged instead");
    }
  }

  /** A pod's limit without a request is also its request, and so is worth a comment. */
  private void addHigher(Difference change, Key key) {
    if (!part.now.part().isPod() || part.now.resources().get(Key.REQUESTS).get(key).isGiven()) {
      part.roomier.add(change);
    }
  }

  private void addLower(Difference change, double old, double now) {
    Setting used = part.now.part().config().get(Key.MEMORY).get(Key.BASE);
    Setting request = part.old.resources().get(Key.REQUESTS).get(Key.MEMORY);
    boolean isOwn = change.key().matches(LIMIT);
    boolean isMeasured = isOwn && Differences.isStated(used);
    StatedNeed need = StatedNeed.NONE;
    if (isMeasured) {
      need = need.or(used, ChangedPart.ROOM * amount(used.text(), 0), "its usual use");
    } else if (isOwn
        && amount(request.text(), 0) < old) { // one that repeats the limit tells no use
      need = need.or(request, amount(request.text(), 0), "its former request");
    }
    boolean isNeeded = need.amount() > now;
    if (isMeasured && !isNeeded) {
      part.aboveNeed.add(change);
    }
    double use =
        Math.min(ChangedPart.between(old, now), isNeeded || isMeasured ? need.amount() : NONE);
    add(
        List.of(change),
        isNeeded || (!isMeasured && old < NONE && ChangedPart.isDeepCut(old, now)),
        "its use of memory reaches " + size(use) + (isNeeded || isMeasured ? need.source() : ""),
        any -> use,
        side -> side.equals(part.old) ? old : now);
  }

  /** A process needs more than its heap, so a limit of the same size is too low. */
  private void addFullHeap() {
    ToDoubleFunction<Side> use = side -> amount(heap(side).text(), 0) + MEBI;
    List<Difference> causes = part.changes(LIMIT + "|memory|" + HEAP);
    if (!causes.isEmpty()
        && Differences.isStated(heap(part.now))
        && (limit(part.now) < limit(part.old)
            || !heap(part.now).text().equals(heap(part.old).text()))
        && use.applyAsDouble(part.old) <= limit(part.old)) {
      add(
          causes,
          true,
          "it fills its heap of %s, and needs 1Mi beside it".formatted(heap(part.now).text()),
          use,
          ResourceChallenges::limit);
    }
  }

  private void add(
      List<Difference> causes,
      boolean objects,
      String condition,
      ToDoubleFunction<Side> use,
      ToDoubleFunction<Side> limit) {
    part.challenge("less-memory", causes, "%s runs out of memory sooner")
        .objectingIf(objects)
        .add(
            condition,
            side -> {
              Map<String, String> program = Bench.threads(1, 1);
              program.put("memory", "{}");
              if (limit.applyAsDouble(side) < NONE) {
                program.put(
                    "resources",
                    "{limits: {memory: %d}}".formatted((long) limit.applyAsDouble(side)));
              }
              String work =
                  "{path: %s, hold: 10ms, extraMemory: %s}"
                      .formatted(Bench.PATH, size(use.applyAsDouble(side)));
              return new Bench(side.system())
                  .server(part.label(), 1, program, work)
                  .users(part.label(), 2, 1);
            },
            2 * Timetable.BUCKET);
  }
}
