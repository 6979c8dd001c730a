package dev.cascade.models.failover;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Tracks the waiting, in-flight and completed moves of a batch. */
final class MoveBatch {
  private final ArrayDeque<Plan.Move> waiting;
  private final List<Plan.Move> open = new ArrayList<>();
  private int moved;

  MoveBatch(BatchProgress progress) {
    waiting = new ArrayDeque<>(progress.left());
    moved = progress.moved();
  }

  boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  int open() {
    return open.size();
  }

  int moved() {
    return moved;
  }

  boolean isDone() {
    return waiting.isEmpty() && open.isEmpty();
  }

  Plan.Move next() {
    Plan.Move move = waiting.removeFirst();
    open.add(move);
    return move;
  }

  void ended(Plan.Move move, boolean done) {
    open.remove(move);
    moved += done ? 1 : 0;
  }

  /** Cancels all waiting moves and replaces the given move with its rollback. */
  void turnBack(Plan.Move move, Plan.Move back) {
    waiting.clear();
    open.remove(move);
    open.add(back);
  }

  BatchProgress progress() {
    List<Plan.Move> left = new ArrayList<>(open);
    left.addAll(waiting);
    return new BatchProgress(left, moved);
  }
}
