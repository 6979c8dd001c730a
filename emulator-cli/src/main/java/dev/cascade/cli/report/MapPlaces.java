package dev.cascade.cli.report;

import java.util.List;

/**
 * A layout of the system map, in pixels.
 *
 * @param spots one for each box
 * @param routes one for each arrow
 * @param isAcross whether callers stand left of their callees rather than above them
 */
record MapPlaces(
    double width, double height, List<Spot> spots, List<Route> routes, boolean isAcross) {

  /** Length of an arrow's head. */
  static final double HEAD = 7;

  /** A box's frame; x and y are its upper left corner. */
  record Spot(double x, double y, double width, double height) {}

  record Point(double x, double y) {}

  /**
   * An arrow's way. It starts and ends horizontally.
   *
   * @param points from the caller's edge to the callee's
   * @param hasLabel whether the caller has a line of text at the height of the first point
   */
  record Route(List<Point> points, boolean hasLabel) {}
}
