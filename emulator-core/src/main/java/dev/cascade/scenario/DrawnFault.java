package dev.cascade.scenario;

import dev.cascade.fault.ClockOffset;
import dev.cascade.fault.Direction;
import dev.cascade.fault.Fault;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.ProgramFault;
import dev.cascade.fault.ProgramFault.Answer;
import dev.cascade.fault.ProgramFault.Moment;
import dev.cascade.fault.Target;
import dev.cascade.node.JoinHost;
import dev.cascade.node.Ratio;
import dev.cascade.node.RollingRestart;
import dev.cascade.node.internal.Failover;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlWriter;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fault that a run has drawn.
 *
 * @param length of a rolling restart, the time in which restarts begin
 * @param entry the target of an action; else empty
 * @param hosts those that it hits; for a kill, one {@code host/process}
 * @param against the other side of its links; empty for all others, and if it has no links
 * @param amount a percentage of messages, or a latency, offset or hold in nanoseconds, or the
 *     number of a joining host; else 0
 * @param jitterNanos of a link's latency
 * @param isCued whether it follows a send, a write or an event
 * @param aim what else a fault of programs needs
 * @param afterEffects as in {@link MethodStep.At}; null if it begins between turns
 */
@RecordBuilder
public record DrawnFault(
    FaultKind.Type kind,
    Duration at,
    Duration length,
    String entry,
    List<String> hosts,
    List<String> against,
    Direction direction,
    long amount,
    long jitterNanos,
    boolean isCued,
    @Nullable Integer afterEffects,
    Aim aim) {

  /**
   * The keys of a {@link ProgramFault}; each kind has its own, and other kinds have none.
   *
   * @param count of a stall; else 0
   */
  public record Aim(
      @Nullable Moment moment, @Nullable Answer answer, @Nullable String place, int count) {
    static final Aim NONE = new Aim(null, null, null, 0);

    public static Aim moment(Moment moment) {
      return new Aim(moment, null, null, 0);
    }

    public static Aim answering(Answer answer) {
      return new Aim(null, answer, null, 0);
    }

    public static Aim at(String place, int count) {
      return new Aim(null, null, place, count);
    }

    private static Aim of(Fault fault) {
      if (fault instanceof ProgramFault.OnConnection connection) {
        return moment(connection.moment());
      } else if (fault instanceof ProgramFault.Dns dns) {
        return answering(dns.answer());
      }
      return fault instanceof ProgramFault.Stall stall ? at(stall.place(), stall.count()) : NONE;
    }
  }

  /** A fault that begins between turns. */
  public DrawnFault(
      FaultKind.Type kind,
      Duration at,
      Duration length,
      String entry,
      List<String> hosts,
      List<String> against,
      Direction direction,
      long amount,
      long jitterNanos,
      boolean isCued) {
    this(
        kind,
        at,
        length,
        entry,
        hosts,
        against,
        direction,
        amount,
        jitterNanos,
        isCued,
        null,
        Aim.NONE);
  }

  public DrawnFault {
    hosts = List.copyOf(hosts);
    against = List.copyOf(against);
    aim = Objects.requireNonNullElse(aim, Aim.NONE); // stored results of 0.6 have none
  }

  /** A fault that waits for a connection, a look-up or a thread of one host. */
  public static DrawnFault ofProgram(
      FaultKind.Type kind,
      Duration at,
      Duration length,
      String host,
      List<String> against,
      long amount,
      Aim aim) {
    return new DrawnFault(
        kind, at, length, "", List.of(host), against, Direction.BOTH, amount, 0, false, null, aim);
  }

  /** A rolling restart of these hosts, in this order. */
  public static DrawnFault rollingRestart(
      Duration at, Duration within, String entry, List<String> order, boolean isCued) {
    return new DrawnFault(
        FaultKind.Type.ROLLING_RESTART,
        at,
        within,
        entry,
        order,
        List.of(),
        Direction.BOTH,
        0,
        0,
        isCued);
  }

  /**
   * A join. It names its host, so that later faults keep their targets if another join is removed.
   */
  public static DrawnFault join(Duration at, String entry, int number, boolean isCued) {
    return new DrawnFault(
        FaultKind.Type.JOIN,
        at,
        Duration.ZERO,
        entry,
        List.of(entry + "-" + number),
        List.of(),
        Direction.BOTH,
        number,
        0,
        isCued);
  }

  /** A failover. It names no host, as earlier ones decide which is the primary. */
  public static DrawnFault failover(Duration at, Duration length, String entry, boolean isCued) {
    return new DrawnFault(
        FaultKind.Type.FAILOVER,
        at,
        length,
        entry,
        List.of(),
        List.of(),
        Direction.BOTH,
        0,
        0,
        isCued);
  }

  /** The fault that its step injects, or the keys of its action. */
  private Record content() {
    Target target = hosts.isEmpty() ? Target.of(entry) : Target.ofHosts(hosts);
    Target other = against.isEmpty() ? null : Target.ofHosts(against);
    Duration time = Duration.ofNanos(amount);
    return switch (kind) {
      case PAUSE -> new Fault.Pause(target, length);
      case CRASH, KILL -> new Fault.Crash(target, length);
      case PARTITION -> new Fault.Partition(target, other, direction, Fault.Cut.SWALLOW, length);
      case LOSS -> new Fault.Loss(target, other, direction, new Ratio(amount / 100.0), length);
      case DUPLICATE ->
          new Fault.Duplicate(target, other, direction, new Ratio(amount / 100.0), length);
      case LATENCY ->
          new Fault.Latency(target, other, direction, time, Duration.ofNanos(jitterNanos), length);
      case CLOCK -> new Fault.Clock(target, new ClockOffset(time), length);
      case DISK -> new Fault.Disk(target, time, length);
      case ROLLING_RESTART -> new RollingRestart.Keys(hosts, length);
      case JOIN -> new JoinHost.Keys((int) amount);
      case FAILOVER -> new Failover.Keys(length);
      case CONNECTION_RESET ->
          new ProgramFault.Reset(target, other, Objects.requireNonNull(aim.moment), length);
      case CONNECTION_DROP ->
          new ProgramFault.Drop(target, other, Objects.requireNonNull(aim.moment), length);
      case DNS_FAILURE ->
          new ProgramFault.Dns(target, Objects.requireNonNull(aim.answer), time, length);
      case THREAD_STALL ->
          new ProgramFault.Stall(
              target, Objects.requireNonNull(aim.place), time, aim.count, length);
    };
  }

  /** Its step, which may reach nothing. */
  public MethodStep step(String name, Scenario scenario) {
    return kind.isAction()
        ? new MethodStep(
            name,
            new MethodStep.At(at),
            new DrawableActions(scenario).deed(entry, kind, content()),
            true)
        : injection(name);
  }

  private MethodStep injection(String name) {
    return new MethodStep(
        name, new MethodStep.At(at, afterEffects), new MethodStep.Inject((Fault) content()), true);
  }

  /** The drawn fault that a step is; empty if no draw gives this step. */
  public static Optional<DrawnFault> of(MethodStep step) {
    if (step.optional()
        && step.trigger() instanceof MethodStep.At start
        && step.deed() instanceof MethodStep.Operate<?, ?> operate) {
      return ofAction(start.time(), operate)
          .filter(drawn -> drawn.kind.toString().equals(operate.action().name()));
    }
    if (!(step.trigger() instanceof MethodStep.At at
        && step.deed() instanceof MethodStep.Inject inject
        && inject.fault().duration() != null)) {
      return Optional.empty();
    }
    Fault fault = inject.fault();
    List<Target> sides = fault.targets();
    return Stream.of(FaultKind.Type.values())
        .filter(
            kind ->
                sides.get(0).process() == null
                    ? kind.toString().equals(fault.action())
                    : kind == FaultKind.Type.KILL)
        .map(
            kind ->
                new DrawnFault(
                    kind,
                    at.time(),
                    Objects.requireNonNull(fault.duration()),
                    "",
                    names(sides.get(0)),
                    sides.size() > 1 ? names(sides.get(1)) : List.of(),
                    fault instanceof Fault.OnLinks links ? links.direction() : Direction.BOTH,
                    amountOf(fault),
                    fault instanceof Fault.Latency latency ? latency.jitter().toNanos() : 0,
                    false,
                    at.afterEffects(),
                    Aim.of(fault)))
        .filter(drawn -> drawn.injection(step.name()).isSameAs(step))
        .findFirst();
  }

  private static Optional<DrawnFault> ofAction(Duration at, MethodStep.Operate<?, ?> operate) {
    String entry = operate.target().name();
    if (entry == null || !operate.target().equals(Target.of(entry))) {
      return Optional.empty();
    }
    if (operate.parameters() instanceof RollingRestart.Keys keys && !keys.order().isEmpty()) {
      return Optional.ofNullable(keys.within())
          .map(within -> rollingRestart(at, within, entry, keys.order(), false));
    }
    if (operate.parameters() instanceof Failover.Keys keys) {
      return Optional.of(failover(at, keys.duration(), entry, false));
    }
    return operate.parameters() instanceof JoinHost.Keys keys
        ? Optional.ofNullable(keys.number()).map(number -> join(at, entry, number, false))
        : Optional.empty();
  }

  private static List<String> names(Target target) {
    return target.hosts() != null
        ? target.hosts()
        : List.of(target.name() + (target.process() == null ? "" : "/" + target.process()));
  }

  private static long amountOf(Fault fault) {
    if (fault instanceof Fault.Loss loss) {
      return Math.round(100 * loss.loss().value());
    } else if (fault instanceof Fault.Duplicate duplicate) {
      return Math.round(100 * duplicate.duplicate().value());
    } else if (fault instanceof Fault.Latency latency) {
      return latency.latency().toNanos();
    } else if (fault instanceof ProgramFault.Dns dns) {
      return dns.latency().toNanos();
    } else if (fault instanceof ProgramFault.Stall stall) {
      return stall.hold().toNanos();
    } else if (fault instanceof Fault.Clock clock) {
      return clock.offset().value().toNanos();
    }
    return fault instanceof Fault.Disk disk ? disk.latency().toNanos() : 0;
  }

  /** Its step in one line of YAML, without a name and without defaults. */
  public String yaml() {
    return YamlWriter.line(keys());
  }

  Tree.Mapping keys() {
    Map<String, @Nullable Object> keys = new LinkedHashMap<>();
    keys.put("at", at);
    if (afterEffects != null) {
      keys.put("afterEffects", afterEffects);
    }
    if (kind.isAction()) {
      keys.put("action", kind.toString());
      keys.put("target", entry);
    }
    RecordWriter.record(content()).entries().forEach((key, field) -> keys.put(key, field.value()));
    if (kind == FaultKind.Type.KILL) {
      keys.put("action", Kills.ACTION);
    }
    keys.put("target", kind.isAction() ? entry : side(hosts));
    keys.computeIfPresent("against", (key, whole) -> side(against));
    keys.computeIfPresent("direction", (key, value) -> direction == Direction.BOTH ? null : value);
    keys.computeIfPresent("jitter", (key, value) -> jitterNanos == 0 ? null : value);
    keys.computeIfPresent("count", (key, value) -> aim.count == 1 ? null : value);
    keys.remove("cut");
    return RecordWriter.mapping(keys);
  }

  private static Object side(List<String> hosts) {
    return hosts.size() == 1 ? hosts.get(0) : Collections.singletonMap("hosts", hosts);
  }

  /** For people: {@code at 1.2s for 300ms: pause of node-1}. */
  public String words() {
    String own = kind.isOfLinks() ? group(hosts) : String.join(", ", hosts);
    String others = against.isEmpty() ? "all others" : group(against);
    String links =
        switch (direction) {
          case BOTH -> "between %s and %s".formatted(own, others);
          case FROM ->
              hosts.equals(against) ? "among " + own : "from %s to %s".formatted(own, others);
          case TO -> "from %s to %s".formatted(others, own);
        };
    String time = DurationText.brief(Duration.ofNanos(Math.abs(amount) + jitterNanos));
    String what =
        switch (kind) {
          case PAUSE, CRASH, KILL, JOIN ->
              kind + " of " + own + (afterEffects == null ? "" : " inside a turn");
          case ROLLING_RESTART -> "rolling restart of " + own;
          case FAILOVER -> "failover of " + entry;
          case PARTITION -> "partition " + links;
          case LOSS -> amount + " % loss " + links;
          case DUPLICATE -> amount + " % duplicates " + links;
          case LATENCY ->
              "delay of %s%s %s".formatted(jitterNanos == 0 ? "" : "up to ", time, links);
          case CLOCK -> "clock of %s %s %s".formatted(own, time, amount < 0 ? "behind" : "ahead");
          case DISK -> "disk of %s %s slower".formatted(own, time);
          case CONNECTION_RESET -> "reset of a connection of " + own;
          case CONNECTION_DROP -> "silent drop of a connection of " + own;
          case DNS_FAILURE ->
              aim.answer == Answer.RIGHT
                  ? "look-ups of %s take %s".formatted(own, time)
                  : "look-ups of %s %s%s"
                      .formatted(
                          own,
                          aim.answer == Answer.UNKNOWN ? "find no host" : "fail",
                          amount == 0 ? "" : " after " + time);
          case THREAD_STALL -> "stall of %s at %s".formatted(own, aim.place);
        };
    return "at %s%s: %s"
        .formatted(
            DurationText.instant(at),
            length.isZero() ? "" : " for " + DurationText.brief(length),
            what);
  }

  /** The same, for a step that was done at a time: one inside a turn waits for its effect. */
  public String words(long doneNanos) {
    Duration waited = Duration.ofNanos(doneNanos - 1).minus(at); // it is done 1 ns after its effect
    return afterEffects == null || waited.isNegative()
        ? words()
        : DrawnFaultCopy.of(this).at(at.plus(waited)).length(length.minus(waited)).build().words();
  }

  private static String group(List<String> hosts) {
    return hosts.size() == 1 ? hosts.get(0) : "{" + String.join(", ", hosts) + "}";
  }
}
