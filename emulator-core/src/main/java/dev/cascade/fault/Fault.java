package dev.cascade.fault;

import static dev.cascade.fault.FaultChecks.requireCount;
import static dev.cascade.fault.FaultChecks.requireDuration;
import static dev.cascade.fault.FaultChecks.requireLatency;
import static dev.cascade.fault.FaultDocs.AGAINST;
import static dev.cascade.fault.FaultDocs.CALLER;
import static dev.cascade.fault.FaultDocs.COUNT;
import static dev.cascade.fault.FaultDocs.DIRECTION;
import static dev.cascade.fault.FaultDocs.DURATION;
import static dev.cascade.fault.FaultDocs.HOSTS;
import static dev.cascade.fault.FaultDocs.PATH;
import static dev.cascade.fault.FaultDocs.SERVER;
import static dev.cascade.fault.FaultDocs.SHARE;
import static dev.cascade.fault.FaultDocs.TARGET;
import static dev.cascade.fault.FaultText.ends;
import static dev.cascade.fault.FaultText.hosts;
import static dev.cascade.fault.FaultText.number;
import static dev.cascade.fault.FaultText.requests;
import static dev.cascade.fault.FaultText.share;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.cascade.network.LinkFault;
import dev.cascade.node.Facility;
import dev.cascade.node.HeaderRules;
import dev.cascade.node.Ratio;
import dev.cascade.node.Slowdown;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A change to hosts, processes, links or requests. A step of the method names it as its {@code
 * action}; the step's other keys are the fault's components.
 *
 * <p>A fault is defined in one place: a record with its keys, checks, effects and description, and
 * its name in the list below.
 *
 * <p>A fault of hardware or links (cpu, clock, disk, bandwidth, partition …) holds until it is
 * healed or its duration is over, over crashes and boots of the host, too. So do a crash and a
 * pause, unless a step restarts or resumes their target. Overlapping faults last until the last one
 * ends. A host that is launched under the name of one that was taken away is another machine.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "action")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Fault.Crash.class, name = "crash"),
  @JsonSubTypes.Type(value = Fault.Restart.class, name = "restart"),
  @JsonSubTypes.Type(value = Fault.Pause.class, name = "pause"),
  @JsonSubTypes.Type(value = Fault.Resume.class, name = "resume"),
  @JsonSubTypes.Type(value = Fault.Partition.class, name = "partition"),
  @JsonSubTypes.Type(value = Fault.Heal.class, name = "heal"),
  @JsonSubTypes.Type(value = Fault.Latency.class, name = "latency"),
  @JsonSubTypes.Type(value = Fault.Loss.class, name = "loss"),
  @JsonSubTypes.Type(value = Fault.Duplicate.class, name = "duplicate"),
  @JsonSubTypes.Type(value = Fault.Bandwidth.class, name = "bandwidth"),
  @JsonSubTypes.Type(value = Fault.Errors.class, name = "error"),
  @JsonSubTypes.Type(value = Fault.Delay.class, name = "delay"),
  @JsonSubTypes.Type(value = Fault.Slow.class, name = "slow"),
  @JsonSubTypes.Type(value = Fault.Cpu.class, name = "cpu"),
  @JsonSubTypes.Type(value = Fault.Clock.class, name = "clock"),
  @JsonSubTypes.Type(value = Fault.Disk.class, name = "disk"),
  @JsonSubTypes.Type(value = DiskSpaceFault.Fill.class, name = "disk-fill"),
  @JsonSubTypes.Type(value = DiskSpaceFault.Grow.class, name = "disk-grow"),
  @JsonSubTypes.Type(value = DiskSpaceFault.Free.class, name = "disk-free"),
  @JsonSubTypes.Type(value = ProgramFault.Reset.class, name = "connection-reset"),
  @JsonSubTypes.Type(value = ProgramFault.Drop.class, name = "connection-drop"),
  @JsonSubTypes.Type(value = ProgramFault.Hold.class, name = "connection-delay"),
  @JsonSubTypes.Type(value = ProgramFault.Unavailable.class, name = "connection-503"),
  @JsonSubTypes.Type(value = ProgramFault.Outage.class, name = "outage"),
  @JsonSubTypes.Type(value = ProgramFault.Dns.class, name = "dns-failure"),
  @JsonSubTypes.Type(value = ProgramFault.Stall.class, name = "thread-stall"),
})
public sealed interface Fault {
  /** Applies the fault's effects. */
  void inject(Injector injector);

