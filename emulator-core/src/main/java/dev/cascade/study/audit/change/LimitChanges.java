package dev.cascade.study.audit.change;

import dev.cascade.node.Profile;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.system.Change;
import dev.cascade.study.audit.system.Part;
import dev.cascade.study.audit.system.Phrases;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** Changes of what a part admits and has: its queue, slots, CPU, memory and replicas. */
public final class LimitChanges {
  /** The factor by which pools and threads grow, and queues shrink. */
  static final int STEP = 4;

  private LimitChanges() {}

  /** Changes that drop the work that nobody waits for any more. */
  public static List<Change> shedding(Part part) {
    List<Change> all = new ArrayList<>();
    Setting queue = part.config().get(Key.QUEUE);
    if (queue.get(Key.DISCIPLINE).isAccepted() && queue.isGiven()) {
      all.add(
          new Change("a newest-first queue in " + part.label())
              .set(queue.get(Key.DISCIPLINE), "lifo"));
      for (int divisor : List.of(STEP, STEP * STEP)) {
        long capacity = Math.round(queue.get(Key.CAPACITY).number(0) / divisor);
        all.add(
            new Change("a queue of %d in %s".formatted(capacity, part.label()))
                .set(queue.get(Key.CAPACITY), capacity));
      }
    }
    all.add(
        new Change("deadlines in %s, which drop expired requests".formatted(part.label()))
            .set(part.config().get(Key.DEADLINES), true));
    return all;
  }

  private static Setting limits(Part part) {
    return (part.isPod() ? part.outer() : part.config()).get(Key.RESOURCES).get(Key.LIMITS);
  }

  static Change moreSlots(Part part) {
    Key key = part.config().get(Key.WORKERS).isGiven() ? Key.WORKERS : Key.THREADS;
    Setting slots = part.config().get(key);
    return new Change("%d times the %s in %s".formatted(STEP, key.text, part.label()))
        .set(slots, (long) (STEP * slots.number(1)));
  }

  public static List<Change> capacity(Part part) {
    List<Change> all = new ArrayList<>(List.of(moreSlots(part)));
    Setting limit = limits(part).get(Key.CPU);
    Setting cores = limit.isGiven() || part.isPod() ? limit : part.config().get(Key.CORES);
    if (cores.cores() > 0) {
      all.add(
          new Change("twice the CPU for " + part.label())
              .set(
                  cores,
                  BigDecimal.valueOf(2 * cores.cores()).stripTrailingZeros().toPlainString()));
    }
    int replicas = 2 * part.replicas();
    all.add(
        replicas(
            new Change("%d replicas of %s".formatted(replicas, part.label())), part, replicas));
    return all;
  }

  public static List<Change> memory(Part part) {
    Setting limit = limits(part).get(Key.MEMORY);
    return limit.text().matches("[0-9]+[A-Za-z]*")
        ? List.of(
            new Change("twice the memory for " + part.label())
                .set(limit, 2 * (long) limit.number(0) + limit.text().replaceFirst("[0-9]+", "")))
        : List.of();
  }

  /** Those that can get a second replica. Among several only pods do: hosts would need a place. */
  public static List<Part> singles(List<Part> parts) {
    return parts.stream()
        .filter(part -> part.replicas() == 1 && (part.isPod() || parts.size() == 1))
        .filter(LimitChanges::canScale)
        .toList();
  }

  public static Change secondReplicas(List<Part> parts) {
    List<Part> single = singles(parts);
    Change change = new Change("a second replica of " + Phrases.labels(single));
    single.forEach(part -> replicas(change, part, 2));
    return change;
  }

  /** More replicas of a store would not share its data. */
  private static boolean canScale(Part part) {
    return part.kind() != Profile.Kind.DATABASE && !part.isCache();
  }

  static Change replicas(Change change, Part part, int count) {
    if (!canScale(part)) {
      return change;
    }
    Setting hpa = part.outer().get(Key.HPA);
    if (hpa.isGiven()) {
      Setting most = hpa.get(Key.MAX_REPLICAS);
      change.set(hpa.get(Key.MIN_REPLICAS), count).set(most, (int) Math.max(count, most.number(1)));
    }
    return change.set(part.outer().get(Key.REPLICAS), count);
  }
}
