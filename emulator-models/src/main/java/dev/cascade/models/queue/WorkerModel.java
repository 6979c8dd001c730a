package dev.cascade.models.queue;

import dev.cascade.models.call.CallClient;
import dev.cascade.models.call.LookAside;
import dev.cascade.models.call.SharedPool;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.AskedPath;
import dev.cascade.models.service.Server;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Workers of one queue, on hosts of their own. */
public final class WorkerModel implements Model<WorkerConfig> {
  /** The process of each host. */
  public static final String PROCESS = "worker";

  private static final String TEMPLATE = "worker";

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
  public void place(Placement<WorkerConfig> placement) {
    WorkerConfig config = placement.config();
    String entry = placement.entry();
    placement.template(
        TEMPLATE,
        HostSpec.cores(config.cores()),
        boot ->
            boot.start(
                PROCESS,
                Worker.spec(
                    entry,
                    config,
                    WorkQueueModel.address(boot, config.queue()),
                    target -> Upstream.of(boot, target))));
    placement.replicas(TEMPLATE);
  }

  @Override
  public List<Reference> references(WorkerConfig config) {
    return Stream.concat(
            Stream.of(Reference.to(config.queue(), WorkQueueModel.NAME)),
            config.program().references().stream())
        .toList();
  }

  @Override
  public void check(String entry, WorkerConfig config, Surroundings others) {
    config.calls().forEach(call -> new AskedPath(call.target(), call.path()).check(entry, others));
    QueueConfig queue = others.configs(QueueConfig.class).get(config.queue());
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
              + ") needs a queue with the protocol sqs: others cannot extend the time-out. Maybe a"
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
  public List<Facility> unused(String entry, WorkerConfig config, Surroundings others) {
    List<Facility> used = new ArrayList<>();
    config.calls().forEach(call -> used.addAll(call.facilities()));
    if (!config.cpu().mean().isZero()) {
      used.add(Facility.CPU);
    }
    return Facility.allBut(used);
  }

  @Override
  public List<MetricInfo> metrics() {
    return Stream.of(
            WorkerMeter.DOCUMENTATION,
            Server.metrics(),
            SharedPool.metrics(),
            CallClient.metrics(),
            LookAside.metrics())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<EventInfo> events() {
    return Stream.concat(CallClient.events().stream(), LookAside.events().stream()).toList();
  }

  @Override
  public List<String> estimates(String entry, WorkerConfig config, int replicas) {
    double cpu = config.cpu().mean().toNanos() / 1e9;
    double seconds = cpu + config.hold().mean().toNanos() / 1e9;
    return seconds == 0
        ? List.of()
        : List.of(
            String.format(
                Locale.ROOT,
                "%s can do %.1f jobs/s: %d x %d threads, %.1f ms each without their calls.",
                entry,
                replicas * Math.min(config.threads() / seconds, config.cores() / cpu),
                replicas,
                config.threads(),
                seconds * 1000));
  }
}
