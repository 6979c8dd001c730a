package dev.cascade.run;

import dev.cascade.engine.check.Sighting;
import dev.cascade.engine.check.Usage;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.text.Masking;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a run has checked in Java, beside its properties, and under which faults.
 *
 * @param results of invariants and of the history; only the violated one if that ended the run
 * @param drawn the faults that the run has drawn
 * @param operations the outcomes of the recorded operations
 * @param unused a warning for each setting that applied to nothing in a whole run
 * @param usage what a whole run with {@code survives} has exercised, and any run's costs; not API
 * @param sightings the patterns from which a search may branch; not API
 */
@RecordBuilder
public record Checks(
    List<Check> results,
    List<DrawnFault> drawn,
    Operations operations,
    List<String> unused,
    Contents contents,
    List<Usage> usage,
    List<Sighting> sightings) {
  /** The check that no actor throws an AssertionError. */
  public static final String ASSERTIONS = "assertions";

  /** The check that no actor throws another exception, in a scenario with {@code survives}. */
  public static final String EXCEPTIONS = "no exception";

  /** The check of the operations against their sequential models. */
  public static final String LINEARIZABLE = "linearizable";

  /** The check that operations succeed again after the last fault. */
  public static final String PROGRESS = "progress";

  /** The name of the check that each operation ends within {@code operationsWithin}. */
  public static final String TIME_LIMIT = "time limit";

  /** The check that each whole program runs again after the last fault; listed only if violated. */
  static final String RECOVERY = "programs recover";

  /** Of a run that has checked nothing in Java. */
  public static final Checks NONE =
      new Checks(
          List.of(),
          List.of(),
          new Operations(0, 0, 0),
          List.of(),
          new Contents(0, 0),
          List.of(),
          List.of());

  /** How a check ended, from best to worst. */
  public enum Outcome {
    HOLDS,
    /** This run gave it nothing to judge; another may. */
    UNTESTED,
    /** It was too large to decide, or wrongly recorded, so the run does not pass. */
    UNKNOWN,
    VIOLATED;

    /** The name used in output. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The result of one check.
   *
   * @param violation when it was violated; null if it was not
   * @param reason why it does not hold, in one or more lines; empty if it holds
   */
  public record Check(String name, Outcome outcome, @Nullable Duration violation, String reason) {
    public Check {
      reason = Masking.shown(reason);
    }

    static Check holds(String name) {
      return new Check(name, Outcome.HOLDS, null, "");
    }

    static Check untested(String name, String reason) {
      return new Check(name, Outcome.UNTESTED, null, reason);
    }

    static Check unknown(String name, String reason) {
      return new Check(name, Outcome.UNKNOWN, null, reason);
    }

    static Check violated(String name, long timeNanos, String reason) {
      return new Check(name, Outcome.VIOLATED, Duration.ofNanos(timeNanos), reason);
    }
  }

  /** Counts of operations. */
  public record Operations(long ok, long failed, long unknown) {
    public Operations plus(Operations other) {
      return new Operations(ok + other.ok, failed + other.failed, unknown + other.unknown);
    }

    public long total() {
      return ok + failed + unknown;
    }
  }

  /**
   * Hashes of the values that the trace hash omits. Compare them only within one version.
   *
   * @param resultsHash covers the results of the recorded operations
   * @param bytesHash covers the serialized data in messages and the output of Linux programs, if
   *     the run has a schedule
   * @param statesHash covers the published states
   */
  public record Contents(long resultsHash, long bytesHash, long statesHash) {
    /** Creates the hashes of a run without published states. */
    public Contents(long resultsHash, long bytesHash) {
      this(resultsHash, bytesHash, 0);
    }
  }

  public Checks {
    results = List.copyOf(results);
    drawn = List.copyOf(drawn);
    unused = List.copyOf(unused);
    usage = List.copyOf(usage);
    sightings = List.copyOf(sightings);
  }

  /** The checks that ended in this way. */
  public List<Check> with(Outcome outcome) {
    return results.stream().filter(check -> check.outcome() == outcome).toList();
  }

  /** Finds a check by its name. */
  public Optional<Check> named(String name) {
    return results.stream().filter(check -> check.name().equals(name)).findFirst();
  }
}
