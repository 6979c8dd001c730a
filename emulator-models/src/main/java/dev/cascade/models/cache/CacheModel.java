package dev.cascade.models.cache;

import dev.cascade.models.call.CallClient;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.AskedPath;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.Hosted;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.Demand;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.Forecast;
import dev.cascade.node.HostSpec;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Occupancy;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.node.Resources;
import dev.cascade.node.Site;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Utilization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Cache servers, on hosts of their own or in pods. */
public final class CacheModel implements Hosted<CacheConfig> {
  /** Name of the server process on each host. */
  public static final String PROCESS = "cache";

  @Override
  public String name() {
    return "cache";
  }

  @Override
  public String summary() {
    return "In-memory cache servers, look-aside or read-through.";
  }

  @Override
  public List<String> products() {
    return List.of("redis", "valkey", "memcached", "varnish", "cdn");
  }

  @Override
  public Class<CacheConfig> configType() {
    return CacheConfig.class;
  }

  @Override
  public Optional<Profile> profile(CacheConfig config) {
    return Optional.of(
        Profile.of(
            Profile.Kind.CACHE,
            Profile.Limit.of(Occupancy.Kind.THREADS, config.threads(), "threads"),
            Profile.Limit.of(Occupancy.Kind.MEMORY, config.maxMemory().bytes(), "maxMemory")));
  }

  @Override
  public String process() {
    return PROCESS;
  }

  @Override
  public HostSpec host(CacheConfig config) {
    return HostSpec.cores(config.cores());
  }

  @Override
  public @Nullable Resources resources(CacheConfig config) {
    return config.resources();
  }

  @Override
  public @Nullable LogConfig logs(CacheConfig config) {
    return config.logs();
  }

  @Override
  public List<String> failures() {
    return List.of("http_client_calls_failed");
  }

  @Override
  public ProcessSpec<?> program(String name, CacheConfig config, Site site) {
    Origin origin = config.origin();
    return CacheServer.spec(
        name, config, origin == null ? null : Upstream.of(site, origin.call().target()));
  }

  @Override
  public Optional<String> warningInPods(String name, CacheConfig config, int pods) {
    return pods < 2 || config.origin() != null
        ? Optional.empty()
        : Optional.of(
            "The replicas (%d) of (%s) share one address, so each request reaches any of them, whatever its key. Maybe make it an entry of the topology, to shard the keys?"
                .formatted(pods, name));
  }

  /** A read-through cache would pass a probe on to its origin, and then answer it from memory. */
  @Override
  public boolean speaksHttp(CacheConfig config) {
    return false;
  }

  @Override
  public boolean finishes() {
    return true;
  }

  @Override
  public List<Reference> references(CacheConfig config) {
    return ProgramLog.references(
        logs(config),
        config.origin() == null ? List.of() : List.of(config.origin().call().reference()));
  }

  @Override
  public boolean takesSlowdown() {
    return true;
  }

  @Override
  public List<Facility> unused(String entry, CacheConfig config, Surroundings others) {
    return ProgramLog.unused(
        logs(config),
        config.origin() == null || !config.origin().call().reuse().keeps()
            ? Facility.allBut(Facility.CPU, Facility.WALL_CLOCK)
            : Facility.allBut(Facility.CPU, Facility.WALL_CLOCK, Facility.DATAGRAMS));
  }

  @Override
  public void check(String entry, CacheConfig config, Surroundings others) {
    LevelSpec.warnOfUnsentPaths(entry, config.levels(), others);
    Origin origin = config.origin();
    if (origin != null) {
      new AskedPath(origin.call().target(), origin.call().path()).warn(entry, others);
      origin.call().checkReuse(entry, origin.call().target(), others);
    }
  }

  @Override
  public List<MetricInfo> metrics() {
    return ProgramLog.metrics(
        Stream.concat(CacheMeter.DOCUMENTATION.stream(), CallClient.metrics().stream()).toList());
  }

  @Override
  public Forecast<CacheConfig> forecast() {
    return new Forecast<>() {
      @Override
      public List<String> uncountedLimits(CacheConfig config) {
        return LevelSpec.names(config.levels(), config.memory());
      }
    };
  }

  @Override
  public List<EventInfo> events() {
    return CallClient.events();
  }

  @Override
  public List<String> estimates(String entry, CacheConfig config, int replicas) {
    List<String> sentences = new ArrayList<>();
    long bytes =
        config.origin() == null ? CacheServer.VALUE_BYTES : config.origin().itemSize().bytes();
    sentences.add(
        String.format(
            Locale.ROOT,
            "%s holds %d items of %d B: %d x %d.",
            entry,
            replicas * config.items(bytes),
            bytes,
            replicas,
            config.items(bytes)));
    double cpu = config.getCpu().mean().toNanos() / 1e9;
    double cores = OnHost.cores(config.cores(), config.resources());
    if (cpu > 0) {
      sentences.add(
          String.format(
              Locale.ROOT,
              "%s can serve %.0f gets/s of evenly spread keys, and %.0f of one key.",
              entry,
              replicas * Math.min(config.threads(), cores) / cpu,
              Math.min(config.threads(), cores) / cpu));
    }
    return sentences;
  }

  @Override
  public List<Utilization> utilization(
      String entry, CacheConfig config, List<Demand> asked, Surroundings others) {
    double cpu = 0;
    for (Demand demand : asked) {
      boolean isSet = CacheServer.isSet(config, demand.path());
      Duration each = (isSet ? config.setCpu() : config.getCpu()).mean();
      cpu += Demand.total(List.of(demand)) * each.toNanos() / 1e9;
    }
    double cores = others.cores(entry, OnHost.cores(config.cores(), config.resources()));
    double busy = cpu / (others.replicas(entry) * Math.min(config.threads(), cores));
    return List.of(new Utilization(cores < config.threads() ? "cores" : "threads", busy));
  }

  /** The origin receives the misses: in the worst case, every request. */
  @Override
  public List<Demand> demandsOnBehalf(CacheConfig config, Demand asked) {
    return config.origin() == null
        ? List.of()
        : config.origin().call().demandsFor(asked).stream().map(Demand::onlyAtWorst).toList();
  }
}
