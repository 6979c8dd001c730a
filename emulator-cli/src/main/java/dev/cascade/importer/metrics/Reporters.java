package dev.cascade.importer.metrics;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Chooses the label that names the service of a series, by the workloads of the files. */
public final class Reporters {
  /** A label that may name the service, with its value split as in prefix/service. */
  record Name(String label, String prefix, String service) {}

  /**
   * The labels that tell where a series comes from.
   *
   * @param names in the order of the row
   * @param scrape the labels that differ if a target is scraped twice
   */
  record Reporter(List<Name> names, String namespace, List<String> scrape) {}

  private record Target(List<String> scrape, String instance, String pod) {
    /** Two scrapes of one instance or pod count once; two ports in one scrape do not. */
    boolean mayDouble(Target other) {
      return !instance.equals(other.instance)
          && (pod.isEmpty()
              || other.pod.isEmpty()
              || (pod.equals(other.pod) && scrape.equals(other.scrape)));
    }
  }

  /** The services that may count twice. Replicas can start at once too, so no rate is dropped. */
  final Set<String> twins = new TreeSet<>();

  private final Map<String, Target> started = new TreeMap<>();
  private final Function<String, List<String>> matcher;
  private final Map<String, List<String>> matches = new TreeMap<>();
  private final Map<Name, Set<Reporter>> ofTimers = new LinkedHashMap<>();

  /** The matcher gives the workloads that a name stands for: none, one, or a group's members. */
  public Reporters(Function<String, List<String>> matcher) {
    this.matcher = matcher;
  }

  void addTimer(Reporter reporter) {
    for (Name name : reporter.names()) {
      ofTimers.computeIfAbsent(name, any -> new LinkedHashSet<>()).add(reporter);
    }
  }

  /** Compares a target with the earlier one of its service that has the same start time. */
  void addStart(Reporter reporter, Map<String, String> labels, double seconds) {
    String service = name(reporter).service();
    Target one =
        new Target(
            reporter.scrape(), labels.getOrDefault("instance", ""), labels.getOrDefault("pod", ""));
    Target first = started.putIfAbsent(service + " " + seconds, one);
    if (!service.isEmpty() && first != null && one.mayDouble(first)) {
      twins.add(service);
    }
  }

  /** The name that matches a workload and is not shared with others; otherwise the first. */
  Name name(Reporter reporter) {
    List<Name> names = reporter.names();
    // A program without timers may be an exporter in the service's pod.
    if (names.size() <= 1 || !ofTimers.containsKey(names.get(0))) {
      return names.isEmpty() ? new Name("", "", "") : names.get(0);
    }
    List<String> meant =
        names.stream()
            .sorted(Comparator.comparing(name -> !Labels.isPod(name.label())))
            .filter(name -> !workloads(name).isEmpty() && !isShared(name, names))
            .findFirst()
            .map(this::workloads)
            .orElse(List.of());
    // An earlier label may name their group, as the callers do.
    return names.stream()
        .filter(name -> workloads(name).containsAll(meant))
        .findFirst()
        .orElseThrow();
  }

  /** OpenTelemetry's job has the service's namespace first, but a PodMonitor's job has its own. */
  String namespace(Reporter reporter, Name name) {
    return name.prefix().isEmpty()
            || with(name).stream()
                    .map(Reporter::namespace)
                    .filter(one -> !one.isEmpty())
                    .distinct()
                    .count()
                > 1
        ? reporter.namespace()
        : name.prefix();
  }

  /** Whether series with this name differ in another label, by which one names a workload. */
  private boolean isShared(Name name, List<Name> own) {
    return with(name).stream()
        .flatMap(other -> other.names().stream())
        .filter(other -> !workloads(other).isEmpty())
        .anyMatch(
            other ->
                own.stream()
                    .anyMatch(
                        one ->
                            one.label().equals(other.label())
                                && !workloads(one).equals(workloads(other))));
  }

  private Set<Reporter> with(Name name) {
    return ofTimers.getOrDefault(name, new LinkedHashSet<>());
  }

  private List<String> workloads(Name name) {
    return matches.computeIfAbsent(name.service(), matcher);
  }
}
