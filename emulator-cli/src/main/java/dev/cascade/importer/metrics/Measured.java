package dev.cascade.importer.metrics;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Operation;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.fit.Durations;
import dev.cascade.importer.fit.Fitting;
import dev.cascade.importer.metrics.Ledger.Reason;
import dev.cascade.importer.metrics.Recording.Period;
import dev.cascade.importer.metrics.Traffic.Edge;
import dev.cascade.scenario.config.Metric.Meaning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

/** A system fitted to the quieter part of its metrics, with the load of the busiest period. */
public final class Measured {
  /**
   * The time that the load asks of a service, or of its calls to another.
   *
   * @param seconds the mean total in one request from outside
   */
  public record Use(double seconds, double longestSeconds) {}

  /** The services with their operations, and the entries. */
  public final Draft draft = new Draft();

  /** The use of each service and of each call; a key is one name, or a caller's and a callee's. */
  public final Map<List<String>, Use> uses = new LinkedHashMap<>();

  /** Empty if the recording has nothing but what was fitted. */
  public final List<Observed> busiest = new ArrayList<>();

  private static final double MAX_PER_SECOND = 1e6;

  /** A guessed load has at most this rate, and keeps at most half a thread of any service busy. */
  private static final double LIGHT_PER_SECOND = 10;

  private static final double LIGHT_BUSY = 0.5;

  /** Idle CPU is spent once in each period of a CPU limit, which Linux has at 100 ms. */
  private static final double IDLE_MICROS = 100_000;

  /** Less idle CPU in a replica is not worth the events of a job, a guess. */
  private static final double MIN_IDLE_CORES = 0.01;

  private static final int MAX_IDLE_THREADS = 1000;

  private final Traffic traffic;
  private final Recording recording;
  private final Work work;
  private final Map<Endpoint, Double> entries;
  private final double rate;

  private Measured(Traffic traffic) {
    this.traffic = traffic;
    this.recording = traffic.recording;
    draft.measuredBy = "metrics";
    int[] steps = Periods.fitted(traffic.load(), recording.busiest());
    Attribution.link(traffic, steps, draft);
    work = new Work(traffic, steps);
    entries = Attribution.entries(traffic, recording.busiest());
    rate = entries.values().stream().mapToDouble(one -> one).sum();
    if (Arrays.stream(traffic.load()).anyMatch(one -> one > MAX_PER_SECOND)) {
      throw new ImportException(
          "metrics",
          "They have more than a million requests a second, which cannot be emulated. Maybe take a part of the system, with --selector?");
    }
    traffic.endpoints.keySet().forEach(this::addService);
    traffic.endpoints.keySet().forEach(name -> addIdleCpu(draft, name));
    entries.forEach(this::addEntry);
    Fitting.shortenNetwork(draft);
    if (!recording.busiest().equals(recording.quiet())) {
      traffic.endpoints.keySet().forEach(this::observe);
    }
    addNotes(steps);
    traffic.subjects.known.services.values().forEach(this::noteUnfittedCpu);
  }

  private void addEntry(Endpoint endpoint, double perSecond) {
    Origin origin =
        Origin.measured(recording.steps() == 1 ? "the mean since the start" : "the busiest period");
    if (!recording.hasRates()) {
      origin = Origin.guessed("a light load, in the measured proportions");
    } else if (traffic.sampled.contains(endpoint.service)) {
      origin = Origin.guessed("the rate of spans, if none are sampled away");
    }
    double load = Math.max(0.001, Durations.rounded(perSecond * loadFactor(), 3));
    draft.entries.add(new Draft.Entry(endpoint.service, endpoint.path, load, origin));
  }

  /** Fits the series, with the replicas and threads that their gauges give. */
  public static Measured of(Subjects subjects) {
    Gauges.apply(subjects, subjects.known);
    return new Measured(new Traffic(subjects));
  }

