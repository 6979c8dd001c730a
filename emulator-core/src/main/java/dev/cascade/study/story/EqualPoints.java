package dev.cascade.study.story;

import dev.cascade.study.story.Point.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the points whose runs would repeat those of others. After a step of which nothing outlasts
 * the connection, a kill equals the kill before it, and a lost reply equals the lost request.
 */
final class EqualPoints {
  private final Proofs proofs;
  private final Map<Point, List<Point>> equals = new LinkedHashMap<>();

  private EqualPoints(Proofs proofs) {
    this.proofs = proofs;
  }

  /** Returns for such a point the others, whose verdict it has if they agree. */
  static Map<Point, List<Point>> among(List<Point> points, Proofs proofs) {
    EqualPoints found = new EqualPoints(proofs);
    found.addLostReplies(wholeOf(points, Kind.LOST_REQUEST), wholeOf(points, Kind.LOST_REPLY));
    if (proofs.seesAllChanges()) {
      found.addKills(wholeOf(points, Kind.KILL));
    }
    return found.equals;
  }

  /** Those at steps of one write, by their place among the effects. */
  private static Map<Integer, Point> wholeOf(List<Point> points, Kind kind) {
    Map<Integer, Point> byPlace = new TreeMap<>();
    points.stream()
        .filter(one -> one.kind() == kind && one.step().writes() == 1)
        .forEach(one -> byPlace.put(one.write().index, one));
    return byPlace;
  }

  private void addLostReplies(Map<Integer, Point> requests, Map<Integer, Point> replies) {
    requests.forEach(
        (index, request) -> {
          if (replies.containsKey(index) && isInert(request.step())) {
            equals.put(replies.get(index), List.of(request));
          }
        });
  }

  /** A sequence keeps what a rollback has drawn from it, so both ends of a row of kills run. */
  private void addKills(Map<Integer, Point> kills) {
    List<Point> row = new ArrayList<>();
    for (Point kill : kills.values()) {
      if (!row.isEmpty() && !follows(kill, row.getLast())) {
        addRow(row);
        row.clear();
      }
      row.add(kill);
    }
    addRow(row);
  }

  private void addRow(List<Point> row) {
    for (int i = 1; i < row.size() - 1; i++) {
      equals.put(row.get(i), List.of(row.getFirst(), row.getLast()));
    }
  }

  private boolean follows(Point kill, Point before) {
    return kill.trigger().action().equals(before.trigger().action())
        && isSoon(before.write(), kill.write())
        && proofs.leaveNothing(before.write().index, kill.write().index - 1);
  }

  /** Whether it has its reply at once, and nothing that may last happens meanwhile. */
  private boolean isInert(StoryRow step) {
    return step.reply()
        .map(StoryRow::seen)
        .filter(reply -> isSoon(step.seen(), reply))
        .filter(reply -> proofs.leaveNothing(step.seen().index, reply.index))
        .isPresent();
  }

  private static boolean isSoon(SeenEffect one, SeenEffect later) {
    return later.timeNanos() - one.timeNanos() < StepFilter.WORK_NANOS;
  }
}
