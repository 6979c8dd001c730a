package dev.cascade.importer.proxy;

import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Proxy.Match;
import dev.cascade.importer.draft.Proxy.Route;
import dev.cascade.importer.manifest.Nodes;
import dev.cascade.models.compose.Variables;
import dev.cascade.models.manifest.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the services, routes and upstreams of Kong's declarative configuration. */
final class KongRoutes {
  static final Pattern FILE = Pattern.compile("(?i).*\\.(ya?ml|json|template|tpl)");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{\\{ ?env \"(\\w++)\" ?}}");
  private static final Pattern LIMITING_PLUGIN =
      Pattern.compile(".*(rate-?limiting|proxy-cache|canary).*");

  private final Gateway gateway;
  private final Node document;
  private final Variables variables = new Variables(ImportException::of);

  private KongRoutes(Gateway gateway, Node document) {
    this.gateway = gateway;
    this.document = document;
    variables.values.putAll(gateway.environment);
  }

  static List<Route> read(Gateway gateway) {
    List<Node> documents = new ArrayList<>();
    gateway.files.read(
        FILE.asMatchPredicate(),
        file -> {
          if (file.text().contains("_format_version")) {
            documents.addAll(
                file.with(VARIABLE.matcher(file.text()).replaceAll("\\$$1")).documents());
          }
        });
    gateway.hasHiddenTargets = documents.isEmpty();
    documents.forEach(document -> new KongRoutes(gateway, document).readServices());
    return gateway.routes();
  }

  private void readServices() {
    notePlugins(document);
    for (Node service : document.items("services").stream().limit(RouteRule.MAX_RULES).toList()) {
      List<Node> routes = new ArrayList<>(service.items("routes"));
      document.items("routes").stream()
          .filter(route -> belongs(route, service))
          .forEach(routes::add);
      if (!routes.isEmpty()) {
        readService(service, routes);
      }
    }
  }

  private static boolean belongs(Node route, Node service) {
    String name =
        route.get("service", "name").or(route.get("service", "id")).or(route.get("service")).text();
    return !name.isEmpty() && List.of(service.text("name"), service.text("id")).contains(name);
  }

  private void readService(Node service, List<Node> routes) {
    notePlugins(service);
    Keys keys = new Keys();
    putMillis("timeout", service.get("read_timeout"), keys);
    putMillis("connectTimeout", service.get("connect_timeout"), keys);
    Node retries = service.get("retries");
    if (retries.count(-1) >= 0) {
      keys.put("retries", Keys.map("max", retries.count(0)), Nodes.origin(retries));
    } else if (retries.exists()) {
      gateway.notes.invalid(retries, "retries", gateway.owner);
    }
    Node address = service.get("url").or(service.get("host"));
    String base = Gateway.path(text(address)) + service.text("path");
    List<String> targets = gateway.targets(addresses(text(address)), address);
    for (Node route : routes) {
      notePlugins(route);
      if (answersItself(service) || answersItself(route)) {
        continue;
      }
      String site = route.items("hosts").stream().map(this::text).findFirst().orElse("");
      boolean keepsPath = route.text("strip_path").equals("false") && base.matches("/?");
      for (RoutePath path : paths(route)) {
        String start = base.isEmpty() ? "/" : base;
        String passedAs = keepsPath || start.equals(path.text()) ? null : start;
        targets.forEach(
            target ->
                gateway.add(
                    new RouteRule(
                        site, path, route.get("headers").exists(), passedAs, target, route, keys)));
      }
    }
  }

  private static List<RoutePath> paths(Node route) {
    List<RoutePath> paths = new ArrayList<>();
    for (Node path : route.items("paths")) {
      // Before Kong 3, an expression had no tilde.
      paths.addAll(
          path.text().matches("/[\\w./%~-]*")
              ? List.of(new RoutePath(Match.PREFIX, path.text()))
              : RoutePath.ofExpression(path.text().replaceFirst("^~", "")));
    }
    return paths.isEmpty()
        ? List.of(route.get("expression").exists() ? RoutePath.UNKNOWN : RoutePath.ALL)
        : paths;
  }

  private List<String> addresses(String address) {
    for (Node upstream : document.items("upstreams")) {
      if (upstream.text("name").equalsIgnoreCase(Gateway.host(address))) {
        if (upstream.get("healthchecks").exists()) {
          gateway.leaveOut("healthchecks", upstream);
        }
        return upstream.items("targets").stream()
            .filter(one -> one.get("weight").count(1) > 0)
            .map(one -> text(one.get("target")))
            .toList();
      }
    }
    return List.of(address);
  }

  private static Stream<Node> plugins(Node owner) {
    return owner.items("plugins").stream().filter(one -> !one.text("enabled").equals("false"));
  }

  private static boolean answersItself(Node owner) {
    return owner.text("enabled").equals("false")
        || plugins(owner)
            .anyMatch(
                one ->
                    one.text("name").equals("request-termination")
                        && !one.get("config", "trigger").or(one.get("consumer")).exists());
  }

  private void notePlugins(Node owner) {
    plugins(owner)
        .filter(one -> LIMITING_PLUGIN.matcher(one.text("name")).matches())
        .forEach(one -> gateway.leaveOut(one.text("name"), one));
  }

  private void putMillis(String key, Node value, Keys keys) {
    if (value.exists()) {
      gateway.putTime(key, text(value) + "ms", value, keys);
    }
  }

  /** Kong reads no variables, but entry points and decK put them in. */
  private String text(Node value) {
    return variables.expand(value.text(), value);
  }
}
