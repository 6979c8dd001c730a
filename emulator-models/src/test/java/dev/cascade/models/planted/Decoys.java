package dev.cascade.models.planted;

import java.util.ArrayList;
import java.util.List;

/** Adds steps that harm nobody, alone or together, at the times at which a cause would be. */
final class Decoys {
  private final Dice dice;
  private final Shop shop;
  private final Method method;

  Decoys(Dice dice, Shop shop, Method method) {
    this.dice = dice;
    this.shop = shop;
    this.method = method;
  }

  /** Fills some or all of the method's room; no decoy is used twice. */
  void add(List<PlantedEpisode> episodes, int duration, boolean ramps) {
    List<String> faults = faults();
    if (!ramps && !method.has("change-rate")) {
      faults.add("action: change-rate, target: shoppers, rate: " + shop.shoppers + ".3/s");
    }
    for (int left = Math.min(method.room(), dice.between(1, 4)); left > 0; left--) {
      String keys = dice.take(faults);
      int at = episodes.isEmpty() ? dice.between(25, duration - 30) : near(dice.oneOf(episodes));
      method.fault(at, keys.contains("change-rate") ? null : at + dice.between(5, 40), keys);
    }
  }

  private List<String> faults() {
    List<String> faults = new ArrayList<>();
    faults.add("action: " + dice.oneOf(List.of("crash", "pause", "partition")) + ", target: wiki");
    faults.add("action: cpu, target: wiki, percent: 90%");
    faults.add("action: cpu, target: web, percent: " + dice.between(20, 60) + "%");
    faults.add(
        "action: latency, target: web, against: %s, latency: %sms"
            .formatted(dice.oneOf(shop.calleesOfWeb()), dice.between(2, 8)));
    if (!method.has("action: cpu, target: orders")) {
      faults.add("action: cpu, target: orders, percent: 3%");
    }
    if (shop.ads) {
      faults.add("action: crash, target: ads/server");
    }
    if (shop.cache && !method.has("memo")) {
      faults.add("action: crash, target: memo/cache");
    }
    return faults;
  }

  /** A time before, with or just after the last cause, or just before the first failures. */
  private int near(PlantedEpisode episode) {
    int start =
        episode.causes().steps().stream()
            .mapToInt(Step::at)
            .max()
            .orElse(episode.from().earliest());
    int offset =
        switch (dice.between(0, 3)) {
          case 0 -> -dice.between(1, 10);
          case 1 -> 0;
          case 2 -> dice.between(1, 3);
          default -> (episode.from().latest() - start) / 2;
        };
    return Math.max(1, start + offset);
  }
}
