package dev.cascade.study.story;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Names the writes of a story's steps. {@code SET #2} is the second write of that name. Where idle
 * work has the name too, only steps count, as in {@code 2nd SET}; so neither form ever stands for
 * the other's step.
 */
final class StepNames {
  private final Map<SeenEffect, Marks> marks = new LinkedHashMap<>();

  private record Marks(String before, String after) {}

  StepNames(List<StoryRow> steps, StoryTerms terms) {
    Map<String, Integer> counts = new TreeMap<>();
    for (StoryRow step : steps) {
      String side = terms.names(step.seen().sender()) ? "" : "incoming ";
      for (SeenEffect write : step.cuts()) {
        int count = counts.merge(side + write.lastingName(), 1, Integer::sum);
        int number = side.isEmpty() ? write.number : count;
        marks.put(
            write,
            number == 0
                ? new Marks(ordinal(count) + " ", "")
                : new Marks(side, number == 1 ? "" : " #" + number));
      }
    }
  }

  private static String ordinal(int number) {
    int last = number / 10 % 10 == 1 ? 0 : number % 10;
    return number + (last == 1 ? "st" : last == 2 ? "nd" : last == 3 ? "rd" : "th");
  }

  String nameOf(SeenEffect write) {
    return marked(write, write.nameAlone());
  }

  String lastingNameOf(SeenEffect write) {
    return marked(write, write.lastingName());
  }

  private String marked(SeenEffect write, String name) {
    Marks own = Objects.requireNonNull(marks.get(write));
    return own.before + name + own.after;
  }

  /** Whether the names of two points differ only in their numbers, or in the part of a message. */
  static boolean areAlike(String one, String other) {
    return bare(one).equals(bare(other));
  }

  private static String bare(String name) {
    return name.replaceAll(" #\\d+$|(?<= )(\\d+(st|nd|rd|th)|part of) ", "");
  }
}
