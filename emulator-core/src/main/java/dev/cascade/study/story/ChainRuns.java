package dev.cascade.study.story;

import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.study.story.StoryRun.Outcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The runs of one chain, and of what is left of it whenever a run breaks off. */
final class ChainRuns {
  /** A further run must be able to save more than it costs; a guess. */
  private static final int LINKS_PER_RUN = 3;

  /** It gives up after this many runs in which even the first try did harm; a guess. */
  private static final int FRUITLESS_MAX = 2;

  /** The delays of a try after which a token of five minutes, as is common, is still valid. */
  private static final Duration FEW_DELAYS = Duration.ofSeconds(270);

  private final StorySearch search;
  private final Duration rest;
  private final boolean isQuick;
  private final Deque<Chain> waiting = new ArrayDeque<>();
  private final Map<Point, PointVerdict> passes = new LinkedHashMap<>();
  private final List<Chain> followers = new ArrayList<>();
  private int fruitless;

  /** Whether a try has been refused before its fault, as when a token has expired in the pauses. */
  private boolean hasRunOut;

  private int faultsSurvived;
  private @Nullable Leak leak;
  private @Nullable String doubt;

  private ChainRuns(StorySearch search, Duration rest, boolean isQuick) {
    this.search = search;
    this.isQuick = isQuick;
    this.rest = rest;
  }

  /** Makes them, in this thread. Takes whether they may begin from a prepared start. */
  static ChainRuns of(Chain chain, StorySearch search, Duration rest, boolean isQuick) {
    ChainRuns runs = new ChainRuns(search, rest, isQuick);
    if (chain.isInOneTry()) {
      if (!search.sendsLater()) {
        runs.runInOneTry(chain.links());
      }
      return runs;
    }
    runs.waiting.add(chain);
    for (int left = 1 + chain.links().size() / LINKS_PER_RUN;
        left > 0 && runs.fruitless < FRUITLESS_MAX && runs.leak == null && !runs.waiting.isEmpty();
        left--) {
      runs.run(runs.waiting.remove());
    }
    if (runs.hasRunOut
        && runs.leak == null
        && !Chain.showsLeaks(runs.faultsSurvived)
        && chain.links().size() > 1) {
      runs.run(Chain.of(List.of(chain.links().getLast()))); // its faults take a second each
    }
    if (search.terms().isRepeatable()) { // no try has been sent again without a fault
      runs.passes.clear();
    }
    return runs;
  }

  /** The links that hold. Any other must run alone. */
  Map<Point, PointVerdict> passes() {
    return passes;
  }

  /** The most faults in a row after which a request has still reached its step. */
  int faultsSurvived() {
    return faultsSurvived;
  }

  Optional<Leak> leak() {
    return Optional.ofNullable(leak);
  }

  /** Says why it cannot tell whether the service leaks, if that is so. */
  Optional<String> doubt() {
    return Optional.ofNullable(doubt);
  }

  /** Further chains for some of the other links, which any core can run. */
  List<Chain> followers() {
    return followers;
  }

  private StoryRun runOf(Chain chain) {
    return isQuick ? search.quickStart().run(chain, rest) : search.run(chain, rest);
  }

  private static boolean holds(StoryRun run) {
    return run.outcome() == Outcome.HOLDS && run.need.isMet();
  }

  /**
   * If no timer changes its course during many delays, none does during one of them. Tries all, and
   * then as many as the service has outlasted. One with a timeout gets chains of repeats.
   */
  private void runInOneTry(List<Point> links) {
    int few = (int) FEW_DELAYS.dividedBy(search.terms().delay());
    for (int size = links.size(); size > 1; ) {
      List<Chain> tries = Chain.inOneTry(links, size);
      StoryRun run = runOf(tries.getFirst());
      int met = watchOf(run).triggers().size();
      if (asksService(run)) {
        return;
      } else if (met == size && holds(run) && run.course().equals(search.first().course())) {
        tries.getFirst().links().forEach(link -> passes.put(link, PointVerdict.ofChain(run)));
        followers.addAll(tries.subList(1, tries.size()));
        return;
      } else if (met == 1) {
        followers.addAll(Chain.repeating(links, search.first(), rest));
      }
      size = met < size ? met - 1 : few < size ? few : 0;
    }
  }

