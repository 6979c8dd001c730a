package dev.cascade.fault;

import static dev.cascade.fault.FaultChecks.requireDuration;
import static dev.cascade.fault.FaultText.hosts;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A fault that only real programs can meet: at a connection, a look-up or a thread. */
public sealed interface ProgramFault extends Fault.OnHosts {
  @Override
  default void inject(Injector injector) {
    injector.impairPrograms(this);
  }

  @Override
  default boolean takesProcesses() {
    return false;
  }

  /** The moment at which a connection breaks. Its client is the end that has connected. */
  enum Moment {
    /** At a write of the client, which is lost. */
    BEFORE_REQUEST,
    /** At a write of the server, which is lost although the request has taken effect. */
    BEFORE_REPLY,
    /** At a write of the server, of which only the start arrives. */
    MID_REPLY,
    /** At once, if its client waits for no reply. */
    IDLE
  }

  /** The end of a look-up. */
  enum Answer {
    /** The name server fails (SERVFAIL, EAI_AGAIN). */
    FAILURE,
    /** It knows no such name (NXDOMAIN, EAI_NONAME). */
    UNKNOWN,
    /** It gives the right addresses. */
    RIGHT
  }

  /**
   * Breaks, delays or answers one TCP connection between two hosts, of which at least one runs a
   * program.
   */
  sealed interface OnConnection extends ProgramFault {
    /** The other end; any if absent. */
    @Nullable Target against();

    Moment moment();

    @Override
    default List<Target> targets() {
      Target other = against();
      return other == null ? List.of(target()) : List.of(target(), other);
    }

    @Override
    default String describe() {
      Target other = against();
      return "%s a connection of %s%s"
          .formatted(verb(), hosts(target()), other == null ? "" : " with " + hosts(other));
    }

    private String verb() {
      if (this instanceof Unavailable) {
        return "answered 503 on";
      }
      return this instanceof Reset ? "reset" : this instanceof Drop ? "dropped" : "delayed";
    }
  }

  @JsonClassDescription(
      "Resets one TCP connection of a real program at both ends, as a proxy does.")
  record Reset(
      @JsonPropertyDescription(FaultDocs.CONNECTION_END) Target target,
      @JsonPropertyDescription(FaultDocs.OTHER_END) @Nullable Target against,
      @JsonPropertyDescription(FaultDocs.MOMENT) @JsonProperty(defaultValue = "before-reply")
          Moment moment,
      @JsonPropertyDescription(FaultDocs.WAIT) @JsonProperty(defaultValue = "5s") Duration duration)
      implements OnConnection {
    public Reset {
      requireDuration(duration);
    }
  }

  @JsonClassDescription(
      "Loses all further packets of one TCP connection of a real program, as a NAT does that has forgotten it. New connections work.")
  record Drop(
      @JsonPropertyDescription(FaultDocs.CONNECTION_END) Target target,
      @JsonPropertyDescription(FaultDocs.OTHER_END) @Nullable Target against,
      @JsonPropertyDescription(FaultDocs.MOMENT) @JsonProperty(defaultValue = "idle") Moment moment,
      @JsonPropertyDescription(FaultDocs.WAIT) @JsonProperty(defaultValue = "5s") Duration duration)
      implements OnConnection {
    public Drop {
      requireDuration(duration);
    }
  }

  @JsonClassDescription(
      "Delays one write on a TCP connection of a real program, and all that follows it, until a second after its client has closed the connection.")
  record Hold(
      @JsonPropertyDescription(FaultDocs.CONNECTION_END) Target target,
      @JsonPropertyDescription(FaultDocs.OTHER_END) @Nullable Target against,
      @JsonPropertyDescription("The write that is delayed: before-request or before-reply.")
          @JsonProperty(defaultValue = "before-request")
          Moment moment,
      @JsonPropertyDescription("Longest time of the delay.") Duration hold,
      @JsonPropertyDescription(FaultDocs.WAIT) @JsonProperty(defaultValue = "5s") Duration duration)
      implements OnConnection {
    public Hold {
      requireDuration(duration);
      if (moment != Moment.BEFORE_REQUEST && moment != Moment.BEFORE_REPLY) {
        throw new IllegalArgumentException(
            "A delay needs a whole write. Maybe the moment before-request, or before-reply?");
      }
      requireHold(hold, "delay");
    }
  }

