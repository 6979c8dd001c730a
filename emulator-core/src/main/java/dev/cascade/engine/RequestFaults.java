package dev.cascade.engine;

import dev.cascade.network.Hop;
import dev.cascade.node.Address;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Purpose;
import dev.cascade.node.Slowdown;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Applies the {@link RequestFault}s to the requests that arrive at a shard's hosts. */
final class RequestFaults {
  private static final int ANY_STATUS = 500;

  private final Shard shard;
  private final Map<String, InForce> byStep = new LinkedHashMap<>();
  private final Map<String, Long> affected = new LinkedHashMap<>(); // by step
  private final Set<String> reached = new TreeSet<>();
  private final Map<String, RequestFault> watches = new LinkedHashMap<>(); // until they are met
  private boolean hasEverSlowed;

  /**
   * A fault that has not been lifted.
   *
   * @param stepTurn the cause of its effects
   */
  private record InForce(String step, RequestFault fault, long stepTurn) {}

  RequestFaults(Shard shard) {
    this.shard = shard;
  }

  void apply(String step, RequestFault fault) {
    if (fault.effect() instanceof RequestFault.Watch) {
      watch(step, fault);
      return;
    }
    byStep.put(step, new InForce(step, fault, shard.causeTurn()));
    hasEverSlowed |= fault.effect() instanceof RequestFault.Slow;
  }

  void lift(String step) {
    byStep.remove(step);
    watches.remove(step);
  }

  private void watch(String name, RequestFault fault) {
    if (shard.machines().hosts().values().stream()
        .anyMatch(host -> host.connections().hasOpen(open -> meets(fault, open)))) {
      reached.add(name);
    } else {
      watches.put(name, fault);
    }
  }

  /** Shows the watches a request that leaves its sender, whether or not it will arrive. */
  void sent(Message request) {
    if (watches.isEmpty() || bill(request).cause.purpose() == Purpose.HEALTH_CHECK) {
      return;
    }
    Hop hop = shard.transport().hop(request);
    watches.forEach(
        (name, fault) -> {
          if (meets(fault, (WireRequest) request.payload, request.to(), hop)) {
            reached.add(name);
          }
        });
    watches.keySet().removeIf(reached::contains);
  }

  private boolean meets(RequestFault fault, OpenRequest open) {
    Hop.Peer client = shard.transport().peer(open.connection().client());
    Hop hop = new Hop(client, shard.transport().peer(open.server()), client, false);
    return open.awaitsWork() && meets(fault, open.request(), open.server(), hop);
  }

  private boolean meets(RequestFault fault, WireRequest request, Address server, Hop hop) {
    boolean isNear =
        hop.leads(fault.callers(), fault.servers())
            || hop.leads(fault.servers(), fault.callers())
            || (fault.effect() instanceof RequestFault.Watch watch
                && watch.routers().contains(hop.to())
                && PathPattern.first(watch.paths(), request.route()) != null);
    return isNear && isOfClient(request, server, hop);
  }

  /** Whether a request that the step's fault is aimed at has arrived here. */
  boolean hasReached(String step) {
    return reached.contains(step);
  }

  /** Delays or fails a request, delays first, as Envoy's fault filter does; false if it passes. */
  boolean intercepts(HostRuntime host, Message message) {
    if (byStep.isEmpty() || message.kind != Message.Kind.REQUEST || host.isPaused()) {
      return false;
    }
    Hop hop = shard.transport().hop(message);
    return (!message.wasHeld && holds(host, message, hop)) || fails(host, message, hop);
  }

  /** Ends the run if an error or a delay is aimed at these bytes, which it cannot affect. */
  void refuseBetweenPrograms(ProcessQueue kernel, Message message) {
    if (byStep.isEmpty() || !(message.payload instanceof DecodedBytes bytes)) {
      return;
    }
    String route = bytes.route();
    if (route == null) {
      return;
    }
    Hop hop = shard.transport().hop(message);
    String caller = hop.from().host().entry();
    for (InForce one : byStep.values()) {
      RequestFault fault = one.fault();
      String path = fault.path();
      if (!(fault.effect() instanceof RequestFault.Slow)
          && affected.getOrDefault(one.step(), 0L) < fault.count()
          && hop.leads(fault.callers(), fault.servers())
          && (route.isEmpty()
              ? (path == null || bytes.hidesPaths()) && !caller.equals(hop.to().host().entry())
              : path == null || PathPattern.matches(path, route))) {
        shard
            .guard()
            .unplanned(
                kernel,
                new CannotEmulateException(
                    new IllegalStateException(
                        "The step (%s) cannot affect the requests of (%s):\nerror and delay do not act between two real programs. Maybe use latency or\npartition, put a balancer between them, or name other callers with against?"
                            .formatted(one.step(), caller))));
        return;
      }
    }
  }

