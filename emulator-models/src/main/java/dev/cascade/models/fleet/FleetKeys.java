package dev.cascade.models.fleet;

import dev.cascade.models.etcd.EtcdNode;
import dev.cascade.models.raft.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The layout of fleet's keys and values in etcd. */
final class FleetKeys {
  private static final String ROOT = "/_coreos.com/fleet/";
  static final String MACHINES = ROOT + "machines/";
  static final String JOBS = ROOT + "job/";
  static final String LEASE = ROOT + "lease/engine-leader";

  private static final String OBJECT = "/object";
  private static final String WANTED = "/target-state";
  private static final String TARGET = "/target";

  /** Number of keys per unit: object, target state and target. */
  static final int KEYS_OF_A_UNIT = 3;

  /** The target state of a unit that is to run. */
  static final String LAUNCHED = "launched";

  /** The target state of a unit that is not to run. */
  static final String INACTIVE = "inactive";

  private FleetKeys() {}

  /**
   * A unit's entry in the registry.
   *
   * @param launched whether the unit should run
   * @param machine the assigned machine; null if unassigned
   * @param since etcd index of the assignment; 0 if unassigned
   */
  record Job(FleetUnit unit, boolean launched, @Nullable String machine, long since) {
    Job on(@Nullable String newMachine) {
      return new Job(unit, launched, newMachine, since);
    }
  }

  static String machine(String id) {
    return MACHINES + id + OBJECT;
  }

  static String object(String unit) {
    return JOBS + unit + OBJECT;
  }

  static String wanted(String unit) {
    return JOBS + unit + WANTED;
  }

  static String target(String unit) {
    return JOBS + unit + TARGET;
  }

  static String metadata(SortedMap<String, String> metadata) {
    List<String> fields = new ArrayList<>();
    metadata.forEach(
        (key, value) -> {
          fields.add(key);
          fields.add(value);
        });
    return Fields.join(fields);
  }

  /** Returns the metadata of the registered machines, by id. */
  static SortedMap<String, SortedMap<String, String>> machines(SortedMap<String, EtcdNode> nodes) {
    SortedMap<String, SortedMap<String, String>> machines = new TreeMap<>();
    nodes.forEach(
        (key, node) ->
            machines.put(
                key.substring(MACHINES.length(), key.length() - OBJECT.length()),
                FleetUnit.pairs(node.value())));
    return machines;
  }

  /** Units by name. */
  static SortedMap<String, Job> jobs(SortedMap<String, EtcdNode> nodes) {
    SortedMap<String, Job> jobs = new TreeMap<>();
    nodes.forEach(
        (key, node) -> {
          if (key.endsWith(OBJECT)) {
            FleetUnit unit = FleetUnit.parse(node.value());
            EtcdNode wanted = nodes.get(wanted(unit.name()));
            EtcdNode target = nodes.get(target(unit.name()));
            jobs.put(
                unit.name(),
                new Job(
                    unit,
                    wanted != null && wanted.value().equals(LAUNCHED),
                    target == null ? null : target.value(),
                    target == null ? 0 : target.modified()));
          }
        });
    return jobs;
  }
}
