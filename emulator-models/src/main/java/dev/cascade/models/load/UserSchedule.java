package dev.cascade.models.load;

import java.util.ArrayList;
import java.util.List;

/**
 * Start and stop times of virtual users; the highest-numbered start last and stop first. As in k6,
 * there are n users once the linear ramp reaches n.
 */
final class UserSchedule {
  /**
   * The start or stop of one user.
   *
   * @param nanos time since the load started
   * @param user user number across all hosts
   */
  record Step(long nanos, int user, boolean comes) {}

  private UserSchedule() {}

  /** Returns all steps in time order; the initial users start at time 0. */
  static List<Step> steps(int start, List<Stage> stages) {
    List<Step> steps = new ArrayList<>();
    for (int user = 0; user < start; user++) {
      steps.add(new Step(0, user, true));
    }
    int users = start;
    long begin = 0;
    for (Stage stage : stages) {
      int target = (int) stage.target().level();
      int changes = Math.abs(target - users);
      double each = changes == 0 ? 0 : (double) stage.duration().toNanos() / changes;
      for (int i = 1; i <= changes; i++) {
        long nanos = begin + Math.round(each * i);
        steps.add(
            target > users
                ? new Step(nanos, users + i - 1, true)
                : new Step(nanos, users - i, false));
      }
      users = target;
      begin += stage.duration().toNanos();
    }
    return steps;
  }
}