  /** Describes the fault in the past tense, for reports: {@code took 2 cores of database}. */
  String describe();

  /** Whether it ends other faults, so that reports do not blame an outage on it. */
  default boolean repairs() {
    return false;
  }

  /** What it impairs, if only processes that use this can notice it; null if any process can. */
  default @Nullable Facility impairs() {
    return null;
  }

  /** Whether its share or amount is zero, so that it changes nothing. */
  default boolean hasNoAmount() {
    return false;
  }

  /** Whether it can make its target refuse connections, and so close a real port. */
  default boolean mayRefuseConnections() {
    return this instanceof Crash || (this instanceof Partition links && links.cut() == Cut.REFUSE);
  }

  /** Its target, followed by its {@code against} if it has one; empty if it names neither. */
  default List<Target> targets() {
    return List.of();
  }

  /** Whether it can affect single processes and pods, and not only whole hosts. */
  default boolean takesProcesses() {
    return impairs() != Facility.WALL_CLOCK && impairs() != Facility.DISK;
  }

  /** The fault's name in scenario files and journals. */
  default String action() {
    for (JsonSubTypes.Type type : Fault.class.getAnnotation(JsonSubTypes.class).value()) {
      if (type.value() == getClass()) {
        return type.name();
      }
    }
    throw new IllegalStateException(
        getClass().getSimpleName() + " has no name. Maybe add it to @JsonSubTypes of Fault?");
  }

  /** Time after which the fault is undone; never if absent. */
  default @Nullable Duration duration() {
    return null;
  }

  /** A fault of hosts or of their processes. */
  sealed interface OnHosts extends Fault
      permits Crash, Restart, Pause, Resume, Cpu, Clock, Disk, DiskSpaceFault, ProgramFault {
    /** The affected hosts or processes. */
    Target target();

    @Override
    default List<Target> targets() {
      return List.of(target());
    }
  }

  /** A fault of the links between its target and others. */
  sealed interface OnLinks extends Fault {
    /** One end of the links. */
    Target target();

    /** The other end; all hosts that the target leaves out if absent. */
    @Nullable Target against();

    /** Direction of the affected messages, as seen from the target. */
    Direction direction();

    @Override
    default List<Target> targets() {
      return both(target(), against());
    }
  }

  /** A fault of some of the requests that reach its target. */
  sealed interface OnRequests extends Fault {
    /** The server. */
    Target target();

    /** The caller; any if absent. */
    @Nullable Target against();

    /** The requests' path; any but those of health checks if absent. */
    @Nullable String path();

    /** The share of these requests that is affected. */
    Ratio share();

    /** The number of requests after which it ends; no limit if absent. */
    @Nullable Integer count();

    @Override
    default boolean hasNoAmount() {
      return share().value() == 0;
    }

    @Override
    default List<Target> targets() {
      return both(target(), against());
    }
  }

  @JsonClassDescription("Stops hosts, pods or processes at once: what they held in memory is lost.")
  record Crash(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription(
              "Time after which the hosts or processes start again. If absent, the fault does not start them again. Pods are restarted by their cluster, and crash again until this time is over.")
          @Nullable Duration duration)
      implements OnHosts {
    public Crash {
      requireDuration(duration);
    }

    @Override
    public void inject(Injector injector) {
      injector.crash(target);
    }

    @Override
    public String describe() {
      return "crashed " + hosts(target);
    }
  }

  @JsonClassDescription("Starts crashed hosts or processes; crashes and starts those that run.")
  record Restart(@JsonPropertyDescription(TARGET) Target target) implements OnHosts {
    @Override
    public void inject(Injector injector) {
      injector.restart(target);
    }

