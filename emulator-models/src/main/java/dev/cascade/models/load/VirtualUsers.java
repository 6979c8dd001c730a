package dev.cascade.models.load;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tracks one host's virtual users, including those finishing their last request. */
final class VirtualUsers {
  private final ArrayDeque<UserSchedule.Step> steps = new ArrayDeque<>();
  private final BitSet wanted = new BitSet();
  private final BitSet present = new BitSet();

  /** Selects this host's users: every n-th user for n hosts. */
  VirtualUsers(List<UserSchedule.Step> all, LoadShare share) {
    for (UserSchedule.Step step : all) {
      if (step.user() % share.hosts() == share.host()) {
        steps.add(step);
      }
    }
  }

  /** Returns the next user start or stop; null if none is left. */
  UserSchedule.@Nullable Step next() {
    return steps.peek();
  }

  /**
   * Applies the next step.
   *
   * @return whether its user starts now; false for a stop, or if the user is still running
   */
  boolean advance() {
    UserSchedule.Step step = steps.remove();
    wanted.set(step.user(), step.comes());
    if (!step.comes() || present.get(step.user())) {
      return false;
    }
    present.set(step.user());
    return true;
  }

  /** Returns whether a user continues after a request or think time; if not, removes it. */
  boolean goesOn(int user) {
    if (!wanted.get(user)) {
      present.clear(user);
    }
    return wanted.get(user);
  }

  /** Returns the number of running users. */
  int present() {
    return present.cardinality();
  }
}
