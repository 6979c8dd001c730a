package dev.cascade.importer.metrics;

import dev.cascade.importer.draft.Claim;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Strength;
import dev.cascade.importer.metrics.Ledger.Reason;
import dev.cascade.importer.metrics.Recording.Series;
import dev.cascade.importer.metrics.Recording.Subject;
import dev.cascade.importer.stack.Products;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.config.Metric;
import dev.cascade.scenario.config.Metric.Meaning;
import dev.cascade.scenario.config.Product;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the series of one system among all that a Prometheus has, and gives their services the
 * names of the scenario.
 */
public final class Subjects {
  private static final int MAX_NAMES = 6;

  /** The system as files and traces describe it. */
  final Draft known;

  /** The services that only the metrics name, and the notes. */
  final Draft others = new Draft();

  final Recording recording;
  final Ledger ledger;

  /** The system's series. A caller outside the system has an empty name. */
  final List<Series> series = new ArrayList<>();

  private final Function<Draft, UnaryOperator<String>> matcher;
  private final Products products;
  private final List<Metric> rows;

  /**
   * Selects and renames the series.
   *
   * @param matcher gives the services of a draft their names in the scenario
   * @throws ImportException if no service of the files has requests
   */
  public Subjects(
      Recording recording,
      Draft known,
      Function<Draft, UnaryOperator<String>> matcher,
      StackTable table) {
    this.recording = recording;
    this.known = known;
    this.matcher = matcher;
    this.products = table.products();
    this.rows = table.metrics();
    this.ledger = new Ledger(recording);
    // A file of version 1 has a series once for each row that read it.
    Set<List<Object>> seen = new LinkedHashSet<>();
    List<Series> distinct =
        ledger.keep(
            recording.series(),
            one ->
                recording.cascadeMetrics() > 1
                    || seen.add(List.of(one.source(), one.subject(), one.values())),
            Reason.REPEATED);
    // Each metric has its own names for a service: those of jobs, pods or hosts.
    List<Series> named = new ArrayList<>();
    distinct.stream()
        .collect(Collectors.groupingBy(Series::source, LinkedHashMap::new, Collectors.toList()))
        .values()
        .forEach(ofMetric -> named.addAll(renamed(ofMetric)));
    select(inOneNamespace(withGroups(named)));
  }

  /** The services behind a name; the members if it is a group. */
  List<Service> behind(String name) {
    List<Service> deployed = known.behind(name);
    return deployed.isEmpty() ? others.behind(name) : deployed;
  }

  /** The service of a name, or the first of its group. */
  Service service(String name) {
    return behind(name).get(0);
  }

  /** The series of a service that the first metric with this meaning has. */
  List<Series> of(String service, Meaning means) {
    List<Series> all =
        series.stream()
            .filter(one -> one.source().means() == means && one.subject().service().equals(service))
            .toList();
    return all.stream().filter(one -> one.source().equals(all.get(0).source())).toList();
  }

  /** The system's services of which a process may count twice. */
  List<String> twins() {
    Draft names = new Draft();
    recording.twins().forEach(names::service);
    return recording.twins().stream()
        .map(matcher.apply(names))
        .filter(name -> !behind(name).isEmpty())
        .toList();
  }

  /** Whether a metric may count only a sample of the requests. */
  boolean isSampled(Recording.Source source) {
    return rows.stream()
        .filter(row -> row.means() == source.means() && row.metrics().contains(source.metric()))
        .limit(1)
        .anyMatch(Metric::sampled);
  }

  private List<Series> renamed(List<Series> ofMetric) {
    Draft services = new Draft();
    Draft targets = new Draft();
    for (Series one : ofMetric) {
      name(services, one.subject().service(), one.subject().namespace());
      if (!one.subject().target().isEmpty()) {
        name(targets, host(one.subject().target()), one.subject().namespace());
      }
    }
    UnaryOperator<String> ofService = matcher.apply(services);
    UnaryOperator<String> ofTarget = matcher.apply(targets);
    List<Series> renamed = new ArrayList<>();
    for (Series one : ofMetric) {
      String service = ofService.apply(one.subject().service());
      String target =
          one.subject().target().isEmpty() ? "" : ofTarget.apply(host(one.subject().target()));
      boolean isCall = one.source().means() == Meaning.CALLED || one.source().toDatabase();
      renamed.add(with(one, service, isCall ? callee(one, service, target) : ""));
    }
    return renamed;
  }

  private void name(Draft names, String name, String namespace) {
    Service service = names.service(name);
    service.aliases.add(name + "." + namespace);
    Product store = products.ofImage(name);
    if (store != null) {
      service.report(new Claim.Runs(store), Strength.NAME, Origin.guessed("its name"));
    }
  }

