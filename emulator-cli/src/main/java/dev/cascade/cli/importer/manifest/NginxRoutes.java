package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Keys;
import dev.cascade.cli.importer.draft.Proxy.Match;
import dev.cascade.cli.importer.draft.Proxy.Route;
import dev.cascade.cli.importer.draft.Shown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds where the locations of nginx's servers pass their requests. */
final class NginxRoutes {
  /** Servers of one upstream that are read; further ones are replicas of the same services. */
  private static final int MAX_SERVERS = 100;

  private static final Pattern PASS = Pattern.compile("(proxy|fastcgi|uwsgi|scgi|grpc)_pass");
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:[a-z]{1,10}://)?([\\w.-]++)(?::[0-9]{1,5})?(/.*|\\$request_uri|\\$uri.*)?");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w++)}?");

  /** Longer addresses are not followed, which bounds the expansion of their variables. */
  private static final int LONGEST_ADDRESS = 300;

  /** A block within those around it, from which it inherits. */
  private record Scope(Directive own, @Nullable Scope outer) {
    @Nullable Directive find(String name) {
      Directive found = own.first(name);
      return found != null || outer == null ? found : outer.find(name);
    }

    /** The second argument of the nearest directive that has this name and first argument. */
    @Nullable String value(String name, String key) {
      return own.all(name).stream()
          .filter(one -> one.argument(0).equalsIgnoreCase(key))
          .map(one -> one.argument(1))
          .findFirst()
          .orElseGet(() -> outer == null ? null : outer.value(name, key));
    }
  }

  private final Directive http;
  private final boolean keepsAlive;
  private final Function<String, @Nullable String> servers;
  private final Notes notes;
  private final Shown owner;
  private final NginxLimits limits;
  private final Routes routes;

  /** Whether a location passes to an address that only nginx can work out. */
  boolean hasHiddenTargets;

  /**
   * Prepares the reading of a block http.
   *
   * @param keepsAlive whether upstream blocks keep connections by default, as since nginx 1.29.7
   * @param servers the service behind a host; empty if it takes no load; null if it is unknown
   */
  NginxRoutes(
      Directive http,
      boolean keepsAlive,
      Function<String, @Nullable String> servers,
      Notes notes,
      Shown owner) {
    this.http = http;
    this.keepsAlive = keepsAlive;
    this.servers = servers;
    this.notes = notes;
    this.owner = owner;
    this.limits = new NginxLimits(notes, owner);
    this.routes = new Routes(notes, owner);
  }

  List<Route> read() {
    Scope top = new Scope(http, null);
    // Locations outside a server come from a file that one in the image includes.
    locations("", top, top);
    List<Directive> sites = http.all("server");
    for (int i = 0; i < sites.size(); i++) {
      Directive names = sites.get(i).first("server_name");
      Scope server = new Scope(sites.get(i), top);
      locations((names == null ? "" : names.argument(0)) + " " + i, server, server);
    }
    return routes.ordered();
  }

  private void locations(String site, Scope server, Scope outer) {
    List<Directive> fallbacks =
        outer.own().all("location").stream()
            .limit(Math.max(0, routes.room()))
            .filter(location -> pass(location) == null)
            .flatMap(location -> Stream.ofNullable(fallback(location, server)))
            .map(Scope::own)
            .toList();
    for (Directive location : outer.own().all("location")) {
      if (routes.room() < 0) {
        return;
      }
      Scope scope = new Scope(location, outer);
      String written = String.join("", location.arguments());
      if (!written.startsWith("@") && location.first("internal") == null) {
        Match match =
            written.startsWith("=")
                ? Match.EXACT
                : written.startsWith("~") ? Match.UNKNOWN : Match.PREFIX;
        Scope passing = pass(location) == null ? fallback(location, server) : scope;
        String path = written.replaceFirst("^(=|\\^~)", "");
        if (match != Match.UNKNOWN || !fallbacks.contains(location)) {
          route(site, match, path, location.place(), passing == null ? scope : passing);
        }
      }
      locations(site, server, scope);
    }
  }

  private static @Nullable Directive pass(Directive location) {
    return location.block().stream()
        .filter(one -> PASS.matcher(one.name()).matches())
        .findFirst()
        .orElse(null);
  }

