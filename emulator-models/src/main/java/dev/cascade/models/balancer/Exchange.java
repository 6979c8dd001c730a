package dev.cascade.models.balancer;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One client's request in a proxy, from its arrival to its answer. */
final class Exchange {
  final HttpRequest request;
  final Forwarder forwarder; // of its target
  final ProxyRules rules; // of its route
  final RetryRules retries; // of its route
  final long sinceNanos;
  final @Nullable ReplyTo served; // for the work ledger

  /** The hosts that have failed it, in order: one for each retry. */
  final List<UpstreamHost> tried = new ArrayList<>(0);

  @Nullable UpstreamHost host; // where it holds a connection
  @Nullable Set<Exchange> queue; // where it waits for one
  RouteGuard.@Nullable Pass pass; // if its route has a guard
  @Nullable ReplyTo lastTry;
  boolean hasClientLeft; // without a deadline that announced it
  boolean trying; // a try is open
  boolean retrying; // counts among the proxy's concurrent retries

  Exchange(
      HttpRequest request,
      Forwarder forwarder,
      ProxyRules rules,
      RetryRules retries,
      long sinceNanos,
      @Nullable ReplyTo served) {
    this.request = request;
    this.forwarder = forwarder;
    this.rules = rules;
    this.retries = retries;
    this.sinceNanos = sinceNanos;
    this.served = served;
  }

  /** Ends its pass, if it has one, and returns the response or the route's fallback. */
  HttpResponse guarded(HttpResponse response, RouteGuard.End end, @Nullable Outcome last) {
    return pass != null && pass.end(end, last) ? HttpResponse.OK : response;
  }
}