  @JsonClassDescription(
      "Answers one HTTP/1.x request of a real program with 503 and closes its connection, as a proxy does. The server never sees the request.")
  record Unavailable(
      @JsonPropertyDescription(FaultDocs.CONNECTION_END) Target target,
      @JsonPropertyDescription(FaultDocs.OTHER_END) @Nullable Target against,
      @JsonPropertyDescription(FaultDocs.WAIT) @JsonProperty(defaultValue = "5s") Duration duration)
      implements OnConnection {
    public Unavailable {
      requireDuration(duration);
    }

    @Override
    public Moment moment() {
      return Moment.BEFORE_REQUEST;
    }
  }

  @JsonClassDescription(
      "Resets all TCP connections from other hosts to a server, and refuses new ones. Its process runs on. One end must be a real program.")
  record Outage(
      @JsonPropertyDescription("Entry, host or zone (zone:a) of the server.") Target target,
      @JsonPropertyDescription("Time for which the server is away.") Duration duration)
      implements ProgramFault {
    public Outage {
      requireDuration(duration);
    }

    @Override
    public String describe() {
      return "reset and refused the connections to " + hosts(target);
    }
  }

  private static void requireHold(Duration hold, String of) {
    if (hold.isNegative() || hold.isZero() || hold.toDays() > 0) {
      throw new IllegalArgumentException(
          "The hold (%s) of a %s must be positive, and below a day. Maybe 100ms?"
              .formatted(DurationText.format(hold), of));
    }
  }

  @JsonClassDescription("Makes real programs' look-ups of other hosts fail, or take long.")
  record Dns(
      @JsonPropertyDescription("Entry, host or zone (zone:a) whose programs look names up.")
          Target target,
      @JsonPropertyDescription(
              "End of each look-up: a failure of the name server, an unknown name, or the right addresses.")
          @JsonProperty(defaultValue = "failure")
          Answer answer,
      @JsonPropertyDescription("Time that each look-up takes.") @JsonProperty(defaultValue = "0s")
          Duration latency,
      @JsonPropertyDescription(FaultDocs.DURATION) @Nullable Duration duration)
      implements ProgramFault {
    public Dns {
      requireDuration(duration);
      if (!latency.isZero() || answer == Answer.RIGHT) {
        FaultChecks.requireLatency(latency);
      }
    }

    @Override
    public String describe() {
      return (answer == Answer.RIGHT ? "delayed" : "failed") + " the look-ups of " + hosts(target);
    }
  }

  @JsonClassDescription(
      "Holds a thread of a JVM program at a lock, atomic, volatile field, concurrent collection or system call, while the others go on.")
  record Stall(
      @JsonPropertyDescription("Entry, host or zone (zone:a) whose JVM programs it may hit.")
          Target target,
      @JsonPropertyDescription(
              "Class and method, and perhaps a line and the call there: com.acme.Shop.sell, com.acme.Shop.sell:42 or com.acme.Shop.sell:42/put.")
          String place,
      @JsonPropertyDescription("Time for which the thread is held.") Duration hold,
      @JsonPropertyDescription(
              "Number of threads that are held there, one after the other, up to 1000.")
          @JsonProperty(defaultValue = "1")
          int count,
      @JsonPropertyDescription(FaultDocs.WAIT) @JsonProperty(defaultValue = "5s") Duration duration)
      implements ProgramFault {
    private static final Pattern PLACE = Pattern.compile("[^:/]+\\.[^.:/]+(:[0-9]+(/[^/]+)?)?");

    public Stall {
      requireDuration(duration);
      if (!PLACE.matcher(place).matches()) {
        throw new IllegalArgumentException(
            "The place (%s) of a stall needs a class and a method. Maybe com.acme.Shop.sell:42?"
                .formatted(place));
      }
      requireHold(hold, "stall");
      if (count < 1 || count > 1000) {
        throw new IllegalArgumentException(
            "The count (%d) of a stall must range from 1 to 1000.".formatted(count));
      }
    }

    @Override
    public String describe() {
      return "stalled a thread of %s at %s".formatted(hosts(target), place);
    }
  }
}
