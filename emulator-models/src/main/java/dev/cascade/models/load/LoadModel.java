package dev.cascade.models.load;

import dev.cascade.models.call.CallClient;
import dev.cascade.models.call.CallClients;
import dev.cascade.models.call.CallList;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.AskedPath;
import dev.cascade.models.http.Headers;
import dev.cascade.node.Action;
import dev.cascade.node.Boot;
import dev.cascade.node.Demand;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.Forecast;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Profile;
import dev.cascade.node.Rate;
import dev.cascade.node.RealClients;
import dev.cascade.node.Reference;
import dev.cascade.node.SteppedLoad;
import dev.cascade.node.Surroundings;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Load generators on dedicated hosts. */
public final class LoadModel
    implements Model<LoadConfig>, SteppedLoad<LoadConfig>, RealClients<LoadConfig> {
  /** The process of each host. */
  public static final String PROCESS = "users";

  private static final String TEMPLATE = "users";

  /** The models that answer a handshake as a plain request. */
  private static final List<String> WITHOUT_STREAMS =
      List.of("broker", "cache", "database", "pooler", "producer", "work-queue");

  @Override
  public String name() {
    return "load";
  }

  @Override
  public String summary() {
    return "Load generators that send requests at a rate or from virtual users, and retry"
        + " failures.";
  }

  @Override
  public List<String> products() {
    return List.of("users", "k6", "clients");
  }

  @Override
  public Class<LoadConfig> configType() {
    return LoadConfig.class;
  }

  @Override
  public Optional<Profile> profile(LoadConfig config) {
    return Optional.of(Profile.of(Profile.Kind.LOAD));
  }

  @Override
  public LoadConfig inSteps(String entry, List<LoadConfig> steps, Duration hold) {
    List<Stage> stages = new ArrayList<>();
    for (LoadConfig step : steps) {
      Rate rate = step.rate();
      if (rate == null) {
        throw new IllegalArgumentException("(" + entry + ")");
      }
      if (!LoadConfigCopy.of(steps.get(0)).rate(rate).build().equals(step)) {
        throw new IllegalArgumentException("more of (" + entry + ") than its rate");
      }
      stages.add(new Stage(rate, Duration.ZERO));
      stages.add(new Stage(rate, hold));
    }
    return steps.get(0).inStages(Objects.requireNonNull(steps.get(0).rate()), stages);
  }

  @Override
  public void place(Placement<LoadConfig> placement, Surroundings others) {
    LoadConfig config = placement.config();
    if (!config.isReal()) {
      place(placement);
      return;
    }
    List<String> paths =
        Objects.requireNonNullElse(others.offer(config.target()).paths(), List.of());
    Tables tables = Tables.of(config);
    placement.template(
        TEMPLATE,
        HostSpec.cores(1),
        boot ->
            boot.start(
                RealClients.PROCESS,
                RealClient.spec(config, tables, paths, Upstream.of(boot, config.target()))));
    placement.replicas(TEMPLATE);
  }

  @Override
  public void place(Placement<LoadConfig> placement) {
    LoadConfig config = placement.config();
    int hosts = placement.replicas();
    Tables tables = Tables.of(config);
    placement.template(TEMPLATE, HostSpec.cores(1), boot -> boot(boot, config, tables, hosts));
    placement.replicas(TEMPLATE);
  }

  private static void boot(Boot boot, LoadConfig config, Tables tables, int hosts) {
    String name = boot.host().name();
    int number = Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)) - 1;
    Upstream upstream = Upstream.of(boot, config.target());
    Function<String, Upstream> upstreams =
        target -> target.equals(config.target()) ? upstream : Upstream.of(boot, target);
    boot.start(PROCESS, Client.spec(config, tables, new LoadShare(number, hosts), upstreams));
  }

  @Override
  public @Nullable String exposed(LoadConfig config) {
    return config.isReal() ? config.target() : null;
  }

  @Override
  public List<EventInfo> events() {
    return Stream.concat(RealClient.EVENTS.stream(), CallClient.events().stream()).toList();
  }

  @Override
  public List<Reference> references(LoadConfig config) {
    return config.makesCalls()
        ? new CallList(List.of(config.call("/"))).references()
        : List.of(config.reuse().reference(config.target()));
  }

  @Override
  public Offer offer(String entry, LoadConfig config, Surroundings others) {
    return Offer.NOTHING;
  }

  @Override
  public void check(String entry, LoadConfig config, Surroundings others) {
    List<PathWeight> mix = config.mix();
    if (config.makesCalls()) {
      config.call(mix.get(0).path()).check(entry, others);
    }
    for (PathWeight asked : mix.subList(config.makesCalls() ? 1 : 0, mix.size())) {
      new AskedPath(config.target(), asked.path()).check(entry, others);
    }
    if (!config.makesCalls()) {
      config.reuse().check(entry, config.target(), others);
    }
    String model = others.model(config.target()).orElse("");
    if (config.stream() != null && WITHOUT_STREAMS.contains(model)) {
      others.problem(
          entry,
          "stream",
          "The target (%s) is a %s, which keeps no streams. Maybe a service, or a balancer in front of one?"
              .formatted(config.target(), model));
    }
    if (config.isReal() && others.replicas(entry) != 1) {
      others.problem(
          entry, "real-clients", "A load of real clients has one host. Maybe replicas: 1?");
    }
  }

  @Override
  public List<Action<LoadConfig, ?>> actions() {
    return List.of(new RateChange(), new SendAction());
  }

  @Override
  public List<Facility> unused(String entry, LoadConfig config, Surroundings others) {
    if (config.makesCalls()) {
      return Facility.allBut(config.call("/").facilities());
    }
    return config.reuse().keeps() || config.stream() != null
        ? Facility.allBut(Facility.DATAGRAMS)
        : List.of(Facility.values());
  }

  @Override
  public List<MetricInfo> metrics() {
    return Stream.of(ClientMeter.DOCUMENTATION, ClientStreams.METRICS, CallClients.metricsAlone())
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  @Override
  public List<String> estimates(String entry, LoadConfig config, int replicas) {
    double attempts = config.attemptsIfAllFail();
    double peak = config.peakPerSecond();
    Timers timers = config.timers();
    if (timers != null && timers.spread().isZero()) {
      return List.of(
          "%d timers of %s call %s at once every %s."
              .formatted(
                  timers.count(), entry, config.target(), DurationText.format(timers.interval())));
    }
    if (config.isReal()) {
      return List.of(
          "Load of %s on %s: whatever real clients send.".formatted(entry, config.target()));
    }
    if (peak == 0 && config.peakUsers() == 0) {
      return List.of(
          "Load of %s on %s: none, unless a step sends requests."
              .formatted(entry, config.target()));
    }
    String rate =
        peak > 0
            ? String.format(
                Locale.ROOT,
                "Load of %s on %s: up to %.1f/s, and %.1f/s if all attempts fail.",
                entry,
                config.target(),
                peak,
                peak * attempts)
            : "Load of %s on %s: up to %s users at once."
                .formatted(entry, config.target(), config.peakUsers());
    return List.of(rate);
  }

  @Override
  public Forecast<LoadConfig> forecast() {
    return new LoadForecast();
  }

  @Override
  public String requestHost(LoadConfig config) {
    return config.headers().getOrDefault(Headers.HOST, "");
  }

  @Override
  public List<Demand> demands(LoadConfig config, int replicas) {
    if (config.peakPerSecond() == 0) {
      return List.of(); // the rate of virtual users depends on response times
    }
    double attempts = config.attemptsIfAllFail();
    double peak = config.peakPerSecond(); // the replicas share it
    List<PathWeight> paths = config.mix();
    double all = paths.stream().mapToDouble(PathWeight::weight).sum();
    return paths.stream()
        .map(
            path -> {
              double perSecond = peak * path.weight() / all;
              return new Demand(config.target(), path.path(), perSecond, perSecond * attempts);
            })
        .toList();
  }
}
