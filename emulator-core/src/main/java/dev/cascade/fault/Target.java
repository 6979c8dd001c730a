package dev.cascade.fault;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.HostInfo;
import dev.cascade.random.RandomStream;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Selects hosts or processes: filters them, then draws as many as the mode says. In files a plain
 * name selects all that have it.
 */
@RecordBuilder
public record Target(
    @JsonPropertyDescription(
            "Name of a topology entry, a host, a deployment (cluster/web), a process (host/process) or a zone (zone:a). If absent, every host matches.")
        @Nullable String name,
    @JsonPropertyDescription(
            "Zones to which the target is limited. If absent, hosts of all zones match.")
        List<String> zones,
    @JsonPropertyDescription(
            "Labels that the host's topology entry must have, each with the given value.")
        Map<String, String> labels,
    @JsonPropertyDescription(
            "Process or deployment to select on the matching hosts. If absent, the hosts themselves are selected.")
        @Nullable String process,
    @JsonPropertyDescription(
            "Number of matches to select: all, one, a fixed number or a percentage. If not all, they are drawn at random: among the running pods for a deployment, else among the hosts.")
        @JsonProperty(defaultValue = "all")
        Mode mode,
    @JsonPropertyDescription(
            "Number of matches for mode: fixed, a whole number from 1; or percentage for mode: percent, above 0 and at most 100.")
        @Nullable Double value,
    @JsonPropertyDescription(
            "Hosts to which the target is limited, such as one side of a partition. If absent, hosts of any name match.")
        @Nullable List<String> hosts) {

  private static final String ZONE = "zone:";

  /** How many of those that match; drawn where it is not all. */
  public enum Mode {
    ONE,
    ALL,
    FIXED,
    PERCENT;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
  public Target {
    zones = List.copyOf(zones);
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    if (name != null && name.indexOf('/') >= 0) {
      if (process != null) {
        throw new IllegalArgumentException(
            "The name ("
                + name
                + ") already names the process. Maybe leave out the process ("
                + process
                + ")?");
      }
      process = name.substring(name.indexOf('/') + 1);
      name = name.substring(0, name.indexOf('/'));
    }
    if (name != null && name.startsWith(ZONE)) {
      if (!zones.isEmpty()) {
        throw new IllegalArgumentException(
            "The name (" + name + ") already names a zone. Maybe list them all as zones?");
      }
      zones = List.of(name.substring(ZONE.length()));
      name = null;
      requireNotEmpty("zone", zones.get(0));
    }
    requireNotEmpty("name", name);
    requireNotEmpty("process", process);
    requireValueOf(mode, value);
    hosts = hosts == null || hosts.isEmpty() ? null : List.copyOf(hosts);
    if (hosts != null && (name != null || process != null)) {
      throw new IllegalArgumentException(
          "A target with hosts takes no name or process. Maybe a step for each host/process?");
    }
  }

  /** Creates a target without a list of hosts. */
  public Target(
      @Nullable String name,
      List<String> zones,
      Map<String, String> labels,
      @Nullable String process,
      Mode mode,
      @Nullable Double value) {
    this(name, zones, labels, process, mode, value, null);
  }

  /** These hosts, at least one. */
  public static Target ofHosts(List<String> hosts) {
    return hosts.size() <= 1
        ? of(hosts.get(0))
        : new Target(null, List.of(), new TreeMap<>(), null, Mode.ALL, null, hosts);
  }

  /**
   * All hosts of an entry or of {@code zone:a}, one host, {@code cluster/web} or {@code
   * host/process}.
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static Target of(String name) {
    return new Target(name, List.of(), new TreeMap<>(), null, Mode.ALL, null);
  }

  /** The same, but only as many as the mode says. */
  public Target mode(Mode newMode, @Nullable Double newValue) {
    return TargetCopy.of(this).mode(newMode).value(newValue).build();
  }

  /** The same, but only in these zones. */
  public Target zones(String... newZones) {
    return TargetCopy.of(this).zones(List.of(newZones)).build();
  }

  /** Whether it means all of an entry or a zone, those that come later too. */
  public boolean meansAll() {
    return mode == Mode.ALL && labels.isEmpty() && hosts == null;
  }

  /**
   * Whether a host is among those that the mode then chooses from. One that stands for a quorum is
   * in the zones only if they hold its majority.
   */
  public boolean matches(HostInfo host, Map<String, String> entryLabels) {
    return (name == null || name.equals(host.entry()) || name.equals(host.name()))
        && (hosts == null || hosts.contains(host.name()))
        && (zones.isEmpty() || host.isLostWith(zones))
        && entryLabels.entrySet().containsAll(labels.entrySet());
  }

  /**
   * Chooses as many as the mode says. Equal streams choose equally, whatever shard asks.
   *
   * @param candidates those that match, in the order of their names
   * @return the chosen ones in the same order; empty only if there are no candidates
   */
  public <T> List<T> choose(List<T> candidates, RandomStream random) {
    int count = count(candidates.size());
    if (count == candidates.size()) {
      return List.copyOf(candidates);
    }
    List<Integer> places = new ArrayList<>(candidates.size());
    for (int i = 0; i < candidates.size(); i++) {
      places.add(i);
    }
    random.shuffle(places);
    return places.subList(0, count).stream().sorted().<T>map(candidates::get).toList();
  }

  /** Returns how many of this many candidates the mode chooses. */
  public int count(int candidates) {
    double number = value == null ? 1 : value;
    return switch (mode) {
      case ALL -> candidates;
      case ONE, FIXED -> (int) Math.min(candidates, number);
      // A percentage that was asked for hits somebody, however few there are.
      case PERCENT ->
          Math.min(candidates, (int) Math.max(1, Math.round(candidates * number / 100)));
    };
  }

  private static void requireNotEmpty(String key, @Nullable String text) {
    if (text != null && text.isEmpty()) {
      throw new IllegalArgumentException("The " + key + " of a target cannot be empty.");
    }
  }

  private static void requireValueOf(Mode mode, @Nullable Double value) {
    boolean counted = mode == Mode.FIXED || mode == Mode.PERCENT;
    if (counted != (value != null)) {
      throw new IllegalArgumentException(
          counted
              ? "The mode (" + mode + ") needs a value. Maybe value: 1?"
              : "The value ("
                  + value
                  + ") has no effect with mode ("
                  + mode
                  + "). Maybe mode: fixed or mode: percent?");
    }
    if (value == null) {
      return;
    }
    if (mode == Mode.FIXED && !(value >= 1 && value == Math.rint(value))) {
      throw new IllegalArgumentException(
          "The value (" + value + ") for mode (fixed) must be a whole number from 1.");
    }
    if (mode == Mode.PERCENT && !(value > 0 && value <= 100)) {
      throw new IllegalArgumentException(
          "The value (" + value + ") for mode (percent) must be above 0 and at most 100.");
    }
  }
}
