package dev.cascade.study.story.state;

import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.Readings;
import dev.cascade.engine.story.Readings.Reading;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.engine.story.Table;
import dev.cascade.study.story.state.Difference.Kind;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The end states that a story's runs without a fault have, by which it judges the others. */
public final class EndStates {
  /** More would hide a difference, and tie its approval to all that the request does. */
  private static final int DONE_LINES_MAX = 3;

  private final SortedSet<String> stores = new TreeSet<>();
  private final SortedMap<String, String> problems = new TreeMap<>();
  private final Noise noise;
  private final Predicate<String> isIgnored;
  private final Predicate<String> isTested;
  private final IdleCalls idleCalls;
  private final End first;
  private final List<End> expected = new ArrayList<>();

  /** They settle for longer, so that more may have expired. */
  private final List<End> expectedLate = new ArrayList<>();

  private final Function<Duration, List<RunningStory>> longerRuns;
  private final Duration spanSeen;

  /** The time from the last attempt until the settling, without a fault. */
  private final Duration spanBeforeRest;

  private final Map<Duration, List<End>> expectedAfter = new TreeMap<>();

  /**
   * The end of one run.
   *
   * @param confirmed the number of its attempts that are
   * @param later the work of its later request; none unless that is confirmed
   */
  private record End(
      Change change, Forwards forwards, long confirmed, Change later, Forwards laterForwards) {}

  /**
   * The runs without a fault, which must all have {@link #isRead read} their end.
   *
   * @param varied has another seed, another clock and other sequences
   * @param others the other order of two attempts at once, if the story has those
   * @param far has looked ahead
   * @param longer makes further ones, which settle for a time
   */
  public record Plain(
      RunningStory idle,
      RunningStory first,
      RunningStory varied,
      List<RunningStory> others,
      Optional<RunningStory> far,
      Function<Duration, List<RunningStory>> longer) {}

  /** Takes whether the program on a host gets faults. */
  public EndStates(Plain runs, Approvals approvals, Predicate<String> isTested) {
    this.isTested = isTested;
    Readings readings = runs.first.readings();
    Reading before = readings.before().orElseThrow();
    Reading after = readings.after().orElseThrow();
    problems.putAll(before.problems());
    problems.putAll(after.problems());
    stores.addAll(after.stores());
    stores.removeAll(problems.keySet());
    isIgnored = approvals.isIgnored();
    noise = new Noise(attemptOf(runs.first).rows(), attemptOf(runs.varied).rows());
    Lens lens = new Lens(noise, isIgnored, before);
    Readings idle = runs.idle.readings();
    idleCalls =
        new IdleCalls(
            Calls.sorted(idle.calls.between(0, idle.calls.count()), isTested).rows().stream()
                .map(call -> lens.look(call).item())
                .toList());
    first = endOf(runs.first);
    expected.add(first);
    runs.others.forEach(other -> expected.add(endOf(other)));
    expectedLate.addAll(expected);
    runs.far.ifPresent(far -> expectedLate.addFirst(endOf(far)));
    longerRuns = runs.longer;
    spanSeen = spanOf(runs.far.orElse(runs.first));
    spanBeforeRest =
        Duration.ofNanos(
            runs.first.rests().getLast().quietFromNanos()
                - runs.first.attempts().getLast().begunNanos());
  }

  /** The whole seconds from a run's last attempt until its reading. */
  private static Duration spanOf(RunningStory run) {
    return Duration.ofNanos(
            run.rests().getLast().endNanos() - run.attempts().getLast().begunNanos())
        .truncatedTo(ChronoUnit.SECONDS);
  }

  /** Whether a run has come as far as the reading after its attempt. */
  public static boolean isRead(RunningStory run) {
    return run.readings().after().isPresent();
  }

  private Calls.Sorted attemptOf(RunningStory run) {
    Readings readings = run.readings();
    return between(readings, readings.before().orElseThrow(), readings.after().orElseThrow());
  }

  /** Returns the calls between two readings, with the rows that have changed in the stores. */
  private Calls.Sorted between(Readings readings, Reading from, Reading to) {
    Calls.Sorted calls = Calls.sorted(readings.calls.between(from.calls(), to.calls()), isTested);
    return new Calls.Sorted(
        Stream.concat(Row.between(from, to, stores).stream(), calls.rows().stream()).toList(),
        calls.forwards());
  }