  /**
   * Gives a system that was fitted to traces its idle CPU, and the rates of the busiest period.
   * Where the paths of both differ, those of a service share its other requests in their
   * proportions.
   *
   * @return the busiest period of its services
   */
  public List<Observed> raiseToPeak(Draft traced) {
    traffic.endpoints.keySet().forEach(name -> addIdleCpu(traced, name));
    List<Draft.Entry> before = List.copyOf(traced.entries);
    Function<Draft.Entry, List<String>> pool =
        entry ->
            hasPath(before, entry) && hasPath(draft.entries, entry)
                ? List.of(entry.target(), String.valueOf(entry.path()))
                : List.of(entry.target());
    List<Draft.Entry> unplaced = new ArrayList<>(draft.entries);
    traced.entries.replaceAll(
        entry -> {
          List<String> own = pool.apply(entry);
          Predicate<Draft.Entry> isShared =
              one -> one.path() != null && pool.apply(one).equals(own);
          List<Draft.Entry> peak = draft.entries.stream().filter(isShared).toList();
          if (entry.path() == null || peak.isEmpty()) {
            return entry;
          }
          unplaced.removeAll(peak);
          double share = rate(List.of(entry)) / rate(before.stream().filter(isShared).toList());
          return new Draft.Entry(
              entry.target(),
              entry.path(),
              Durations.rounded(rate(peak) * share, 3),
              peak.get(0).origin());
        });
    for (Draft.Entry one : unplaced) {
      traffic.subjects.ledger.drop(
          Reason.UNTRACED, one.target() + one.path(), rate(List.of(one)) / loadFactor());
    }
    // Only a service's own timers count the same requests as its spans.
    return busiest.stream()
        .filter(
            one ->
                traffic.reporting.contains(one.service())
                    && !traced.behind(one.service()).isEmpty())
        .map(
            one ->
                new Observed(
                    one.service(),
                    traced.behind(one.service()).get(0).operations.stream()
                        .map(Operation::path)
                        .toList(),
                    one.isOutside(),
                    one.perSecond(),
                    one.periodSeconds(),
                    one.meanSeconds(),
                    one.failedShare(),
                    one.buckets(),
                    null))
        .toList();
  }

  private static boolean hasPath(List<Draft.Entry> entries, Draft.Entry entry) {
    return entries.stream()
        .anyMatch(
            one -> one.target().equals(entry.target()) && Objects.equals(one.path(), entry.path()));
  }

  /** Entries without a rate count alike. */
  private static double rate(List<Draft.Entry> entries) {
    return entries.stream()
        .mapToDouble(one -> Objects.requireNonNullElse(one.perSecond(), 1.0))
        .sum();
  }

  /** The factor from measured rates to loads; 1 unless only their proportions are known. */
  private double loadFactor() {
    double busy =
        traffic.endpoints.values().stream()
            .mapToDouble(own -> Periods.mean(traffic.sum(own).seconds, recording.busiest()))
            .max()
            .orElse(0);
    return recording.hasRates() ? 1 : Math.min(LIGHT_PER_SECOND / rate, LIGHT_BUSY / busy);
  }

  private void addService(String name) {
    Service known = traffic.subjects.service(name);
    Service service = draft.service(name);
    known.decisions().identity().forEach(service::report);
    service.isExternal =
        !traffic.reporting.contains(name)
            && traffic.edges.stream().noneMatch(edge -> edge.caller().equals(name));
    service.nonIdempotentPaths.addAll(traffic.methods.service(name).nonIdempotentPaths);
    known.dependencies().keySet().stream()
        .filter(target -> isUntimed(name, target))
        .forEach(service.untimedTargets::add);
    int slots = work.queue(name).foundSlots();
    if (slots > 0) {
      service.config.put("threads", slots, Origin.measured("waiting over the load"));
    }
    for (Endpoint endpoint : traffic.of(name)) {
      service.operations.add(work.write(endpoint));
      double share = rate > 0 ? endpoint.timer.perSecond(recording.busiest()) / rate : 0;
      use(List.of(name), share * work.busySeconds(endpoint), endpoint);
      endpoint.links.forEach(
          link ->
              use(List.of(name, link.callee().service), share * work.seconds(link), link.callee()));
    }
  }

