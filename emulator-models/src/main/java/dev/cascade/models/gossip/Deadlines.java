package dev.cascade.models.gossip;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * The deadlines of numbered slots, and the first of them. It is a binary tree in an array: the
 * leaves are the slots, and each node holds the earlier time of its two children.
 */
final class Deadlines {
  static final long NEVER = Long.MAX_VALUE;

  private static final int ROOT = 1;

  private final long[] tree;
  private long firstNanos = NEVER; // the root, without a second cache miss

  /** Takes the number of its slots, a power of two. None has a deadline yet. */
  Deadlines(int slots) {
    tree = new long[2 * slots];
    Arrays.fill(tree, NEVER);
  }

  int slots() {
    return tree.length / 2;
  }

  long get(int slot) {
    return tree[slots() + slot];
  }

  void set(int slot, long nanos) {
    long earliest = nanos;
    int node = slots() + slot;
    while (node >= ROOT && tree[node] != earliest) {
      tree[node] = earliest;
      earliest = Math.min(earliest, tree[node ^ 1]);
      node /= 2;
    }
    if (node < ROOT) {
      firstNanos = tree[ROOT];
    }
  }

  long firstNanos() {
    return firstNanos;
  }

  /** Visits the slots whose deadlines have come, in no useful order. */
  void forEachDue(long nowNanos, IntConsumer visitor) {
    visit(ROOT, nowNanos, visitor);
  }

  private void visit(int node, long nowNanos, IntConsumer visitor) {
    if (tree[node] > nowNanos) {
      return;
    }
    if (node >= slots()) {
      visitor.accept(node - slots());
    } else {
      visit(2 * node, nowNanos, visitor);
      visit(2 * node + 1, nowNanos, visitor);
    }
  }
}
