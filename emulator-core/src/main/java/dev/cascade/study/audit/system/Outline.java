package dev.cascade.study.audit.system;

import dev.cascade.node.Address;
import dev.cascade.node.Demand;
import dev.cascade.node.Meaning;
import dev.cascade.node.NumberedNames;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.node.Router;
import dev.cascade.node.Surroundings;
import dev.cascade.node.WorkloadConfig;
import dev.cascade.run.Design;
import dev.cascade.scenario.Forms;
import dev.cascade.scenario.PlacementSketch;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.graph.Handler;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.scenario.graph.Traffic;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of a system, its calls, and which parts each request uses. */
public final class Outline {
  /** Requests for a path; their host is null if it is unknown. */
  private record Ask(String target, String path, @Nullable String host) {}

  public final Map<String, Part> parts = new LinkedHashMap<>();
  public final List<CallSite> calls = new ArrayList<>();

  /** The entries that run pods. */
  public final List<Part> clusters = new ArrayList<>();

  public final Set<String> zones = new TreeSet<>();

  private final Map<CallSite, Set<String>> usedBySite = new LinkedHashMap<>();
  private final Scenario scenario;
  private final SystemGraph graph;
  private final Surroundings surroundings;
  private final double hopsPerSecond;

  // An audit asks the same of each call for each part, so the answers are kept.
  private final Map<Ask, Set<Ask>> reached = new LinkedHashMap<>();
  private final Map<Ask, List<Ask>> nextAsks = new LinkedHashMap<>();
  private final Map<Ask, List<CallSite>> serving = new LinkedHashMap<>();
  private final Map<Ask, Set<String>> passed = new LinkedHashMap<>();
  private final Map<CallSite, List<Part>> calleesBySite = new LinkedHashMap<>();
  private final Map<Flow, Set<String>> usedByFlow = new TreeMap<>();
  private final Map<String, Set<String>> calledByPart = new TreeMap<>();
  private final Map<String, Part> byLabel = new TreeMap<>();

  public Outline(Scenario scenario, ScenarioDocument document) {
    this.scenario = scenario;
    this.graph = SystemGraph.of(scenario);
    this.surroundings = scenario.surroundings();
    this.hopsPerSecond =
        graph.edges().stream().mapToDouble(edge -> Demand.total(edge.demands())).sum();
    for (Section section : List.of(Section.TOPOLOGY, Section.LOAD)) {
      for (Tree item : document.items(section)) {
        String name = item instanceof Mapping mapping ? mapping.text("name") : null;
        TopologyEntry<?> entry = name == null ? null : scenario.entry(name).orElse(null);
        if (entry == null) {
          continue;
        }
        String path = section.key + "." + name;
        if (section == Section.LOAD) {
          Setting config = Setting.of(document, path, item, entry.model().configType());
          addSender(entry.name(), profile(entry, config).kind(), config);
        } else {
          add(entry, Setting.of(document, path, item, Forms.Entry.class));
        }
      }
    }
  }

  private void add(TopologyEntry<?> entry, Setting outer) {
    zones.addAll(entry.zones());
    Setting config = outer.get(Key.CONFIG, outer.path, entry.model().configType());
    Part part =
        new Part(
            entry.name(),
            false,
            entry.replicas(),
            outer,
            config,
            profile(entry, config),
            processOf(entry),
            entry.model().takesSlowdown());
    if (part.kind() != Profile.Kind.CLUSTER) {
      add(part);
      return;
    }
    clusters.add(part);
    for (Setting deployment : config.get(Key.DEPLOYMENTS).items()) {
      String name = deployment.get(Key.NAME).text();
      Setting program =
          deployment.get(Key.MODEL).isGiven()
              ? deployment.get(
                  Key.CONFIG, deployment.get(Key.CONFIG).path, entry.modelOf(name).configType())
              : deployment.get(deployment.get(Key.SERVER).isGiven() ? Key.SERVER : Key.INGRESS);
      add(
          new Part(
              Reference.name(entry.name(), name),
              true,
              (int) deployment.get(Key.REPLICAS).number(1),
              deployment,
              program,
              profileInPods(entry, name, program),
              null,
              entry.modelOf(name).takesSlowdown()));
    }
  }

