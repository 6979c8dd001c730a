package dev.cascade.cli.report;

import dev.cascade.node.Reference;
import dev.cascade.scenario.graph.SystemGraph;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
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
  private static final int WORDS_MAX = 22;

  /**
   * Returns the marks of steps by the boxes that they were done to.
   *
   * @param isTrigger whether a step may have triggered the incident
   */
  static Map<String, List<MapMark>> byBox(
      SystemGraph graph,
      StepLabels labels,
      List<History.Step> steps,
      Predicate<History.Step> isTrigger) {
    Map<String, List<MapMark>> marks = new LinkedHashMap<>();
    for (History.Step step : steps) {
      MapMark mark =
          new MapMark(
              words(step, labels.deed(step.name())),
              step.kind(),
              step.from(),
              Objects.requireNonNullElse(step.to(), step.from()),
              isTrigger.test(step));
      String workload = labels.workload(step.name());
      step.places().stream()
          .map(place -> graph.ownerOf(place.replaceFirst("/.*", "")))
          .filter(Objects::nonNull)
          .map(
              entry ->
                  workload == null ? entry : graph.node(Reference.name(entry.name(), workload)))
          .filter(Objects::nonNull)
          .distinct()
          .forEach(box -> marks.computeIfAbsent(box.name(), none -> new ArrayList<>()).add(mark));
    }
    return marks;
  }

  /** With the step's name, if there is room for it. */
  private static String words(History.Step step, String deed) {
    String all = "%d %s: %s".formatted(step.number(), step.name(), deed);
    String words =
        all.length() <= WORDS_MAX && !deed.equals(step.name())
            ? all
            : "%d %s".formatted(step.number(), deed);
    return words.length() <= WORDS_MAX ? words : words.substring(0, WORDS_MAX - 1) + "…";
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
