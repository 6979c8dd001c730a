package dev.cascade.importer.draft;

import dev.cascade.scenario.config.Product;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A program of the system, with all its replicas. Readers fill in what their files say. */
public final class Service {
  /**
   * The place of a workload or of a compose service.
   *
   * @param name that of the program's container, or of the compose service. Never shown
   */
  public record Declaration(String file, int line, String name) {}

  /** Where the files declare it; null if they do not. */
  public @Nullable Declaration declaration;

  /** The name as the files have it. */
  public final String name;

  /** The name in the files, if it has letters that a scenario's names cannot have. */
  public @Nullable Shown realName;

  private final Set<Evidence> evidence = new LinkedHashSet<>();
  private @Nullable Decisions decisions; // null after new evidence
  private @Nullable Role emulatedRole;
  private final Map<String, @Nullable Origin> rerouted = new LinkedHashMap<>();

  /** Whether it reports spans or timers itself; otherwise these cannot show its calls. */
  public boolean hasSpans;

  /** The queue or broker from which a worker takes its jobs. */
  public @Nullable Service source;

  /** The store from which it takes jobs, if the owner names it. */
  public @Nullable Service statedQueue;

  /** The workers and threads that the owner states. */
  public final Keys statedSlots = new Keys();

  /** The paths that the owner says it asks for, by the target. */
  public final Map<String, Set<String>> statedPaths = new LinkedHashMap<>();

  /** The topics that traces show of a broker, or the one of a consumer. */
  public final List<String> topics = new ArrayList<>();

  /** Whether it counts as a worker only by its name, or as a server's image without a port. */
  public boolean isDoubtfulWorker;

  /** Whether its address is in the cluster, where the files have no such service. */
  public boolean mayBeAbsent;

  /** Whether it stands for a part of the platform that no file describes. */
  public boolean isMadeUp;

  /** The service that it is really part of: the store of a queue, or the server of a consumer. */
  public @Nullable Service keptIn;

  /** The endpoints that only its probes ask for. */
  public final List<Operation> healthChecks = new ArrayList<>();

  /** Its routes, if it only passes requests on. */
  public @Nullable Proxy proxy;

  /** Whether a Kubernetes workload runs it. */
  public boolean isInCluster;

  /** Its entry in the scenario's metadata.workloads; null if its pods cannot be selected. */
  public Keys.@Nullable Setting real;

  /** Whether the files only call it, and do not describe it. */
  public boolean isExternal;

  /** Other names that lead to it: those of Services, containers, hosts, pods and in traces. */
  public final Set<String> aliases = new LinkedHashSet<>();

  /**
   * Settings of a deployment of the model kubernetes. Outside a cluster only replicas and resources
   * apply.
   */
  public final Keys deployment = new Keys();

  /** Settings of its model, such as a server's threads or a database's maxConnections. */
  public final Keys config = new Keys();

  /** Its operations, if traces show them. */
  public final List<Operation> operations = new ArrayList<>();

  /** The libraries that wrote its spans, but for those of calls. Never shown. */
  public final Set<String> scopes = new LinkedHashSet<>();

  /** The libraries that wrote the spans of its calls, by the calls' target. Never shown. */
  public final Map<String, Set<String>> callScopes = new LinkedHashMap<>();

  /** The runtime that its traces name, or else their language. Never shown. */
  public @Nullable String runtime;

  /** The first words of the command that its traces name. Never shown. */
  public final List<String> tracedCommand = new ArrayList<>();

  /** The paths of its operations that traces show with POST or PATCH. */
  public final Set<String> nonIdempotentPaths = new LinkedHashSet<>();

  /** The texts of its files that may reveal its stack and limits. Never shown. */
  public Clues clues = new Clues();

  /** The targets whose calls share a pool of connections. */
  public final Set<String> pooledTargets = new LinkedHashSet<>();

  /** Whether its manifest leaves the number of replicas to others. */
  public boolean omitsReplicas;

  /** The configured targets whose calls no metric would show. */
  public final Set<String> untimedTargets = new LinkedHashSet<>();

  /** The stacks that its metrics reveal. */
  public final Set<String> shownStacks = new LinkedHashSet<>();

  /** Its breakers, bulkheads and time limiters by name, as keys of a call; takes is one mapping. */
  public final Map<String, Keys> guards = new LinkedHashMap<>();

  /** The routes that lead to a target, for a gateway that is emulated as a server. */
  public final List<Proxy.Route> serverRoutes = new ArrayList<>();

  /** The sizes that it reports of its pools, by their targets. */
  public final Map<String, Keys.Setting> measuredPools = new LinkedHashMap<>();

  /** The value of {@link #slots()}; 0 if it is unknown. */
  public int slots;

  /** The requests that one replica serves at once, if manifests state them or reveal its stack. */
  public OptionalInt slots() {
    return slots == 0 ? OptionalInt.empty() : OptionalInt.of(slots);
  }

  /** Its replicas, at least one. */
  public int replicas() {
    Keys.Setting replicas = deployment.get("replicas");
    return replicas == null ? 1 : Math.max(1, Integer.parseInt(replicas.value().toString()));
  }

  public Service(String name) {
    this.name = name;
  }

  /** Adds a piece of evidence about its role or its calls. */
  public void report(Evidence piece) {
    if (evidence.add(piece)) {
      decisions = null;
    }
  }

  public void report(Claim claim, Strength strength, Origin origin) {
    report(new Evidence(claim, strength, origin));
  }

  public List<Evidence> evidence() {
    return List.copyOf(evidence);
  }

  /** The decisions on the evidence so far. */
  public Decisions decisions() {
    if (decisions == null) {
      decisions = new Decisions(evidence());
    }
    return decisions;
  }

  public Role role() {
    return emulatedRole == null ? decisions().role() : emulatedRole;
  }

  /** The product, if a known one: postgres, redis, kafka and so on. */
  public @Nullable String product() {
    return decisions().product().map(Claim.Runs::product).orElse(null);
  }

  /** The kind of its product, also if the make is unknown. */
  public Product.@Nullable Kind kind() {
    return decisions().product().map(Claim.Runs::kind).orElse(null);
  }

  /** The services or groups that it calls in unknown operations; a copy. */
  public Map<String, Origin> dependencies() {
    Map<String, Origin> all = new LinkedHashMap<>();
    decisions().calls().forEach((target, best) -> all.put(target, best.origin()));
    rerouted.forEach((target, origin) -> all.compute(target, (key, decided) -> origin));
    return Collections.unmodifiableMap(all);
  }

  /** Gives it the role that the models need, as that of a broker for Redis with jobs. */
  public void emulateAs(Role role) {
    emulatedRole = role;
  }

  /** Adds a dependency that the models need, as on the server behind a proxy. */
  public void connect(String target, Origin origin) {
    if (!dependencies().containsKey(target)) {
      rerouted.put(target, origin);
    }
  }

  /** Removes the dependencies that the models cannot have, or that take another way there. */
  public void disconnect(Predicate<String> isTarget) {
    dependencies().keySet().stream().filter(isTarget).forEach(target -> rerouted.put(target, null));
  }

  /** The guard of a name, which is added if it is missing. */
  public Keys guard(String written) {
    return guards.computeIfAbsent(guardName(written), any -> new Keys());
  }

  /** The form in which properties, filters and metrics agree on a name. It may be a credential. */
  public static String guardName(String written) {
    return written.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }
}
