package dev.cascade.models.fleet;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.raft.Fields;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A unit with the options of its section {@code [X-Fleet]}. */
@RecordBuilder
public record FleetUnit(
    @JsonPropertyDescription("Name of the unit file.") String name,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription("Whether every machine that fits runs the unit, rather than one.")
        boolean global,
    @JsonPropertyDescription(
            "Names of units that must not be on the same machine. An asterisk (*) matches any text.")
        List<String> conflicts,
    @JsonPropertyDescription("Unit whose machine this unit must share.") @Nullable String machineOf,
    @JsonPropertyDescription("ID of the only machine that may run the unit.")
        @Nullable String machineId,
    @JsonPropertyDescription("Metadata that a machine must have to run the unit.")
        SortedMap<String, String> machineMetadata) {

  public FleetUnit {
    conflicts = List.copyOf(conflicts);
    machineMetadata = Collections.unmodifiableSortedMap(new TreeMap<>(machineMetadata));
    if (name.isEmpty() || name.contains("/")) {
      throw new IllegalArgumentException(
          "The unit's name (" + name + ") must be a file's name. Maybe web.service?");
    }
    if (global && (machineOf != null || machineId != null)) {
      throw new IllegalArgumentException(
          "The unit (" + name + ") is global and tied to one machine. Maybe leave one out?");
    }
  }

  /** A unit that may run anywhere. */
  public static FleetUnit of(String name) {
    return new FleetUnit(name, false, List.of(), null, null, new TreeMap<>());
  }

  /** Returns a copy that must not share a machine with the named units. */
  public FleetUnit conflictsWith(String... names) {
    return FleetUnitCopy.of(this).conflicts(List.of(names)).build();
  }

  /** Returns a copy that must run on the same machine as another unit. */
  public FleetUnit withMachineOf(String unit) {
    return FleetUnitCopy.of(this).machineOf(unit).build();
  }

  /** Returns a copy pinned to one machine. */
  public FleetUnit onMachine(String id) {
    return FleetUnitCopy.of(this).machineId(id).build();
  }

  /** Returns a copy that also requires this machine metadata. */
  public FleetUnit whereMetadata(String key, String value) {
    SortedMap<String, String> more = new TreeMap<>(machineMetadata);
    more.put(key, value);
    return FleetUnitCopy.of(this).machineMetadata(more).build();
  }

  /** Returns a copy that runs on every eligible machine. */
  public FleetUnit everywhere() {
    return FleetUnitCopy.of(this).global(true).build();
  }

  /** Whether this unit conflicts with the named unit. */
  boolean shuns(String other) {
    return !other.equals(name) && conflicts.stream().anyMatch(glob -> fits(glob, other));
  }

  private static boolean fits(String glob, String name) {
    String[] parts = glob.split("\\*", -1);
    if (parts.length == 1) {
      return glob.equals(name);
    }
    String last = parts[parts.length - 1];
    if (!name.startsWith(parts[0])) {
      return false;
    }
    int at = parts[0].length();
    for (int i = 1; i < parts.length - 1; i++) {
      int found = name.indexOf(parts[i], at);
      if (found < 0) {
        return false;
      }
      at = found + parts[i].length();
    }
    return name.length() - last.length() >= at && name.endsWith(last);
  }

  /** Serializes the unit for etcd. */
  String text() {
    List<String> metadata = new ArrayList<>();
    machineMetadata.forEach(
        (key, value) -> {
          metadata.add(key);
          metadata.add(value);
        });
    return Fields.join(
        name,
        global ? "global" : "",
        Fields.join(conflicts),
        machineOf == null ? "" : machineOf,
        machineId == null ? "" : machineId,
        Fields.join(metadata));
  }

  static FleetUnit parse(String text) {
    List<String> fields = Fields.split(text);
    return new FleetUnit(
        fields.get(0),
        !fields.get(1).isEmpty(),
        Fields.split(fields.get(2)),
        fields.get(3).isEmpty() ? null : fields.get(3),
        fields.get(4).isEmpty() ? null : fields.get(4),
        pairs(fields.get(5)));
  }

  static SortedMap<String, String> pairs(String text) {
    List<String> fields = Fields.split(text);
    SortedMap<String, String> pairs = new TreeMap<>();
    for (int i = 0; i < fields.size(); i += 2) {
      pairs.put(fields.get(i), fields.get(i + 1));
    }
    return pairs;
  }
}
