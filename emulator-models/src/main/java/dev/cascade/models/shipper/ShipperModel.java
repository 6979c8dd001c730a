package dev.cascade.models.shipper;

import dev.cascade.node.Demand;
import dev.cascade.node.Dependency;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Shippers on the hosts of other entries. */
public final class ShipperModel implements Model<ShipperConfig> {
  private static final double MINUTE_SECONDS = 60;

  @Override
  public String name() {
    return "shipper";
  }

  @Override
  public String summary() {
    return "Log or metric shippers beside other entries' processes, which write to a broker.";
  }

  @Override
  public Class<ShipperConfig> configType() {
    return ShipperConfig.class;
  }

  @Override
  public void place(Placement<ShipperConfig> placement) {
    if (placement.replicas() != 1) {
      throw new IllegalArgumentException(
          "The replicas (%d) of a shipper have no meaning, as it has no hosts of its own. Maybe perHost: %d?"
              .formatted(placement.replicas(), placement.replicas()));
    }
    Shippers sidecars = new Shippers(placement.entry(), placement.config());
    placement.config().beside().stream()
        .distinct()
        .forEach(other -> placement.beside(other, sidecars::start));
  }

  @Override
  public List<Reference> references(ShipperConfig config) {
    return Stream.concat(
            Stream.of(Reference.to(config.broker(), "broker")),
            config.beside().stream().map(Reference::to))
        .toList();
  }

  /** Shippers only share hosts with the entries that they run beside. */
  @Override
  public List<Dependency> dependencies(String entry, ShipperConfig config, Surroundings others) {
    return List.of(Dependency.calls(entry, config.broker()));
  }

  @Override
  public void check(String entry, ShipperConfig config, Surroundings others) {
    Shippers.check(entry, config, others);
    if (config.beside().isEmpty()) {
      others.problem(entry, "beside", "The shippers run beside no entry. Maybe beside: [web]?");
    }
  }

  @Override
  public List<String> estimates(String entry, ShipperConfig config, int replicas) {
    double lines = config.perHost() * config.lines().perSecond();
    return List.of(
        String.format(
            Locale.ROOT,
            "The %s ship %.0f lines/s from each host for %.2f cores. When %s returns after a"
                + " minute, the backlog takes %.1f s of CPU per host.",
            entry,
            lines,
            lines * config.lineCpu().toNanos() / 1e9,
            config.broker(),
            MINUTE_SECONDS * lines * config.backlogLineCpu().toNanos() / 1e9));
  }

  @Override
  public List<Facility> unused(String entry, ShipperConfig config, Surroundings others) {
    return Facility.allBut(Facility.CPU);
  }

  @Override
  public Offer offer(String entry, ShipperConfig config, Surroundings others) {
    return Offer.NOTHING.lenient();
  }

  @Override
  public List<MetricInfo> metrics() {
    return ShipperMeter.METRICS;
  }

  @Override
  public List<EventInfo> events() {
    return ShipperMeter.EVENTS;
  }

  @Override
  public List<Demand> demands(ShipperConfig config, int replicas, Surroundings others) {
    int hosts = config.beside().stream().distinct().mapToInt(others::replicas).sum();
    double lines = hosts * config.perHost() * config.lines().perSecond();
    return List.of(new Demand(config.broker(), "/" + config.topic(), lines, lines));
  }
}
