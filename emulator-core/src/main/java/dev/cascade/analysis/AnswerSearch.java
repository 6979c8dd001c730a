package dev.cascade.analysis;

import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.property.CompiledProperty;
import dev.cascade.property.PropertyResult;
import dev.cascade.property.Result;
import dev.cascade.property.Stretch;
import dev.cascade.property.analysis.Claim;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Answer.Harm;
import dev.cascade.run.result.Answer.Saturation;
import dev.cascade.run.result.Answer.Trigger;
import dev.cascade.run.result.Answer.Violated;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.graph.SystemGraph;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Extracts the facts of an answer from a run's result. */
public final class AnswerSearch {
  private final RunResult result;
  private final SeriesStore store;
  private final MetricIndex metrics;
  private final long warmupNanos;
  private final UserHarm users;

  private AnswerSearch(RunResult result) {
    this.result = result;
    this.store = result.recording().series();
    this.metrics = new MetricIndex(result.recording().metrics());
    this.warmupNanos = result.scenario().timing().warmup().toNanos();
    this.users = new UserHarm(store, metrics, warmupNanos, firstStepNanos());
  }

  /** Summarizes a finished run. The result must still contain its series. */
  public static Answer of(RunResult result) {
    return new AnswerSearch(result).answer();
  }

  private Answer answer() {
    Harm harm = store.ticks() == 0 ? null : users.find();
    Violated violated = violated(harm != null);
    Duration from = harm != null ? harm.from() : violated == null ? null : violated.since();
    Duration to = harm != null ? harm.to() : violated == null ? null : violated.to();
    Trigger trigger = from == null ? null : trigger(from);
    List<Saturation> saturated = List.of();
    if (from != null && to != null) {
      Duration since = trigger == null ? from.minusMinutes(1) : trigger.at();
      saturated =
          new SaturationSearch(store, metrics, warmupNanos)
              .find(since, from, SystemGraph.of(result.scenario()));
    }
    boolean lastsToEnd =
        harm != null ? harm.lastsToEnd() : violated != null && violated.lastsToEnd();
    List<String> untried =
        result.scenario().mitigations().stream()
            .map(Mitigation::name)
            .filter(name -> !result.scenario().active().contains(name))
            .toList();
    Answer facts =
        new Answer(
            List.of(),
            harm,
            violated,
            trigger,
            saturated,
            lastsToEnd ? null : to,
            Tolls.of(result),
            untried,
            List.of());
    List<String> sentences = new AnswerWords(result, facts, users).sentences();
    return new Answer(
        sentences,
        harm,
        violated,
        trigger,
        saturated,
        facts.ended(),
        facts.toll(),
        untried,
        List.of());
  }

  /**
   * Time of the first step after the warm-up that is not triggered by a condition. Without such a
   * step, the first quarter of the measured period serves as the baseline.
   */
  private long firstStepNanos() {
    Set<String> reactions =
        MetricVocabulary.steps(result.scenario()).stream()
            .filter(step -> step.trigger() instanceof MethodStep.When)
            .map(MethodStep::name)
            .collect(Collectors.toCollection(TreeSet::new));
    return result.recording().journal().stream()
        .filter(AnswerSearch::isDeed)
        .filter(entry -> !reactions.contains(entry.name()))
        .mapToLong(JournalEntry::timeNanos)
        .filter(time -> time >= warmupNanos)
        .findFirst()
        .orElse(warmupNanos + (endNanos() - warmupNanos) / 4);
  }

  /** Whether a journal entry is a step that had an effect. */
  static boolean isDeed(JournalEntry entry) {
    return entry.kind() == JournalEntry.Kind.STEP && !entry.fields().containsKey("note");
  }

  /** The last step up to a time; null if there was none after the warm-up. */
  private @Nullable Trigger trigger(Duration from) {
    long latest = from.toNanos() + tickNanos();
    JournalEntry last = null;
    for (JournalEntry entry : result.recording().journal()) {
      if (isDeed(entry) && entry.timeNanos() >= warmupNanos && entry.timeNanos() <= latest) {
        last = entry;
      }
    }
    return last == null
        ? null
        : new Trigger(last.name(), Duration.ofNanos(last.timeNanos()), deed(last), undone(last));
  }

  private long tickNanos() {
    return result.scenario().timing().sampling().toNanos();
  }

  private @Nullable Duration undone(JournalEntry step) {
    return result.recording().journal().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.UNDO)
        .filter(entry -> entry.name().equals(step.name()))
        .filter(entry -> entry.timeNanos() >= step.timeNanos())
        .findFirst()
        .map(entry -> Duration.ofNanos(entry.timeNanos()))
        .orElse(null);
  }

  private String deed(JournalEntry entry) {
    Map<String, MethodStep> steps = new TreeMap<>();
    MetricVocabulary.steps(result.scenario()).forEach(step -> steps.put(step.name(), step));
    MethodStep step = steps.get(entry.name());
    return step == null
        ? "did " + entry.fields().getOrDefault("action", "something")
        : DeedWords.of(step);
  }

  /** The first violated property, optionally ignoring those about users; null if there is none. */
  private @Nullable Violated violated(boolean withoutUsers) {
    return result.findings().properties().stream()
        .filter(verdict -> verdict.result().result() == Result.VIOLATED && verdict.counts())
        .filter(verdict -> !withoutUsers || !isOfUsers(verdict))
        .min(
            Comparator.comparing(
                verdict -> verdict.result().firstViolation(),
                Comparator.nullsLast(Comparator.naturalOrder())))
        .map(this::violated)
        .orElse(null);
  }

  private boolean isOfUsers(PropertyVerdict verdict) {
    return users.isMeasuredBy(verdict.spec().expression());
  }

  private Violated violated(PropertyVerdict verdict) {
    PropertyResult found = verdict.result();
    List<Stretch> stretches = found.violations();
    Duration to = stretches.isEmpty() ? null : stretches.get(stretches.size() - 1).to();
    boolean lastsToEnd =
        to == null
            || verdict.spec().eventually() != null
            || to.toNanos() + 2 * tickNanos() >= endNanos();
    Claim claim = claim(verdict);
    return new Violated(
        verdict.name(),
        claim == null ? null : claim.quantity(),
        claim == null ? null : claim.demand(),
        claim == null ? null : (Double) claim.bound(),
        claim == null ? null : claim.unit(),
        found.measured(),
        since(verdict),
        found.firstViolation(),
        to,
        lastsToEnd);
  }

  private long endNanos() {
    return store.ticks() == 0 ? 0 : store.timeNanos(store.ticks() - 1);
  }

  /** Start of the incident; for a missed deadline, the start of the waiting period. */
  private static @Nullable Duration since(PropertyVerdict verdict) {
    Duration first = verdict.result().firstViolation();
    Duration within = verdict.spec().within();
    return first == null || within == null || verdict.spec().eventually() == null
        ? first
        : first.minus(within).isNegative() ? Duration.ZERO : first.minus(within);
  }

  /** The quantity that a property measures; null if it is not a single number. */
  private @Nullable Claim claim(PropertyVerdict verdict) {
    return verdict.thresholds().isEmpty()
        ? Claim.of(
            CompiledProperty.of(verdict.spec(), MetricVocabulary.vocabulary(result.scenario())))
        : null;
  }
}
