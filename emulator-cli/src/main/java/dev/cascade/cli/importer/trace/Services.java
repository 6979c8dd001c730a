package dev.cascade.cli.importer.trace;

import dev.cascade.cli.importer.draft.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Names the services that report spans, and finds their other names. */
final class Services {
  /** The suffix of a Deployment's, a DaemonSet's or a StatefulSet's pod; hashes have no vowels. */
  private static final Pattern POD_SUFFIX =
      Pattern.compile("(-[b-df-hj-np-tv-z0-9]{6,10})?-[b-df-hj-np-tv-z2-9]{5}$|-\\d{1,3}$");

  /** Host names that say nothing: a container's id, an address, a cloud's machine. */
  private static final Pattern ANONYMOUS =
      Pattern.compile("[0-9a-f]{12,}|[\\d.]+|ip-\\d.*|localhost|unknown|");

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  private static final Pattern SPACES = Pattern.compile("\\s+");

  /** Jaeger and Zipkin write a list as JSON in a text. */
  private static final Pattern LIST_SYNTAX = Pattern.compile("[\\s\\[\\]\",]+");

  /** The tags that tell the reporters of spans apart. */
  private record Reporter(
      String name,
      String namespace,
      String workload,
      String host,
      String canonical,
      String revision) {}

  private Services() {}

  /** Sets the service of each span, and returns the services by name. */
  static Map<String, Service> name(Collection<List<Span>> traces) {
    Map<Reporter, List<Span>> reporters = new LinkedHashMap<>();
    for (List<Span> spans : traces) {
      for (Span span : spans) {
        reporters.computeIfAbsent(reporter(span), unused -> new ArrayList<>()).add(span);
      }
    }
    Set<String> namespaces = new LinkedHashSet<>(List.of("default", "istio-system"));
    reporters.keySet().forEach(reporter -> namespaces.add(reporter.namespace()));
    Map<String, Set<String>> qualified = new LinkedHashMap<>();
    for (Reporter reporter : reporters.keySet()) {
      String bare = bare(reporter.name(), namespaces);
      if (!bare.equals(reporter.name())) {
        qualified.computeIfAbsent(bare, unused -> new LinkedHashSet<>()).add(reporter.name());
      }
    }
    Map<String, Service> services = new LinkedHashMap<>();
    Map<String, Set<String>> owners = new LinkedHashMap<>();
    reporters.forEach(
        (reporter, spans) -> {
          String bare = bare(reporter.name(), namespaces);
          boolean isAmbiguous = qualified.containsKey(bare) && qualified.get(bare).size() > 1;
          String name = printable(isAmbiguous ? reporter.name() : bare);
          describe(services.computeIfAbsent(name, Service::new), spans);
          spans.forEach(span -> span.service = name);
          for (String alias : aliases(reporter)) {
            owners.computeIfAbsent(alias, unused -> new LinkedHashSet<>()).add(name);
          }
        });
    // A name that several services share, such as that of their machine, leads to none of them.
    owners.forEach(
        (alias, names) -> {
          if (names.size() == 1
              && !services.containsKey(alias)
              && !ANONYMOUS.matcher(alias).matches()) {
            services
                .computeIfAbsent(names.iterator().next(), Service::new)
                .aliases
                .add(printable(alias));
          }
        });
    return services;
  }

  private static void describe(Service service, List<Span> spans) {
    String runtime = first(spans, Tag.RUNTIME);
    runtime = runtime.isEmpty() ? first(spans, Tag.LANGUAGE) : runtime;
    if (service.runtime == null && !runtime.isEmpty()) {
      service.runtime = runtime;
    }
    if (service.tracedCommand.isEmpty()) {
      String command = first(spans, Tag.COMMAND);
      (command.startsWith("[") ? LIST_SYNTAX : SPACES)
          .splitAsStream(command)
          .filter(word -> !word.isEmpty())
          .forEach(service.tracedCommand::add);
    }
  }

  private static String first(List<Span> spans, Tag tag) {
    return spans.stream()
        .map(span -> span.tag(tag))
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** The replica that reported a span; empty if it is not named. */
  static String instance(Span span) {
    String pod = pod(span);
    return pod.isEmpty() ? span.process.first(Tag.INSTANCE, Tag.HOSTNAME, Tag.IP) : pod;
  }

  static String printable(String name) {
    return name.isBlank() ? "unknown-service" : UNPRINTABLE.matcher(name.strip()).replaceAll("-");
  }

  private static Reporter reporter(Span span) {
    String pod = pod(span);
    String namespace = span.tag(Tag.NAMESPACE);
    String node = span.tag(Tag.ENVOY_NODE);
    if (namespace.isEmpty() && node.contains(".svc.")) {
      namespace =
          node.substring(node.lastIndexOf('~', node.indexOf(".svc.")) + 1, node.indexOf(".svc."));
    }
    return new Reporter(
        span.process.has(Tag.SERVICE) ? span.process.get(Tag.SERVICE) : span.tags.get(Tag.SERVICE),
        namespace,
        span.tag(Tag.WORKLOAD),
        pod.isEmpty() ? span.process.get(Tag.HOSTNAME) : pod,
        span.tag(Tag.CANONICAL_SERVICE),
        span.tag(Tag.CANONICAL_REVISION));
  }

  /** Istio names a proxy type~address~pod.namespace~domain. */
  private static String pod(Span span) {
    String node = span.tag(Tag.ENVOY_NODE);
    if (!node.isEmpty()) {
      String[] parts = node.split("~", -1);
      if (parts.length == 4 && parts[2].contains(".")) {
        return parts[2].substring(0, parts[2].lastIndexOf('.'));
      }
    }
    return span.tag(Tag.POD);
  }

  private static String bare(String name, Set<String> namespaces) {
    int dot = name.lastIndexOf('.');
    return dot > 0 && namespaces.contains(name.substring(dot + 1)) ? name.substring(0, dot) : name;
  }

  private static List<String> aliases(Reporter reporter) {
    boolean hasRevision =
        !reporter.canonical().isEmpty() && !List.of("", "latest").contains(reporter.revision());
    return List.of(
        reporter.name(),
        reporter.workload(),
        POD_SUFFIX.matcher(reporter.host()).replaceFirst(""),
        reporter.canonical(),
        hasRevision ? reporter.canonical() + "-" + reporter.revision() : "");
  }
}
