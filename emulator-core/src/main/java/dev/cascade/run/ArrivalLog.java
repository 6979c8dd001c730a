package dev.cascade.run;

import dev.cascade.engine.Engine;
import dev.cascade.node.RealClients;
import dev.cascade.node.RealClients.Arrival;
import dev.cascade.scenario.Exposed;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The arrivals of a run's real clients. New and recorded ones enter the engine the same way. */
final class ArrivalLog {
  private final List<Arrival> all;
  private final boolean areExpected;
  private int delivered;

  /**
   * Begins with the scenario's arrivals.
   *
   * @throws UnsupportedScenarioException if it needs real clients, and has none
   */
  ArrivalLog(Scenario scenario) {
    List<Exposed> exposed = Exposed.of(scenario);
    if (!exposed.isEmpty() && scenario.arrivals() == null) {
      throw new UnsupportedScenarioException(
          ("The load (%s) takes real clients, and this run has none. Recorded arrivals cannot react,"
                  + " so they fit no other seed, remedy or change. Maybe run it with --expose %s,"
                  + " or switch the load off?")
              .formatted(exposed.get(0).load(), exposed.get(0).target()));
    }
    this.areExpected = !exposed.isEmpty();
    this.all = new ArrayList<>(Objects.requireNonNullElse(scenario.arrivals(), List.of()));
  }

  /** Whether the scenario takes real clients. */
  boolean areExpected() {
    return areExpected;
  }

  void add(Arrival arrival) {
    all.add(arrival);
  }

  /** Delivers those that are due, and returns the time of the next. */
  long deliver(Engine engine) {
    for (; delivered < all.size(); delivered++) {
      Arrival next = all.get(delivered);
      if (next.timeNanos() > engine.nowNanos()) {
        return next.timeNanos();
      }
      engine.command(RealClients.process(next.load()), next, Duration.ZERO);
    }
    return Long.MAX_VALUE;
  }

  boolean hasUndelivered() {
    return delivered < all.size();
  }

  /** Returns the scenario with all arrivals so far, if it takes real clients. */
  Scenario into(Scenario scenario) {
    return areExpected ? scenario.arrivals(all) : scenario;
  }
}
