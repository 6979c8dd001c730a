package dev.cascade.fault;

import static dev.cascade.fault.FaultDocs.AGAINST;
import static dev.cascade.fault.FaultDocs.DIRECTION;
import static dev.cascade.fault.FaultDocs.DURATION;
import static dev.cascade.fault.FaultDocs.TARGET;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.cascade.node.Ratio;
import dev.cascade.random.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A change to hosts, processes or links, as a value: what a step of the method names as its {@code
 * action}. The step's own further keys are the fault's.
 *
 * <p>A fault of hardware or links (cpu, clock, disk, bandwidth, partition …) holds until it is
 * healed or its duration is over, over crashes and boots of the host, too. A pause is a state of
 * processes: those that a boot starts are not paused. A host that is launched under the name of one
 * that was taken away is another machine.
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
  @JsonSubTypes.Type(value = Fault.Cpu.class, name = "cpu"),
  @JsonSubTypes.Type(value = Fault.Clock.class, name = "clock"),
  @JsonSubTypes.Type(value = Fault.Disk.class, name = "disk"),
})
public sealed interface Fault {
  /**
   * One method for each fault: whoever does something with all of them implements this, and the
   * compiler names the places that a new fault needs.
   */
  interface Cases<T> {
    T crash(Crash fault);

    T restart(Restart fault);

    T pause(Pause fault);

    T resume(Resume fault);

    T partition(Partition fault);

    T heal(Heal fault);

    T latency(Latency fault);

    T loss(Loss fault);

    T duplicate(Duplicate fault);

    T bandwidth(Bandwidth fault);

    T cpu(Cpu fault);

    T clock(Clock fault);

    T disk(Disk fault);
  }

  /** Calls the method of this fault. */
  <T> T in(Cases<T> cases);

  /** After this time it is undone; never if absent. */
  default @Nullable Duration duration() {
    return null;
  }

  /** A fault of hosts or of their processes. */
  sealed interface OnHosts extends Fault {
    /** What it is done to. */
    Target target();
  }

  /** A fault of the links between its target and others. */
  sealed interface OnLinks extends Fault {
    /** One end of the links. */
    Target target();

    /** The other end; all hosts that the target leaves out if absent. */
    @Nullable Target against();

    /** Which messages it strikes, as seen from the target. */
    Direction direction();
  }

  /** Stops hosts or processes at once: what they held in memory is lost. */
  @JsonClassDescription("Stops hosts or processes at once: what they held in memory is lost.")
  record Crash(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription(
              "Time after which the hosts or processes start again. If absent, the fault does not start them again.")
          @Nullable Duration duration)
      implements OnHosts {
    public Crash {
      requireDuration(duration);
    }

    @Override
    public <T> T in(Cases<T> cases) {
      return cases.crash(this);
    }
  }

  /** Starts crashed hosts or processes, and crashes and starts those that run. */
  @JsonClassDescription("Starts crashed hosts or processes; crashes and starts those that run.")
  record Restart(@JsonPropertyDescription(TARGET) Target target) implements OnHosts {
    @Override
    public <T> T in(Cases<T> cases) {
      return cases.restart(this);
    }
  }

  /**
   * Freezes hosts or processes with their children: they keep their state and do nothing, as under
   * SIGSTOP. Timers go on: what fires meanwhile waits in the mailbox, a periodic one as often as it
   * fired. What a network interface holds is still sent.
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
    public <T> T in(Cases<T> cases) {
      return cases.pause(this);
    }
  }

  /** Lets what was paused go on. */
  @JsonClassDescription("Lets paused hosts or processes go on.")
  record Resume(@JsonPropertyDescription(TARGET) Target target) implements OnHosts {
    @Override
    public <T> T in(Cases<T> cases) {
      return cases.resume(this);
    }
  }

