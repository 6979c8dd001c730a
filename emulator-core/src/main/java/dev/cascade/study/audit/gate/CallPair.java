package dev.cascade.study.audit.gate;

import dev.cascade.node.Profile;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.gate.ChangedPart.Side;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Change;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A call or a proxy's route in both versions of a part. */
record CallPair(ChangedPart part, CallSite old, CallSite now) {
  /** The calls that a changed setting may belong to; without any, it is left open. */
  static List<CallPair> of(ChangedPart part, Difference change) {
    List<CallPair> pairs =
        sites(part.now).stream()
            .map(CallPair::callee)
            .filter(callee -> change.callee() == null || callee.equals(change.callee()))
            .distinct()
            .flatMap(callee -> to(part, callee).stream())
            .toList();
    if (pairs.isEmpty()) {
      part.leaveOpen(List.of(change), "no request makes this call on both sides");
    }
    return pairs;
  }

  /** Where their numbers differ, only the most patient ones are compared. */
  private static List<CallPair> to(ChangedPart part, String callee) {
    List<CallSite> old =
        sites(part.old).stream().filter(one -> callee(one).equals(callee)).toList();
    List<CallSite> now =
        sites(part.now).stream().filter(one -> callee(one).equals(callee)).toList();
    if (old.size() == now.size() || old.isEmpty()) {
      return IntStream.range(0, old.size())
          .mapToObj(i -> new CallPair(part, old.get(i), now.get(i)))
          .toList();
    }
    Comparator<CallSite> patience = Comparator.comparingDouble(CallSite::timeoutSeconds);
    return List.of(
        new CallPair(part, Collections.max(old, patience), Collections.max(now, patience)));
  }

  private static List<CallSite> sites(Side side) {
    return side.system().outline.calls.stream()
        .filter(site -> site.caller().equals(side.part().name()))
        .filter(site -> !site.call().get(Key.NAME).text().startsWith("probe"))
        .toList();
  }

  private static String callee(CallSite site) {
    return CallSite.calleeOf(site.target());
  }

  String callee() {
    return callee(now);
  }

  CallSite of(Side side) {
    return side.equals(part.old) ? old : now;
  }

  boolean asksDatabase() {
    return part.now.system().outline.callees(now).stream()
        .anyMatch(one -> one.kind() == Profile.Kind.DATABASE || one.kind() == Profile.Kind.POOLER);
  }

  /** An endpoint that needs one such call to a bench's callee, with some other values. */
  String endpoint(Side side, String path, Map<String, String> other) {
    Map<String, String> call =
        Change.keys(
            of(side).call(),
            "share",
            "then",
            "fallback",
            "fallbackCost",
            "cache",
            "repeat",
            "work",
            "await",
            "takes");
    Setting dns = of(side).call().get(Key.DNS);
    if (dns.get(Key.LOOKUP).isGiven()) { // a bench has no name server
      call.put(Key.DNS.text, Change.flow(Change.keys(dns, Key.LOOKUP.text)));
    }
    call.put("target", Bench.CALLEE);
    call.put("path", Bench.PATH);
    call.putAll(other);
    return "{path: %s, calls: [%s]}".formatted(path, Change.flow(call));
  }

  /** A bench with the caller, whose own threads limit nothing; it lacks callee and users. */
  Bench caller(Side side) {
    return caller(
        side,
        Math.min(
            of(side).timeoutSeconds(),
            of(side).get(Key.TOTAL_TIMEOUT).seconds(Double.POSITIVE_INFINITY)));
  }

  /** The same with this timeout, if it is a proxy. */
  Bench caller(Side side, double timeout) {
    Bench bench = new Bench(side.system());
    CallSite site = of(side);
    if (site.isCall()) {
      return bench.server(part.label(), 1, Bench.ROOMY, endpoint(side, Bench.PATH, Map.of()));
    }
    Map<String, String> proxy = Change.keys(site.call(), "routes", "healthCheck");
    Stream.of(Key.RETRIES, Key.CONNECT_TIMEOUT)
        .filter(
            key -> site.get(key).isGiven() && !site.get(key).path.equals(site.call().get(key).path))
        .forEach(key -> proxy.put(key.text, site.get(key).written()));

    proxy.put("target", Bench.CALLEE);
    proxy.put("timeout", Double.isFinite(timeout) ? Bench.limit(timeout) : "none");
    return bench.entry(part.label(), "balancer", 1, proxy);
  }
}
