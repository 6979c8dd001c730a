package dev.cascade.study.story;

import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.random.DurationText;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.state.Difference;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the points of a story have shown so far, and what they have left out. */
public final class StoryVerdict {
  private static final int LABEL_WIDTH = 15;

  private final StorySearch search;
  private final StoryTerms terms;
  private final Map<Point, Result> results = new LinkedHashMap<>();

  /** The points that have settled for the longer time at once. */
  private final Set<Point> farPoints = new LinkedHashSet<>();

  final Causes causes = new Causes();
  private List<Point> wanted = List.of();
  private boolean isShort;
  private OptionalInt elsewhere = OptionalInt.empty();
  private int faultsSurvived;
  private @Nullable Leak leak;
  private @Nullable String doubt;

  /** The ways in which a story ends. */
  public enum Kind {
    HOLDS,
    /** All that were tried hold, but points were chosen, or an assumption has skipped some. */
    PARTIAL,
    /** A point does not hold, and has said why; or the story has a leak. */
    FAILED,
    /** Points were wanted and not tried, or the runs cannot be trusted. */
    INCONCLUSIVE
  }

  /**
   * The verdict of a point.
   *
   * @param judgement before any repeat with fresh classes
   * @param message empty if it holds, or fails as an earlier one does
   */
  record Result(Outcome outcome, PointVerdict judgement, String message) {}

  /** A fact about the story, with a short label. */
  record Line(String label, String text) {}

  StoryVerdict(StorySearch search, StoryTerms terms) {
    this.search = search;
    this.terms = terms;
  }

  void want(List<Point> points, boolean isShortStory) {
    wanted = points;
    isShort = isShortStory;
  }

  void add(Point point, Outcome outcome, PointVerdict judgement, boolean hasLookedAhead) {
    if (hasLookedAhead) {
      farPoints.add(point);
    }
    results.put(point, new Result(outcome, judgement.withoutRun(), ""));
  }

  void describe(Point point, String message) {
    results.computeIfPresent(point, (any, old) -> new Result(old.outcome, old.judgement, message));
  }

  void noteWorkers(OptionalInt passes) {
    elsewhere = passes;
  }

  void add(ChainRuns chain) {
    faultsSurvived = Math.max(faultsSurvived, chain.faultsSurvived());
    leak = leak == null ? chain.leak().orElse(null) : leak;
    doubt = doubt == null ? chain.doubt().orElse(null) : doubt;
  }

  /** The first chain after which the service has stayed stuck. */
  public Optional<Leak> leak() {
    return Optional.ofNullable(leak);
  }

  void doubt(String reason) {
    doubt = reason;
  }

  Map<Point, Result> results() {
    return Collections.unmodifiableMap(results);
  }

  private LateWork.Need needOf(Collection<Point> points) {
    return points.stream()
        .map(one -> Objects.requireNonNull(results.get(one)).judgement.digest().need())
        .reduce(search.farRun().need, LateWork.Need::max);
  }

  long count(Outcome outcome) {
    return results.values().stream().filter(one -> one.outcome == outcome).count();
  }

  List<Point> untried() {
    return wanted.stream().filter(one -> !results.containsKey(one)).toList();
  }

  public Kind kind() {
    if (doubt != null || !untried().isEmpty()) {
      return Kind.INCONCLUSIVE;
    } else if (leak != null || count(Outcome.HOLDS) + count(Outcome.SKIPPED) < results.size()) {
      return Kind.FAILED;
    }
    return count(Outcome.HOLDS) == (isShort ? wanted : search.points()).size()
        ? Kind.HOLDS
        : Kind.PARTIAL;
  }

  /** Says why the runs cannot be trusted, if that is so. */
  public Optional<String> doubt() {
    return Optional.ofNullable(doubt);
  }

  /** The numbers of the wanted points without a verdict, as in 2,5-9; empty if there is none. */
  public String untriedRanges() {
    return Point.rangesOf(untried());
  }

  /** As in "7 of 9 points hold, 2 violated". */
  public String headline() {
    int all = search.points().size();
    List<String> parts =
        new ArrayList<>(List.of("%d of %d points hold".formatted(count(Outcome.HOLDS), all)));
    for (Outcome outcome :
        List.of(Outcome.VIOLATED, Outcome.INCONCLUSIVE, Outcome.REFUSED, Outcome.SKIPPED)) {
      if (count(outcome) > 0) {
        parts.add(count(outcome) + " " + outcome.name().toLowerCase(Locale.ROOT));
      }
    }
    int leftOut = isShort ? all - wanted.size() : 0;
    if (results.size() + leftOut < all) {
      parts.add((all - leftOut - results.size()) + " not tried");
    }
    if (leftOut > 0) {
      parts.add(leftOut + " left out");
    }
    return String.join(", ", parts);
  }