  /**
   * Whether no metric would show the calls: neither the callee's, nor the caller's of that kind.
   */
  private boolean isUntimed(String caller, String target) {
    List<Service> callees = traffic.subjects.behind(target);
    return !callees.isEmpty()
        && !traffic.reporting.contains(target)
        && traffic.edges.stream()
            .noneMatch(
                edge ->
                    edge.caller().equals(caller)
                        && traffic.subjects.service(edge.callee()).role() == callees.get(0).role());
  }

  /** Gives each replica a job for the CPU time that no request causes. */
  private void addIdleCpu(Draft system, String name) {
    Cpu cpu = work.cpu(name);
    double replicas =
        traffic.subjects.behind(name).stream()
            .mapToDouble(
                one ->
                    traffic.subjects.of(one.name, Meaning.REPLICAS).stream()
                        .mapToDouble(gauge -> gauge.values().get(0))
                        .max()
                        .orElse(one.replicas()))
            .sum();
    double cores = cpu == null ? 0 : cpu.idleCores / Math.max(1, replicas);
    int threads = (int) Math.min(MAX_IDLE_THREADS, Math.ceil(2 * cores));
    Origin origin = Origin.measured("CPU without requests");
    for (Service service : cores < MIN_IDLE_CORES ? List.<Service>of() : system.behind(name)) {
      if (staysServer(system, service)) {
        service.config.put("jobs.name", "idle", origin);
        service.config.put("jobs.every", Durations.text(IDLE_MICROS), origin);
        service.config.put("jobs.cpu", Durations.text(cores * IDLE_MICROS), origin);
        service.config.put("jobs.maxConcurrency", threads, origin);
      } else {
        system.note(
            Draft.Note.Kind.GAP,
            "",
            "Left out: the %.2f cores that %s uses without requests, so it has more headroom here.",
            cores,
            Shown.name(service.name));
      }
    }
  }

  /** Without timed requests nothing separates idle CPU from work, so the least use is a bound. */
  private void noteUnfittedCpu(Service service) {
    double cores =
        Arrays.stream(Cpu.cores(traffic, service.name)).filter(one -> one > 0).min().orElse(0);
    if (cores >= MIN_IDLE_CORES * Math.max(1, service.replicas())
        && traffic.endpoints.keySet().stream()
            .noneMatch(
                name ->
                    work.cpu(name) != null && traffic.subjects.behind(name).contains(service))) {
      traffic.subjects.others.note(
          Draft.Note.Kind.GAP,
          "",
          "Left out: the idle CPU of %s, up to %.2f cores in all replicas together (its lowest measured use), so it may have more headroom here.",
          Shown.name(service.name),
          cores);
    }
  }

  /** A server without operations, or one that gets messages, may yet become a worker. */
  private static boolean staysServer(Draft system, Service service) {
    return service.role() == Role.SERVER
        && !service.operations.isEmpty()
        && !getsMessages(system, service);
  }

  private static boolean getsMessages(Draft system, Service service) {
    return system.services.values().stream()
        .filter(one -> one.role() == Role.BROKER)
        .flatMap(one -> one.operations.stream())
        .flatMap(topic -> topic.calls().stream())
        .anyMatch(call -> call.target().equals(service.name));
  }

  private void use(List<String> key, double seconds, Endpoint timed) {
    uses.merge(
        key,
        new Use(seconds, work.longestSeconds(timed)),
        (one, other) ->
            new Use(
                one.seconds() + other.seconds(),
                Math.max(one.longestSeconds(), other.longestSeconds())));
  }

  /** The requests within the system for each one from outside. */
  public double visits() {
    return rate > 0 ? Periods.mean(traffic.load(), recording.busiest()) / rate : 1;
  }

  /** The share of the requests from outside that failed in the quiet period. */
  public double failedShare() {
    return entries.entrySet().stream()
        .mapToDouble(
            one -> one.getValue() / rate * one.getKey().timer.failedShare(recording.quiet()))
        .sum();
  }

