package dev.cascade.analysis.limit;

import dev.cascade.analysis.series.RunSeries;
import dev.cascade.analysis.series.Span;
import dev.cascade.metrics.Series;
import dev.cascade.node.Awaited;
import dev.cascade.node.Holder;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.node.Occupancy;
import dev.cascade.node.OccupancyMeter.Measure;
import dev.cascade.node.OccupancyMeter.SampleKey;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Reference;
import dev.cascade.node.ResourceMetrics;
import dev.cascade.run.result.Resource;
import dev.cascade.scenario.graph.SystemGraph;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The limited things of a run, by node, and the calls that their holders made. */
public final class Occupancies {
  private final RunSeries run;
  private final List<LimitUse> all = new ArrayList<>();

  private final AssumedTimeouts assumed;

  Occupancies(RunSeries run) {
    this.run = run;
    this.assumed = new AssumedTimeouts(run);
    Span whole = new Span(-1, run.measured().last());
    for (Fullness one : LimitDetector.detect(run.store(), run.metrics())) {
      all.add(new LimitUse(nodeOf(one.limit()), one, whole));
    }
  }

  List<LimitUse> all() {
    return all;
  }

  private String nodeOf(Awaited.Limit limit) {
    if (limit.kind() == Occupancy.Kind.MEMORY) { // named after its container
      SystemGraph.Node workload =
          run.graph().labelled(limit.name().replaceFirst("\\..*", ""), null);
      if (workload != null && Reference.service(workload.name()) != null) {
        return workload.name();
      }
    }
    return node(limit.node());
  }

  /** Whether a container was killed only as its host lacked memory, and never at its own limit. */
  boolean lackedHostMemory(String container) {
    return run.result().recording().journal().stream()
        .filter(
            entry ->
                entry.name().equals(ResourceMetrics.OOM_KILLED_EVENT)
                    && container.equals(entry.fields().get("container")))
        .map(entry -> entry.fields().get("limit"))
        .distinct()
        .toList()
        .equals(List.of("host"));
  }

  /** The node that a label means. */
  public String node(String label) {
    SystemGraph.Node node = run.graph().labelled(label, null);
    return node == null ? label : node.name();
  }

  /** The node that a caller means by a target. */
  public String callee(String caller, String target) {
    SystemGraph.Node node = run.graph().callee(caller, target);
    return node == null ? target : node.name();
  }

  /** The clause that follows a call without a timeout; empty if it has one. */
  String lackOfTimeout(String caller, String work, Awaited.Call call) {
    return call.hasTimeout()
        ? ""
        : " that has no timeout" + assumed.remark(caller, work, callee(caller, call.target()));
  }

  /** A remark if the lack of a timeout on a node's calls to a callee is a guess. */
  public String ifAssumed(String caller, @Nullable String callee) {
    return assumed.remark(caller, "", callee);
  }

  /** The things that a node has, and the CPUs and shared limits that it has used. */
  public List<LimitUse> of(String node, Span span) {
    List<LimitUse> own = new ArrayList<>();
    for (LimitUse one : all) {
      boolean hasGuests = one.kind() == Occupancy.Kind.CPU || one.limit().isShared();
      if (one.node().equals(node)
          || (hasGuests && one.works().stream().anyMatch(work -> node(work.node()).equals(node)))) {
        own.add(one.in(span));
      }
    }
    return own;
  }

  /** The things of a workload's sidecars, which are named as {@code web.envoy}. */
  List<LimitUse> ofSidecars(String node, Span span) {
    String prefix = Reference.service(node) + ".";
    return all.stream()
        .filter(one -> one.node().startsWith(prefix))
        .map(one -> one.in(span))
        .toList();
  }

  public Optional<LimitUse> of(Awaited.Limit limit, Span span) {
    return all.stream()
        .filter(
            one ->
                one.limit().equals(limit)
                    || (limit.isShared()
                        && one.limit().isShared()
                        && one.limit().node().equals(limit.node())))
        .findFirst()
        .map(one -> one.in(span));
  }

