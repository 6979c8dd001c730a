package dev.cascade.models.queue;

import dev.cascade.models.workload.MemoryForecast;
import dev.cascade.node.Demand;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Forecast;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.ResourceCheck;
import dev.cascade.node.Resources;
import dev.cascade.node.Surroundings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Estimates the disk of a work queue, and the memory of its server. */
final class QueueForecast extends MemoryForecast<QueueConfig> {
  QueueForecast(WorkQueueModel model) {
    super(model);
  }

  private static Optional<QueueHostConfig> server(QueueConfig config) {
    return Optional.ofNullable(config.server());
  }

  @Override
  protected @Nullable MemoryUse memory(QueueConfig config) {
    return server(config).map(QueueHostConfig::memory).orElse(null);
  }

  @Override
  protected @Nullable Resources resources(QueueConfig config) {
    return server(config).map(QueueHostConfig::resources).orElse(null);
  }

  @Override
  protected List<LevelSpec> levels(QueueConfig config) {
    return server(config).map(QueueHostConfig::levels).orElse(List.of());
  }

  @Override
  protected double seconds(QueueConfig config, String path, Surroundings others) {
    return server(config).map(QueueHostConfig::secondsPerMessage).orElse(0.0);
  }

  @Override
  protected double mostOpen(String entry, QueueConfig config, Surroundings others) {
    return server(config).map(one -> (double) Publishers.MAX_WAITING).orElse(0.0);
  }

  @Override
  public List<ResourceCheck> checks(
      String entry, QueueConfig wanted, QueueConfig running, Forecast.Load load) {
    return Stream.concat(
            super.checks(entry, wanted, running, load).stream(),
            disk(entry, running, load).stream())
        .toList();
  }

  private static List<ResourceCheck> disk(String entry, QueueConfig running, Forecast.Load load) {
    DiskSpace space = running.diskSpace();
    if (space == null) {
      return List.of();
    }
    DiskUse use = DiskUse.of(running);
    long reserve = use.freeLimit().bytes();
    ResourceCheck empty =
        load.disks().check(entry, List.of(Writes.steady(entry, space, reserve, 0)));
    List<Demand> sent =
        load.asked().apply(entry).stream().filter(one -> !running.isRead(one.path())).toList();
    double bytes = Demand.total(sent) * use.messageSize().bytes();
    ResourceCheck growing =
        load.disks()
            .check(entry, List.of(Writes.steady(entry, space, reserve, bytes)))
            .onlyIf("if its workers stop");
    return empty.fit() == ResourceCheck.Fit.FITS ? List.of(growing) : List.of(empty, growing);
  }
}
