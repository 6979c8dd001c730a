package dev.cascade.history;

import dev.cascade.history.Linearizability.Outcome;

/** Decides one object: alternates ever wider passes until their lower and upper bounds meet. */
final class ObjectSearch {
  /** Nodes to expand before another object has its turn. Affects fairness only. */
  private static final int TURN = 256;

  private final Timeline timeline;
  private final Budget budget;
  private Pass pass;
  private int width = 1;
  private int obstacle = -1;

  ObjectSearch(Timeline timeline, Budget budget) {
    this.timeline = timeline;
    this.budget = budget;
    pass = new Pass(timeline, budget, Pass.Bound.LOWER, width, obstacle);
  }

  /** Searches until the outcome is known or the budget is spent. */
  Outcome decide() {
    Outcome outcome = Outcome.UNKNOWN;
    while (outcome == Outcome.UNKNOWN && !budget.isSpent()) {
      outcome = advance();
    }
    return outcome;
  }

  /** Searches for one turn, and returns what is known then. */
  Outcome advance() {
    for (int i = 0; i < TURN && !pass.isFinished() && !budget.isSpent(); i++) {
      pass.step();
    }
    if (!pass.isFinished()) {
      return Outcome.UNKNOWN;
    }
    if (pass.bound() == Pass.Bound.UPPER) {
      if (pass.reached() <= obstacle) {
        return Outcome.VIOLATED;
      }
      pass = new Pass(timeline, budget, Pass.Bound.LOWER, width, obstacle);
      return Outcome.UNKNOWN;
    }
    if (pass.reached() == timeline.length()) {
      return Outcome.LINEARIZABLE;
    }
    if (pass.reached() <= obstacle) {
      width *= 4;
    }
    obstacle = explained();
    if (pass.isExact()) {
      return Outcome.VIOLATED;
    }
    pass = new Pass(timeline, budget, Pass.Bound.UPPER, width, obstacle);
    return Outcome.UNKNOWN;
  }

  /** Returns the first call whose end no order has passed, unless the object is linearizable. */
  Call firstUnexplained() {
    return timeline.openAt(Math.min(explained(), timeline.length() - 1)).get(0).call();
  }

  private int explained() {
    return pass.bound() == Pass.Bound.LOWER ? Math.max(obstacle, pass.reached()) : obstacle;
  }
}
