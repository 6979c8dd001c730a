package dev.cascade.models.pooler;

import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.PoolBudget;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.Hosted;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.Demand;
import dev.cascade.node.Facility;
import dev.cascade.node.Forecast;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Offer;
import dev.cascade.node.PoolClaim;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.node.ResourceCheck;
import dev.cascade.node.SessionLimit;
import dev.cascade.node.Site;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Utilization;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Connection poolers, on hosts of their own or in pods. */
public final class PoolerModel implements Hosted<PoolerConfig> {
  /** Name of the process on each host, and of their template. */
  public static final String PROCESS = "pooler";

  @Override
  public String name() {
    return "pooler";
  }

  @Override
  public String summary() {
    return "A connection pooler that lends the queries of many clients a few connections to a database.";
  }

  @Override
  public List<String> products() {
    return List.of("pgbouncer");
  }

  @Override
  public Class<PoolerConfig> configType() {
    return PoolerConfig.class;
  }

  @Override
  public Optional<Profile> profile(PoolerConfig config) {
    return Optional.of(
        Profile.of(
            Profile.Kind.POOLER,
            Profile.Limit.of(Occupancy.Kind.POOL, config.poolSize(), "poolSize"),
            Profile.Limit.of(Occupancy.Kind.CONNECTIONS, config.maxClientConn(), "maxClientConn")));
  }

  @Override
  public boolean workersAreConnections() {
    return true;
  }

  @Override
  public boolean speaksHttp(PoolerConfig config) {
    return false;
  }

  @Override
  public String process() {
    return PROCESS;
  }

  @Override
  public HostSpec host(PoolerConfig config) {
    return HostSpec.cores(1);
  }

  @Override
  public @Nullable LogConfig logs(PoolerConfig config) {
    return config.logs();
  }

  @Override
  public List<String> failures() {
    return List.of("pooler_logins_total");
  }

  @Override
  public ProcessSpec<?> program(String name, PoolerConfig config, Site site) {
    return Pooler.spec(name, config, Upstream.of(site, config.target()));
  }

  @Override
  public List<Reference> references(PoolerConfig config) {
    return ProgramLog.references(
        logs(config), List.of(Reference.to(config.target(), "database", "pooler", "kubernetes")));
  }

  @Override
  public void check(String entry, PoolerConfig config, Surroundings others) {
    if (config.target().equals(entry)) {
      others.problem(
          entry,
          config.target(),
          "The target (%s) is the pooler itself. Maybe the database behind it?".formatted(entry));
      return;
    }
    Offer target = others.offer(config.target());
    SessionLimit limit = target.sessions();
    if (limit == null || limit.isProxied() || target.closesConnections()) {
      others.problem(
          entry,
          config.target(),
          "The target (%s) must be a database without a queue. Maybe leave its queue out?"
              .formatted(config.target()));
    }
    int replicas = others.replicas(entry);
    others.claim(
        new PoolClaim(entry, PROCESS, config.target(), 0, config.poolSize(), replicas, replicas));
    PoolBudget.warn(
        entry,
        clients(config) < config.maxClientConn() ? "poolSize" : "maxClientConn",
        entry,
        others);
  }

  /** The kept connections that one replica can serve. */
  private static int clients(PoolerConfig config) {
    return config.keepsSessions()
        ? Math.min(config.poolSize(), config.maxClientConn())
        : config.maxClientConn();
  }

  @Override
  public Offer offer(String entry, PoolerConfig config, Surroundings others) {
    return others
        .offer(config.target())
        .limitedTo((long) clients(config) * others.replicas(entry), true);
  }

  @Override
  public List<Facility> unused(String entry, PoolerConfig config, Surroundings others) {
    return ProgramLog.unused(
        logs(config),
        config.cpu().isZero()
            ? Facility.allBut(Facility.DATAGRAMS)
            : Facility.allBut(Facility.DATAGRAMS, Facility.CPU));
  }

  @Override
  public List<MetricInfo> metrics() {
    return ProgramLog.metrics(Pooler.METRICS);
  }

  @Override
  public List<Demand> demandsOnBehalf(PoolerConfig config, Demand asked) {
    return List.of(
        new Demand(config.target(), asked.path(), asked.perSecond(), asked.perSecondIfAllFail()));
  }

  @Override
  public double secondsToAnswer(
      String entry, PoolerConfig config, String path, Surroundings others) {
    return others.secondsToAnswer(config.target(), path);
  }

  @Override
  public List<Utilization> utilization(
      String entry, PoolerConfig config, List<Demand> asked, Surroundings others) {
    double busy =
        asked.stream()
            .mapToDouble(
                one -> one.perSecond() * secondsToAnswer(entry, config, one.path(), others))
            .sum();
    int replicas = others.replicas(entry);
    Utilization connections = new Utilization("connections", busy / config.poolSize() / replicas);
    double cpu = Demand.total(asked) * config.cpu().toNanos() / 1e9;
    return cpu == 0
        ? List.of(connections)
        : List.of(connections, new Utilization("thread", cpu / replicas));
  }

  @Override
  public Forecast<PoolerConfig> forecast() {
    return new Forecast<>() {
      @Override
      public List<ResourceCheck> checks(
          String entry, PoolerConfig wanted, PoolerConfig running, Load load) {
        return PoolBudget.of(entry, load.others()).stream().toList();
      }
    };
  }
}
