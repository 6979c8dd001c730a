package dev.cascade.engine;

import java.util.Comparator;

/**
 * A parcel in flight, with its range of possible arrival times.
 *
 * @param parcel the parcel
 * @param sender the sending host, which assigns its sequence number
 * @param number position in the order of sending
 * @param drawnNanos arrival time unless the schedule overrides it
 * @param earliestNanos earliest arrival time that its link allows
 * @param latestNanos latest allowed arrival time
 * @param priority priority of its chain; 0 if priorities are not used
 */
record Flight(
    Parcel parcel,
    HostRuntime sender,
    long number,
    long drawnNanos,
    long earliestNanos,
    long latestNanos,
    long priority) {
  static final Comparator<Flight> EARLIEST_FIRST =
      Comparator.comparingLong(Flight::earliestNanos).thenComparingLong(Flight::number);
  static final Comparator<Flight> LATEST_FIRST =
      Comparator.comparingLong(Flight::latestNanos).thenComparingLong(Flight::number);
  static final Comparator<Flight> HIGHEST_FIRST =
      Comparator.comparingLong(Flight::priority).reversed().thenComparingLong(Flight::number);
}
