package dev.cascade.models.broker;

import dev.cascade.models.call.CallClients;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.MessageEndpoints;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Consumers of one group, on hosts of their own or in pods. */
public final class ConsumerModel implements Hosted<ConsumerConfig> {
  /** The process of each host. */
  public static final String PROCESS = "consumer";

  @Override
  public String name() {
    return "consumer";
  }

  @Override
  public String summary() {
    return "A group of consumers that share a topic's partitions and read them in batches.";
  }

  @Override
  public Class<ConsumerConfig> configType() {
    return ConsumerConfig.class;
  }

  @Override
  public Optional<Profile> profile(ConsumerConfig config) {
    return Optional.of(
        Profile.of(Profile.Kind.WORKER, Profile.Limit.of(Occupancy.Kind.THREADS, 1, null)));
  }

  @Override
  public String process() {
    return PROCESS;
  }

  @Override
  public HostSpec host(ConsumerConfig config) {
    return HostSpec.cores(config.cores());
  }

  @Override
  public @Nullable Resources resources(ConsumerConfig config) {
    return config.resources();
  }

  @Override
  public @Nullable LogConfig logs(ConsumerConfig config) {
    return config.logs();
  }

  @Override
  public List<String> failures() {
    return List.of("consumer_records_failed_total", "consumer_commits_failed_total");
  }

  @Override
  public ProcessSpec<?> program(String name, ConsumerConfig config, Site site) {
    return Consumer.spec(name, config, site);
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
  public List<Reference> references(ConsumerConfig config) {
    return ProgramLog.references(
        logs(config),
        Stream.concat(
                Stream.of(Reference.to(config.broker(), "broker")),
                config.handlers().references().stream())
            .toList());
  }

  @Override
  public void check(String entry, ConsumerConfig config, Surroundings others) {
    config.handlers().takes().forEach(take -> take.check(entry, others));
    config.handlers().calls().all().forEach(call -> call.check(entry, others));
    BrokerModel.checkTopic(entry, config.broker(), config.topic(), others);
  }

  @Override
  public List<Facility> unused(String entry, ConsumerConfig config, Surroundings others) {
    List<Facility> used = new ArrayList<>(config.handlers().facilities());
    used.add(Facility.WALL_CLOCK);

    return ProgramLog.unused(logs(config), Facility.allBut(used));
  }

  @Override
  public Offer offer(String entry, ConsumerConfig config, Surroundings others) {
    return Offer.NOTHING.lenient();
  }

  @Override
  public List<MetricInfo> metrics() {
    return ProgramLog.metrics(
        Stream.concat(ConsumerMeter.DOCUMENTATION.stream(), CallClients.metrics().stream())
            .toList());
  }

  @Override
  public List<EventInfo> events() {
    return CallClients.events();
  }

  @Override
  public List<Subscription> subscriptions(
      String entry, ConsumerConfig config, Surroundings others) {
    return List.of(
        new Subscription(
            entry,
            config.broker(),
            Label.pattern(config.topic()),
            config.groupOf(entry),
            others.replicas(entry)));
  }

  /** If all calls fail, each record is tried as often as the error handler allows. */
  @Override
  public @Nullable String callHost(
      ConsumerConfig config, String askedPath, BiPredicate<String, String> isCall) {
    return config.handlers().calls(askedPath).host(isCall);
  }

  @Override
  public List<Demand> demandsOnBehalf(ConsumerConfig config, Demand records) {
    double atWorst = records.perSecondIfAllFail() * config.errorHandler().maxAttempts();
    return config
        .handlers()
        .calls(records.path())
        .demandsFor(new Demand(records.target(), records.path(), records.perSecond(), atWorst));
  }

  private static @Nullable Topic topic(ConsumerConfig config, Surroundings others) {
    return Stream.ofNullable(others.config(config.broker(), BrokerConfig.class))
        .flatMap(broker -> broker.topics().stream())
        .filter(topic -> topic.name().equals(config.topic()))
        .findFirst()
        .orElse(null);
  }

  /** The utilization of the member with the most partitions, if records spread evenly over them. */
  @Override
  public List<Utilization> utilization(
      String entry, ConsumerConfig config, List<Demand> records, Surroundings others) {
    int members = others.replicas(entry);
    Topic topic = topic(config, others);
    int partitions = topic == null ? members : topic.partitions();
    double share = Math.ceil((double) partitions / members) / partitions;
    MessageEndpoints handlers = config.handlers();
    double cores = others.cores(entry, OnHost.cores(config.cores(), config.resources()));
    return List.of(
        new Utilization(
            "busiest member",
            share * handlers.busy(records, one -> one.seconds(others::secondsToAnswer))),
        new Utilization("cores", share * handlers.busy(records, Endpoint::cpuSeconds) / cores));
  }

  @Override
  public Forecast<ConsumerConfig> forecast() {
    return new MemoryForecast<>(this) {
      @Override
      protected @Nullable MemoryUse memory(ConsumerConfig config) {
        return config.memory();
      }

      @Override
      protected @Nullable Resources resources(ConsumerConfig config) {
        return config.resources();
      }

      @Override
      protected double seconds(ConsumerConfig config, String path, Surroundings others) {
        return config.handlers().seconds(path, others);
      }

      @Override
      public List<String> uncountedLimits(ConsumerConfig config) {
        return Stream.concat(
                config.handlers().limits().stream(), super.uncountedLimits(config).stream())
            .toList();
      }

      @Override
      public List<String> warnings(
          String entry, ConsumerConfig config, List<Demand> asked, Surroundings others) {
        return config.handlers().warnings(entry, asked);
      }

      @Override
      protected double mostOpen(String entry, ConsumerConfig config, Surroundings others) {
        Topic topic = topic(config, others);
        if (topic == null) {
          return config.maxPollRecords();
        }
        long fetched = config.maxPartitionFetchBytes().bytes() / topic.recordSize().bytes();
        double partitions = Math.ceil((double) topic.partitions() / others.replicas(entry));
        return config.maxPollRecords() + partitions * Math.max(1, fetched);
      }
    };
  }

  @Override
  public List<String> estimates(String entry, ConsumerConfig config, int replicas) {
    return config.handlers().all().stream()
        .flatMap(one -> estimate(entry, config, one, replicas).stream())
        .toList();
  }

  private static List<String> estimate(
      String entry, ConsumerConfig config, Endpoint endpoint, int replicas) {
    double each = (endpoint.cpu().mean().toNanos() + endpoint.hold().mean().toNanos()) / 1e9;
    if (each == 0) {
      return List.of();
    }
    return List.of(
        String.format(
            Locale.ROOT,
            "%s can do %.1f records/s%s: %d members, %.1f ms each%s. A full batch of %d takes %.1f s"
                + " of the %.0f s that it may take.",
            entry,
            replicas / each,
            config.handlers().alone(endpoint),
            replicas,
            each * 1000,
            endpoint.calls().isEmpty() ? "" : " without their calls",
            config.maxPollRecords(),
            config.maxPollRecords() * each,
            config.maxPollInterval().toNanos() / 1e9));
  }
}