    @Override
    public String describe() {
      return "restarted " + hosts(target);
    }

    @Override
    public boolean repairs() {
      return true;
    }
  }

  /**
   * Freezes hosts or processes with their children: they keep their state and do nothing, as under
   * SIGSTOP. Timers go on: what fires meanwhile waits in the mailbox, a periodic one as often as it
   * fired. Messages queued in a network interface are still sent.
   */
  @JsonClassDescription("Freezes hosts or processes: they keep their state and do nothing.")
  record Pause(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnHosts {
    public Pause {
      requireDuration(duration);
    }

    @Override
    public void inject(Injector injector) {
      injector.pause(target);
    }

    @Override
    public String describe() {
      return "paused " + hosts(target);
    }
  }

  @JsonClassDescription("Resumes paused hosts or processes.")
  record Resume(@JsonPropertyDescription(TARGET) Target target) implements OnHosts {
    @Override
    public void inject(Injector injector) {
      injector.resume(target);
    }

    @Override
    public String describe() {
      return "resumed " + hosts(target);
    }

    @Override
    public boolean repairs() {
      return true;
    }
  }

  @JsonClassDescription("Cuts the links between the target and the others.")
  record Partition(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription(AGAINST) @Nullable Target against,
      @JsonPropertyDescription(DIRECTION) @JsonProperty(defaultValue = "both") Direction direction,
      @JsonPropertyDescription(
              "Handling of messages on the cut links: swallow loses them, refuse answers their senders with a reset.")
          @JsonProperty(defaultValue = "swallow")
          Cut cut,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnLinks {
    public Partition {
      requireDuration(duration);
    }

    @Override
    public void inject(Injector injector) {
      injector.impairLinks(
          this, cut == Cut.REFUSE ? new LinkFault.Reject() : new LinkFault.Swallow());
    }

    @Override
    public String describe() {
      return (against == null ? "cut off " : "cut the links between ") + ends(this);
    }
  }

  /** Handling of a message on a cut link. */
  enum Cut {
    /** It vanishes, as in a black hole: requests time out. */
    SWALLOW,
    /** It is answered by a reset: requests are refused after one round trip. */
    REFUSE
  }

  @JsonClassDescription("Heals the partition of one step, or all partitions.")
  record Heal(
      @JsonPropertyDescription(
              "Name of the partition step to undo. If absent, all partitions are healed.")
          @Nullable String step)
      implements Fault {
    @Override
    public void inject(Injector injector) {
      injector.mendCuts(step);
    }

    @Override
    public String describe() {
      return step == null ? "restored all links" : "restored the links cut by " + step;
    }

    @Override
    public boolean repairs() {
      return true;
    }
  }

  @JsonClassDescription("Adds latency to the links between the target and the others.")
  record Latency(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription(AGAINST) @Nullable Target against,
      @JsonPropertyDescription(DIRECTION) @JsonProperty(defaultValue = "both") Direction direction,
      @JsonPropertyDescription("Latency that the fault adds to each message.") Duration latency,
      @JsonPropertyDescription(
              "Maximum amount by which the added latency varies, up and down. It must not exceed the added latency.")
          @JsonProperty(defaultValue = "0s")
          Duration jitter,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnLinks {
    public Latency {
      requireDuration(duration);
      requireLatency(latency);
      if (jitter.compareTo(latency) > 0) {
        throw new IllegalArgumentException(
            "The jitter ("
                + DurationText.format(jitter)
                + ") must not exceed the added latency ("
                + DurationText.format(latency)
                + "). Maybe raise the latency?");
      }
    }

    @Override
    public void inject(Injector injector) {
      injector.impairLinks(this, new LinkFault.Delay(latency, jitter));
    }

    @Override
    public String describe() {
      return "delayed messages of %s by %s".formatted(ends(this), DurationText.brief(latency));
    }
  }

  @JsonClassDescription("Loses messages between the target and the others.")
  record Loss(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription(AGAINST) @Nullable Target against,
      @JsonPropertyDescription(DIRECTION) @JsonProperty(defaultValue = "both") Direction direction,
      @JsonPropertyDescription(
              "Share of messages that the fault loses, in addition to the loss of the links themselves.")
          Ratio loss,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnLinks {
    public Loss {
      requireDuration(duration);
    }

    @Override
    public void inject(Injector injector) {
      injector.impairLinks(this, new LinkFault.Loss(loss.value()));
    }

    @Override
    public boolean hasNoAmount() {
      return loss.value() == 0;
    }

    @Override
    public String describe() {
      return "lost %s of the messages of %s".formatted(share(loss), ends(this));
    }
  }

  @JsonClassDescription(
      "Delivers datagrams between the target and the others twice; messages on connections"
          + " arrive once.")
  record Duplicate(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription(AGAINST) @Nullable Target against,
      @JsonPropertyDescription(DIRECTION) @JsonProperty(defaultValue = "both") Direction direction,
      @JsonPropertyDescription("Share of datagrams that are delivered twice.") Ratio duplicate,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnLinks {
    public Duplicate {
      requireDuration(duration);
    }

    @Override
    public void inject(Injector injector) {
      injector.impairLinks(this, new LinkFault.Duplicate(duplicate.value()));
    }

    @Override
    public boolean hasNoAmount() {
      return duplicate.value() == 0;
    }

    @Override
    public Facility impairs() {
      return Facility.DATAGRAMS;
    }

    @Override
    public String describe() {
      return "duplicated messages of " + ends(this);
    }
  }

  /** Excess messages wait at the sender. */
  @JsonClassDescription("Limits the bandwidth of the links between the target and the others.")
  record Bandwidth(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription(AGAINST) @Nullable Target against,
      @JsonPropertyDescription(DIRECTION) @JsonProperty(defaultValue = "both") Direction direction,
      @JsonPropertyDescription("Maximum bandwidth of each narrowed link or network interface.")
          dev.cascade.node.Bandwidth bandwidth,
      @JsonPropertyDescription(
              "Bottleneck that the fault narrows: each link between two hosts by itself (links), or the network interface of each sender, which all its links share (interface).")
          @JsonProperty(defaultValue = "links")
          Narrowed where,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnLinks {
    public Bandwidth {
      requireDuration(duration);
      if (where == Narrowed.INTERFACE && direction == Direction.TO && against == null) {
        throw new IllegalArgumentException(
            "The direction (to) narrows the interfaces of those who send to the target, but does not"
                + " say who they are. Maybe name them as against?");
      }
    }

    @Override
    public void inject(Injector injector) {
      if (where == Narrowed.LINKS) {
        injector.impairLinks(this, new LinkFault.Narrow(bandwidth.bytesPerSecond()));
        return;
      }
      if (direction != Direction.TO) {
        injector.narrowInterfaces(target, bandwidth.bytesPerSecond());
      }
      if (direction != Direction.FROM && against != null) {
        injector.narrowInterfaces(against, bandwidth.bytesPerSecond());
      }
    }

    @Override
    public String describe() {
      return "limited the bandwidth of " + ends(this);
    }
  }

  /** The bottleneck that a bandwidth fault narrows. */
  enum Narrowed {
    /** Each link between two hosts, one way. */
    LINKS,
    /** The network interface of each sender, for all its receivers. */
    INTERFACE
  }

  /** Stands for bad settings and expired certificates: the server itself runs on. */
  @JsonClassDescription("Fails a share of the requests to the target at once, without a restart.")
  record Errors(
      @JsonPropertyDescription(SERVER) Target target,
      @JsonPropertyDescription(CALLER) @Nullable Target against,
      @JsonPropertyDescription(PATH) @Nullable String path,
      @JsonPropertyDescription(SHARE) @JsonProperty(defaultValue = "100%") Ratio share,
      @JsonPropertyDescription(
              "Status of the failed answers, from 400 to 599. In a protocol without statuses the connection is reset instead.")
          @JsonProperty(defaultValue = "500")
          int status,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration,
      @JsonPropertyDescription(COUNT) @Nullable Integer count,
      @JsonPropertyDescription(
              "Headers of the failed answers. Emulated callers read only Retry-After, in seconds.")
          Map<String, String> headers,
      @JsonPropertyDescription("Text of the failed answers, in UTF-8; empty if absent.")
          @Nullable String body)
      implements OnRequests {

    /** Fails the next requests that reach a target, of any caller. */
    public static Errors next(int count, String target, int status) {
      return new Errors(
          Target.of(target),
          null,
          null,
          new Ratio(1),
          status,
          null,
          count,
          Collections.emptyMap(),
          null);
    }

    /** Returns a copy whose answers have this header too. */
    public Errors withHeader(String name, String value) {
      Map<String, String> all = new TreeMap<>(headers);
      all.put(name.toLowerCase(Locale.ROOT), value);
      return new Errors(target, against, path, share, status, duration, count, all, body);
    }

    /** Returns a copy whose answers have this body. */
    public Errors withBody(String text) {
      return new Errors(target, against, path, share, status, duration, count, headers, text);
    }

    public Errors {
      headers = HeaderRules.ofResponse(headers);
      requireDuration(duration);
      requireCount(count);
      if (status < 400 || status > 599) {
        throw new IllegalArgumentException(
            "The status (" + status + ") of an error must be from 400 to 599. Maybe 503?");
      }
    }

    @Override
    public void inject(Injector injector) {
      injector.failRequests(this);
    }

    @Override
    public String describe() {
      return "failed " + requests(this);
    }
  }

  /** The requests wait in front of their server, and use none of its threads meanwhile. */
  @JsonClassDescription("Delays a share of the requests to the target, but not their answers.")
  record Delay(
      @JsonPropertyDescription(SERVER) Target target,
      @JsonPropertyDescription(CALLER) @Nullable Target against,
      @JsonPropertyDescription(PATH) @Nullable String path,
      @JsonPropertyDescription(SHARE) @JsonProperty(defaultValue = "100%") Ratio share,
      @JsonPropertyDescription("Time that the fault adds to each affected request.")
          Duration latency,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration,
      @JsonPropertyDescription(COUNT) @Nullable Integer count)
      implements OnRequests {

    /** Delays the next requests that reach a target, of any caller. */
    public static Delay next(int count, String target, Duration latency) {
      return new Delay(Target.of(target), null, null, new Ratio(1), latency, null, count);
    }

    public Delay {
      requireCount(count);
      requireLatency(latency);
      requireDuration(duration);
    }

    @Override
    public void inject(Injector injector) {
      injector.delayRequests(this, latency);
    }

    @Override
    public String describe() {
      return "delayed %s by %s".formatted(requests(this), DurationText.brief(latency));
    }
  }

  /** Stands for a bad query plan, a slow library or a dependency that the scenario leaves out. */
  @JsonClassDescription(
      "Makes the target work longer on each request, query or job, which holds its thread, connection or lock meanwhile.")
  record Slow(
      @JsonPropertyDescription(SERVER) Target target,
      @JsonPropertyDescription(PATH) @Nullable String path,
      @JsonPropertyDescription(
              "Time without CPU that the fault adds to each request, query or job. Set either extra or factor.")
          @Nullable Duration extra,
      @JsonPropertyDescription(
              "Factor above 1 on the target's own cpu and hold times; its calls take as long as before. Set either extra or factor.")
          @Nullable Double factor,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnRequests {
    public Slow {
      requireDuration(duration);
      if ((extra == null) == (factor == null)) {
        throw new IllegalArgumentException(
            "A slow fault takes either extra or factor, %s. Maybe extra: 300ms?"
                .formatted(extra == null ? "and has neither" : "not both"));
      }
      if (extra != null && (extra.isNegative() || extra.isZero())) {
        throw new IllegalArgumentException(
            "The extra (%s) must be positive. Maybe 300ms?".formatted(DurationText.format(extra)));
      }
      if (factor != null && !(factor > 1 && factor < Double.POSITIVE_INFINITY)) {
        throw new IllegalArgumentException(
            "The factor (" + factor + ") must be above 1. Maybe 5 for five times as long?");
      }
    }

    @Override
    public @Nullable Target against() {
      return null;
    }

    @Override
    public Ratio share() {
      return new Ratio(1);
    }

    @Override
    public @Nullable Integer count() {
      return null;
    }

    @Override
    public void inject(Injector injector) {
      injector.slowRequests(
          this, new Slowdown(factor == null ? 1 : factor, extra == null ? 0 : extra.toNanos()));
    }

    @Override
    public String describe() {
      return "made %s work %s%s"
          .formatted(
              hosts(target),
              extra == null
                  ? number(requireNonNull(factor)) + " times as long"
                  : DurationText.brief(extra) + " longer",
              path == null ? "" : " on " + path);
    }
  }

  @JsonClassDescription(
      "Takes CPU away from hosts, as a noisy neighbour does; in a pod or process, runs busy threads within its CPU limit.")
  record Cpu(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription(
              "Number of cores taken from each host, pod or process. Set either cores or percent.")
          @Nullable Double cores,
      @JsonPropertyDescription(
              "Share that is taken of each host's cores, or of the CPU limit of a pod or process that has one. Set either cores or percent.")
          @Nullable Ratio percent,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnHosts {
    public Cpu {
      requireDuration(duration);
      if ((cores == null) == (percent == null)) {
        throw new IllegalArgumentException(
            "A cpu fault takes either cores or percent, %s. Maybe cores: 2?"
                .formatted(cores == null ? "and has neither" : "not both"));
      }
      if (cores != null && !(cores > 0 && cores < Double.POSITIVE_INFINITY)) {
        throw new IllegalArgumentException("The cores (" + cores + ") to take must be positive.");
      }
    }

    @Override
    public void inject(Injector injector) {
      injector.takeCores(target, cores == null ? 0 : cores, percent == null ? 0 : percent.value());
    }

    @Override
    public Facility impairs() {
      return Facility.CPU;
    }

    @Override
    public boolean hasNoAmount() {
      return percent != null && percent.value() == 0;
    }

    @Override
    public String describe() {
      String taken =
          percent == null
              ? number(requireNonNull(cores)) + " cores"
              : share(percent) + " of the CPU";
      return "took %s of %s".formatted(taken, hosts(target));
    }
  }

  @JsonClassDescription("Skews the clocks of hosts.")
  record Clock(
      @JsonPropertyDescription(HOSTS) Target target,
      @JsonPropertyDescription("Offset of the clocks: 5s sets them ahead, -5s sets them behind.")
          ClockOffset offset,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnHosts {
    public Clock {
      requireDuration(duration);
    }

    @Override
    public void inject(Injector injector) {
      injector.skewClocks(target, offset.value());
    }

    @Override
    public Facility impairs() {
      return Facility.WALL_CLOCK;
    }

    @Override
    public boolean hasNoAmount() {
      return offset.value().isZero();
    }

    @Override
    public String describe() {
      return "skewed the clock of %s by %s"
          .formatted(hosts(target), DurationText.brief(offset.value()));
    }
  }

  /** Slows the disks of hosts, as a busy neighbour on shared storage or a failing disk does. */
  @JsonClassDescription(
      "Slows the disks of hosts for processes that wait until a write is safe (fsync).")
  record Disk(
      @JsonPropertyDescription(HOSTS) Target target,
      @JsonPropertyDescription("Time that the fault adds to each disk access.") Duration latency,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnHosts {
    public Disk {
      requireDuration(duration);
      requireLatency(latency);
    }

    @Override
    public void inject(Injector injector) {
      injector.slowDisks(target, latency);
    }

    @Override
    public Facility impairs() {
      return Facility.DISK;
    }

    @Override
    public String describe() {
      return "slowed the disk of %s by %s".formatted(hosts(target), DurationText.brief(latency));
    }
  }

  private static List<Target> both(Target target, @Nullable Target against) {
    return against == null ? List.of(target) : List.of(target, against);
  }
}
