package dev.cascade.models.queue;

import dev.cascade.models.call.CallClients;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.Server;
import dev.cascade.models.workload.Hosted;
import dev.cascade.models.workload.MemoryForecast;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.Demand;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.Forecast;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Offer;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.node.Resources;
import dev.cascade.node.Site;
import dev.cascade.node.Subscription;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Utilization;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Workers of one queue, on hosts of their own or in pods. */
public final class WorkerModel implements Hosted<WorkerConfig> {
  /** The process of each host. */
  public static final String PROCESS = "worker";

  @Override
  public String name() {
    return "worker";
  }

  @Override
  public String summary() {
    return "Workers that receive the messages of a work queue and run a job for each.";
  }

  @Override
  public Class<WorkerConfig> configType() {
    return WorkerConfig.class;
  }

  @Override
  public Optional<Profile> profile(WorkerConfig config) {
    return Optional.of(
        Profile.of(
            Profile.Kind.WORKER,
            new Profile.Limit(
                Occupancy.Kind.THREADS, config.threads(), config.processes(), "threads")));
  }

  @Override
  public String process() {
    return PROCESS;
  }

  @Override
  public HostSpec host(WorkerConfig config) {
    return HostSpec.cores(config.cores());
  }

  @Override
  public @Nullable Resources resources(WorkerConfig config) {
    return config.resources();
  }

  @Override
  public @Nullable LogConfig logs(WorkerConfig config) {
    return config.logs();
  }

  @Override
  public List<String> failures() {
    return List.of("worker_jobs_failed_total");
  }

  @Override
  public ProcessSpec<?> program(String name, WorkerConfig config, Site site) {
    return Worker.spec(
        name,
        config,
        WorkQueueModel.address(site, config.queue()),
        target -> Upstream.of(site, target));
  }

  @Override
  public boolean listens() {
    return false;
  }

  @Override
  public boolean finishes() {
    return true;
  }

  @Override
  public List<Reference> references(WorkerConfig config) {
    return ProgramLog.references(
        logs(config),
        Stream.concat(
                Stream.of(Reference.to(config.queue(), WorkQueueModel.NAME)),
                config.program().references().stream())
            .toList());
  }

  @Override
  public void check(String entry, WorkerConfig config, Surroundings others) {
    config.program().takes().forEach(take -> take.check(entry, others));
    config.program().calls().forEach(call -> call.check(entry, config.processes(), others));
    QueueConfig queue = others.config(config.queue(), QueueConfig.class);
    Duration heartbeat = config.heartbeatInterval();
    if (queue == null || heartbeat == null) {
      return;
    }
    if (queue.protocol() != Protocol.SQS) {
      others.problem(
          entry,
          "heartbeatInterval",
          "The heartbeatInterval ("
              + DurationText.format(heartbeat)
              + ") needs a queue with the protocol sqs: others cannot extend the timeout. Maybe a"
              + " longer visibilityTimeout?");
    } else if (heartbeat.toNanos() >= queue.timeoutNanos()) {
      others.problem(
          entry,
          "heartbeatInterval",
          "The heartbeatInterval ("
              + DurationText.format(heartbeat)
              + ") must be shorter than the visibilityTimeout ("
              + queue.timeoutText()
              + ") of "
              + config.queue()
              + ". Maybe half of it?");
    }
  }

  @Override
  public Offer offer(String entry, WorkerConfig config, Surroundings others) {
    return Offer.NOTHING;
  }

  @Override
  public boolean takesSlowdown() {
    return true;
  }

  @Override
  public List<Facility> unused(String entry, WorkerConfig config, Surroundings others) {
    List<Facility> used = config.program().facilities();

    return ProgramLog.unused(logs(config), Facility.allBut(used));
  }

  @Override
  public List<MetricInfo> metrics() {
    return ProgramLog.metrics(
        Stream.of(WorkerMeter.DOCUMENTATION, Server.metrics(), CallClients.metrics())
            .flatMap(List::stream)
            .toList());
  }

  @Override
  public List<EventInfo> events() {
    return CallClients.events();
  }

  @Override
  public List<Subscription> subscriptions(String entry, WorkerConfig config, Surroundings others) {
    QueueConfig queue = others.config(config.queue(), QueueConfig.class);
    return List.of(
        new Subscription(
            entry,
            config.queue(),
            Objects.requireNonNullElse(config.consumes(), QueueServer.PATHS),
            "",
            others.replicas(entry),
            queue == null ? null : queue.reads()));
  }

  @Override
  public @Nullable String callHost(
      WorkerConfig config, String askedPath, BiPredicate<String, String> isCall) {
    return config.handlers().calls(askedPath).host(isCall);
  }

  @Override
  public List<Demand> demandsOnBehalf(WorkerConfig config, Demand jobs) {
    return config.handlers().calls(jobs.path()).demandsFor(jobs);
  }

  @Override
  public List<Utilization> utilization(
      String entry, WorkerConfig config, List<Demand> jobs, Surroundings others) {
    double cores = others.cores(entry, OnHost.cores(config.cores(), config.resources()));
    return config
        .program()
        .utilization(
            config.handlers().isShortForm()
                ? List.of(new Demand(entry, "/", Demand.total(jobs), 0))
                : jobs,
            others.replicas(entry),
            cores,
            others::secondsToAnswer);
  }

  @Override
  public Forecast<WorkerConfig> forecast() {
    return new MemoryForecast<>(this) {
      @Override
      protected @Nullable MemoryUse memory(WorkerConfig config) {
        return config.memory();
      }

      @Override
      protected @Nullable Resources resources(WorkerConfig config) {
        return config.resources();
      }

      @Override
      protected double seconds(WorkerConfig config, String path, Surroundings others) {
        return config.handlers().seconds(path, others);
      }

      @Override
      public List<String> uncountedLimits(WorkerConfig config) {
        return Stream.concat(
                config.handlers().limits().stream(), super.uncountedLimits(config).stream())
            .toList();
      }

      @Override
      public List<String> warnings(
          String entry, WorkerConfig config, List<Demand> asked, Surroundings others) {
        return config.handlers().warnings(entry, asked);
      }

      @Override
      protected double mostOpen(String entry, WorkerConfig config, Surroundings others) {
        return config.places();
      }
    };
  }

  @Override
  public List<String> estimates(String entry, WorkerConfig config, int replicas) {
    return config.handlers().all().stream()
        .flatMap(one -> estimate(entry, config, one, replicas).stream())
        .toList();
  }

  private static List<String> estimate(
      String entry, WorkerConfig config, Endpoint endpoint, int replicas) {
    double cpu = endpoint.cpu().mean().toNanos() / 1e9;
    double seconds = cpu + endpoint.hold().mean().toNanos() / 1e9;
    int threads = Objects.requireNonNullElse(endpoint.maxConcurrency(), config.threads());
    return seconds == 0
        ? List.of()
        : List.of(
            String.format(
                Locale.ROOT,
                "%s can do %.1f jobs/s%s: %d x %d threads, %.1f ms each without their calls.",
                entry,
                replicas
                    * Math.min(
                        threads / seconds, OnHost.cores(config.cores(), config.resources()) / cpu),
                config.handlers().alone(endpoint),
                replicas,
                threads,
                seconds * 1000));
  }
}