  private static <C> Profile profile(TopologyEntry<C> entry, Setting config) {
    return Profiles.of(entry.model(), entry.config(), config);
  }

  private static <C> Profile profile(WorkloadConfig<C> workload, Setting config) {
    return Profiles.of(workload.model(), workload.config(), config);
  }

  /** An ingress is the only deployment that no model runs. */
  private static Profile profileInPods(TopologyEntry<?> cluster, String name, Setting config) {
    return cluster
        .deployed(name)
        .map(workload -> profile(workload, config))
        .orElse(Profile.of(Profile.Kind.PROXY));
  }

  private static @Nullable String processOf(TopologyEntry<?> entry) {
    List<String> processes =
        PlacementSketch.of(entry).addresses(null).stream()
            .map(Address::process)
            .distinct()
            .toList();
    return processes.size() == 1 ? processes.get(0) : null;
  }

  private void add(Part part) {
    parts.put(part.name(), part);
    byLabel.putIfAbsent(part.label(), part);
    addSender(part.name(), part.kind(), part.config());
    for (Handler handler : part.handlers()) {
      for (Setting call : handler.madeCalls()) {
        String target = resolve(part.name(), call.get(Key.TARGET).text());
        calls.add(
            new CallSite(
                part.name(), false, handler, call, target, call.get(Key.PATH).text(), null));
      }
    }
  }

  /** The name of a call in metrics, where unnamed calls to one target are numbered. */
  public String callName(CallSite site) {
    List<Setting> all =
        Stream.ofNullable(parts.get(site.caller()))
            .flatMap(part -> part.handlers().stream())
            .flatMap(handler -> handler.calls().stream())
            .toList();
    NumberedNames names = new NumberedNames(all.stream().map(CallSite::nameOf).toList());
    for (Setting call : all) {
      String name = names.next(CallSite.nameOf(call));
      if (call.path.equals(site.call().path)) {
        return name;
      }
    }
    return CallSite.nameOf(site.call());
  }

  private void addSender(String name, Profile.Kind kind, Setting config) {
    boolean isLoad = kind == Profile.Kind.LOAD;
    Router router = router(name);
    if (router != null) {
      for (Router.Way way : router.ways()) {
        calls.add(new CallSite(name, isLoad, null, config, resolve(name, way.target()), null, way));
      }
    } else if (config.get(Key.TARGET).isGiven() && config.get(Key.TIMEOUT).isAccepted()) {
      calls.add(
          new CallSite(name, isLoad, null, config, config.get(Key.TARGET).text(), null, null));
    }
  }

  private @Nullable Router router(String name) {
    return scenario
        .entry(Reference.owner(name))
        .map(entry -> Traffic.router(entry, name))
        .orElse(null);
  }

  private @Nullable String hostOf(CallSite load) {
    return scenario.entry(load.caller()).map(Traffic::hostOf).orElse(null);
  }

  /** In a pod, a name stands for a service of its cluster first. */
  private String resolve(String caller, String target) {
    String sibling = Reference.name(Reference.owner(caller), target);
    boolean isSibling =
        Reference.service(caller) != null
            && scenario
                .entry(Reference.owner(caller))
                .map(Scenario::askedAs)
                .orElse(List.of())
                .contains(sibling);
    return isSibling ? sibling : target;
  }

  /** The part behind a target or a metric's label; null for a cluster, or a service of several. */
  public @Nullable Part part(String name) {
    Part part = parts.get(name);
    for (int end = name.lastIndexOf('/');
        part == null && end > 0;
        end = name.lastIndexOf('/', end - 1)) {
      part = parts.get(name.substring(0, end)); // without a role, as in cluster/db/writer
    }
    return part != null ? part : byLabel.get(name);
  }

  /** The part that a text in a part's settings names, or in other settings if that is null. */
  public @Nullable Part partCalled(@Nullable Part caller, String text) {
    if (text.isEmpty() || text.startsWith("/")) {
      return null;
    }
    Part sibling =
        caller == null || !caller.isPod()
            ? null
            : part(Reference.name(Reference.owner(caller.name()), text));
    return sibling != null ? sibling : part(text);
  }