  /** A host in the cluster has its service's name first. */
  private String host(String target) {
    String first = target.split("\\.", 2)[0];
    boolean isInCluster =
        target.matches(".*\\.svc(\\..*)?")
            || (target.matches("[^.]+\\.[^.]+") && !known.behind(first).isEmpty());
    return isInCluster ? first : target;
  }

  private static Series with(Series series, String service, String target) {
    Subject old = series.subject();
    return new Series(
        series.source(),
        new Subject(
            service, old.namespace(), target, old.store(), old.path(), old.method(), old.scope()),
        series.values(),
        series.failed(),
        series.seconds(),
        series.quiet(),
        series.busiest());
  }

  /** A store that the files do not have under this name is the caller's own of that kind. */
  private String callee(Series series, String caller, String target) {
    if (!series.source().toDatabase() || !known.behind(target).isEmpty()) {
      return target;
    }
    Product product = product(series);
    Role role = product == null ? Role.DATABASE : Role.of(product.kind());
    List<Service> stores =
        known.behind(caller).stream()
            .flatMap(one -> one.dependencies().keySet().stream())
            .flatMap(name -> known.behind(name).stream())
            .filter(
                one -> one.role() == role || (role == Role.DATABASE && one.role() == Role.POOLER))
            .filter(
                one ->
                    product == null
                        ? one.kind() == null
                            || one.kind() == Product.Kind.DATABASE
                            || one.role() == Role.POOLER
                        : one.product() == null
                            || one.role() == Role.POOLER
                            || product.name().equals(one.product()))
            .distinct()
            .toList();
    if (stores.size() > 1 && series.source().means() == Meaning.CALLED) {
      others.note(
          Draft.Note.Kind.GAP,
          "",
          "The metrics of %s do not name its store. The assumption is %s.",
          Shown.name(caller),
          Shown.name(stores.get(0).name));
    }
    return !stores.isEmpty()
        ? stores.get(0).name
        : !target.isEmpty() ? target : caller + "-" + (product == null ? "db" : product.name());
  }

  private @Nullable Product product(Series series) {
    Product named = products.storeIn(series.subject().store());
    return named != null || series.subject().target().isEmpty()
        ? named
        : products.ofImage(series.subject().target());
  }

  /** If the members of a group report under its name, a mesh's timers of each count the same. */
  private List<Series> withGroups(List<Series> all) {
    Map<String, String> groups = new TreeMap<>();
    for (Series one : all) {
      Draft.Group group = known.groups.get(one.subject().service());
      if (group != null && one.source().means() == Meaning.SERVED) {
        group.members().forEach(member -> groups.putIfAbsent(member, group.name()));
      }
    }
    UnaryOperator<String> joined = name -> groups.getOrDefault(name, name);
    return all.stream()
        .map(
            one ->
                one.source().means().isTimer()
                    ? with(
                        one,
                        joined.apply(one.subject().service()),
                        joined.apply(one.subject().target()))
                    : one)
        .toList();
  }

  /** Keeps one namespace for each service: that of the files, or else the busiest. */
  private List<Series> inOneNamespace(List<Series> all) {
    Map<String, Double> requests = new TreeMap<>();
    Map<String, List<Series>> byService = new TreeMap<>();
    for (Series one : all) {
      if (!one.subject().namespace().isEmpty()) {
        byService.computeIfAbsent(one.subject().service(), any -> new ArrayList<>()).add(one);
        requests.merge(
            one.subject().namespace(),
            one.source().means().isTimer() ? Timer.of(one).total() : 0,
            Double::sum);
      }
    }
    Set<List<Object>> foreign = new LinkedHashSet<>();
    byService.forEach(
        (service, own) -> {
          Comparator<String> order =
              Comparator.comparing((String one) -> isNamespaceOf(service, one))
                  .thenComparing(one -> requests.getOrDefault(one, 0.0))
                  .thenComparing(one -> one);
          // A program's own label may name its collector's namespace, or a team; the cluster's is
          // true.
          Set<String> ofCluster = namespaces(own, one -> one.source().outside(), order);
          for (Series one : own) {
            String namespace = one.subject().namespace();
            List<Recording.Source> sources =
                own.stream()
                    .filter(other -> other.subject().namespace().equals(namespace))
                    .map(Series::source)
                    .distinct()
                    .toList();
            Set<String> rivals =
                ofCluster.contains(namespace)
                    ? ofCluster
                    : namespaces(own, other -> sources.contains(other.source()), order);
            String best = rivals.iterator().next();
            if (!best.equals(namespace)) {
              foreign.add(List.of(one.source(), one.subject()));
              if (!isNamespaceOf(service, best)
                  && (known.services.isEmpty() || !known.behind(service).isEmpty())) {
                others.note(
                    Draft.Note.Kind.GAP,
                    "",
                    "Services run in several namespaces, of which %s is the busiest. Maybe choose another with --selector?",
                    Shown.name(best));
              }
            }
          }
        });
    return ledger.keep(
        all, one -> !foreign.contains(List.of(one.source(), one.subject())), Reason.NAMESPACE);
  }

