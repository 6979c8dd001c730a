package dev.cascade.models.queue;

import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.models.workload.Stateful;
import dev.cascade.models.workload.Volume;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.Demand;
import dev.cascade.node.Facility;
import dev.cascade.node.Forecast;
import dev.cascade.node.HostSpec;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.node.Resources;
import dev.cascade.node.Site;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Utilization;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A work queue on a host of its own, or in a pod. */
public final class WorkQueueModel implements Stateful<QueueConfig> {
  /** The process of its host. */
  public static final String PROCESS = "queue";

  static final String NAME = "work-queue";

  private static final String TEMPLATE = "queue";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String summary() {
    return "A queue that delivers a message again if no worker acknowledges it in time.";
  }

  @Override
  public List<String> products() {
    return List.of("sqs", "rabbitmq", "celery", "queue");
  }

  @Override
  public Class<QueueConfig> configType() {
    return QueueConfig.class;
  }

  @Override
  public Optional<Profile> profile(QueueConfig config) {
    return Optional.of(
        Profile.of(
            Profile.Kind.QUEUE,
            Profile.Limit.of(Occupancy.Kind.QUEUE, config.maxLength(), "maxLength")));
  }

  @Override
  public String process() {
    return PROCESS;
  }

  @Override
  public HostSpec host(QueueConfig config) {
    QueueHostConfig server = config.server();
    return HostSpec.cores(server == null ? 1 : server.threads()).diskSpace(config.diskSpace());
  }

  @Override
  public @Nullable Resources resources(QueueConfig config) {
    QueueHostConfig server = config.server();
    return server == null ? null : server.resources();
  }

  @Override
  public @Nullable LogConfig logs(QueueConfig config) {
    return config.logs();
  }

  @Override
  public List<String> failures() {
    return List.of("queue_messages_dropped_total", "queue_messages_dead_lettered_total");
  }

  @Override
  public Optional<String> whyNotScaled() {
    return Optional.of("one server holds all messages of a queue. Maybe scale its workers?");
  }

  @Override
  public void place(Placement<QueueConfig> placement) {
    QueueConfig config = placement.config();
    String queue = placement.entry();
    placement.template(
        TEMPLATE,
        host(config),
        boot -> OnHost.start(boot, this, config, program(queue, config, boot)));
    placement.serves(TEMPLATE, PROCESS);
    if (placement.replicas() > 0) { // SQS and quorum queues keep their messages in several zones
      placement.quorum(queue + "-1", TEMPLATE, placement.zones().get(0), null);
    }
  }

  @Override
  public ProcessSpec<?> program(String name, QueueConfig config, Site site) {
    String dead = config.deadLetterQueue();
    Address deadLetters = dead == null ? null : address(site, dead);
    QueueHostConfig server = config.server();
    return server == null
        ? QueueServer.spec(name, config, deadLetters, null)
        : QueueThreads.spec(
            name,
            server,
            !site.ranBeforeTheRun(),
            threads -> QueueServer.spec(name, config, deadLetters, threads));
  }

  @Override
  public void checkPods(QueueConfig config, int pods) {
    Volume.requireNoSize(config.diskSpace());
  }

  /**
   * The process of a queue.
   *
   * @throws IllegalStateException if there is none
   */
  static Address address(Site site, String queue) {
    List<Address> addresses = site.addresses(queue);
    if (addresses.isEmpty()) {
      throw new IllegalStateException(
          "The queue (" + queue + ") has no address. Maybe it has no replicas?");
    }
    return addresses.get(0);
  }

  @Override
  public List<Reference> references(QueueConfig config) {
    return ProgramLog.references(
        logs(config),
        Stream.ofNullable(config.deadLetterQueue())
            .map(queue -> Reference.to(queue, NAME))
            .toList());
  }

  @Override
  public void check(String entry, QueueConfig config, Surroundings others) {
    QueueHostConfig server = config.server();
    if (server != null) {
      LevelSpec.warnOfUnsentPaths(entry, server.levels(), others);
    }
    if (others.replicas(entry) != 1) {
      others.problem(
          entry,
          "replicas",
          "The replicas (" + others.replicas(entry) + ") of a work queue must be 1.");
    }
    if (entry.equals(config.deadLetterQueue())) {
      others.problem(
          entry,
          "deadLetterQueue",
          "The deadLetterQueue (" + entry + ") cannot be the queue itself. Maybe another entry?");
    }
  }

  @Override
  public Offer offer(String entry, QueueConfig config, Surroundings others) {
    return new Offer(List.of("/", QueueServer.PATHS));
  }

  @Override
  public List<Facility> unused(String entry, QueueConfig config, Surroundings others) {
    List<Facility> used = new ArrayList<>();
    if (config.protocol() == Protocol.RABBITMQ) {
      used.add(Facility.DISK);
    }
    if (config.server() != null) {
      used.add(Facility.CPU);
    }
    return ProgramLog.unused(logs(config), Facility.allBut(used));
  }

  @Override
  public List<Utilization> utilization(
      String entry, QueueConfig config, List<Demand> asked, Surroundings others) {
    QueueHostConfig server = config.server();
    if (server == null) {
      return List.of();
    }
    double cores =
        Math.min(
            server.threads(),
            others.cores(entry, OnHost.cores(server.threads(), server.resources())));
    return List.of(
        new Utilization("cores", Demand.total(asked) * server.secondsPerMessage() / cores));
  }

  @Override
  public Forecast<QueueConfig> forecast() {
    return new QueueForecast(this);
  }

  @Override
  public List<Action<QueueConfig, ?>> actions() {
    return List.of(new PoisonAction(), new PurgeAction());
  }

  @Override
  public List<MetricInfo> metrics() {
    return ProgramLog.metrics(
        Stream.concat(QueueMeter.DOCUMENTATION.stream(), QueueThreads.METRICS.stream()).toList());
  }
}
