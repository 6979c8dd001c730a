package dev.cascade.models.planted.audit;

import dev.cascade.models.planted.Dice;
import java.util.ArrayList;
import java.util.List;

/** The yardstick of the audit: it draws action, target, strength and duration blindly. */
final class RandomSearch {
  static final int MAX_RUNS = 60;
  private static final int PAIR_PERCENT = 25;
  private static final List<String> ACTIONS =
      List.of("crash", "pause", "error", "delay", "latency", "loss", "cpu", "restart", Blow.BURST);

  private RandomSearch() {}

  /** The number of the first run that exposes the planted weakness; 0 if none does. */
  static int exposedAt(WeakSystem system) {
    Dice dice = new Dice(-system.seed());
    Weakness truth = system.planted();
    for (int run = 1; run <= MAX_RUNS; run++) {
      List<Blow> blows = new ArrayList<>(List.of(draw(dice, system)));
      if (dice.percent(PAIR_PERCENT)) {
        blows.add(draw(dice, system));
      }
      // A draw that would not count even with the worst damage needs no run, but costs one.
      if (truth.isExposedBy(blows, new Damage(1, true))
          && truth.isExposedBy(blows, system.damage(truth, blows))) {
        return run;
      }
    }
    return 0;
  }

  private static Blow draw(Dice dice, WeakSystem system) {
    String action = dice.oneOf(ACTIONS);
    int seconds = action.equals("restart") ? 0 : dice.between(5, 60);
    if (action.equals(Blow.BURST)) {
      return new Blow(
          action, dice.oneOf(system.loads()), false, "rate: " + dice.between(2, 5) + "x", seconds);
    }
    String strength =
        switch (action) {
          case "error" -> "status: 503, share: " + dice.between(10, 100) + "%";
          case "delay", "latency" -> "latency: " + (100 << dice.between(0, 7)) + "ms";
          case "loss" -> "loss: " + dice.between(10, 100) + "%";
          case "cpu" -> "percent: " + dice.between(50, 99) + "%";
          default -> "";
        };
    return new Blow(action, dice.oneOf(system.targets()), dice.percent(33), strength, seconds);
  }
}
