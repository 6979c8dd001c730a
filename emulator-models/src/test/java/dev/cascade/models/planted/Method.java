package dev.cascade.models.planted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps of a case under construction. Names and the order within an instant are random. */
final class Method {
  /** Keeps the subsets of steps few enough to try all. */
  static final int MOST_STEPS = 6;

  private final Dice dice;
  private final List<Step> steps = new ArrayList<>();
  private final List<String> names =
      new ArrayList<>(List.of("amber", "birch", "cedar", "delta", "ember", "flint"));

  Method(Dice dice) {
    this.dice = dice;
  }

  int room() {
    return MOST_STEPS - steps.size();
  }

  Step add(int at, String keys) {
    return add(at, keys, null);
  }

  Step add(int at, String keys, @Nullable Step undone) {
    Step step = new Step(dice.take(names), at, keys, undone == null ? null : undone.name());
    steps.add(step);
    return step;
  }

  /** Adds a fault that ends by itself, or never if the end is null. */
  Step fault(int at, @Nullable Integer until, String keys) {
    return add(at, until == null ? keys : keys + ", duration: " + (until - at) + "s");
  }

  boolean has(String keys) {
    return steps.stream().anyMatch(step -> step.keys().contains(keys));
  }

  List<Step> byTime() {
    return steps.stream()
        .sorted(Comparator.comparingInt(Step::at).thenComparing(Step::name))
        .toList();
  }
}
