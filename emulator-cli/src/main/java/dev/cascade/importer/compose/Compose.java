package dev.cascade.importer.compose;

import dev.cascade.importer.draft.Claim;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Input;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Strength;
import dev.cascade.importer.infer.Address;
import dev.cascade.importer.infer.Calls;
import dev.cascade.importer.manifest.Documents;
import dev.cascade.importer.manifest.Nodes;
import dev.cascade.importer.manifest.Notes;
import dev.cascade.importer.manifest.Program;
import dev.cascade.importer.manifest.Quantities;
import dev.cascade.importer.manifest.Setting;
import dev.cascade.importer.proxy.ProxyReader;
import dev.cascade.importer.source.Container;
import dev.cascade.importer.source.SourceReader;
import dev.cascade.importer.source.SourceTree;
import dev.cascade.importer.stack.Products;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.models.compose.Variables;
import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.config.Tree;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes services, calls and entries of a compose project. */
public final class Compose implements Calls.Directory {

  private static final Pattern CONFIGURATION =
      Pattern.compile(
          "(?i).*(\\.(conf|cfg|ini|toml|ya?ml|json|properties|template|env|vcl)|Caddyfile)");

  private static final Pattern MEMORY = Pattern.compile("(?i)([0-9.]{1,20}) ?([kmgt])i?b?");

  /** The default of cpu_period (Linux, Documentation/scheduler/sched-bwc.rst). */
  private static final int CFS_PERIOD_MICROS = 100_000;

  private final ComposeFiles files;
  private final ComposeProfiles profiles;
  private final Products products;
  private final Draft draft;
  private final Notes notes;
  private final Map<String, Program> programs = new LinkedHashMap<>();

  /** The service for each host name; empty for one that was left out. */
  private final Map<String, String> hosts = new LinkedHashMap<>();

  public Compose(ComposeFiles files, Products products, Draft draft, Notes notes) {
    this.products = products;
    this.files = files;
    this.profiles = new ComposeProfiles(files, products, notes);
    this.draft = draft;
    this.notes = notes;
  }

  public void read(StackTable table, SourceTree tree) {
    files
        .unset()
        .forEach(
            (name, place) -> {
              if (Address.isHostKey(name)) {
                notes.gap(
                    place,
                    "Calls may be missing, as no .env file sets",
                    Shown.ifName(name, Variables.UNUSUAL_NAME));
              }
            });
    files.services().forEach(this::add);

    programs.values().forEach(this::readSettings);
    programs.values().forEach(program -> ComposeClues.read(files, program));
    List<Container> containers =
        programs.values().stream()
            .map(one -> new ComposeImage(files, one).container(notes))
            .toList();
    SourceReader source = new SourceReader(tree, table, containers, notes);
    source.addSettings();
    Calls calls = Calls.find(programs.values(), this, draft, notes);
    ComposeAliases.share(programs.values(), draft, notes);
    programs.values().forEach(program -> ComposeSigns.reportOrder(program, programs, notes));
    programs.values().forEach(this::expose);
    notes.unread.addServices(
        programs.values().stream()
            .filter(one -> one.service.decisions().runsOnce().isEmpty())
            .toList(),
        draft);
    ComposeProxies proxies =
        new ComposeProxies(new ProxyReader(programs.values(), this, draft, notes));
    containers.forEach(one -> proxies.read(one, containers));
    source.reportDrivers(draft);
    calls.finish();
  }

