package dev.cascade.study.story;

import dev.cascade.engine.story.Attempt;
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
  /** A further run must be able to save more than it costs. */
  private static final int LINKS_PER_RUN = 3;

  /** After this many runs whose first link is not harmless, the others are probably not either. */
  private static final int FRUITLESS_MAX = 2;

  private final StorySearch search;
  private final Duration rest;
  private final boolean isQuick;
  private final Deque<Chain> waiting = new ArrayDeque<>();
  private final Map<Point, PointVerdict> passes = new LinkedHashMap<>();
  private final List<Chain> followers = new ArrayList<>();
  private int fruitless;
  private int faultsSurvived;
  private @Nullable Leak leak;

  private ChainRuns(StorySearch search, Duration rest, boolean isQuick) {
    this.search = search;
    this.isQuick = isQuick;
    this.rest = rest;
  }

  /** Makes them, in this thread. Takes whether they may begin from a prepared start. */
  static ChainRuns of(Chain chain, StorySearch search, Duration rest, boolean isQuick) {
    ChainRuns runs = new ChainRuns(search, rest, isQuick);
    if (chain.isInOneTry()) {
      runs.runInOneTry(chain);
      return runs;
    }
    runs.waiting.add(chain);
    for (int left = 1 + chain.links().size() / LINKS_PER_RUN;
        left > 0 && runs.fruitless < FRUITLESS_MAX && runs.leak == null && !runs.waiting.isEmpty();
        left--) {
      runs.run(runs.waiting.remove());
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

  /** If no timer changes its course during all those delays, none does during one of them. */
  private boolean runInOneTry(Chain chain) {
    StoryRun run = runOf(chain);
    boolean counts =
        Objects.requireNonNull(run.watch.chain()).triggers().size() == chain.faults()
            && isUndisturbed(run);
    if (counts) {
      chain.links().forEach(link -> passes.put(link, PointVerdict.ofChain(run)));
    }
    return counts;
  }

  private boolean isUndisturbed(StoryRun run) {
    return holds(run) && run.course().equals(search.first().course());
  }

  /** The first few show whether the service has the patience for that. */
  private void delayInOneTry(List<Point> links) {
    List<Chain> all = Chain.inOneTry(links, search.terms().delay());
    if (!all.isEmpty() && runInOneTry(all.getFirst())) {
      followers.addAll(all.subList(1, all.size()));
    }
  }

  private void run(Chain chain) {
    StoryRun run = runOf(chain);
    ChainWatch watch = Objects.requireNonNull(run.watch.chain());
    List<Attempt> tries = run.story().repeater().tries();
    int met = watch.triggers().size();
    if (met == 0 || run.outcome() == Outcome.REFUSED) {
      return;
    }
    BitSet harmless = watch.harmlessTries(run);
    if (watch.isStuck(run.story())) {
      StoryRun fromZero = run.watch.isPrepared() ? search.run(chain, rest) : run;
      if (Objects.requireNonNull(fromZero.watch.chain()).isStuck(fromZero.story())) {
        leak =
            search.leakAfter(chain, fromZero, rest).map(one -> new Leak(chain, one)).orElse(null);
      }
    }
    faultsSurvived = Math.max(faultsSurvived, met - 1);
    fruitless += harmless.get(0) ? 0 : 1;
    int tried = Math.min(met, chain.links().size());
    List<Point> untried = chain.links().subList(tried, chain.links().size());
    if (holds(run) && tries.size() == 1) { // it is the run that the link would have had alone
      passes.put(chain.linkOf(0), PointVerdict.of(StoryDigest.of(run)));
      if (chain.linkOf(0).kind() == Point.Kind.DELAY && isUndisturbed(run)) {
        delayInOneTry(untried);
        return;
      }
    }
    boolean counts = holds(run) && tries.size() > 1 && watch.isHarmlessToTheEnd(run);
    List<Point> again = new ArrayList<>();
    for (int i = harmless.nextSetBit(0); i >= 0 && i < tried; i = harmless.nextSetBit(i + 1)) {
      if (counts && endsAlike(tries.get(i), tries.getLast())) {
        passes.put(chain.linkOf(i), PointVerdict.ofChain(run));
      } else {
        again.add(chain.linkOf(i));
      }
    }
    int firstBad = harmless.nextClearBit(0);
    if (counts || met < tries.size() || (tried <= firstBad && firstBad < met)) {
      // Not a link has ended it, but the tries before: so a chain without repeats, and a new one.
      add(new Chain(again, again.size(), false));
      addWhole(untried);
    } else if (firstBad < met) {
      again.addAll(untried);
      addWhole(again);
    }
  }

  /** The check has seen only the last failure, and the story may have kept its status. */
  private static boolean endsAlike(Attempt one, Attempt last) {
    return one.status() == last.status() && sortOf(one).equals(sortOf(last));
  }

  private static String sortOf(Attempt failed) {
    return failed.failure().orElse("").split(":", 2)[0];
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
