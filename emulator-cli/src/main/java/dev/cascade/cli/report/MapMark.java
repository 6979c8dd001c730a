package dev.cascade.cli.report;

import dev.cascade.node.Reference;
import dev.cascade.scenario.graph.SystemGraph;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A method step shown on a box of the system map.
 *
 * @param words number, action and settings
 * @param style {@code fault}, {@code operator} or {@code action}
 * @param from when it began, in seconds
 * @param to when it ended; when it began if that took no time
 * @param isTrigger whether it may have triggered the incident
 */
record MapMark(String words, String style, double from, double to, boolean isTrigger) {
  /** Approximate width of a box, in characters. */
  private static final int WORDS_MAX = 26;

  /** The steps after the warm-up, by the boxes that they were done to. */
  static Map<String, List<MapMark>> byBox(SystemGraph graph, StepLabels labels, FinishedRun run) {
    Map<String, List<MapMark>> marks = new LinkedHashMap<>();
    for (History.Step step : run.history().steps()) {
      SystemGraph.Node entry = graph.ownerOf(step.target().replaceFirst("[,/].*", ""));
      String workload = labels.workload(step.name());
      SystemGraph.Node target =
          entry == null || workload == null
              ? entry
              : graph.node(Reference.name(entry.name(), workload));
      if (target != null && step.from() >= run.warmup()) {
        marks
            .computeIfAbsent(target.name(), none -> new ArrayList<>())
            .add(
                new MapMark(
                    words(step, labels.deed(step.name())),
                    step.kind(),
                    step.from(),
                    Objects.requireNonNullElse(step.to(), step.from()),
                    run.isTrigger(step)));
      }
    }
    return marks;
  }

  /** With the step's name, if there is room for it. */
  private static String words(History.Step step, String deed) {
    String all = "%d %s: %s".formatted(step.number(), step.name(), deed);
    return all.length() <= WORDS_MAX && !deed.equals(step.name())
        ? all
        : "%d %s".formatted(step.number(), deed);
  }

  /**
   * Picks among the marks started so far: an active one, else a possible trigger, else the latest.
   */
  static @Nullable MapMark at(List<MapMark> marks, double time) {
    MapMark shown = null;
    for (MapMark mark : marks) {
      if (mark.from <= time && (shown == null || mark.rank(time) >= shown.rank(time))) {
        shown = mark;
      }
    }
    return shown;
  }

  private int rank(double time) {
    return (to >= time ? 2 : 0) + (isTrigger ? 1 : 0);
  }
}