  private void observe(String name) {
    Period period = recording.busiest();
    Timer all =
        traffic.reporting.contains(name)
            ? traffic.sum(traffic.of(name))
            : Timer.sum(
                recording.steps(),
                traffic.edges.stream()
                    .filter(edge -> edge.callee().equals(name))
                    .map(Edge::timer)
                    .toList());
    Cpu cpu = work.cpu(name);
    if (all.perSecond(period) > 0) {
      busiest.add(
          new Observed(
              name,
              traffic.of(name).stream().map(one -> one.path).toList(),
              traffic.of(name).get(0).isOutside,
              all.perSecond(period),
              period.length() * (double) recording.stepSeconds(),
              all.mean(period),
              all.failedShare(period),
              all.busiest,
              cpu == null ? null : Periods.mean(cpu.cores, period)));
    }
  }

  private void addNotes(int[] steps) {
    if (recording.steps() == 1) {
      draft.note(
          Draft.Note.Kind.GAP,
          "",
          recording.hasRates()
              ? "A page has only means since the start, so the load is no peak and nothing checks the scenario. Maybe use --prometheus?"
              : "The pages tell no uptime of some process, so the load is an assumption and nothing checks the scenario. Maybe use --prometheus?");
    } else {
      draft.note(
          "",
          "Times are those of %s to %s. Calls, CPU and capacity are fitted to %d of %d steps. The load is that of %s to %s.",
          time(recording.quiet().from()),
          time(recording.quiet().to()),
          steps.length,
          recording.steps(),
          time(recording.busiest().from()),
          time(recording.busiest().to()));
      double[] load = traffic.load();
      if (Periods.mean(load, recording.quiet())
          > Periods.FITTED_SHARE * Periods.mean(load, recording.busiest())) {
        draft.note(
            Draft.Note.Kind.GAP,
            "",
            "The load hardly varies in this range, so a good prediction of its peak says nothing about capacity. Maybe a longer --range?");
      }
    }
    note(
        traffic.subjects.others,
        "Only metrics of spans count the requests to %s. The assumption is that no trace is sampled away; otherwise they are too few. Maybe correct the rates in values.yaml?",
        List.copyOf(traffic.sampled));
    note(
        traffic.subjects.others,
        "Two targets or pages of %s have the same start time, or the same series under several jobs or addresses. If they are one process, its load or CPU counts twice. Maybe leave out a page, or a job or target with --selector?",
        traffic.subjects.twins());
    note(
        draft,
        "Metrics give no rates or times to the jobs of %s, so these are assumptions. Their real calls count as load of users, unless another note leaves them out. Maybe add traces?",
        traffic.subjects.known.services.values().stream()
            .filter(one -> one.role().isBackground())
            .map(one -> one.name)
            .toList());
    noteServers(
        "No metric has the CPU time of %s, so no load runs out of cores there.",
        name -> work.cpu(name) == null && !draft.service(name).isExternal);
    noteServers(
        "The timers of %s have no buckets, so the spread of their times is an assumption. Maybe turn histograms on?",
        name ->
            traffic.of(name).stream().allMatch(one -> one.timer.quiet == null && one.shape < 0));
    noteServers(
        "The metrics of %s have no paths, so all its requests are alike here.",
        name ->
            traffic.reporting.contains(name)
                && traffic.of(name).size() == 1
                && traffic.find(name, "/request") != null);
    noteServers(
        "Requests to %s are quicker than their calls, and so are too slow here. Maybe they do not wait for them?",
        name -> traffic.of(name).stream().anyMatch(work::isTooShort));
    draft.note(
        "",
        "Metrics do not tell the order of an operation's calls. They are made in turn, unless they take longer than it does.");
  }

  private Shown time(int step) {
    return Shown.name(recording.startOf(step).toString());
  }

  private void noteServers(String format, Predicate<String> isMeant) {
    List<String> names =
        traffic.endpoints.keySet().stream()
            .filter(name -> draft.service(name).role() == Role.SERVER)
            .filter(isMeant)
            .toList();
    note(draft, format, names);
  }

  private static void note(Draft notes, String format, List<String> names) {
    if (!names.isEmpty()) {
      notes.note(Draft.Note.Kind.GAP, "", format, Subjects.some(names));
    }
  }
}