  /** Whether a request may have a slowdown; if not, servers need not look for its bill. */
  boolean hasEverSlowed() {
    return hasEverSlowed;
  }

  /** Returns the slowdown of a request at its server, and notes it on the bill. */
  Slowdown slowdown(HostRuntime host, Address server, WireRequest request, Bill bill) {
    if (bill.slowdown != null) {
      return bill.slowdown;
    }
    Slowdown all = Slowdown.NONE;
    for (InForce one : byStep.values()) {
      if (one.fault().effect() instanceof RequestFault.Slow slow
          && selects(one, request, bill)
          && one.fault().servers().contains(new Hop.Peer(host.info(), server.process()))) {
        reached.add(one.step());
        count(host, one, "slow");
        all = all.and(slow.slowdown());
        bill.slowdown = all;
      }
    }
    return all;
  }

  private boolean holds(HostRuntime host, Message message, Hop hop) {
    long nanos = 0;
    for (InForce one : byStep.values()) {
      if (one.fault().effect() instanceof RequestFault.Hold hold && hits(one, host, message, hop)) {
        nanos += hold.time().toNanos();
        count(host, one, "delay");
      }
    }
    if (nanos > 0) {
      message.wasHeld = true;
      shard.send(host, message, shard.nowNanos() + nanos);
    }
    return nanos > 0;
  }

  private boolean fails(HostRuntime host, Message message, Hop hop) {
    for (InForce one : byStep.values()) {
      if (one.fault().effect() instanceof RequestFault.Fail fail && hits(one, host, message, hop)) {
        count(host, one, "error");
        shard.enterForStep(host, one.stepTurn());
        shard.census.lineage = shard.census.ofStep(one.step());
        answer(host, message, fail);
        return true;
      }
    }
    return false;
  }

  private void answer(HostRuntime host, Message message, RequestFault.Fail fail) {
    WireRequest request = (WireRequest) message.payload;
    WireMessage failure =
        fail.headers().isEmpty() && fail.body().isEmpty()
            ? request.failure(fail.status())
            : request.failure(fail.status(), fail.headers(), fail.body());
    if (failure == null) {
      shard.ledger().dropOnArrival(host, message, "error-fault");
      shard.transport().reset(host, request.replyTo());
    } else {
      shard.ledger().handled();
      shard.transport().reply(host, message.to(), request.replyTo(), failure, bill(message).take());
    }
  }

  private boolean hits(InForce one, HostRuntime host, Message message, Hop hop) {
    RequestFault fault = one.fault();
    WireRequest request = (WireRequest) message.payload;
    if (!selects(one, request, bill(message))
        || !hop.leads(fault.callers(), fault.servers())
        || !(fault.servers().namesProcesses() || isOfClient(request, message.to(), hop))) {
      return false;
    }
    reached.add(one.step());
    return host.networkRandom().chance(fault.ratio());
  }

  private boolean selects(InForce one, WireRequest request, Bill bill) {
    String path = one.fault().path();
    return bill.cause.purpose() != Purpose.CONNECTION
        && affected.getOrDefault(one.step(), 0L) < one.fault().count()
        && (path == null ? !bill.isProbe : PathPattern.matches(path, request.route()));
  }

  /** Tells the requests that hosts serve from their own business: replication, agents' reports. */
  private boolean isOfClient(WireRequest request, Address server, Hop hop) {
    if (request.failure(ANY_STATUS) != null) {
      return true;
    }
    String entry = hop.to().host().entry();
    List<Address> serving = shard.directory().addresses(entry);
    return !entry.equals(hop.origin().host().entry())
        && (serving.isEmpty()
            || serving.stream().anyMatch(one -> one.topProcess().equals(server.topProcess())));
  }

  private static Bill bill(Message request) {
    return Objects.requireNonNull(request.bill, "a request always has a bill");
  }

  private void count(HostRuntime host, InForce one, String action) {
    affected.merge(one.step(), 1L, Long::sum);
    host.metrics()
        .counter("fault_requests_total", "step", one.step(), "action", action)
        .increment();
  }
}