  /** The location that gets the requests for which try_files finds no file: @app, /index.php. */
  private static @Nullable Scope fallback(Directive location, Scope server) {
    Directive files = location.first("try_files");
    if (files == null) {
      return null;
    }
    String last = files.lastArgument().split("(?<=.)[?$]", 2)[0];
    String ending = last.contains(".") ? "\\" + last.substring(last.lastIndexOf('.')) : last;
    return server.own().all("location").stream()
        .filter(other -> pass(other) != null)
        .filter(
            other ->
                other.lastArgument().equals(last)
                    || (other.argument(0).startsWith("~")
                        && last.contains(".")
                        && other.lastArgument().contains(ending)))
        .findFirst()
        .map(other -> new Scope(other, server))
        .orElse(null);
  }

  private void route(String site, Match match, String path, Node place, Scope scope) {
    Directive pass = pass(scope.own());
    Matcher address = ADDRESS.matcher(pass == null ? "" : expanded(pass.argument(0), scope));
    if (pass == null || !address.matches()) {
      if (pass != null || scope.own().all("if").stream().anyMatch(one -> pass(one) != null)) {
        hasHiddenTargets = true;
        notes.add(place, "Routes by variables, conditions or sockets are not followed", owner);
      }
      routes.add(site, match, path, null, null, place, new Keys());
      return;
    }
    String module = pass.name().replace("pass", "");
    Keys keys = new Keys();
    limits.putRoute(name -> scope.find(module + name), keys);
    String uri = address.group(2);
    String passedAs = uri == null || uri.startsWith("$") || uri.equals(path) ? null : uri;
    if (scope.own().first("rewrite") != null || (passedAs != null && passedAs.contains("$"))) {
      passedAs = "/";
    }
    Map<String, Keys> targets = targets(address.group(1), module, scope, keys, pass.place());
    if (targets.isEmpty()) {
      routes.add(site, match, path, null, null, place, keys);
    } else if (targets.size() > 1) {
      notes.add(
          pass.place(),
          "A route has one target, so no request moves between the services of one upstream."
              + " If they are equal, give one of them replicas",
          Shown.names(targets.keySet()));
    }
    Match known = match;
    for (Map.Entry<String, Keys> target : targets.entrySet()) {
      routes.add(site, known, path, passedAs, target.getKey(), place, target.getValue());
      known = Match.UNKNOWN;
    }
  }

  /** Puts in the variables that a directive set gives a value. */
  private static String expanded(String address, Scope scope) {
    return address.length() > LONGEST_ADDRESS
        ? ""
        : VARIABLE
            .matcher(address)
            .replaceAll(
                use -> {
                  String value = scope.value("set", "$" + use.group(1));
                  return Matcher.quoteReplacement(
                      value == null || value.length() > LONGEST_ADDRESS ? use.group() : value);
                });
  }

  /** The services behind a host or an upstream block, each with the settings of its route. */
  private Map<String, Keys> targets(String host, String module, Scope scope, Keys keys, Node pass) {
    Map<String, Keys> targets = new LinkedHashMap<>();
    Directive upstream =
        http.all("upstream").stream()
            .filter(one -> one.argument(0).equalsIgnoreCase(host))
            .findFirst()
            .orElse(null);
    if (upstream == null) {
      add(host, keys, pass, targets);
      return targets;
    }
    List<Directive> used = new ArrayList<>(upstream.all("server"));
    used.removeIf(one -> Stream.of("down", "backup").anyMatch(one.arguments()::contains));
    for (Directive server : used.subList(0, Math.min(used.size(), MAX_SERVERS))) {
      Keys own = new Keys().merge(keys);
      limits.putUpstream(upstream, server, own);
      if (keepsConnections(upstream, module, scope)) {
        limits.putIdleTimeout(upstream, own);
      }
      add(server.argument(0).split(":", 2)[0], own, server.place(), targets);
    }
    return targets;
  }

  private void add(String host, Keys keys, Node place, Map<String, Keys> targets) {
    String target = servers.apply(host.toLowerCase(Locale.ROOT));
    if (target == null) {
      notes.add(place, "Routes to hosts that no file describes are left out", owner);
    } else if (!target.isEmpty()) {
      targets.putIfAbsent(target, keys);
    }
  }

  private boolean keepsConnections(Directive upstream, String module, Scope scope) {
    Directive cached = upstream.first("keepalive");
    if (cached == null ? !keepsAlive : cached.argument(0).equals("0")) {
      return false;
    }
    Directive version = scope.find("proxy_http_version");
    Directive keeps = scope.find("fastcgi_keep_conn");
    String header = scope.value("proxy_set_header", "Connection");
    return switch (module) {
      case "proxy_" ->
          (version == null ? keepsAlive : !version.argument(0).equals("1.0"))
              && (header == null ? keepsAlive : header.matches("(?i)|keep-alive"));
      case "fastcgi_" -> keeps != null && keeps.argument(0).equals("on");
      default -> module.equals("grpc_");
    };
  }
}
