package dev.cascade.search;

import dev.cascade.engine.Engine;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Reference;
import dev.cascade.node.World;
import dev.cascade.scenario.DrawableActions;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Counts failed hosts for {@code atOnce}: those under a drawn fault, and those not yet ready again.
 */
public final class FailedHosts {
  private final FaultSpace space;
  private final DrawableActions actions;
  private final List<DrawnFault> drawn; // grows during the run
  private final Engine engine;
  private final Map<String, BiPredicate<HostInfo, World>> byEntry = new TreeMap<>();
  private final Set<String> wereReady = new TreeSet<>();

  /** Counts for a run whose faults are written as steps, and come by {@link #replay}. */
  public FailedHosts(Scenario scenario, Engine engine) {
    this(scenario, engine, new ArrayList<>());
  }

  FailedHosts(Scenario scenario, Engine engine, List<DrawnFault> drawn) {
    this.space = Objects.requireNonNull(scenario.faults());
    this.actions = new DrawableActions(scenario);
    this.drawn = drawn;
    this.engine = engine;
    for (TopologyEntry<?> entry : scenario.topology()) {
      entry.model().readiness().ifPresent(test -> byEntry.put(entry.name(), test));
    }
  }

  /** The hosts that count for {@code atOnce}, beside one for each rolling restart and failover. */
  Set<String> at(long nowNanos) {
    return failed(nowNanos, wereReady);
  }

  /** The same as {@link #at}, but no later answer depends on this call. */
  Set<String> peek(long nowNanos) {
    return failed(nowNanos, new TreeSet<>(wereReady));
  }

  private Set<String> failed(long nowNanos, Set<String> seenReady) {
    Set<String> failed =
        hostsOf(
            fault ->
                fault.kind().failsHosts()
                    && !fault.kind().isAction()
                    && FaultLimits.endOf(fault) >= nowNanos);
    if (space.atOnce() != null) {
      List<String> counted = new ArrayList<>(underAction(nowNanos));
      for (HostInfo host : unready(hostsOf(fault -> fault.kind().failsHosts()), seenReady)) {
        if (!failed.contains(host.name()) && !counted.remove(host.entry())) {
          failed.add(host.name());
        }
      }
    }
    return failed;
  }

  /**
   * Counts the fault of a step. Without the faults that shrinking took, a host may be ready later.
   */
  public void replay(DrawnFault fault) {
    drawn.add(fault);
    long now = engine.nowNanos();
    if (!byEntry.isEmpty() && room(fault.kind(), now, at(now)) < 0) {
      engine.inspection().activity().exceededAtOnce();
    }
  }

  /** The number of further hosts that a fault may hit; negative if too many have failed. */
  int room(FaultKind.Type type, long nowNanos, Set<String> failed) {
    return space.atOnce() == null || !type.failsHosts()
        ? Integer.MAX_VALUE
        : space.atOnce() - failed.size() - underAction(nowNanos).size();
  }

  static boolean fits(HostInfo host, int room, Set<String> failed) {
    return room > 0 || (room == 0 && failed.contains(host.name()));
  }

  /** The entries of which an action may keep one host down at this time or later. */
  List<String> underAction(long timeNanos) {
    return drawn.stream()
        .filter(fault -> fault.kind().isAction() && fault.kind().failsHosts())
        .filter(fault -> FaultLimits.endOf(fault) + lastRestartNanos(fault) >= timeNanos)
        .map(DrawnFault::entry)
        .toList();
  }

  private long lastRestartNanos(DrawnFault fault) {
    return fault.kind() == FaultKind.Type.ROLLING_RESTART
        ? actions.downtime(fault.entry()).toNanos()
        : 0;
  }

  Set<String> hostsOf(Predicate<DrawnFault> test) {
    return drawn.stream()
        .filter(test)
        .flatMap(fault -> fault.hosts().stream())
        .map(Reference::owner)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * The hosts that are not ready, without those that merely start for the first time.
   *
   * @param hit those that a fault has ever made fail
   */
  private List<HostInfo> unready(Set<String> hit, Set<String> seenReady) {
    List<HostInfo> found = new ArrayList<>();
    byEntry.forEach(
        (entry, isReady) -> {
          for (HostInfo host : engine.hosts(entry)) {
            if (isReady.test(host, engine.inspection().world())) {
              seenReady.add(host.name());
            } else if (hit.contains(host.name()) || seenReady.contains(host.name())) {
              found.add(host);
            }
          }
        });
    return found;
  }
}