  private static boolean asksService(StoryRun run) {
    return run.plan.has(StoryPlan.Extra.SENDS_LATER)
        || watchOf(run).traffic.isAskedAfter(run.story().repeater().tries());
  }

  private static ChainWatch watchOf(StoryRun run) {
    return Objects.requireNonNull(run.watch.chain());
  }

  private void run(Chain chain) {
    StoryRun run = runOf(chain);
    ChainWatch watch = watchOf(run);
    int met = watch.triggers().size();
    if (met == 0 || run.outcome() == Outcome.REFUSED) {
      return;
    } else if (watch.isStuck(run.story()) && watch.isHarmlessBeforeLastTry(run)) {
      lookForLeak(chain, run);
    }
    faultsSurvived = Math.max(faultsSurvived, met - 1);
    hasRunOut |=
        met < run.story().repeater().tries().size() && chain.linkOf(0).kind() != Point.Kind.DELAY;
    if (holds(run) && run.story().repeater().tries().size() == 1) { // as it would have had alone
      passes.put(chain.linkOf(0), PointVerdict.of(StoryDigest.of(run)));
    }
    if (!asksService(run)) {
      judgeLinks(chain, run);
    }
  }

  private void lookForLeak(Chain chain, StoryRun stuck) {
    StoryRun fromZero = stuck.watch.isPrepared() ? search.run(chain, rest) : stuck;
    StoryRun run =
        watchOf(fromZero).isStuck(fromZero.story())
            ? search.leakAfter(chain, fromZero, rest).orElse(null)
            : null;
    if (run == null) {
      return;
    } else if (run.watch.proofs().seesAllChanges()) {
      leak = new Leak(chain, run);
      return;
    }
    // A failure that is stored in a mapped file outlasts its program, and a leak does not.
    Optional<Attempt> probe = search.probeAfterKill(run, watchOf(fromZero).triggers());
    if (probe.filter(one -> one.hasEnded() && one.failure().isEmpty()).isPresent()) {
      leak = new Leak(chain, run);
    } else if (probe.filter(Attempt::isStuck).isEmpty()) {
      doubt =
          "The service stays stuck after %d faults in a row. That is a leak, unless it has stored the failure in a file that it maps. A restart would tell, but the attempt then fails in another way. Maybe log in within the attempt?%s"
              .formatted(
                  run.plan.repeats().faults(),
                  probe.flatMap(Attempt::failure).map(why -> "\n  " + why).orElse(""));
    }
  }

  /**
   * Passes the harmless links if the run's check counts for them, and plans runs for the others.
   */
  private void judgeLinks(Chain chain, StoryRun run) {
    ChainWatch watch = watchOf(run);
    List<Attempt> tries = run.story().repeater().tries();
    int met = watch.triggers().size();
    int tried = Math.min(met, chain.links().size());
    BitSet harmless = watch.harmlessTries(run);
    fruitless += harmless.get(0) ? 0 : 1;
    boolean counts = holds(run) && tries.size() > 1 && watch.isHarmlessToTheEnd(run);
    List<Point> again = new ArrayList<>();
    for (int i = harmless.nextSetBit(0); i >= 0 && i < tried; i = harmless.nextSetBit(i + 1)) {
      boolean canCount = watch.leavesNoSession(i, run.story());
      if (canCount && counts && watch.traffic.endsAsTheLast(i, tries)) {
        passes.put(chain.linkOf(i), PointVerdict.ofChain(run));
      } else if (canCount) {
        again.add(chain.linkOf(i));
      }
    }
    List<Point> untried = chain.links().subList(tried, chain.links().size());
    int firstHarm = harmless.nextClearBit(0);
    boolean hasMissedFault = met < tries.size(); // as behind an open breaker
    boolean hasHarmfulRepeat = tried <= firstHarm && firstHarm < met;
    if (counts || hasMissedFault || hasHarmfulRepeat) { // fewer faults may do
      add(new Chain(again, again.size(), false));
      addWhole(untried);
    } else if (firstHarm < met) { // the others go on without that link
      again.addAll(untried);
      addWhole(again);
    }
  }

  private void addWhole(List<Point> links) {
    if (!links.isEmpty()) {
      add(Chain.of(links));
    }
  }

  private void add(Chain chain) {
    if (chain.links().size() >= LINKS_PER_RUN) {
      waiting.add(chain);
    }
  }
}
