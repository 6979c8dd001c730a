package dev.cascade.cli.report;

import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.HostInfo;
import dev.cascade.run.Blueprint;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.graph.SystemGraph;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Draws the system map of a run that may still go on, one moment at a time. */
public final class LiveMap {

  /** Rates and percentiles of shorter windows are too noisy. */
  private static final double WINDOW_SECONDS = 5;

  /** Room for the longest usual label, so that boxes keep their size as numbers change. */
  private static final double BOX_WIDTH_MIN = 152;

  private final SystemGraph graph;
  private final List<HostInfo> hosts;
  private final MetricIndex metrics;
  private final StepLabels labels;

  public LiveMap(Scenario scenario) {
    this.graph = SystemGraph.of(scenario);
    this.hosts = Blueprint.of(scenario).hosts();
    this.metrics = new MetricIndex(MetricVocabulary.metrics(scenario));
    this.labels = new StepLabels(SavedSpec.parse(scenario.merged()));
  }

  /**
   * Returns the map as HTML for map.css; empty if there is nothing to draw yet. The run must not
   * advance meanwhile.
   *
   * @param at the moment; a later one than the series reach shows their last
   * @param isShown whether the step of this name may be written on its boxes
   */
  public String draw(
      SeriesStore series, List<JournalEntry> journal, Duration at, Predicate<String> isShown) {
    int tick = series.tickAtOrBefore(at.toNanos());
    if (tick < 0) {
      return "";
    }
    List<JournalEntry> shown =
        journal.stream().filter(entry -> isShown.test(entry.name())).toList();
    MapSource source =
        new MapSource(
            graph,
            hosts,
            series,
            metrics,
            new History(journal, at).steps(),
            MapMark.byBox(graph, labels, new History(shown, at).steps(), step -> false),
            0);
    SystemMap map = new SystemMap(source, Moments.at(series, tick, WINDOW_SECONDS));
    if (map.isEmpty()) {
      return "";
    }
    Html html = new Html();
    map.draw(html, 0, BOX_WIDTH_MIN);
    html.open("p", "class", "map-caption");
    map.zones(html, 0);
    map.legend(html);
    return html.close("p").toString();
  }
}
