package dev.cascade.scenario;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.Target;
import dev.cascade.node.Action;
import dev.cascade.node.JoinHost;
import dev.cascade.node.RollingRestart;
import dev.cascade.node.internal.Failover;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** Finds the actions of a scenario's models that stand for kinds of fault. */
public record DrawableActions(Scenario scenario) {
  /** Whether the model of an entry has the action of a kind. A failover also needs a standby. */
  public boolean offers(String entry, FaultKind.Type kind) {
    return entry(entry)
        .filter(found -> kind != FaultKind.Type.FAILOVER || found.replicas() > 1)
        .flatMap(found -> action(found, kind))
        .isPresent();
  }

  /** The {@link RollingRestart#downtime} of an entry or its host; zero if it has no such action. */
  public Duration downtime(String place) {
    return entry(place).map(DrawableActions::downtimeOf).orElse(Duration.ZERO);
  }

  @SuppressWarnings("unchecked") // a model's actions take its configuration
  private static <C> Duration downtimeOf(TopologyEntry<C> entry) {
    return action(entry, FaultKind.Type.ROLLING_RESTART)
        .map(action -> ((RollingRestart<C>) action).downtime(entry.config()))
        .orElse(Duration.ZERO);
  }

  MethodStep.Deed deed(String entry, FaultKind.Type kind, Record keys) {
    return operate(entry, action(entry(entry).orElseThrow(), kind).orElseThrow(), keys);
  }

  private static <C, P> MethodStep.Deed operate(String entry, Action<C, P> action, Record keys) {
    return new MethodStep.Operate<>(Target.of(entry), action, action.parameters().cast(keys));
  }

  private Optional<TopologyEntry<?>> entry(String place) {
    return scenario.topology().stream()
        .filter(entry -> TopologyEntry.owns(entry.name(), place))
        .max(Comparator.comparing(TopologyEntry::name));
  }

  private static <C> Optional<Action<C, ?>> action(TopologyEntry<C> entry, FaultKind.Type kind) {
    Class<?> type =
        switch (kind) {
          case JOIN -> JoinHost.class;
          case FAILOVER -> Failover.class;
          default -> RollingRestart.class;
        };
    return entry.model().actions().stream()
        .filter(action -> type.isInstance(action) && action.name().equals(kind.toString()))
        .findFirst();
  }
}
