package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Draft;
import dev.cascade.cli.importer.draft.Keys;
import dev.cascade.cli.importer.draft.Origin;
import dev.cascade.cli.importer.draft.Proxy;
import dev.cascade.cli.importer.draft.Proxy.Route;
import dev.cascade.cli.importer.draft.Role;
import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.cli.importer.stack.Products;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the programs that are proxies, with their routes. */
final class ProxyReader {
  /**
   * A make of proxy.
   *
   * @param image a pattern for the last part of its images' names
   * @param preset that of the balancer; empty for one that has no limits by default
   * @param hasNginxFiles whether its configuration is read
   */
  private record Make(String image, String preset, boolean hasNginxFiles) {}

  private static final List<Make> MAKES =
      List.of(
          new Make("nginx(-unprivileged)?|openresty", "nginx", true),
          new Make("haproxy", "haproxy", false),
          new Make("envoy", "envoy", false),
          new Make("caddy|traefik", "", false));

  private static final Pattern VERSION = Pattern.compile(":1\\.(\\d{1,3})(?:\\.(\\d{1,3}))?");

  private final Collection<Program> programs;
  private final Calls.Directory directory;
  private final Draft draft;
  private final Notes notes;

  ProxyReader(Collection<Program> programs, Calls.Directory directory, Draft draft, Notes notes) {
    this.programs = programs;
    this.directory = directory;
    this.draft = draft;
    this.notes = notes;
  }

  /** Reads a pod of one container, with the files that it mounts. */
  void read(Workload workload) {
    Node image = workload.main().get("image");
    Program program = workload.program();
    if (workload.containers().size() == 1) {
      read(program, image.text(), image, files -> addMounted(program, files));
    }
  }

  private static void addMounted(Program program, NginxFiles files) {
    for (Setting file : program.settings) {
      if (file.kind() == Setting.Kind.FILE) {
        String folder = file.key().startsWith("nginx.conf") ? "/etc/nginx/" : "/etc/nginx/conf.d/";
        files.add(folder + file.key(), file.place());
      }
    }
  }

  /** Makes a program a proxy if its image is one, and it passes requests to another program. */
  void read(Program program, String image, Node place, Consumer<NginxFiles> configuration) {
    String name = Products.repository(image).replaceFirst(".*/", "");
    Make make = MAKES.stream().filter(one -> name.matches(one.image())).findFirst().orElse(null);
    if (make == null || program.service.proxy != null || !program.takesLoad()) {
      return;
    }
    Shown owner = Shown.name(program.service.name);
    Keys keys = new Keys();
    if (make.preset().isEmpty()) {
      Origin usual = Origin.guessed("no limit, as is this proxy's default");
      keys.put("timeout", "none", usual).put("maxConnections", 100_000, usual);
    } else {
      keys.put("preset", make.preset(), place.origin());
    }
    List<Route> routes = new ArrayList<>();
    boolean hasHiddenTargets = true;
    if (make.hasNginxFiles()) {
      NginxFiles files = new NginxFiles(program, notes);
      configuration.accept(files);
      Directive main = files.main();
      Directive http = Objects.requireNonNull(main.first("http"));
      new NginxLimits(notes, owner).putConnections(main, keys);
      NginxRoutes reader =
          new NginxRoutes(http, keepsAlive(image), host -> server(program, host), notes, owner);
      routes.addAll(reader.read());
      if (program.service.isInCluster) {
        // A Service has one address, which nginx neither tries twice nor marks as failed.
        keys.put("retries", Keys.map("max", 0), place.origin()).put("maxFails", 0, place.origin());
      }
      hasHiddenTargets =
          reader.hasHiddenTargets || (http.all("server").isEmpty() && routes.isEmpty());
    }
    if (hasHiddenTargets) {
      addDependencies(program, routes);
    }
    for (Route route : routes) {
      if (route.target() != null) {
        program.service.dependencies.putIfAbsent(route.target(), route.origin());
        program.service.proxy = new Proxy(keys, routes, make.hasNginxFiles());
      }
    }
  }

  private void addDependencies(Program proxy, List<Route> routes) {
    proxy.service.dependencies.forEach(
        (target, origin) -> {
          if (isServer(proxy, target)
              && routes.stream().noneMatch(route -> target.equals(route.target()))) {
            routes.add(Route.to(target, origin));
            notes.add(
                proxy.place,
                "The routes of these proxies are not read. They pass requests to the services"
                    + " that they name",
                Shown.name(proxy.service.name));
          }
        });
  }

  private @Nullable String server(Program proxy, String host) {
    String target = directory.find(proxy, host);
    return target == null || isServer(proxy, target) ? target : "";
  }

  private boolean isServer(Program proxy, String name) {
    return draft.groups.containsKey(name)
        || (draft.services.containsKey(name)
            && !name.equals(proxy.service.name)
            && draft.service(name).role == Role.SERVER
            && programs.stream()
                .noneMatch(one -> one.isTelemetry && one.service.name.equals(name)));
  }

  /** Since nginx 1.29.7. A tag without a version is a current one. */
  private static boolean keepsAlive(String image) {
    Matcher version = VERSION.matcher(image);
    if (!version.find()) {
      return true;
    }
    int minor = Integer.parseInt(version.group(1));
    return minor > 29
        || (minor == 29 && (version.group(2) == null || Integer.parseInt(version.group(2)) >= 7));
  }
}