  /** The namespaces of some series, the best first. */
  private static Set<String> namespaces(
      List<Series> series, Predicate<Series> isMeant, Comparator<String> order) {
    return series.stream()
        .filter(isMeant)
        .map(one -> one.subject().namespace())
        .distinct()
        .sorted(order.reversed())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private boolean isNamespaceOf(String service, String namespace) {
    return known.behind(service).stream()
        .flatMap(one -> one.aliases.stream())
        .anyMatch(alias -> alias.endsWith("." + namespace));
  }

  /** Keeps the services of the files and all that they call; without files, all with requests. */
  private void select(List<Series> all) {
    List<Series> timers = all.stream().filter(one -> one.source().means().isTimer()).toList();
    Set<String> kept = new TreeSet<>(known.services.keySet());
    kept.addAll(known.groups.keySet());
    if (kept.isEmpty()) {
      timers.forEach(
          one ->
              kept.add(
                  one.source().means() == Meaning.CALLED
                      ? one.subject().target()
                      : one.subject().service()));
      kept.removeIf(name -> name.isEmpty() || products.isTelemetry(name));
    }
    for (int before = 0; before < kept.size(); ) {
      before = kept.size();
      for (Series one : timers) {
        String target = one.subject().target();
        if (kept.contains(one.subject().service())
            && !target.isEmpty()
            && (!known.behind(target).isEmpty() || !products.isTelemetry(target))) {
          kept.add(target);
          describe(target, one);
        }
      }
    }
    kept.stream().filter(name -> known.behind(name).isEmpty()).forEach(others::service);
    Set<String> callers = new LinkedHashSet<>();
    for (Series one : all) {
      if (kept.contains(one.subject().service())
          && (one.source().means() != Meaning.CALLED || kept.contains(one.subject().target()))) {
        series.add(one);
      } else if (one.source().means() == Meaning.CALLED && isCallFromOutside(one)) {
        callers.add(one.subject().service());
        series.add(with(one, "", one.subject().target()));
      } else if (kept.contains(one.subject().service())) {
        ledger.drop(one.subject().target().isEmpty() ? Reason.UNNAMED : Reason.TELEMETRY, one);
      } else {
        ledger.drop(
            products.isTelemetry(one.subject().service()) ? Reason.TELEMETRY : Reason.FOREIGN, one);
      }
    }
    if (!callers.isEmpty()) {
      others.note(
          Draft.Note.Kind.GAP,
          "",
          "The calls of %s come from users here, as it is not in the files, or nothing times its own requests.",
          some(List.copyOf(callers)));
    }
    if (series.stream().noneMatch(one -> one.source().means().isTimer())) {
      throw noneInFiles(timers);
    }
  }

  /** Other teams have stores and hosts of the same names, so only calls to servers count. */
  private boolean isCallFromOutside(Series call) {
    String target = call.subject().target();
    String namespace = call.subject().namespace();
    return behind(target).stream()
            .anyMatch(
                one ->
                    one.role() == Role.SERVER
                        && !one.isExternal
                        && (known.services.isEmpty() || !known.behind(target).isEmpty()))
        && (call.source().outside() || namespace.isEmpty() || isNamespaceOf(target, namespace));
  }

  private void describe(String target, Series call) {
    if (known.behind(target).isEmpty()) {
      Service service = others.service(target);
      Product product = product(call);
      if (product != null) {
        service.report(new Claim.Runs(product), Strength.MEASURED, Origin.measured("metrics"));
      } else if (call.source().toDatabase()) {
        service.report(
            new Claim.Runs(Product.Kind.DATABASE, null),
            Strength.MEASURED,
            Origin.measured("metrics"));
      }
    }
  }

  private static ImportException noneInFiles(List<Series> timers) {
    return new ImportException(
        "metrics",
        "No service of the files has requests there; these have: %s. Maybe check --selector, or name the label of the service with --stacks (docs/reference/import/metrics.md)?",
        some(timers.stream().map(one -> one.subject().service()).distinct().sorted().toList()));
  }

  /** The first few of some names. */
  static Shown some(List<String> names) {
    Shown first = Shown.names(names.subList(0, Math.min(MAX_NAMES, names.size())));
    return names.size() > MAX_NAMES
        ? Shown.of("%s and %d more", first, names.size() - MAX_NAMES)
        : first;
  }
}
