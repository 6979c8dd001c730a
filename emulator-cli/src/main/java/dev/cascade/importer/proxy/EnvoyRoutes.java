package dev.cascade.importer.proxy;

import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Proxy.Match;
import dev.cascade.importer.draft.Proxy.Route;
import dev.cascade.importer.manifest.Nodes;
import dev.cascade.models.compose.Variables;
import dev.cascade.models.manifest.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the static routes and clusters of Envoy's API v3. */
final class EnvoyRoutes {
  /** The failures and statuses that each value of retry_on stands for (router_filter.rst). */
  private static final Map<String, List<Object>> RETRY_ON = new TreeMap<>();

  static {
    RETRY_ON.put("5xx", List.of("5xx"));
    RETRY_ON.put("gateway-error", List.of("reset", 502, 503, 504));
    RETRY_ON.put("reset", List.of("reset"));
    RETRY_ON.put("connect-failure", List.of("connect-failure"));
    RETRY_ON.put("retriable-4xx", List.of(409));
  }

  private final Gateway gateway;
  private final Map<String, Node> clusters = new LinkedHashMap<>();
  private final Variables variables = new Variables(ImportException::of);

  private EnvoyRoutes(Gateway gateway) {
    this.gateway = gateway;
    variables.values.putAll(gateway.environment);
  }

  static List<Route> read(Gateway gateway) {
    List<Node> documents = new ArrayList<>();
    gateway.files.read(
        KongRoutes.FILE.asMatchPredicate(),
        file -> {
          if (file.text().contains("static_resources")) {
            // Entry points put variables in, whose braces are no YAML inside a mapping on one line.
            documents.addAll(
                file.with(file.text().replaceAll("\\$\\{(\\w++)}(?!\\w)", "\\$$1")).documents());
          }
        });
    gateway.hasHiddenTargets = documents.isEmpty();
    documents.forEach(document -> new EnvoyRoutes(gateway).readListeners(document));
    return gateway.routes();
  }

  private void readListeners(Node document) {
    gateway.hasHiddenTargets |= document.get("dynamic_resources").exists();
    items(document, "static_resources", "clusters")
        .forEach(one -> clusters.put(text(one.get("name")), one));
    for (Node listener : items(document, "static_resources", "listeners")) {
      for (Node filter : items(listener, "filter_chains", "filters")) {
        Node manager = filter.get("typed_config").or(filter.get("config"));
        gateway.hasHiddenTargets |= !manager.get("route_config").exists();
        items(manager, "route_config", "virtual_hosts").forEach(this::readHost);
        items(manager, "http_filters", "name").stream()
            .filter(name -> name.text().matches(".*(ratelimit|ext_authz|adaptive_concurrency)"))
            .forEach(name -> gateway.leaveOut(name.text().replaceFirst(".*\\.", ""), name));
      }
    }
  }

  /** The values at a path, through all lists on the way. */
  private List<Node> items(Node start, String... path) {
    Stream<Node> found = Stream.of(start);
    for (String key : path) {
      found =
          found
              .map(one -> one.get(key))
              .filter(Node::exists)
              .flatMap(one -> one.entries().isEmpty() ? one.items().stream() : Stream.of(one));
    }
    return found.limit(RouteRule.MAX_RULES).toList();
  }

  private void readHost(Node host) {
    String domain = host.items("domains").stream().map(this::text).findFirst().orElse("");
    String site = domain.replaceFirst(":.*", "") + " " + host.place();
    List<RoutePath> taken = new ArrayList<>();
    for (Node route : host.items("routes")) {
      if (gateway.isFull()) {
        return;
      }
      Node match = route.get("match");
      Node action = route.get("route");
      boolean isConditional =
          match
              .get("headers")
              .or(match.get("query_parameters"))
              .or(match.get("runtime_fraction"))
              .or(match.get("grpc"))
              .exists();
      String rewritten =
          action.get("regex_rewrite").exists() ? "/" : text(action.get("prefix_rewrite"));
      String passedAs = rewritten.isEmpty() ? null : rewritten;
      for (RoutePath path : paths(match)) {
        Map<String, Node> targets = targets(action, path);
        if (targets.isEmpty()) {
          gateway.addUnlessTaken(
              new RouteRule(site, path, isConditional, null, null, route, new Keys()), taken);
        }
        targets.forEach(
            (target, cluster) ->
                gateway.addUnlessTaken(
                    new RouteRule(
                        site,
                        path,
                        isConditional,
                        passedAs,
                        target,
                        route,
                        keys(host, action, cluster)),
                    taken));
        if (!isConditional) {
          taken.add(path);
        }
      }
    }
  }

  /** An expression must match the whole path. */
  private List<RoutePath> paths(Node match) {
    String plain =
        text(match.get("prefix").or(match.get("path")).or(match.get("path_separated_prefix")));
    if (match.get("prefix").exists()) {
      return List.of(plain.isEmpty() ? RoutePath.ALL : new RoutePath(Match.PREFIX, plain));
    }
    return plain.isEmpty()
        ? RoutePath.ofExpression(match.text("safe_regex", "regex").replaceFirst("\\$?$", "\\$"))
        : List.of(new RoutePath(match.get("path").exists() ? Match.EXACT : Match.SEGMENTS, plain));
  }

