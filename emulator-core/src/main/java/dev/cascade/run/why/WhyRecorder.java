package dev.cascade.run.why;

import dev.cascade.engine.CauseLog;
import dev.cascade.engine.Changes;
import dev.cascade.engine.MessageCounts;
import dev.cascade.engine.WorkCounts;
import dev.cascade.node.Metrics;
import dev.cascade.property.CompiledProperty;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Vocabulary;
import dev.cascade.property.analysis.Suspects;
import dev.cascade.property.analysis.Suspects.Guilt;
import dev.cascade.run.JournalEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** The changes of the series that one property looks at, up to its violation. */
final class WhyRecorder implements WatchedMetrics.Listener {
  /** Changes that are explained at most: enough to see what most of them have in common. */
  private static final int CHANGES_MAX = 512;

  private final PropertySpec spec;
  private final Duration violation;
  private final Suspects watched;
  private final Changes changes;
  private final BiConsumer<String, Changes> note;
  private final Map<String, Guilt> guilt = new TreeMap<>();
  private Map<String, Integer> countsBefore = new TreeMap<>();

  /**
   * Records changes to the series and events that one property refers to.
   *
   * @param note records that a series changed in the current turn
   */
  WhyRecorder(
      PropertySpec spec,
      Duration violation,
      Vocabulary vocabulary,
      BiConsumer<String, Changes> note) {
    CompiledProperty compiled = CompiledProperty.of(spec, vocabulary);
    this.spec = spec;
    this.violation = violation;
    this.watched = Suspects.of(compiled);
    this.changes = new Changes(compiled.events());
    this.note = note;
  }

  String property() {
    return spec.name();
  }

  long violationNanos() {
    return violation.toNanos();
  }

  Changes changes() {
    return changes;
  }

  Function<String, Metrics> watching(Function<String, Metrics> metrics) {
    return host -> new WatchedMetrics(metrics.apply(host), host, watched, this);
  }

  @Override
  public void found(String series, Guilt is) {
    guilt.merge(series, is, (one, other) -> one.compareTo(other) < 0 ? one : other);
  }

  @Override
  public void changed(String series) {
    note.accept(series, changes);
  }

  /** A tick passed before the first step of the method, or in the warm-up. */
  void onTickBefore() {
    countsBefore = changes.counts();
  }

  /**
   * Explains the violation, now that the run has come to it.
   *
   * @param before counts before the first step
   * @param now counts at the violation
   * @param journal the journal entries up to the violation
   */
  Why explain(
      CauseLog causes,
      WhyRun.Numbers before,
      WhyRun.Numbers now,
      Duration warmup,
      List<JournalEntry> journal) {
    long untilNanos = violation.toNanos();
    List<JournalEntry> steps =
        journal.stream()
            .filter(entry -> entry.kind() == JournalEntry.Kind.STEP)
            .filter(entry -> entry.timeNanos() <= untilNanos)
            .toList();
    List<JournalEntry> measured =
        steps.stream().filter(entry -> entry.timeNanos() >= warmup.toNanos()).toList();
    List<JournalEntry> done = measured.isEmpty() ? steps : measured; // warm-up steps are setup
    boolean hasTrigger = !done.isEmpty();
    long began = hasTrigger ? done.get(0).timeNanos() : 0;
    String seed = seed(hasTrigger ? began : -1);
    List<Integer> since = since(causes, changes.turns(seed, causes.forgotten()), began);
    List<Integer> last = since.subList(Math.max(0, since.size() - CHANGES_MAX), since.size());
    List<String> targets =
        done.stream().map(entry -> entry.fields().getOrDefault("target", "")).toList();
    WhyChain chain = new WhyChain(causes, last, hasTrigger ? began : -1, untilNanos, targets);
    WhyTriggers triggers = new WhyTriggers(done, chain);
    int countBefore = hasTrigger ? countsBefore.getOrDefault(seed, 0) : 0;
    return new Why(
        spec,
        violation,
        seed,
        last.size(),
        hasTrigger ? rate(countBefore, began) : null,
        rate(changes.counts().getOrDefault(seed, 0) - countBefore, untilNanos - began),
        triggers.deeds(),
        triggers.steps(),
        triggers.path(),
        events(journal, began),
        drops(causes, hasTrigger ? before.dropped() : Map.of()),
        before.inHand(),
        now.inHand(),
        now.work().less(hasTrigger ? before.work() : WorkCounts.none()),
        before.work(),
        causes.forgotten());
  }

  private static Map<String, Long> events(List<JournalEntry> journal, long began) {
    Map<String, Long> events = new TreeMap<>();
    for (JournalEntry entry : journal) {
      if (entry.kind() == JournalEntry.Kind.EVENT && entry.timeNanos() >= began) {
        events.merge(entry.name(), 1L, Long::sum);
      }
    }
    return events;
  }

  private static Map<MessageCounts.Drop, Long> drops(
      CauseLog causes, Map<MessageCounts.Drop, Long> before) {
    Map<MessageCounts.Drop, Long> drops = new TreeMap<>();
    causes
        .drops()
        .forEach(
            (drop, seen) -> {
              long since = seen[0] - before.getOrDefault(drop, 0L);
              if (since > 0) {
                drops.merge(drop.atRole(), since, Long::sum);
              }
            });
    return drops;
  }

  /** The turns since the first method step; all turns if there are none since. */
  private static List<Integer> since(CauseLog causes, List<Integer> turns, long began) {
    List<Integer> since = turns.stream().filter(turn -> causes.timeNanos(turn) >= began).toList();
    return since.isEmpty() ? turns : since;
  }

  private static double rate(int count, long nanos) {
    return nanos <= 0 ? 0 : count * 1e9 / nanos;
  }

  /**
   * Selects the series to explain: the one that rose most among those whose rise can violate the
   * property; failing that, the one that fell most among those whose fall can; and so on.
   */
  private String seed(long began) {
    Map<String, Double> rises = new TreeMap<>();
    changes
        .counts()
        .forEach(
            (series, count) -> {
              int before = began < 0 ? 0 : countsBefore.getOrDefault(series, 0);
              double now = rate(count - before, violation.toNanos() - Math.max(0, began));
              rises.put(series, now - rate(before, began));
            });
    String best = most(rises, Guilt.RISE, 1);
    best = best.isEmpty() ? most(rises, Guilt.FALL, -1) : best;
    best = best.isEmpty() ? most(rises, Guilt.CHANGE, 1) : best;
    best = best.isEmpty() ? most(rises, Guilt.CHANGE, -1) : best;
    // Fall back to events, which have no Guilt, then to any series, even one with a steady rate.
    best = best.isEmpty() ? greatest(rises, series -> !guilt.containsKey(series), 1) : best;
    return best.isEmpty() ? greatest(rises, series -> true, 1) : best;
  }

  /** The series whose rate moved furthest in this direction; empty if none did. */
  private String most(Map<String, Double> rises, Guilt is, int way) {
    String best = greatest(rises, series -> guilt.get(series) == is, way);
    return best.isEmpty() || rises.getOrDefault(best, 0.0) * way <= 0 ? "" : best;
  }

  private static String greatest(Map<String, Double> rises, Predicate<String> of, int way) {
    return rises.entrySet().stream()
        .filter(rise -> of.test(rise.getKey()))
        .max(Comparator.comparingDouble(rise -> rise.getValue() * way))
        .map(Map.Entry::getKey)
        .orElse("");
  }
}