  /** The facts under the headline, for a terminal. */
  public List<String> text() {
    return lines().stream()
        .flatMap(
            line ->
                Wrapping.of("  %-12s %s".formatted(line.label, line.text), LABEL_WIDTH).stream())
        .toList();
  }

  List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    List<StoryWatch> watches = search.listings().values().stream().map(run -> run.watch).toList();
    if (!search.points().isEmpty()) {
      addSteps(lines, watches);
    }
    addOtherPrograms(lines, watches);
    addSettling(lines);
    search.states().ifPresent(states -> lines.addAll(StateLines.of(states, search.first(), terms)));
    addApprovals(lines);
    addShortcuts(lines);
    elsewhere.ifPresent(
        count -> lines.add(new Line("other JVMs", "%d of the points that hold".formatted(count))));
    return lines;
  }

  /** At most a screen of the ways in which its points fail; nothing if none does. */
  public List<String> causeLines() {
    return causes.lines();
  }

  /** The end states that have failed a point, in the order of their first ones. */
  public List<Difference> differences() {
    return causes.all().stream().flatMap(one -> one.differences().stream()).distinct().toList();
  }

  /** Only a story that has judged all its points knows what no longer occurs. */
  private void addApprovals(List<Line> lines) {
    List<List<Integer>> uses =
        results.values().stream()
            .map(one -> one.judgement.digest().usedLines())
            .filter(one -> !one.isEmpty())
            .toList();
    if (!uses.isEmpty()) {
      lines.add(
          new Line("approved", "what %d of the points leave, or violate".formatted(uses.size())));
    }
    List<String> unused =
        terms.approvals().lines().stream()
            .filter(line -> uses.stream().noneMatch(one -> one.contains(line)))
            .map(String::valueOf)
            .toList();
    if (!unused.isEmpty() && terms.only().isEmpty() && results.size() == search.points().size()) {
      lines.add(
          new Line(
              "obsolete",
              "the approval%s in line %s, which no point needs. Maybe %s?"
                  .formatted(
                      unused.size() == 1 ? "" : "s",
                      String.join(", ", unused),
                      differences().isEmpty()
                          ? "delete that"
                          : "a new end state below is a worse form of it")));
    }
  }

  private void addShortcuts(List<Line> lines) {
    if (isShort && wanted.size() < search.points().size()) {
      lines.add(
          new Line(
              "short",
              "The points that are not at or right after a lasting change were left out. So a failed read or an uncommitted write may still hide a bug."));
    }
    Map<PointVerdict.Way, Integer> ways = new EnumMap<>(PointVerdict.Way.class);
    results.values().forEach(one -> ways.merge(one.judgement.way(), 1, Integer::sum));
    if (ways.getOrDefault(PointVerdict.Way.ALONE, 0) < results.size()) {
      lines.add(
          new Line(
              "judged",
              ways.entrySet().stream()
                  .map(one -> one.getValue() + " " + one.getKey().words)
                  .collect(Collectors.joining(", "))));
    }
    search
        .quickStart()
        .problem()
        .ifPresent(why -> lines.add(new Line("start", "from zero in each run, as " + why)));
    if (leak == null && doubt == null && faultsSurvived > 0) {
      lines.add(new Line("leaks", "none in %d faults in a row".formatted(faultsSurvived)));
    }
  }

  private void addSteps(List<Line> lines, List<StoryWatch> watches) {
    List<StoryRow> steps = search.points().stream().map(Point::step).distinct().toList();
    long rounds = steps.stream().filter(one -> !one.isNew && !one.hasFoundWork).count();
    lines.add(
        new Line(
            "steps",
            steps.size() + (rounds == 0 ? "" : ", %d of them like idle work".formatted(rounds))));
    lines.add(
        new Line(
            "left out",
            "%d, as an idle system sends and writes them too"
                .formatted(watches.stream().mapToInt(one -> one.steps().leftOut()).sum())));
    int lookUps = watches.stream().mapToInt(StoryWatch::lookUps).sum();
    if (lookUps > 0) {
      lines.add(new Line("", "%d, as they only look up names".formatted(lookUps)));
    }
    addUnreadable(lines);
    addUnstoppable(lines);
  }

  private void addUnreadable(List<Line> lines) {
    List<String> peers =
        StoryPoints.stepsOf(search.first().watch, terms).stream()
            .filter(row -> row.setting.phase() == RunningStory.Phase.ACTING)
            .map(StoryRow::seen)
            .filter(one -> one.isOnConnection() && !one.isReply() && one.isUnreadable())
            .filter(one -> terms.names(one.sender()))
            .map(one -> one.receiver().name())
            .distinct()
            .toList();
    if (!peers.isEmpty() && terms.kinds().contains(Point.Kind.HTTP_503) && terms.only().isEmpty()) {
      lines.add(
          new Line(
              "",
              "each 503 from %s, as its bytes cannot be read (TLS, HTTP/2 or an unknown protocol)"
                  .formatted(String.join(", ", peers))));
    }
  }

  private void addUnstoppable(List<Line> lines) {
    StoryRun first = search.first();
    List<String> hosts =
        StoryPoints.stepsOf(first.watch, terms).stream()
            .map(row -> row.seen().sender())
            .filter(host -> terms.names(host) && !StorySearch.canRestart(host, first))
            .map(HostInfo::name)
            .toList();
    if (!hosts.isEmpty() && terms.kinds().contains(Point.Kind.SIGTERM) && terms.only().isEmpty()) {
      lines.add(
          new Line("", "SIGTERM for %s, whose model has no such action".formatted(namesOf(hosts))));
    }
  }

  private void addOtherPrograms(List<Line> lines, List<StoryWatch> watches) {
    List<String> spared = new ArrayList<>();
    List<String> uncalled = new ArrayList<>();
    for (ProgramLife life : search.first().watch.inspection().allPrograms()) {
      Address program = life.shown();
      String host = program.host();
      if (watches.stream().noneMatch(watch -> watch.steps().hasTakenPart(host))) {
        uncalled.add(host);
      } else if (!terms.names(program.process(), host)) {
        spared.add(host);
      }
    }
    List.of(spared, uncalled).forEach(hosts -> hosts.removeIf(RunsStories::isOwnHost));
    if (!spared.isEmpty() && !search.points().isEmpty()) {
      lines.add(
          new Line(
              "no faults",
              "at the steps of %s, which took part; \"of\" names only %s"
                  .formatted(namesOf(spared), String.join(", ", terms.programs()))));
    }
    if (!uncalled.isEmpty()) {
      lines.add(new Line("not called", namesOf(uncalled)));
    }
  }

  private static String namesOf(List<String> hosts) {
    return hosts.stream().distinct().collect(Collectors.joining(", "));
  }

  private void addSettling(List<Line> lines) {
    LateWork.Need need = needOf(results.keySet());
    Duration asked =
        Collections.max(
            search.first().story().rests().stream().map(RunningStory.Rest::asked).toList());
    Duration rest =
        asked.compareTo(RunningStory.REST) < 0
            ? asked
            : Collections.max(List.of(asked, StorySearch.restFor(need)));
    String cause =
        need.last().compareTo(RunningStory.REST.dividedBy(2)) > 0
            ? ", as work came after %s: %s"
                .formatted(DurationText.brief(need.last()), need.words().replace("  ", " "))
            : ", for the next round of each periodic job";
    lines.add(new Line("settled", DurationText.format(rest) + (rest.equals(asked) ? "" : cause)));
    int scouts = farPoints.size();
    Duration far = Collections.max(List.of(asked, RunningStory.REST)).plus(terms.lookAhead());
    Duration ofPoints = search.first().plan.rest().plus(terms.lookAhead());
    String longer = ofPoints.compareTo(far) > 0 ? DurationText.format(ofPoints) + " " : "";
    lines.add(
        new Line(
            "looked",
            "%s ahead, without a fault%s%s"
                .formatted(
                    DurationText.format(far),
                    scouts == 0
                        ? ""
                        : " and %sat %d point%s".formatted(longer, scouts, scouts == 1 ? "" : "s"),
                    need.isOpen()
                        ? "; work still came after %s, so maybe raise lookAhead"
                            .formatted(DurationText.brief(need.last()))
                        : "")));
    if (search.farRun().outcome() != Outcome.HOLDS) {
      lines.add(
          new Line(
              "warning",
              "Without a fault, the story fails if it settles for %s, although no work comes that late. Unless a token or a key expires, that is a bug: settle for that long to see it."
                  .formatted(DurationText.format(far))));
    }
  }
}
