package dev.cascade.run.folder;

import dev.cascade.engine.agent.Origins;
import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.GaugeSeries;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunJournal;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlParser;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The ticks in which a gauge may have ended and begun again, which releases up to 0.5 did not
 * store: those with a step, a counted end of a process, or an event on the gauge's host. A user's
 * model may restart its processes without any of these.
 */
final class PossibleRestarts {
  /** The counters of those releases for the end of a process. */
  private static final Pattern ENDS = Pattern.compile(".*_(restarts|exits|stops|killed)_total");

  /** The actions that restart one host after the other, and record none of that. */
  private static final List<String> SILENT_ROLLOUTS = List.of("encrypt", "restart-unhealthy");

  private final SeriesStore store;
  private final BitSet everywhere = new BitSet();
  private final Map<String, BitSet> byHost = new TreeMap<>();
  private int events;

  private PossibleRestarts(SeriesStore store) {
    this.store = store;
  }

  static void mark(SeriesStore store, List<JournalEntry> journal, ScenarioSource scenario) {
    PossibleRestarts possible = new PossibleRestarts(store);
    if (namesOwnModel(YamlParser.parse(scenario, new Problems()), ModelCatalog.load())) {
      possible.everywhere.set(0, store.ticks());
    }
    journal.forEach(possible::add);
    store.series().forEach(possible::add);
    Map<String, List<Integer>> ticks = new TreeMap<>();
    for (Series series : store.series()) {
      if (series instanceof GaugeSeries gauge) {
        gauge.assumeRestarts(
            ticks.computeIfAbsent(String.valueOf(gauge.key().label("host")), possible::on));
      }
    }
  }

  private static boolean namesOwnModel(@Nullable Tree tree, ModelCatalog models) {
    if (tree instanceof Tree.Mapping mapping) {
      String name = mapping.text("model");
      return (name != null && models.find(name).map(Origins::runsUsersProcesses).orElse(true))
          || mapping.entries().values().stream()
              .anyMatch(one -> namesOwnModel(one.value(), models));
    }
    return tree instanceof Tree.Sequence list
        && list.items().stream().anyMatch(one -> namesOwnModel(one, models));
  }

  /** At the instant of a tick, a step follows it, and an event can be on either side. */
  private void add(JournalEntry entry) {
    int first = store.tickAtOrBefore(entry.timeNanos() - 1) + 1;
    int last = store.tickAtOrBefore(entry.timeNanos()) + 1;
    switch (entry.kind()) {
      case STEP, UNDO -> {
        boolean goesOn = SILENT_ROLLOUTS.contains(entry.fields().getOrDefault("action", ""));
        everywhere.set(last, (goesOn ? store.ticks() : last) + 1);
      }
      case EVENT -> {
        String host = entry.fields().getOrDefault("process", "").split("/", 2)[0];
        byHost.computeIfAbsent(host, any -> new BitSet()).set(first, last + 1);
        if (++events == RunJournal.EVENTS_MAX) { // later ones may be missing
          everywhere.set(first, store.ticks());
        }
      }
      default -> {}
    }
  }

  private void add(Series series) {
    if (series instanceof CounterSeries counter && ENDS.matcher(series.key().name()).matches()) {
      IntStream.range(0, store.ticks())
          .filter(tick -> counter.totalAt(tick) > counter.totalAt(tick - 1))
          .forEach(everywhere::set);
    }
  }

  private List<Integer> on(String host) {
    BitSet ticks = byHost.getOrDefault(host, new BitSet());
    ticks.or(everywhere);
    return ticks.stream().boxed().toList();
  }
}
