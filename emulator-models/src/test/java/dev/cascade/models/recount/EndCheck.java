package dev.cascade.models.recount;

import static dev.cascade.models.recount.Mismatch.require;
import static dev.cascade.models.recount.Mismatch.requireAny;

import dev.cascade.fault.Fault;
import dev.cascade.metrics.Series;
import dev.cascade.models.recount.Printed.Unit;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.node.Phrase;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Line;
import dev.cascade.scenario.MethodStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recounts a line about the end of an episode. */
final class EndCheck {
  private static final Duration WIDTH = Duration.ofSeconds(15);

  private final StoredRun run;
  private final Episode episode;
  private final Line line;
  private final Printed text;
  private final Requests requests;
  private final Period period;

  EndCheck(StoredRun run, Episode episode, Line line) {
    this.run = run;
    this.episode = episode;
    this.line = line;
    this.text = new Printed(line.text() + " " + line.figure());
    this.requests = new Requests(run, episode.loads(), null);
    this.period = new Period(episode.from(), episode.to());
  }

  void check() {
    require(line.at() == null || line.at().equals(episode.to()), "it ends at %s", episode.to());
    if (text.says("^from ")) {
      sustainers();
    } else if (text.says("as soon as|\\d[a-z]+ (after|before)")) {
      delay();
    }
    if (text.says("\\d replicas")) {
      replicas();
    }
    if (text.says("^(no recovery|it ends) at")) {
      loadCut();
    } else if (text.says("^(they succeed|the load is back) from")) {
      loadBack();
    }
    if (text.says("failures end")) {
      text.expect(requests.lastFailure(period));
    }
    if (text.says("\\d more steps")) {
      stepsBetween();
    }
    text.requireNoneOpen();
  }

  private void stepsBetween() {
    List<String> steps =
        run.journal.stream()
            .filter(
                entry ->
                    entry.kind() == JournalEntry.Kind.STEP
                        && period.contains(entry.timeNanos() - 1))
            .map(JournalEntry::name)
            .distinct()
            .toList();
    List<String> named = steps.stream().filter(text::names).toList();
    require(named.size() == 2, "the episode has the steps %s", steps);
    text.expect(Unit.PLAIN, steps.indexOf(named.get(1)) - steps.indexOf(named.get(0)) - 1);
  }

  /** The time between the end and the step, event or scaling that the line names. */
  private void delay() {
    List<Duration> times = namedTimes();
    Duration end = text.says("^the failures end") ? requests.lastFailure(period) : episode.to();
    for (Duration time : times) {
      Duration delay = end.minus(time);
      if (text.says("as soon as")
          ? delay.abs().toSeconds() < 1
          : delay.isNegative() == text.says("\\d[a-z]+ before") && text.accept(delay.abs())) {
        return;
      }
    }
    throw new Mismatch("it ends at %s, and the line names something at %s".formatted(end, times));
  }

  private List<Duration> namedTimes() {
    if (text.says("\\d replicas")) {
      return List.of(lastGrowth().from());
    }
    List<Duration> times = new ArrayList<>();
    for (JournalEntry entry : run.journal) {
      if (entry.kind() == JournalEntry.Kind.STEP && text.names(entry.name())) {
        times.addAll(
            text.says("`` (is over|ended)")
                ? endsOf(entry.name())
                : List.of(Duration.ofNanos(entry.timeNanos())));
      } else if (entry.kind() == JournalEntry.Kind.EVENT && isNamed(entry)) {
        times.add(Duration.ofNanos(entry.timeNanos()));
      }
    }
    return times;
  }

  private boolean isNamed(JournalEntry event) {
    for (Phrase phrase : run.phrases.getOrDefault(event.name(), List.of())) {
      if (phrase.matches(event.fields())
          && !phrase.isRoutine()
          && Stream.of(phrase.filled(event.fields()).split(Pattern.quote(Phrase.SELF), -1))
              .allMatch(line.text()::contains)) {
        return true;
      }
    }
    return line.text().contains(" " + event.name());
  }

