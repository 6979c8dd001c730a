package dev.cascade.study.audit.system;

import dev.cascade.node.Reference;
import dev.cascade.node.Router;
import dev.cascade.node.Timeout;
import dev.cascade.scenario.graph.Handler;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which a load, a proxy or an endpoint sends requests.
 *
 * @param caller the name of a part or a load
 * @param isLoad whether the caller stands for users
 * @param handler null for a load or a proxy
 * @param target the name that is called, with its cluster
 * @param path null where it passes on the paths that it is asked for
 * @param way the route that it stands for; null unless the caller is a {@link Router}
 */
public record CallSite(
    String caller,
    boolean isLoad,
    @Nullable Handler handler,
    Setting call,
    String target,
    @Nullable String path,
    Router.@Nullable Way way) {
  /** The limit of a whole call without a totalTimeout, and of a proxy without a timeout. */
  private static final double ENVOY_SECONDS = 15;

  /** The endpoint whose requests wait for it; null for a load, a proxy, a worker or a job. */
  public @Nullable Setting endpoint() {
    return handler != null && handler.role() == Handler.Role.ENDPOINT ? handler.setting() : null;
  }

  public boolean isOfJob() {
    return handler != null && handler.role() == Handler.Role.JOB;
  }

  /** The setting that applies under a key: a route's own comes before that of its proxy. */
  public Setting get(Key key) {
    Setting common = call.get(key);
    List<Setting> routes = way == null ? List.of() : call.get(Key.ROUTES).items();
    if (way == null || way.number() >= routes.size()) {
      return common;
    }
    Setting own = routes.get(way.number()).get(key);
    return own.isGiven() || !common.isAccepted() ? own : common;
  }

  /** The time for which it waits for one attempt. */
  public double timeoutSeconds() {
    if (way == null) {
      return call.get(Key.TIMEOUT).seconds(ENVOY_SECONDS);
    }
    return way.timeout().equals(Timeout.NONE.duration())
        ? Double.POSITIVE_INFINITY
        : way.timeout().toNanos() / 1e9;
  }

  /** The time for which it waits if all attempts time out, without back-off. */
  public double longestSeconds() {
    double all = timeoutSeconds() * (1 + retries());
    Setting total = call.get(Key.TOTAL_TIMEOUT);
    if (isLoad() ? total.isGiven() : total.isAccepted()) {
      return Math.min(all, total.seconds(Math.max(ENVOY_SECONDS, timeoutSeconds())));
    }
    return isLoad() ? all : timeoutSeconds();
  }

  public int retries() {
    return (int) get(Key.RETRIES).get(Key.MAX).number(0);
  }

  /** Whether it is a program's own call, with a pool and a breaker to set. */
  public boolean isCall() {
    return call.get(Key.CIRCUIT_BREAKER).isAccepted() && !isLoad();
  }

  /** The name of a call as it is written; {@link Outline#callName} has that of its metrics. */
  static String nameOf(Setting call) {
    return call.get(Key.NAME).isGiven() ? call.get(Key.NAME).text() : call.get(Key.TARGET).text();
  }

  public String words() {
    return "from " + label(caller) + " to " + label(target);
  }

  public static String label(String name) {
    String service = Reference.service(name);
    return service == null || service.equals("writer") || service.equals("reader") ? name : service;
  }

  /** The label of the part that a target names, without its cluster or role. */
  public static String calleeOf(String target) {
    return label(target.replaceFirst("/(writer|reader)$", ""));
  }
}
