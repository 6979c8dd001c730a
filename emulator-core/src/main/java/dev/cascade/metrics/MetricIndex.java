package dev.cascade.metrics;

import dev.cascade.node.MetricInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The declarations of a run's metrics, by name and by role. */
public final class MetricIndex {

  /** An index without declarations: names alone give units and roles. */
  public static final MetricIndex NONE = new MetricIndex(List.of());

  private final Map<String, MetricInfo> byName = new TreeMap<>();

  public MetricIndex(List<MetricInfo> infos) {
    infos.forEach(info -> byName.putIfAbsent(info.name(), info));
  }

  /** The declaration of a metric; for an undeclared one, what its name suggests. */
  public MetricInfo of(String name, MetricInfo.Kind kind) {
    MetricInfo info = byName.get(name);
    return info == null ? new MetricInfo(name, kind, List.of(), "") : info;
  }

  /** The declaration of a series' metric. */
  public MetricInfo of(Series series) {
    return of(series.key().name(), series.kind());
  }

  /** The declared metrics of a role, by name. */
  public List<MetricInfo> metrics(MetricInfo.Role role) {
    return byName.values().stream().filter(info -> info.role() == role).toList();
  }

  /** The series of the declared metrics of a role. */
  public List<Series> series(SeriesStore store, MetricInfo.Role role) {
    return metrics(role).stream().flatMap(info -> store.family(info.name()).stream()).toList();
  }

  /** The subject of a series: the value of its metric's first label, or else its host. */
  public String owner(Series series) {
    List<String> labels = of(series).labels();
    String owner = labels.isEmpty() ? null : series.key().label(labels.get(0));
    String host = series.key().label("host");
    return owner != null ? owner : host != null ? host : series.key().name();
  }

  /** Selects the series of a metric that have the same owner as this one. */
  public Selector ofSameOwner(Series series) {
    List<String> labels = of(series).labels();
    String value = Selector.quoted(owner(series));
    String label = labels.isEmpty() ? "host" : labels.get(0);
    return Selector.parse("%s{%s=%s}".formatted(series.key().name(), label, value));
  }
}