  /** The parts that a part controls, and all that it or these call. */
  public Set<String> neededBy(String part) {
    Set<String> needed = new TreeSet<>(graph.calledBy(part));
    graph.edges().stream()
        .filter(edge -> edge.from().equals(part))
        .forEach(edge -> needed.add(edge.to()));
    return needed;
  }

  /** The JVM programs, whose calls no setting declares. */
  public List<String> programs() {
    return scenario.topology().stream()
        .filter(Design::runsProgram)
        .map(TopologyEntry::name)
        .toList();
  }

  /** The paths of all loads. */
  public List<Flow> flows() {
    return loads().stream()
        .flatMap(load -> asks(load).stream().map(ask -> new Flow(load.caller(), ask.path())))
        .toList();
  }

  public List<CallSite> loads() {
    return calls.stream().filter(CallSite::isLoad).toList();
  }

  /** Whether no rate of requests is known, as after an import without traces. */
  public boolean isLoadGuessed() {
    return loads().stream().allMatch(load -> load.call().get(Key.RATE).isGuess());
  }

  /** Returns the part with the longest start on the paths of some harmed requests. */
  public Optional<Part> slowestToStart(Stream<Flow> flows) {
    return flows
        .flatMap(flow -> usedBy(flow).stream())
        .flatMap(name -> Stream.ofNullable(parts.get(name)))
        .max(Comparator.comparingDouble(Part::secondsUntilReady));
  }

  /** The parts that a flow's requests may pass; behind a JVM program, that is any. */
  public Set<String> usedBy(Flow flow) {
    return usedByFlow.computeIfAbsent(
        flow,
        any -> {
          Set<String> used = findUsedBy(flow);
          return programs().stream().anyMatch(used::contains)
              ? new TreeSet<>(parts.keySet())
              : used;
        });
  }

  private Set<String> findUsedBy(Flow flow) {
    if (flow.hasMessages()) {
      Set<String> used = new TreeSet<>(graph.calledBy(flow.load()));
      graph.edges().stream()
          .filter(edge -> edge.to().equals(flow.load()) && parts.containsKey(edge.from()))
          .forEach(
              edge -> {
                used.add(edge.from());
                used.addAll(graph.calledBy(edge.from()));
              });
      return used;
    }
    return loads().stream()
        .filter(load -> load.caller().equals(flow.load()))
        .findFirst()
        .map(
            load -> {
              Set<String> used =
                  new TreeSet<>(passedBy(new Ask(load.target(), flow.path(), hostOf(load))));
              addSharedLimits(load.call(), used);
              return used;
            })
        .orElseGet(() -> graph.calledBy(flow.load()));
  }

  /** The parts that a call's requests may pass. */
  public Set<String> usedBy(CallSite site) {
    return usedBySite.computeIfAbsent(site, this::findUsedBy);
  }

  private Set<String> findUsedBy(CallSite site) {
    Set<String> used = new TreeSet<>();
    asks(site).forEach(ask -> used.addAll(passedBy(ask)));
    cacheOf(site).ifPresent(used::add);
    Setting lookup = site.call().get(Key.DNS).get(Key.LOOKUP);
    if (lookup.isGiven()) {
      String server = resolve(site.caller(), lookup.get(Key.SERVER).text());
      used.addAll(passedBy(new Ask(server, lookup.get(Key.PATH).text(), null)));
    }
    addSharedLimits(site.get(Key.TAKES), used);
    return used;
  }

  /** The parts that answer a call themselves. */
  public List<Part> callees(CallSite site) {
    return calleesBySite.computeIfAbsent(site, this::findCallees);
  }

  private List<Part> findCallees(CallSite site) {
    Part part = part(site.target());
    return part != null
        ? List.of(part)
        : asks(site).stream()
            .flatMap(ask -> next(ask).stream())
            .map(ask -> part(ask.target()))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
  }