  private End endOf(RunningStory run) {
    Readings readings = run.readings();
    Lens lens = new Lens(noise, isIgnored, readings.before().orElseThrow());
    Predicate<Item> counts = idleCalls.negate();
    Calls.Sorted attempt = attemptOf(run);
    Calls.Sorted later =
        readings
            .later()
            .filter(_ -> readings.laterRequest().orElseThrow().isConfirmed())
            .map(reading -> between(readings, readings.after().orElseThrow(), reading))
            .orElse(new Calls.Sorted(List.of(), Forwards.NONE));
    return new End(
        lens.changeOf(attempt.rows(), counts),
        attempt.forwards(),
        run.attempts().stream().filter(Attempt::isConfirmed).count(),
        lens.changeOf(later.rows(), counts),
        later.forwards());
  }

  /** Whether a value has expired, as it does within the time of looking ahead without a fault. */
  private boolean hasExpired(Item item, End end) {
    int lateCount = expectedLate.getFirst().change.countOf(item);
    return item.fields().containsKey(Table.EXPIRES)
        && lateCount < first.change.countOf(item)
        && lateCount <= end.change.countOf(item)
        && end.change.countOf(item) <= first.change.countOf(item);
  }

  /** Says why the end of a run cannot be judged. */
  public Optional<String> problemOf(RunningStory run) {
    Readings readings = run.readings();
    if (!isRead(run)) {
      return Optional.of(
          "The story has not settled after its attempt, so its end state is unknown. Maybe it ends early if that fails?");
    } else if (!readings.calls.isComplete()) {
      return Optional.of("The HTTP calls between its programs are too large to be compared.");
    }
    for (Reading reading :
        Stream.concat(readings.after().stream(), readings.later().stream()).toList()) {
      for (String store : stores) {
        if (reading.problems().containsKey(store) || !reading.stores().contains(store)) {
          return Optional.of(
              "The end state of %s cannot be read: %s."
                  .formatted(store, reading.problems().getOrDefault(store, "it does not listen")));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether a run's end can be read, and differs in nothing from one that is expected. */
  public boolean expects(RunningStory run) {
    return problemOf(run).isEmpty() && differencesOf(run).isEmpty();
  }

  /** Returns how a run's end differs from all that are expected. It must have no problem. */
  public List<Difference> differencesOf(RunningStory run) {
    End end = endOf(run);
    List<End> plain = run.plan().ahead().isZero() ? expected : expectedLate;
    List<Difference> found = differencesOf(run, end, plain);
    Duration span = spanOf(run);
    if (found.isEmpty() || span.compareTo(spanSeen) <= 0) {
      return found;
    }
    List<End> asLong = expectedAfter(span.minus(spanBeforeRest).truncatedTo(ChronoUnit.SECONDS));
    return differencesOf(run, end, Stream.concat(plain.stream(), asLong.stream()).toList());
  }

  /** A run that has waited longer than all without a fault may have met work that they have too. */
  private synchronized List<End> expectedAfter(Duration rest) {
    return expectedAfter.computeIfAbsent(
        rest,
        _ ->
            longerRuns.apply(rest).stream()
                .filter(run -> problemOf(run).isEmpty())
                .map(this::endOf)
                .toList());
  }

  private List<Difference> differencesOf(RunningStory run, End end, List<End> plain) {
    Predicate<Item> isExcused = item -> hasExpired(item, end);
    List<Difference> nearest = new ArrayList<>();
    for (End other : plain) {
      List<String> lines = new ArrayList<>(Comparison.of(end.change, other.change, isExcused));
      lines.addAll(end.forwards.unlike(other.forwards));
      if (end.confirmed > other.confirmed) {
        lines.addFirst(
            "story  attempts  %d confirmed, not %d".formatted(end.confirmed, other.confirmed));
      }
      nearest.add(
          new Difference(
              end.confirmed < other.confirmed ? Kind.UNCONFIRMED : Kind.CONFIRMED, lines));
    }
    if (end.confirmed == 0 && first.confirmed > 0 && !run.plan().has(StoryPlan.Extra.RESENDS)) {
      List<String> traces = new ArrayList<>(Comparison.of(end.change, Change.NONE, isExcused));
      traces.addAll(end.forwards.unlike(Forwards.NONE));
      nearest.add(new Difference(Kind.UNCONFIRMED_WITH_TRACES, traces));
    }
    Difference least = Collections.min(nearest, Comparator.comparingInt(one -> one.lines().size()));
    return Stream.of(
            least.kind() == Kind.UNCONFIRMED ? withDoneHalf(least, end) : least,
            new Difference(Kind.STOPPED, laterLines(run, end, plain.getFirst())),
            new Difference(
                Kind.LEFT_OVER,
                least.lines().isEmpty() ? leftOverLines(run, end, first) : List.of()))
        .filter(one -> !one.lines().isEmpty())
        .toList();
  }

  /** The missing half of a failed request looks right, unless the other is shown beside it. */
  private Difference withDoneHalf(Difference missing, End end) {
    List<String> done =
        Comparison.of(
            end.change,
            Change.NONE,
            item -> end.change.countOf(item) != first.change.countOf(item));
    return missing.lines().isEmpty() || done.isEmpty() || done.size() > DONE_LINES_MAX
        ? missing
        : new Difference(
            missing.kind(),
            Stream.of(missing.lines(), List.of("and unlike the state before it"), done)
                .flatMap(List::stream)
                .toList());
  }

  /**
   * If the attempt has failed, the later request may change the places that the attempt would have.
   */
  private List<String> laterLines(RunningStory run, End end, End plain) {
    Attempt request = run.readings().laterRequest().orElse(null);
    if (request == null || plain.later.counts.isEmpty()) {
      return List.of();
    } else if (!request.isConfirmed()) {
      return List.of("story  request  " + (request.hasEnded() ? "fails" : "never ends"));
    } else if (!end.laterForwards.unlike(plain.laterForwards).isEmpty()) {
      return end.laterForwards.unlike(plain.laterForwards);
    } else if (end.confirmed < plain.confirmed
        && end.later.places().containsAll(plain.change.places())) {
      return List.of();
    }
    Set<Place> changed = end.later.places();
    return plain.later.places().stream()
        .filter(place -> !changed.contains(place))
        .map(place -> Comparison.line(place, "stays as it was"))
        .toList();
  }

  /**
   * An open transaction or a buffer hides what an attempt has left, until the next request. If that
   * repeats one which has changed nothing, its effect is known. Of any other, only its size is.
   */
  private static List<String> leftOverLines(RunningStory run, End end, End plain) {
    Set<Place> places = plain.change.places();
    boolean isFresh = end.confirmed == 0 && Collections.disjoint(end.change.places(), places);
    places.retainAll(end.later.places());
    if (!(isFresh && plain.confirmed == 1 && run.readings().repeatsAttempt())) {
      Map<Place, Integer> limits = plain.change.growth();
      plain.later.growth().forEach((place, count) -> limits.merge(place, count, Math::max));
      Map<Place, Integer> growth = end.later.growth();
      places.removeIf(
          place -> growth.getOrDefault(place, 0) <= Math.max(0, limits.getOrDefault(place, 0)));
    }
    return places.isEmpty()
        ? List.of()
        : Comparison.of(
            end.later,
            isFresh ? plain.change : plain.later,
            item -> !places.contains(item.place()) || item.fields().containsKey(Table.EXPIRES));
  }

  /** Whether the attempts change anything that can be read. */
  public boolean seesChange() {
    return !first.change.counts.isEmpty();
  }

  public boolean laterRequestHasEffect() {
    return !first.later.counts.isEmpty();
  }

  /** The places that the attempts change. */
  public List<String> changed() {
    return first.change.places().stream().map(Place::text).toList();
  }

  /** Those of their fields whose values do not count, as they differ between two seeds. */
  public List<String> varying() {
    Set<Place> places = first.change.places();
    return noise.varying().stream()
        .filter(field -> places.contains(field.place()) && field.isData())
        .map(Place.Field::text)
        .toList();
  }

  /** The places of the calls that an idle system makes. */
  public List<String> idle() {
    return idleCalls.places();
  }

  /** The entries whose data it reads. */
  public SortedSet<String> stores() {
    return Collections.unmodifiableSortedSet(stores);
  }

  /** The reasons for which it cannot read others. */
  public SortedMap<String, String> problems() {
    return Collections.unmodifiableSortedMap(problems);
  }
}
