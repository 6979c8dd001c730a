package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.cascade.property.Result;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Total impact on a run after its warm-up.
 *
 * @param requests number of user requests that ended
 * @param failed number of those requests that failed
 * @param measured length of the run without its warm-up
 * @param violated total time during which a property was violated; a missed deadline counts from
 *     the deadline on
 * @param loads the requests of each load, by name
 * @param properties the properties that rank a run: all but warnings and {@code sometimes}
 * @param otherHarm null if there was none
 */
public record Toll(
    long requests,
    long failed,
    @JsonProperty("measuredSeconds") Duration measured,
    @JsonProperty("violatedSeconds") Duration violated,
    List<Load> loads,
    List<Property> properties,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable OtherHarm otherHarm) {

  /**
   * The harm in episodes besides failed requests, as shares from 0 to 1.
   *
   * @param slow requests that succeeded slowly, as the mean over the loads
   * @param late messages that waited in a backlog
   * @param lost messages that were lost or became dead letters
   */
  public record OtherHarm(double slow, double late, double lost) {
    public static final OtherHarm NONE = new OtherHarm(0, 0, 0);
  }

  public Toll {
    loads = List.copyOf(loads);
    properties = List.copyOf(properties);
  }

  /**
   * What one load asked for, and what it got.
   *
   * @param name the load's name
   * @param requests number of its requests that ended
   * @param failed number of those requests that failed
   * @param demand number of requests that it would have sent to a healthy system; null for virtual
   *     users who never saw a healthy one
   * @param userSeconds the time for which its virtual users were active, summed; 0 for an open load
   * @param thinkSeconds their mean pause between requests to a healthy system; null if unknown
   * @param steps number of operator actions on it
   * @param reactions number of those actions that had waited for a condition
   * @param requestsByTenth number of requests that ended in each tenth of the time
   * @param streams null unless its users keep streams; its requests are then their handshakes
   */
  public record Load(
      String name,
      long requests,
      long failed,
      @Nullable Long demand,
      long userSeconds,
      @Nullable Double thinkSeconds,
      int steps,
      int reactions,
      List<Long> requestsByTenth,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Streams streams) {

    public Load {
      requestsByTenth = List.copyOf(requestsByTenth);
    }

    /** Number of requests that succeeded. */
    public long served() {
      return requests - failed;
    }

    /** The demand or, where that is unknown, the requests that ended. */
    public long asked() {
      return demand == null ? requests : demand;
    }
  }

  /**
   * The time for which the users of a load had or lacked a stream, summed; pauses are in neither.
   */
  public record Streams(double connectedSeconds, double disconnectedSeconds) {
    /** The time for which they wanted a stream. */
    public double wantedSeconds() {
      return connectedSeconds + disconnectedSeconds;
    }
  }

  /**
   * The result of a property.
   *
   * @param name its name
   * @param result whether it held
   * @param awaited whether it asks for something to happen eventually, not at all times
   * @param loads the loads whose metrics it reads
   */
  public record Property(String name, Result result, boolean awaited, List<String> loads) {
    public Property {
      loads = List.copyOf(loads);
    }
  }

  /** Share of all requests that failed, 0 to 1; null if there were none. */
  public @Nullable Double failedShare() {
    return requests == 0 ? null : (Double) ((double) failed / requests);
  }

  /** Share of the time in which a property was violated, 0 to 1. */
  public double violatedShare() {
    return measured.isZero() ? 0 : (double) violated.toNanos() / measured.toNanos();
  }
}
