package dev.cascade.models;

import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Follows the links of an episode backwards. */
public final class RecordedWay {
  private RecordedWay() {}

  /** Some facts, and all that lead to them. */
  public static List<Fact> to(Episode episode, Predicate<Fact> isEnd) {
    List<Fact> facts = episode.mechanism();
    List<Fact> way = new ArrayList<>(facts.stream().filter(isEnd).toList());
    for (int i = 0; i < way.size(); i++) {
      way.get(i).causes().stream()
          .map(cause -> facts.get(cause.fact()))
          .filter(cause -> !way.contains(cause))
          .forEach(way::add);
    }
    return way;
  }
}
