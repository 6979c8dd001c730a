package dev.cascade.cli.report;

import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.HostInfo;
import dev.cascade.scenario.graph.SystemGraph;
import java.util.List;
import java.util.Map;

/**
 * The data of a system map, from a finished run or from a live one.
 *
 * @param hosts the hosts at the start; empty if they are not known
 * @param steps the steps that were done
 * @param marks the steps to show, by box
 * @param warmup in seconds
 */
record MapSource(
    SystemGraph graph,
    List<HostInfo> hosts,
    SeriesStore store,
    MetricIndex metrics,
    List<History.Step> steps,
    Map<String, List<MapMark>> marks,
    double warmup) {}
