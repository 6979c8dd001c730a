package dev.cascade.cli.report;

import dev.cascade.cli.report.MapCells.Cell;
import org.jspecify.annotations.Nullable;

/**
 * An arrow of the system map.
 *
 * @param from index of the calling box
 * @param to index of the called box
 * @param title the tooltip
 * @param look its CSS classes
 * @param label its traffic, written in the calling box where the arrow starts; null for none
 */
record MapArrow(int from, int to, Kind kind, String title, Cell look, @Nullable Cell label) {

  enum Kind {
    CALLS,
    CHECKS,
    CONTROLS
  }
}