  /** The calls that the answer to a call waits for next, through ingresses and shared services. */
  public List<CallSite> nestedIn(CallSite site) {
    Set<CallSite> nested = new LinkedHashSet<>();
    Set<Ask> seen = new LinkedHashSet<>();
    for (Deque<Ask> open = new ArrayDeque<>(asks(site)); !open.isEmpty(); ) {
      Ask ask = open.remove();
      List<CallSite> own =
          serving(ask).stream()
              .filter(call -> call.isCall() || Double.isFinite(call.timeoutSeconds()))
              .toList();
      nested.addAll(own);
      if (own.isEmpty() && seen.add(ask)) {
        open.addAll(next(ask));
      }
    }
    return List.copyOf(nested);
  }

  /** Whether a part calls another or is called, as the models declare it. */
  public boolean isConnected(Part part) {
    return graph.edges().stream()
            .anyMatch(edge -> edge.from().equals(part.name()) || edge.to().equals(part.name()))
        || calls.stream().anyMatch(site -> callees(site).contains(part));
  }

  /** Whether the load is a guess, and so is which requests need which calls. */
  public boolean areCallsGuessed() {
    return isLoadGuessed()
        && calls.stream()
            .map(site -> site.get(Key.FALLBACK))
            .anyMatch(fallback -> fallback.isGiven() && fallback.isGuess());
  }

  /** Whether all calls to a part have a fallback, so that only waiting for it can do harm. */
  public boolean isOptional(Part part) {
    List<CallSite> direct = calls.stream().filter(site -> callees(site).contains(part)).toList();
    return !direct.isEmpty()
        && direct.stream().allMatch(site -> site.get(Key.FALLBACK).text().equals("true"));
  }

  /** Whether requests reach a part; an autoscaler, for one, gets none. */
  public boolean isCalled(Part part) {
    return calls.stream().anyMatch(site -> usedBy(site).contains(part.name()));
  }

  /** Whether a load, a call or a job asks for an endpoint of a part; probes do not count. */
  public boolean isAsked(Part part, Setting endpoint) {
    return part.config().all(Meaning.JOBS).stream()
            .map(job -> job.get(Key.PATH))
            .anyMatch(path -> path.isGiven() && PathPattern.matches(endpoint.route(), path.text()))
        || calls.stream()
            .filter(site -> usedBy(site).contains(part.name()))
            .flatMap(site -> asks(site).stream())
            .flatMap(ask -> reach(ask).stream())
            .anyMatch(
                ask ->
                    PathPattern.matches(endpoint.route(), ask.path())
                        && part.equals(part(ask.target())));
  }

  /** The peak rate of requests for a call's target and path; 1 if the loads do not tell. */
  public double perSecond(CallSite site) {
    double rate =
        graph.demandsOn(site.target()).stream()
            .filter(demand -> demand.path().equals(site.path()))
            .mapToDouble(Demand::perSecond)
            .sum();
    return rate > 0 ? rate : 1;
  }

  /** The peak rate of all requests and calls, as far as the loads tell it. */
  public double hopsPerSecond() {
    return hopsPerSecond;
  }

  /** The peak rate of the requests that reach a part; 0 if the loads do not tell. */
  public double perSecond(Part part) {
    return graph.edges().stream()
        .filter(edge -> edge.to().equals(part.name()))
        .mapToDouble(edge -> Demand.total(edge.demands()))
        .sum();
  }

  /** The peak rate of the requests that some calls of one caller send on the way to a part. */
  double perSecond(List<CallSite> sites, Part part) {
    return graph.edges().stream()
        .filter(edge -> sites.stream().anyMatch(site -> site.caller().equals(edge.from())))
        .flatMap(edge -> edge.demands().stream())
        .filter(demand -> sites.stream().anyMatch(site -> sends(site, demand)))
        .filter(
            demand -> passedBy(new Ask(demand.target(), demand.path(), null)).contains(part.name()))
        .mapToDouble(Demand::perSecond)
        .sum();
  }

  private boolean sends(CallSite site, Demand demand) {
    return (site.path() == null || site.path().equals(demand.path()))
        && (site.target().equals(demand.target())
            || cacheOf(site).equals(Optional.of(demand.target())));
  }

  /** The parts that a part calls, directly or through others. */
  public Set<String> calledBy(String part) {
    return calledByPart.computeIfAbsent(part, graph::calledBy);
  }

