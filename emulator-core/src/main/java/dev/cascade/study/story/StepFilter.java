package dev.cascade.study.story;

import dev.cascade.node.HostInfo;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the steps among the rows of an attempt. What a named program sends, writes or receives is a
 * step if it is:
 *
 * <ol>
 *   <li>new: an idle system has nothing like it, or like its reply;
 *   <li>in the first round of its job since an attempt or any new work, which that may have found;
 *   <li>so close to such a step that it belongs to the same work.
 * </ol>
 */
final class StepFilter {
  /** Steps that are kept. A story with more would take days. */
  static final int KEPT_MAX = 5000;

  /** The distance of the third rule; a guess at a transaction. */
  static final long WORK_NANOS = 100_000_000;

  private final Predicate<HostInfo> isNamed;
  private final Set<StoryRow> kept = new LinkedHashSet<>();

  /** The jobs that have had their round since the last new work; no more than the idle run has. */
  private final Map<Job, Met> rounds = new LinkedHashMap<>();

  /** The rows that the third rule may still keep. */
  private final Deque<StoryRow> recent = new ArrayDeque<>();

  private final Map<String, Long> lastSteps = new TreeMap<>();
  private final Set<String> busyHosts = new TreeSet<>();
  private int attempts;
  private int offered;

  private record Job(String host, long id) {}

  private record Met(long timeNanos, boolean isSecond, boolean mayChange) {}

  StepFilter(Predicate<HostInfo> isNamed) {
    this.isNamed = isNamed;
  }

  /** Takes a row of any program, and the round that it is like; null if it is new. */
  void offer(StoryRow row, Rounds.@Nullable Round like) {
    SeenEffect seen = row.seen();
    row.isNew = like == null;
    if (row.setting.attempts() > attempts || (row.isNew && row.isWork())) {
      attempts = Math.max(attempts, row.setting.attempts());
      rounds.clear();
    }
    if (row.isNew && row.isWork()) {
      noteHosts(row);
    }
    boolean isStep = like == null || (row.isWork() && isFirstRound(row, like));
    if (isNamed.test(seen.sender())) {
      offered++;
      offerSent(row, isStep);
    } else if (row.isOwn() && !seen.isReply() && seen.effect().stream() != null) {
      keep(row);
    }
    if (row.isNew && seen.isOnConnection() && isNamed.test(seen.receiver())) {
      offerReceived(row);
    }
  }

  /** One job may feed another, so the change of a first round gives the others a second. */
  private boolean isFirstRound(StoryRow row, Rounds.Round like) {
    long nowNanos = row.seen().timeNanos();
    Job job = new Job(row.seen().sender().name(), like.job());
    Met earlier = rounds.get(job);
    boolean mayChange = Changes.mayChange(row);
    if (earlier != null && (earlier.isSecond || !mayChange || !isFedSince(job, earlier))) {
      return false;
    }
    rounds.put(job, new Met(nowNanos, earlier != null, mayChange));
    return true;
  }

  private boolean isFedSince(Job job, Met earlier) {
    return rounds.entrySet().stream()
        .filter(other -> other.getKey().id != job.id)
        .map(Map.Entry::getValue)
        .anyMatch(
            met ->
                met.mayChange && !met.isSecond && met.timeNanos > earlier.timeNanos + WORK_NANOS);
  }

  private void offerSent(StoryRow row, boolean isStep) {
    long nowNanos = row.seen().timeNanos();
    while (!recent.isEmpty() && nowNanos - recent.element().lastNanos() > WORK_NANOS) {
      recent.remove();
    }
    Long last = lastSteps.get(row.seen().sender().name());
    if (isStep) {
      keepWithItsWork(row, row.seen().sender(), nowNanos);
    } else if (row.isWork() && last != null && nowNanos - last <= WORK_NANOS) {
      keep(row);
    } else if (row.isWork() && recent.size() < KEPT_MAX) {
      recent.add(row);
    }
  }

  /** The reply to a request of this attempt is lost at that request's step. */
  private void offerReceived(StoryRow row) {
    StoryRow request = row.request;
    if (!row.isWork() || (row.isOwn() && request == null && !row.seen().isReply())) {
      return;
    }
    boolean isAtRequest =
        request != null
            && request.isActing()
            && request.setting.rests() == row.setting.rests()
            && request.reply().filter(row::equals).isPresent();
    if (request != null && isAtRequest) {
      request.hasFoundWork = !request.isNew || request.isOfIdleKind;
    }
    keepWithItsWork(
        request != null && isAtRequest ? request : row,
        row.seen().receiver(),
        row.seen().timeNanos());
  }

  private void keepWithItsWork(StoryRow step, HostInfo host, long nowNanos) {
    keep(step);
    if (step.isWork()) {
      lastSteps.put(host.name(), nowNanos);
      for (StoryRow other : recent) {
        if (other.seen().sender().equals(host) && nowNanos - other.lastNanos() <= WORK_NANOS) {
          keep(other);
        }
      }
      recent.removeIf(kept::contains);
    }
  }

  private void keep(StoryRow row) {
    if (!isFull() && kept.add(row) && row.isWork()) {
      noteHosts(row);
    }
  }

  private void noteHosts(StoryRow row) {
    busyHosts.add(row.seen().sender().name());
    busyHosts.add(row.seen().receiver().name());
  }

  boolean isFull() {
    return kept.size() == KEPT_MAX;
  }

  /** The steps and the story's own requests, in their order. */
  List<StoryRow> rows() {
    return kept.stream().sorted(Comparator.comparing(StoryRow::seen, SeenEffect.ORDER)).toList();
  }

  int leftOut() {
    return offered - (int) kept.stream().filter(row -> isNamed.test(row.seen().sender())).count();
  }

  /** Whether a host has sent or received a step, or other new work. */
  boolean hasTakenPart(String host) {
    return busyHosts.contains(host);
  }
}
