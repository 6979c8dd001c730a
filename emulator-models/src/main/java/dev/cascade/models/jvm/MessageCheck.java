package dev.cascade.models.jvm;

import dev.cascade.engine.check.ExplainedCondition;
import dev.cascade.engine.check.LastCheck;
import dev.cascade.jvm.driver.MessageStage;
import dev.cascade.node.Invariant;
import dev.cascade.node.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Checks of the messages that drivers {@linkplain Driver#send send}, and of the {@linkplain
 * Driver#effect effects} that they find. Each is judged at the end of a run.
 */
public final class MessageCheck {
  private MessageCheck() {}

  /** Each confirmed message has this effect. */
  public static Invariant noneLost(String effect) {
    return noneLost(MessageStage.CONFIRMED, effect);
  }

  /** Each message with one effect also has the other, even if it was never confirmed. */
  public static Invariant noneLost(String earlier, String later) {
    if (earlier.equals(later)) {
      throw new IllegalArgumentException(
          "Both effects have one name (%s), so the check cannot fail.".formatted(later));
    }
    return Invariant.atEnd(
        "all that is %s is %s".formatted(earlier, later), new NoneLost(earlier, later));
  }

  /** No message has this effect more than once. */
  public static Invariant noneTwice(String effect) {
    return Invariant.atEnd("nothing is %s twice".formatted(effect), new NoneTwice(effect));
  }

  /**
   * If a message was confirmed before another one of its key was sent, it has this effect first.
   * Repeats do not count.
   */
  public static Invariant inOrder(String effect) {
    return Invariant.atEnd("each key is %s in order".formatted(effect), new InOrder(effect));
  }

  private static List<MessageStage> at(World world, String stage) {
    return world.ever(MessageStage.class).stream()
        .filter(one -> one.stage().equals(stage))
        .toList();
  }

  /** The place of each id's first report. */
  private static Map<String, Integer> places(World world, String stage) {
    Map<String, Integer> places = new TreeMap<>();
    at(world, stage).forEach(one -> places.putIfAbsent(one.id(), places.size()));
    return places;
  }

  private static void blame(World world, String id) {
    world.ever(MessageStage.class).stream()
        .filter(one -> one.id().equals(id))
        .distinct()
        .forEach(one -> world.blame(one.process(), MessageStage.class, one::equals));
  }

  private static Optional<String> absence(World world, String stage) {
    return at(world, stage).isEmpty()
        ? Optional.of(
            "No message was %s. Drivers have reported: %s."
                .formatted(
                    stage,
                    world.ever(MessageStage.class).stream()
                        .map(MessageStage::stage)
                        .distinct()
                        .toList()))
        : Optional.empty();
  }

  /** A driver may send its own message again, but another JVM probably means another message. */
  private static Optional<String> reusedId(World world) {
    Map<String, MessageStage> confirmed = new TreeMap<>();
    for (MessageStage one : at(world, MessageStage.CONFIRMED)) {
      confirmed.putIfAbsent(one.id(), one);
    }
    for (MessageStage one : at(world, MessageStage.SENT)) {
      MessageStage first = confirmed.getOrDefault(one.id(), one);
      if (!first.process().equals(one.process()) || first.startNanos() < one.startNanos()) {
        return Optional.of(
            "Two JVMs use one id (%s), as after a driver's restart. Maybe put the host and the time into each id?"
                .formatted(one.id()));
      }
    }
    return Optional.empty();
  }

  /** A check for which each id must stand for one message. */
  private interface OfIds extends ExplainedCondition {
    @Override
    default Optional<String> doubt(World world) {
      return reusedId(world);
    }
  }

  private record NoneLost(String earlier, String later) implements OfIds {
    @Override
    public Optional<String> violation(World world) {
      Set<String> arrived = places(world, later).keySet();
      Set<String> due = places(world, earlier).keySet();
      List<String> lost = // the oldest first
          world.ever(MessageStage.class).stream()
              .map(MessageStage::id)
              .filter(id -> due.contains(id) && !arrived.contains(id))
              .distinct()
              .toList();
      if (lost.isEmpty()) {
        return Optional.empty();
      }
      blame(world, lost.get(0));
      return Optional.of(
          "The message %s is %s, but not %s (%d of %d).%s"
              .formatted(
                  lost.get(0),
                  earlier,
                  later,
                  lost.size(),
                  due.size(),
                  absence(world, later).map(words -> " " + words).orElse("")));
    }

    @Override
    public Optional<String> gap(World world) {
      return absence(world, earlier);
    }

    @Override
    public boolean needsTime() {
      return true;
    }
  }

  private record NoneTwice(String effect) implements OfIds {
    @Override
    public Optional<String> violation(World world) {
      Map<String, Integer> counts = new LinkedHashMap<>();
      at(world, effect).forEach(one -> counts.merge(one.id(), 1, Integer::sum));
      List<String> repeated =
          counts.entrySet().stream()
              .filter(one -> one.getValue() > 1)
              .map(Map.Entry::getKey)
              .toList();
      if (repeated.isEmpty()) {
        return Optional.empty();
      }
      blame(world, repeated.get(0));
      blameEqualReport(world, repeated.get(0));
      return Optional.of(
          "The message %s is %s %d times (%d of %d are repeated)."
              .formatted(
                  repeated.get(0),
                  effect,
                  counts.get(repeated.get(0)),
                  repeated.size(),
                  counts.size()));
    }

    @Override
    public Optional<String> gap(World world) {
      return absence(world, effect).or(() -> unknownIds(world));
    }

    @Override
    public Optional<String> doubt(World world) {
      return reusedId(world).or(() -> doubleReports(world));
    }

    /** Two reports of one driver are equal, and only the latest is blamed so far. */
    private void blameEqualReport(World world, String id) {
      MessageStage report =
          at(world, effect).stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
      AtomicInteger seen = new AtomicInteger();
      world.blame(
          report.process(),
          MessageStage.class,
          one -> one.equals(report) && seen.incrementAndGet() == 2);
    }

    private Optional<String> unknownIds(World world) {
      Set<String> sent = places(world, MessageStage.SENT).keySet();
      return sent.isEmpty() || !Collections.disjoint(sent, places(world, effect).keySet())
          ? Optional.empty()
          : Optional.of(
              "No id that is %s was sent. Maybe the report has another column (%s)?"
                  .formatted(effect, at(world, effect).get(0).id()));
    }

    private Optional<String> doubleReports(World world) {
      List<List<String>> reports =
          world.ever(LastCheck.class).stream()
              .map(LastCheck::host)
              .distinct()
              .map(
                  host ->
                      at(world, effect).stream()
                          .filter(one -> one.process().host().equals(host))
                          .map(MessageStage::id)
                          .sorted()
                          .toList())
              .filter(ids -> !ids.isEmpty())
              .toList();
      return reports.stream().distinct().count() == reports.size()
          ? Optional.empty()
          : Optional.of(
              "Two last checks report the same messages as %s. Maybe they read one store, and one host suffices?"
                  .formatted(effect));
    }
  }

  private record InOrder(String effect) implements OfIds {
    /** A message, and the place of its first effect. */
    private record Placed(MessageStage message, int place) {}

    private record Pair(Placed earlier, Placed later) {}

    /** Pairs each message with the one that took effect last among those that must precede it. */
    private List<Pair> pairs(World world) {
      Map<String, Integer> places = places(world, effect);
      Map<String, Placed> lastByKey = new TreeMap<>();
      Set<String> sent = new TreeSet<>();
      List<Pair> pairs = new ArrayList<>();
      for (MessageStage one : world.ever(MessageStage.class)) {
        Integer place = places.get(one.id());
        Placed last = lastByKey.get(one.key());
        if (place == null) {
          continue;
        }
        if (one.stage().equals(MessageStage.SENT) && sent.add(one.id()) && last != null) {
          pairs.add(new Pair(last, new Placed(one, place)));
        } else if (one.stage().equals(MessageStage.CONFIRMED)
            && (last == null || last.place < place)) {
          lastByKey.put(one.key(), new Placed(one, place));
        }
      }
      return pairs;
    }

    @Override
    public Optional<String> violation(World world) {
      for (Pair pair : pairs(world)) {
        if (pair.later.place < pair.earlier.place) {
          String earlier = pair.earlier.message.id();
          String later = pair.later.message.id();
          blame(world, earlier);
          blame(world, later);
          return Optional.of(
              "The message %s was confirmed before %s was sent, but is %s after it. Their key is %s."
                  .formatted(earlier, later, effect, pair.later.message.key()));
        }
      }
      return Optional.empty();
    }

    @Override
    public Optional<String> gap(World world) {
      return absence(world, effect)
          .or(
              () ->
                  pairs(world).isEmpty()
                      ? Optional.of(
                          "No two messages of one key were sent one after the other, and then %s. Maybe fewer keys?"
                              .formatted(effect))
                      : Optional.empty());
    }
  }
}