  public Optional<String> cacheOf(CallSite site) {
    Setting cache = site.call().get(Key.CACHE).get(Key.TARGET);
    return cache.isGiven() ? Optional.of(resolve(site.caller(), cache.text())) : Optional.empty();
  }

  private List<CallSite> serving(Ask ask) {
    return serving.computeIfAbsent(
        ask, any -> calls.stream().filter(site -> serves(site, ask)).toList());
  }

  private Set<String> passedBy(Ask ask) {
    return passed.computeIfAbsent(ask, any -> names(reach(ask)));
  }

  private boolean serves(CallSite site, Ask ask) {
    Setting endpoint = site.endpoint();
    if (!site.caller().equals(ask.target()) || site.isOfJob()) {
      return false;
    }
    Router router = site.way() == null ? null : router(site.caller());
    return router != null
        ? router.ways(ask.host(), ask.path()).contains(site.way())
        : endpoint == null || PathPattern.matches(endpoint.route(), ask.path());
  }

  private List<Ask> asks(CallSite site) {
    if (site.path() != null) {
      return List.of(new Ask(site.target(), site.path(), null));
    }
    if (site.isLoad()) {
      return Stream.concat(
              Stream.of(site.call().get(Key.PATH)),
              site.call().get(Key.PATHS).items().stream().map(item -> item.get(Key.PATH)))
          .filter(Setting::isGiven)
          .map(path -> new Ask(site.target(), path.text(), hostOf(site)))
          .distinct()
          .toList();
    }
    return loads().stream()
        .flatMap(load -> asks(load).stream())
        .flatMap(ask -> reach(ask).stream())
        .filter(ask -> serves(site, ask))
        .map(ask -> new Ask(site.target(), ask.path(), ask.host()))
        .distinct()
        .toList();
  }

  private Set<Ask> reach(Ask first) {
    Set<Ask> seen = reached.get(first);
    if (seen == null) {
      seen = new LinkedHashSet<>();
      for (Deque<Ask> open = new ArrayDeque<>(List.of(first)); !open.isEmpty(); ) {
        Ask ask = open.remove();
        if (seen.add(ask)) {
          open.addAll(next(ask));
          serving(ask)
              .forEach(
                  site -> cacheOf(site).ifPresent(cache -> open.add(new Ask(cache, "/", null))));
        }
      }
      reached.put(first, seen);
    }
    return seen;
  }

  private List<Ask> next(Ask ask) {
    return nextAsks.computeIfAbsent(ask, this::findNext);
  }

  private List<Ask> findNext(Ask ask) {
    Traffic asked = new Traffic(new Demand(ask.target(), ask.path(), 1, 1), ask.host());
    return scenario.entry(Reference.owner(ask.target())).stream()
        .flatMap(entry -> asked.next(entry, surroundings).stream())
        .map(next -> new Ask(next.demand().target(), next.demand().path(), next.host()))
        .toList();
  }

  /** A model that does not say what a request makes it ask may use all that it calls. */
  private Set<String> names(Set<Ask> asks) {
    Set<String> names = new TreeSet<>();
    for (Ask ask : asks) {
      Part part = part(ask.target());
      if (part != null
          && names.add(part.name())
          && calls.stream().noneMatch(site -> site.caller().equals(part.name()))
          && next(ask).isEmpty()
          && part.operations().isEmpty()) {
        names.addAll(graph.calledBy(part.name()));
      }
      if (part != null) {
        part.operations().stream()
            .filter(one -> PathPattern.matches(one.route(), ask.path()))
            .forEach(one -> addSharedLimits(one.get(Key.TAKES), names));
      }
      serving(ask).forEach(site -> addSharedLimits(site.get(Key.TAKES), names));
    }
    return names;
  }

  /** Adds the entries that keep the limits from which a handler or a call takes. */
  private static void addSharedLimits(Setting takes, Set<String> used) {
    for (Setting take : takes.items()) {
      if (take.get(Key.SCOPE).text().equals("shared")) {
        used.add(take.get(Key.NAME).text());
      }
    }
  }
}
