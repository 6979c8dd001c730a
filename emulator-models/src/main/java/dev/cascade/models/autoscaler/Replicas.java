package dev.cascade.models.autoscaler;

import dev.cascade.node.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;

/** The replicas of one service by state: serving, starting, lost or being removed. */
final class Replicas {
  private final String service;
  private final TreeMap<Integer, Address> serving = new TreeMap<>(); // by number
  private final TreeMap<Integer, Address> lost = new TreeMap<>(); // no longer serving
  private final TreeSet<Integer> starting = new TreeSet<>();
  private final TreeSet<Integer> unwanted = new TreeSet<>(); // drained once they start or recover
  private final TreeSet<Integer> draining = new TreeSet<>();
  private int last;

  /** Starts from the initial replicas, or from those that a restarted autoscaler finds. */
  Replicas(String service, List<Address> first) {
    this.service = service;
    for (Address address : first) {
      serving.put(number(address.host()), address);
    }
    last = serving.isEmpty() ? 0 : serving.lastKey();
  }

  /** State that survives a crash, because host addresses alone do not reveal it. */
  record Kept(
      int last,
      List<Integer> starting,
      List<Integer> unwanted,
      List<Integer> draining,
      List<Integer> lost) {}

  Kept kept() {
    return new Kept(
        last,
        List.copyOf(starting),
        List.copyOf(unwanted),
        List.copyOf(draining),
        List.copyOf(lost.keySet()));
  }

  /** Restores the persisted state. */
  void restore(Kept kept) {
    last = Math.max(last, kept.last());
    kept.draining().forEach(serving::remove);
    draining.addAll(kept.draining());
    for (int number : kept.lost()) {
      Address address = serving.remove(number);
      if (address != null) {
        lost.put(number, address);
      }
    }
    for (int number : kept.unwanted()) {
      (serving.remove(number) == null ? unwanted : draining).add(number);
    }
    kept.starting().stream().filter(n -> !serving.containsKey(n)).forEach(starting::add);
  }

  static int number(String host) {
    return Integer.parseInt(host.substring(host.lastIndexOf('-') + 1));
  }

  String host(int number) {
    return service + "-" + number;
  }

  /** Returns the desired count: serving, starting, and lost but not yet replaced replicas. */
  int size() {
    return serving.size() + starting.size() + lost().size();
  }

  List<Integer> starting() {
    return List.copyOf(starting);
  }

  List<Address> serving() {
    return List.copyOf(serving.values());
  }

  boolean isServing(Address address) {
    return serving.containsKey(number(address.host()));
  }

  /** Returns the lost replicas that have not been replaced. */
  List<Address> lost() {
    return lost.entrySet().stream()
        .filter(replica -> !unwanted.contains(replica.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Returns the serving and lost replicas, but not the draining ones. */
  List<Address> known() {
    TreeMap<Integer, Address> all = new TreeMap<>(serving);
    all.putAll(lost);
    return List.copyOf(all.values());
  }

  List<Integer> draining() {
    return List.copyOf(draining);
  }

  /** Adds a starting replica and returns its number. */
  int start() {
    starting.add(++last);
    return last;
  }

  /** A host has started, or is back; false if it serves already, or is not wanted any more. */
  boolean started(Address address) {
    int number = number(address.host());
    if (unwanted.contains(number)) {
      return false;
    }
    boolean isBack = lost.remove(number) != null;
    if (starting.remove(number) || isBack) {
      serving.put(number, address);
      return true;
    }
    return false;
  }

  /** Starts draining an unwanted host that has started or recovered, and returns its number. */
  OptionalInt startedInVain(Address address) {
    int number = number(address.host());
    if (!unwanted.remove(number)) {
      return OptionalInt.empty();
    }
    lost.remove(number);
    draining.add(number);
    return OptionalInt.of(number);
  }

  /** Marks a replica as lost; false if it was not serving. */
  boolean lose(Address address) {
    int number = number(address.host());
    if (serving.remove(number) == null) {
      return false;
    }
    lost.put(number, address);
    return true;
  }

  /** Replaces a replica that is lost or never started; returns the new replica's number. */
  int replace(int number) {
    starting.remove(number);
    unwanted.add(number);
    return start();
  }

  /**
   * Removes {@code count} replicas in Kubernetes' order: starting, lost, then newest. Returns those
   * that were serving.
   */
  List<Integer> remove(int count) {
    List<Integer> served = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      List<Address> gone = lost();
      if (!starting.isEmpty()) {
        unwanted.add(starting.last());
        starting.remove(starting.last());
      } else if (!gone.isEmpty()) {
        unwanted.add(number(gone.get(gone.size() - 1).host()));
      } else if (!serving.isEmpty()) {
        int newest = serving.lastKey();
        serving.remove(newest);
        draining.add(newest);
        served.add(newest);
      }
    }
    return served;
  }

  /** Forgets a replica that has finished draining. */
  void gone(int number) {
    draining.remove(number);
  }
}
