package dev.cascade.models.aws;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The instances of a scaling group by zone, and how many there should be. */
final class ScalingGroupState {
  private final String name;
  private final int min;
  private final int max;
  private final List<String> zones;

  private final Map<String, String> zoneOf = new TreeMap<>();
  private int desired;
  private int launched;

  /** Creates a group with its initial instances spread evenly over the zones. */
  ScalingGroupState(String name, int min, int max, int initial, List<String> zones) {
    this.name = name;
    this.min = min;
    this.max = max;
    this.zones = List.copyOf(zones);
    this.desired = initial;
    for (int i = 0; i < initial; i++) {
      launch();
    }
  }

  /** State that survives a crash. */
  record Kept(int desired, int launched, Map<String, String> zoneOf) {}

  Kept kept() {
    return new Kept(desired, launched, new TreeMap<>(zoneOf));
  }

  /** Restores the persisted state. */
  void restore(Kept kept) {
    desired = kept.desired();
    launched = kept.launched();
    zoneOf.clear();
    zoneOf.putAll(kept.zoneOf());
  }

  /** Sets the desired count, clamped to min and max. */
  void desire(int wanted) {
    desired = Math.max(min, Math.min(max, wanted));
  }

  int desired() {
    return desired;
  }

  /** Returns the instances, sorted by name. */
  List<String> instances() {
    return List.copyOf(zoneOf.keySet());
  }

  String zone(String instance) {
    return zoneOf.getOrDefault(instance, "");
  }

  /** Names the instances that must be launched now, each in the zone that has the fewest. */
  List<String> launches() {
    List<String> names = new ArrayList<>();
    while (zoneOf.size() < desired) {
      names.add(launch());
    }
    return names;
  }

  /** Names the instances that must end now, each from the zone that has the most. */
  List<String> surplus() {
    List<String> names = new ArrayList<>();
    while (zoneOf.size() > desired) {
      String fullest = zones.get(0);
      for (String zone : zones) {
        fullest = count(zone) > count(fullest) ? zone : fullest;
      }
      String from = fullest;
      String first =
          zoneOf.entrySet().stream()
              .filter(instance -> instance.getValue().equals(from))
              .map(Map.Entry::getKey)
              .findFirst()
              .orElseThrow();
      zoneOf.remove(first);
      names.add(first);
    }
    return names;
  }

  /**
   * Removes an instance and lowers the desired count; false if it is unknown or the group is at
   * min.
   */
  boolean terminate(String instance) {
    if (desired <= min || zoneOf.remove(instance) == null) {
      return false;
    }
    desired--;
    return true;
  }

  /** Removes an instance for replacement; false if it is unknown. */
  boolean remove(String instance) {
    return zoneOf.remove(instance) != null;
  }

  private String launch() {
    String emptiest = zones.get(0);
    for (String zone : zones) {
      emptiest = count(zone) < count(emptiest) ? zone : emptiest;
    }
    String instance = name + "-" + ++launched;
    zoneOf.put(instance, emptiest);
    return instance;
  }

  private long count(String zone) {
    return zoneOf.values().stream().filter(zone::equals).count();
  }
}