  /** The servers of a route, each with its cluster. */
  private Map<String, Node> targets(Node action, RoutePath path) {
    List<Node> names = new ArrayList<>(action.items("cluster"));
    items(action, "weighted_clusters", "clusters").stream()
        .filter(one -> one.get("weight").count(1) > 0)
        .forEach(one -> names.add(one.get("name")));
    List<Node> named =
        names.stream().flatMap(name -> Stream.ofNullable(clusters.get(text(name)))).toList();
    Map<String, Node> targets = new LinkedHashMap<>();
    boolean isHidden = action.exists();
    for (Node cluster : named) {
      for (Node address :
          items(cluster, "load_assignment", "endpoints", "lb_endpoints", "endpoint", "address")) {
        isHidden = false;
        Optional.ofNullable(
                gateway.target(text(address.get("socket_address", "address")), path, address))
            .ifPresent(target -> targets.putIfAbsent(target, cluster));
      }
    }
    if (isHidden) {
      gateway.hide(action);
    }
    gateway.noteChoice(targets.keySet(), action);
    return targets;
  }

  private Keys keys(Node host, Node action, Node cluster) {
    Keys keys = new Keys();
    putTime("timeout", action.get("timeout"), keys);
    putTime("connectTimeout", cluster.get("connect_timeout"), keys);
    Node policy = cluster.get("lb_policy");
    switch (policy.text().toLowerCase(Locale.ROOT)) {
      case "least_request" -> keys.put("lbPolicy", "least-request", Nodes.origin(policy));
      case "random" -> keys.put("lbPolicy", "random", Nodes.origin(policy));
      case "round_robin", "" -> {}
      default -> gateway.leaveOut("lb_policy", policy);
    }
    Node limits =
        items(cluster, "circuit_breakers", "thresholds").stream()
            .filter(one -> !one.text("priority").equalsIgnoreCase("high"))
            .findFirst()
            .orElse(cluster.get("circuit_breakers"));
    putCount("maxConnections", limits.get("max_connections"), keys);
    putCount("queue.capacity", limits.get("max_pending_requests"), keys);
    Node retry = action.get("retry_policy").or(host.get("retry_policy"));
    if (retry.get("retry_on").exists()) {
      keys.put("retries", retries(retry, limits), Nodes.origin(retry));
    }
    for (String key :
        List.of(
            "health_checks",
            "outlier_detection",
            "max_requests",
            "retry_budget",
            "retry_back_off",
            "hedge_policy")) {
      Stream.of(cluster, limits, retry, action)
          .map(one -> one.get(key))
          .filter(Node::exists)
          .forEach(one -> gateway.leaveOut(key, one));
    }
    return keys;
  }

  private Map<String, Object> retries(Node retry, Node limits) {
    Set<Object> failures = new LinkedHashSet<>();
    for (String condition : retry.text("retry_on").strip().split(" ?, ?", -1)) {
      if (condition.equals("retriable-status-codes")) {
        retry.items("retriable_status_codes").stream()
            .map(one -> one.count(0))
            .filter(status -> status >= 400 && status < 600)
            .forEach(failures::add);
      } else if (!RETRY_ON.containsKey(condition)) {
        gateway.leaveOut(condition, retry);
      }
      failures.addAll(RETRY_ON.getOrDefault(condition, List.of()));
    }
    List<Object> statuses = failures.stream().filter(Integer.class::isInstance).toList();
    Keys further = new Keys();
    putTime("perTryTimeout", retry.get("per_try_timeout"), further);
    putCount("maxConcurrent", limits.get("max_retries"), further);
    Map<String, Object> retries =
        Keys.map(
            "max",
            retry.get("num_retries").count(1),
            "retryOn",
            failures.stream().filter(String.class::isInstance).toList(),
            "statuses",
            statuses.isEmpty() ? null : statuses,
            "redispatch",
            items(retry, "retry_host_predicate", "name").stream()
                    .anyMatch(one -> one.text().endsWith("previous_hosts"))
                ? true
                : null);
    further.all().forEach((key, setting) -> retries.put(key, setting.value()));
    retries.remove("perTryTimeout", "none");
    return retries;
  }

  private void putCount(String key, Node value, Keys keys) {
    if (value.count(0) > 0) {
      keys.put(key, value.count(0), Nodes.origin(value));
    } else if (value.exists()) {
      gateway.notes.invalid(value, key, gateway.owner);
    }
  }

  /** Times are in seconds, as in 0.25s. */
  private void putTime(String key, Node value, Keys keys) {
    String time = text(value.get("seconds").or(value));
    gateway.putTime(
        key,
        time.matches("[0-9]{1,9}\\.[0-9]{1,9}s")
            ? Math.round(1000 * Double.parseDouble(time.replace("s", ""))) + "ms"
            : time,
        value,
        keys);
  }

  private String text(Node value) {
    return variables.expand(value.text(), value);
  }
}