  private void add(String name, Node node) {
    if (Stream.of("image", "build", "extends", "provider")
        .noneMatch(key -> node.get(key).exists())) {
      throw new ImportException(
          node.place(),
          "This service has neither an image nor a build. Maybe the file is cut off, or overrides"
              + " another that has to be given too?");
    }
    Node replicas = node.get("deploy", "replicas").or(node.get("scale"));
    boolean isOff = !profiles.isActive(node);
    if (isOff) {
      notes.gap(
          node,
          "Left out, as COMPOSE_PROFILES in .env does not name their profile",
          Shown.name(name));
    } else if (replicas.count(1) == 0) {
      notes.add(node, "Services without replicas are left out", Shown.name(name));
    }
    List<String> aliases =
        new ArrayList<>(List.of(node.text("container_name"), node.text("hostname")));
    node.get("networks")
        .entries()
        .values()
        .forEach(network -> network.items("aliases").forEach(alias -> aliases.add(alias.text())));
    aliases.removeIf(alias -> alias.isEmpty() || alias.equals(name));
    if (isOff || replicas.count(1) == 0) {
      Stream.concat(Stream.of(name), aliases.stream())
          .forEach(host -> hosts.putIfAbsent(lower(host), ""));
      return;
    }
    hosts.put(lower(name), name);
    aliases.forEach(
        alias -> hosts.merge(lower(alias), name, (known, own) -> known.isEmpty() ? own : known));
    // A workload of the same name is the same service, and says more.
    Service known = draft.services.get(name);
    Service service = draft.service(name);
    service.aliases.addAll(aliases);
    Program program = new Program(service, "", node, products);
    programs.put(name, program);
    if (known != null && !known.isExternal) {
      program.listens = true;
      return;
    }
    service.isExternal = false;
    service.declaration = Nodes.declares(node, name);
    String image =
        node.text("image").isEmpty()
                || (node.get("build").exists() && products.ofImage(name) != null)
            ? name
            : node.text("image");
    program.identify(image, command(node), ports(node));
    program.code = Products.repository(code(node));
    program.listens |= node.get("healthcheck", "test").words().contains("http");
    ComposeSigns.reportLifetime(program, command(node), files.services().values());
    if (replicas.count(-1) > 0) {
      service.deployment.put("replicas", replicas.count(1), Nodes.origin(replicas));
    } else if (replicas.exists()) {
      notes.invalid(replicas, "replicas", Shown.name(name));
    }
    readResources(service, node);
  }

  private static String lower(String host) {
    return host.toLowerCase(Locale.ROOT);
  }

  private static String command(Node node) {
    return node.get("entrypoint").words() + " " + node.get("command").words();
  }

  /** The container's side of its ports; 0 for one that cannot be read. */
  private static List<Integer> ports(Node node) {
    return Stream.concat(node.items("ports").stream(), node.items("expose").stream())
        .map(port -> port.get("target").or(port).text().split("/", -1)[0])
        .map(port -> port.substring(port.lastIndexOf(':') + 1))
        .map(port -> port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : 0)
        .distinct()
        .toList();
  }

  private void readResources(Service service, Node node) {
    Node resources = node.get("deploy", "resources");
    List<Node> amounts =
        List.of(
            resources.get("reservations", "cpus"),
            resources.get("reservations", "memory").or(node.get("mem_reservation")),
            resources.get("limits", "cpus").or(node.get("cpus")).or(quota(node)),
            resources.get("limits", "memory").or(node.get("mem_limit")));
    Node place = amounts.stream().filter(Node::exists).findFirst().orElse(node);
    Map<String, Object> valid =
        Quantities.resources(
            amounts.stream().map(Compose::quantity).toList(),
            place,
            Shown.name(service.name),
            notes);
    if (!valid.isEmpty()) {
      service.deployment.put(
          "resources", valid, Nodes.origin(place, amounts.stream().filter(Node::exists).toList()));
    }
  }

  /** The CPUs that cpu_quota allows. */
  private static Node quota(Node service) {
    Node quota = service.get("cpu_quota");
    int period = service.get("cpu_period").count(0);
    long millis = 1000L * quota.count(0) / (period == 0 ? CFS_PERIOD_MICROS : period);
    return millis == 0
        ? new Node(null, quota.location())
        : Node.of(
            Tree.Scalar.of(
                quota.location(),
                BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString(),
                Tree.Kind.TEXT));
  }