  /** Cuts the links between two sides. */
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
      requireHosts("target", target);
      requireHosts("against", against);
      requireDuration(duration);
    }

    @Override
    public <T> T in(Cases<T> cases) {
      return cases.partition(this);
    }
  }

  /** What a cut link does with a message. */
  enum Cut {
    /** It vanishes, as in a black hole: requests time out. */
    SWALLOW,
    /** It is answered by a reset: requests are refused after one round trip. */
    REFUSE
  }

  /** Mends the cuts of one step, or of all. */
  @JsonClassDescription("Mends the cut of one partition step, or all cuts.")
  record Heal(
      @JsonPropertyDescription(
              "Name of the partition step to undo. If absent, all cuts are mended.")
          @Nullable String step)
      implements Fault {
    @Override
    public <T> T in(Cases<T> cases) {
      return cases.heal(this);
    }
  }

  /** Adds to the latency of links. */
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
      requireHosts("target", target);
      requireHosts("against", against);
      requireDuration(duration);
      if (latency.isNegative() || latency.isZero()) {
        throw new IllegalArgumentException(
            "The latency ("
                + DurationText.format(latency)
                + ") that a fault adds must be positive.");
      }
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
    public <T> T in(Cases<T> cases) {
      return cases.latency(this);
    }
  }

  /** Loses messages on links, beside what the links lose by themselves. */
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
      requireHosts("target", target);
      requireHosts("against", against);
      requireDuration(duration);
    }

    @Override
    public <T> T in(Cases<T> cases) {
      return cases.loss(this);
    }
  }

  /** Delivers messages twice. */
  @JsonClassDescription(
      "Delivers datagrams between the target and the others twice; what comes by connection, comes once.")
  record Duplicate(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription(AGAINST) @Nullable Target against,
      @JsonPropertyDescription(DIRECTION) @JsonProperty(defaultValue = "both") Direction direction,
      @JsonPropertyDescription("Share of datagrams that are delivered twice.") Ratio duplicate,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnLinks {
    public Duplicate {
      requireHosts("target", target);
      requireHosts("against", against);
      requireDuration(duration);
    }

    @Override
    public <T> T in(Cases<T> cases) {
      return cases.duplicate(this);
    }
  }

  /** Narrows links, or what they start from: what does not fit waits at the sender. */
  @JsonClassDescription("Narrows the links between the target and the others.")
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
      requireHosts("target", target);
      requireHosts("against", against);
      requireDuration(duration);
      if (where == Narrowed.INTERFACE && direction == Direction.TO && against == null) {
        throw new IllegalArgumentException(
            "The direction (to) narrows the interfaces of those who send to the target, but does not"
                + " say who they are. Maybe name them as against?");
      }
    }

    @Override
    public <T> T in(Cases<T> cases) {
      return cases.bandwidth(this);
    }
  }

  /** What has a bandwidth. */
  enum Narrowed {
    /** Each link between two hosts, one way. */
    LINKS,
    /** The network interface of each host that sends, to whomever. */
    INTERFACE
  }

  /** Takes cores away from hosts, as a noisy neighbour does. */
  @JsonClassDescription("Takes CPU away from hosts, as a noisy neighbour does.")
  record Cpu(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription("Number of cores taken from each host. Set either cores or percent.")
          @Nullable Double cores,
      @JsonPropertyDescription(
              "Share of each host's cores that is taken. Set either cores or percent.")
          @Nullable Ratio percent,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnHosts {
    public Cpu {
      requireHosts("target", target);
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
    public <T> T in(Cases<T> cases) {
      return cases.cpu(this);
    }
  }

  /** Sets the clocks of hosts wrong. */
  @JsonClassDescription("Sets the clocks of hosts wrong.")
  record Clock(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription("Offset of the clocks: 5s sets them ahead, -5s sets them behind.")
          ClockOffset offset,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnHosts {
    public Clock {
      requireHosts("target", target);
      requireDuration(duration);
    }

    @Override
    public <T> T in(Cases<T> cases) {
      return cases.clock(this);
    }
  }

  /** Slows the disks of hosts, as a busy neighbour on shared storage or a failing disk does. */
  @JsonClassDescription(
      "Slows the disks of hosts for processes that wait until a write is safe (fsync).")
  record Disk(
      @JsonPropertyDescription(TARGET) Target target,
      @JsonPropertyDescription("Time that the fault adds to each disk access.") Duration latency,
      @JsonPropertyDescription(DURATION) @Nullable Duration duration)
      implements OnHosts {
    public Disk {
      requireHosts("target", target);
      requireDuration(duration);
      if (latency.isNegative() || latency.isZero()) {
        throw new IllegalArgumentException(
            "The latency ("
                + DurationText.format(latency)
                + ") that a fault adds must be positive. Maybe 1s?");
      }
    }

    @Override
    public <T> T in(Cases<T> cases) {
      return cases.disk(this);
    }
  }

  private static void requireDuration(@Nullable Duration duration) {
    if (duration != null && (duration.isNegative() || duration.isZero())) {
      throw new IllegalArgumentException(
          "The duration ("
              + DurationText.format(duration)
              + ") of a fault must be positive. Maybe leave it out, if it is to last?");
    }
  }

  private static void requireHosts(String key, @Nullable Target target) {
    if (target != null && target.process() != null) {
      throw new IllegalArgumentException(
          "The "
              + key
              + " ("
              + target.name()
              + "/"
              + target.process()
              + ") names a process, but this fault affects whole hosts. Maybe \""
              + target.name()
              + "\"?");
    }
  }
}
