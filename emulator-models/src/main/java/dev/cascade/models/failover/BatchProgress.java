package dev.cascade.models.failover;

import java.util.List;

/**
 * The state of an unfinished batch, as stored on disk.
 *
 * @param left moves that have not been acknowledged
 * @param moved number of completed moves
 */
record BatchProgress(List<Plan.Move> left, int moved) {
  BatchProgress {
    left = List.copyOf(left);
  }
}