  /** Docker's units of memory are binary: 512m is 512Mi. */
  private static String quantity(Node amount) {
    Matcher memory = MEMORY.matcher(amount.text());
    return memory.matches()
        ? memory.group(1) + memory.group(2).toUpperCase(Locale.ROOT) + "i"
        : amount.text().replaceFirst("[bB]$", "");
  }

  private void readSettings(Program program) {
    Node node = program.place;
    node.items("env_file").stream()
        .filter(entry -> files.file(entry, entry.get("path").or(entry).text()) == null)
        .forEach(entry -> program.missingSources.put("", entry));
    for (Node link : node.items("links")) {
      String[] pair = link.text().split(":", 2);
      if (pair.length == 2 && programs.containsKey(pair[0])) {
        hosts.putIfAbsent(program.service.name + " " + lower(pair[1]), pair[0]);
      }
    }
    Variables own = new Variables(ImportException::of);
    files
        .environment(program.service.name, node)
        .forEach(
            (name, value) -> {
              String text = value.text();
              own.values.put(name, text);
              program.settings.add(new Setting(name, text, value, Setting.Kind.VARIABLE));
            });
    Node command = node.get("command").or(node.get("entrypoint"));
    program.settings.add(
        new Setting(
            "the command", own.expand(command(node), command), command, Setting.Kind.COMMAND));
    if (!program.takesLoad() && program.service.role() != Role.POOLER) {
      return;
    }
    for (Node volume : node.items("volumes")) {
      String path = volume.get("source").or(volume).text().split(":", -1)[0];
      if (CONFIGURATION.matcher(path).matches()) {
        addFile(program, volume, mounted(volume, path), own);
      }
    }
    for (Node use : node.items("configs")) {
      Node config = files.project().get("configs", use.get("source").or(use).text());
      addFile(program, use, config.text("content") + mounted(config, config.text("file")), own);
    }
  }

  private String mounted(Node place, String path) {
    Input file = files.file(place, path);
    try {
      return file == null ? "" : Documents.text(file);
    } catch (ImportException unreadable) {
      notes.gap(
          place,
          "Mounted files that cannot be read as text are left out",
          Shown.of("line %d", place.location().line()));
      return "";
    }
  }

  private static void addFile(Program program, Node place, String text, Variables variables) {
    program.settings.add(
        new Setting("a mounted file", variables.expand(text, place), place, Setting.Kind.FILE));
  }

  static String code(Node service) {
    Node build = service.get("build");
    return service.get("image").or(build.get("context")).or(build).text()
        + build.text("dockerfile");
  }

  private void expose(Program program) {
    if (!program.takesLoad() && !program.isTelemetry) {
      return;
    }
    Node place = program.place.get("ports");
    Node labels = program.place.get("labels").or(program.place.get("deploy", "labels"));
    boolean isRouted =
        !labels.text("traefik.enable").equals("false")
            && labels.entries().keySet().stream()
                .anyMatch(label -> label.startsWith("traefik.http.routers."));
    Program router =
        programs.values().stream()
            .filter(other -> other.place.text("image").matches("(.*/)?traefik(:.*)?"))
            .findFirst()
            .orElse(null);
    if (program.takesLoad() && isRouted && router != null && !router.equals(program)) {
      router.service.report(
          new Claim.Calls(program.service.name), Strength.OWN_ADDRESS, Nodes.origin(labels));
    }
    if (!place.items().isEmpty() || (isRouted && router == null)) {
      (program.takesLoad() ? draft.entries : draft.unusedEntries)
          .add(new Draft.Entry(program.service.name, null, null, Nodes.origin(place.or(labels))));
    }
  }

  @Override
  public @Nullable String find(Program caller, String host) {
    return hosts.getOrDefault(caller.service.name + " " + host, hosts.get(host));
  }
}