  /** A caller's own limit, and the share of their time that its calls waited for it. */
  public record HoldUp(LimitUse use, double share) {}

  /**
   * The caller's own pool or limit, if its calls to a target spent most of their time before it.
   */
  public Optional<HoldUp> holdingUp(String caller, Awaited.Call call, Span span) {
    long waits = 0;
    for (LimitUse use : of(caller, span)) {
      waits =
          Math.max(
              waits,
              use.kind() == Occupancy.Kind.POOL
                  ? 0
                  : use.sum(
                      Measure.HELD,
                      key ->
                          key.awaited() instanceof Awaited.Call one
                              && one.target().equals(call.target())));
    }
    Predicate<SampleKey> unsent =
        key ->
            (key.holder().kind() == Holder.Kind.CALL || key.holder().kind() == Holder.Kind.RETRY)
                && key.holder().name().equals(call.target());
    for (LimitUse use : of(caller, span)) {
      long queued = use.sum(Measure.WAITING, unsent.and(partOf(caller)));
      if (2 * queued > waits) {
        return Optional.of(new HoldUp(use, (double) queued / Math.max(queued, waits)));
      }
    }
    return Optional.empty();
  }

  /** The clause that follows such calls; empty for others. */
  public String unsent(String caller, Awaited.Call call, Span span) {
    return holdingUp(caller, call, span)
        .map(HoldUp::use)
        .map(
            use ->
                ", mostly at its own "
                    + (use.kind() == Occupancy.Kind.POOL
                        ? "pool"
                        : use.limit().name().isEmpty()
                            ? "limit"
                            : "limit `" + use.limit().name() + "`"))
        .orElse("");
  }

  /** Selects a node's part of a shared limit, and all of any other. */
  Predicate<SampleKey> partOf(String node) {
    return key -> !key.limit().isShared() || node(key.holder().node()).equals(node);
  }