  /** The ends of a step's last run up to the episode's end: its undo, and its first repair. */
  private List<Duration> endsOf(String step) {
    List<JournalEntry> steps = run.steps();
    int last = -1;
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i).name().equals(step)
          && (last < 0 || steps.get(i).timeNanos() <= episode.to().plus(run.tick()).toNanos())) {
        last = i;
      }
    }
    require(last >= 0, "%s did not run", step);
    Duration at = Duration.ofNanos(steps.get(last).timeNanos());
    if (named(step).deed() instanceof MethodStep.Inject inject && inject.fault().repairs()) {
      return List.of(at);
    }
    List<Duration> ends = new ArrayList<>();
    run.times(JournalEntry.Kind.UNDO, step).stream()
        .filter(time -> time.compareTo(at) >= 0)
        .findFirst()
        .ifPresent(ends::add);
    for (JournalEntry later : steps.subList(last + 1, steps.size())) {
      if (isEndedBy(named(step), named(later.name()))) {
        ends.add(Duration.ofNanos(later.timeNanos()));
        break;
      }
    }
    return ends;
  }

  private MethodStep named(String name) {
    return MetricVocabulary.steps(run.scenario).stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** An action is replaced by the same one on its target; a fault is healed or repaired. */
  private static boolean isEndedBy(MethodStep step, MethodStep later) {
    if (step.deed() instanceof MethodStep.Inject own
        && later.deed() instanceof MethodStep.Inject other) {
      return other.fault() instanceof Fault.Heal heal
          ? own.fault() instanceof Fault.Partition
              && (heal.step() == null || step.name().equals(heal.step()))
          : other.fault().repairs() && own.fault().targets().equals(other.fault().targets());
    }
    return step.deed() instanceof MethodStep.Operate<?, ?> own
        && later.deed() instanceof MethodStep.Operate<?, ?> other
        && own.action().name().equals(other.action().name())
        && own.target().equals(other.target());
  }

  private double replicasAt(Duration time) {
    String node = line.text().replaceFirst(".* (\\S+) from \\d.*", "$1");
    return (double) run.levels(run.series(Role.WORKERS, List.of(node)), time).getCount();
  }

  private Period lastGrowth() {
    return Collections.max(
        run.ticks(period), Comparator.comparingDouble(tick -> replicasAt(tick.to())));
  }

  private void replicas() {
    text.expect(Unit.PLAIN, replicasAt(episode.from()));
    text.expect(Unit.PLAIN, replicasAt(lastGrowth().to()));
  }

  /** The usual rate is that of the calm or, without one, of the episode. */
  private void loadCut() {
    text.expect(episode.to());
    Duration end = Collections.min(List.of(run.end(), episode.to().plus(WIDTH)));
    double left = requests.rate(new Period(episode.to(), end));
    require(text.has(Unit.SHARE) == (left > 0), "%s requests follow per second", left);
    requireAny(
        new Calm(run, episode).periods(),
        calm -> {
          double share = left / requests.rate(calm.seconds() > 0 ? calm : period);
          require(left == 0 || text.accept(Unit.SHARE, share), "the share is %s", share);
        });
  }

  private void loadBack() {
    requireAny(
        new Calm(run, episode).periods(),
        calm -> {
          double usual = requests.rate(calm.seconds() > 0 ? calm : period);
          Period back =
              run.ticks(new Period(episode.to(), run.end().minus(WIDTH).plus(run.tick()))).stream()
                  .filter(tick -> requests.rate(tick) >= 0.9 * usual)
                  .map(tick -> new Period(tick.from(), tick.from().plus(WIDTH)))
                  .filter(one -> requests.rate(one) >= 0.9 * usual)
                  .findFirst()
                  .orElseThrow(() -> new Mismatch("the load is never back"));
          require(!text.says("succeed") || requests.failedShare(back) == 0, "some fail");
          text.expect(back.from());
          if (text.says("more$|more ")) {
            Period pause = new Period(episode.to(), back.from());
            long steps =
                run.steps().stream()
                    .filter(step -> pause.contains(step.timeNanos() - 1))
                    .map(JournalEntry::name)
                    .filter(name -> !name.equals(episode.end().name()))
                    .distinct()
                    .count();
            text.expect(Unit.PLAIN, steps - 1);
          }
        });
  }

  private void sustainers() {
    Period tail = new Period(startOfTail(), episode.to());
    text.expect(tail.to());
    Set<String> path = run.calledBy(episode.origins());
    if (text.says("breaker")) {
      text.expect(
          Unit.PLAIN,
          run.increase(StoredRun.withOutcome(run.series(Role.CALLS, path), "circuit-open"), tail));
    }
    if (text.says("cache")) {
      List<Series> lookups = run.series(Role.CACHE_LOOKUPS, path);
      text.expect(
          Unit.SHARE,
          run.increase(StoredRun.withOutcome(lookups, "miss"), tail) / run.increase(lookups, tail));
    }
    if (text.says("retries")) {
      double ended = requests.ended(tail);
      double ofUsers =
          Math.max(0, run.increase(run.series(Role.USER_ATTEMPTS, path), tail) - ended);
      text.expect(
          Unit.PLAIN, (ofUsers + run.increase(run.series(Role.CALL_RETRIES, path), tail)) / ended);
    }
    if (text.says("servers")) {
      List<Series> work = run.series(Role.WORKER_QUEUE, path);
      work.addAll(run.series(Role.WORKERS_BUSY, path));
      text.expect(Unit.PLAIN, run.levels(work, tail.from()).getSum());
      text.expect(Unit.PLAIN, run.levels(work, tail.to()).getSum());
    }
  }

  private Duration startOfTail() {
    List<Duration> starts = new ArrayList<>();
    episode.causes().forEach(cause -> starts.addAll(endsOf(cause)));
    for (Duration start : starts) {
      Duration tick = run.tickAt(Collections.max(List.of(start, episode.from())));
      if (text.accept(tick)) {
        return tick;
      }
    }
    throw new Mismatch("no cause ends then");
  }
}