  /** The call for which some work mostly waited once it had its limits; null if there is none. */
  @Nullable Awaited callOf(Holder holder, Span span) {
    return of(node(holder.node()), span).stream()
        .filter(use -> use.kind() == Occupancy.Kind.THREADS)
        .map(
            use ->
                use.awaitedBy(
                    key ->
                        key.holder().equals(holder) && !(key.awaited() instanceof Awaited.Limit)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** The call or limit that a holder of a full thing mostly waited for; null if there is none. */
  @Nullable Awaited awaitedBy(Holder holder, LimitUse use) {
    Awaited awaited =
        use.limit().isShared()
            ? callOf(holder, use.span())
            : use.awaitedBy(key -> key.isFull() && key.holder().equals(holder));
    boolean isCall = holder.kind() == Holder.Kind.CALL || holder.kind() == Holder.Kind.RETRY;
    return awaited == null && isCall ? new Awaited.Call(holder.name(), "", true) : awaited;
  }

  /** The call or limit that the largest holder of a thing was mostly sampled waiting for. */
  @Nullable Awaited awaitedByLargest(LimitUse use) {
    List<Holder> holders = use.holders();
    if (holders.isEmpty() || use.kind() == Occupancy.Kind.TOKENS) {
      return null;
    }
    return use.limit().isShared()
        ? callOf(holders.get(0), use.span()) // its server cannot see it
        : use.awaitedBy(key -> key.isFull() && key.holder().equals(holders.get(0)));
  }

  /** The node to which the connections of a pool lead; its name if the samples show none. */
  String calleeOf(LimitUse pool) {
    for (SampleKey key : pool.series().keySet()) {
      if (key.holder().kind() == Holder.Kind.CALL) {
        return callee(pool.node(), key.holder().name());
      }
    }
    return callee(pool.node(), pool.limit().name());
  }

  /** A thing as a resource, whose kinds have the same names but for a caller's pool. */
  Resource resource(LimitUse use) {
    if (use.kind() == Occupancy.Kind.POOL) {
      for (Series queue : run.of(Role.CONNECTION_QUEUE, use.node())) {
        String target = RunSeries.label(queue, "target");
        if (!target.isEmpty() && callee(use.node(), target).equals(calleeOf(use))) {
          return new Resource(use.node(), Resource.Kind.CONNECTIONS, target);
        }
      }
      return new Resource(use.node(), Resource.Kind.CONNECTIONS, null);
    }
    boolean areConnections =
        use.kind() == Occupancy.Kind.THREADS
            && use.series().isEmpty()
            && run.result()
                .scenario()
                .entry(Reference.owner(use.node()))
                .filter(one -> one.modelOf(Reference.service(use.node())).workersAreConnections())
                .isPresent();
    return new Resource(
        use.node(),
        areConnections ? Resource.Kind.CONNECTIONS : Resource.Kind.valueOf(use.kind().name()),
        null);
  }

  private Stream<SampleKey> keys(String node) {
    return all.stream()
        .filter(one -> one.node().equals(node))
        .flatMap(one -> one.series().keySet().stream());
  }

  /** The name of the work that serves a path at a node; empty if the node tells no paths apart. */
  public String work(String node, String path) {
    List<String> names = keys(node).map(key -> key.holder().name()).distinct().toList();
    for (String name : names) {
      if (!name.contains("/") && name.equalsIgnoreCase(path)) {
        return name; // a kind of work that is named after its message
      }
    }
    return path.isEmpty() || names.contains(path)
        ? path
        : Objects.requireNonNullElse(
            PathPattern.first(
                names.stream()
                    .filter(name -> PathPattern.withoutMethod(name).startsWith("/"))
                    .toList(),
                path),
            "");
  }

  /** Selects some work of a node; all of it for an empty name. */
  static Predicate<SampleKey> named(String work) {
    return key ->
        work.isEmpty() || key.holder().name().isEmpty() || key.holder().name().equals(work);
  }

  /** The calls that some work made in the whole run. */
  List<Awaited.Call> calls(String node, String work) {
    return keys(node)
        .filter(named(work))
        .map(SampleKey::awaited)
        .filter(Awaited.Call.class::isInstance)
        .map(Awaited.Call.class::cast)
        .distinct()
        .toList();
  }

  /** Whether some work was served in the run, and none of its calls can lead to a node. */
  public boolean neverCalls(String node, String work, String target) {
    return keys(node)
            .anyMatch(key -> key.holder().name().equals(work) && key.measure() == Measure.TAKEN)
        && calls(node, work).stream()
            .map(call -> callee(node, call.target()))
            .noneMatch(
                callee -> callee.equals(target) || run.graph().calledBy(callee).contains(target));
  }

  /** The name of the one work of a node that makes a call; empty if there are several. */
  String onlyCaller(String node, String callee, String path) {
    List<String> names =
        keys(node)
            .filter(key -> isCallTo(key, callee, path))
            .map(key -> key.holder().name())
            .distinct()
            .toList();
    return names.size() == 1 ? names.get(0) : "";
  }

  /** The holder, of any node, that spent most of all time that threads waited for some work. */
  Optional<Holder> mainCaller(String callee, String work, Span span) {
    Map<Holder, Long> waited = new LinkedHashMap<>();
    for (LimitUse use : all) {
      for (Map.Entry<SampleKey, Series> one : use.series().entrySet()) {
        SampleKey key = one.getKey();
        if (key.measure() == Measure.HELD && isCallTo(key, callee, work)) {
          waited.merge(key.holder(), RunSeries.increase(List.of(one.getValue()), span), Long::sum);
        }
      }
    }
    long sum = waited.values().stream().mapToLong(Long::longValue).sum();
    return waited.entrySet().stream()
        .filter(one -> 2 * one.getValue() > sum)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private boolean isCallTo(SampleKey key, String callee, String path) {
    return key.limit().kind() == Occupancy.Kind.THREADS
        && key.awaited() instanceof Awaited.Call call
        && call.path().equals(path)
        && callee(node(key.limit().node()), call.target()).equals(callee);
  }
}
