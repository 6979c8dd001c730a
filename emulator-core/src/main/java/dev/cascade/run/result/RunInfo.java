package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.cascade.engine.Lag;
import dev.cascade.engine.Teamwork;
import dev.cascade.run.PortReport;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.Version;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.Schedule;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code run.json}: how a run was made, and what differs between its repetitions.
 * While a run goes on, the file has only what {@link #unfinished} knows.
 *
 * @param cascade the version that made the run
 * @param scenarioFileHash the hash of {@code scenario.yaml}; null in folders of earlier versions
 * @param start when it began by the wall clock, in ISO 8601
 * @param ending the word of an {@link dev.cascade.run.Ending}, or {@code unfinished}
 * @param traceHash null in real time
 * @param command the command that repeats the run
 * @param binaries the SHA-256 of the real Linux programs and libraries that ran, by their paths
 */
public record RunInfo(
    String cascade,
    @Nullable String java,
    String scenario,
    String scenarioHash,
    @Nullable String scenarioFileHash,
    @JsonProperty(required = true) long seed,
    List<String> mitigations,
    @Nullable String schedule,
    int shards,
    boolean checked,
    @Nullable String timeMode,
    @Nullable String speed,
    long warmupNanos,
    @Nullable String start,
    String ending,
    @Nullable Verdict verdict,
    @Nullable String traceHash,
    @JsonProperty("virtualSeconds") Duration virtualTime,
    @Nullable BigDecimal wallSeconds,
    @JsonInclude(Include.NON_NULL) @Nullable WallClockLag wallClockLag,
    @JsonInclude(Include.NON_NULL) @Nullable PortReport realClients,
    @JsonInclude(Include.NON_EMPTY) List<Jvm> jvms,
    @JsonInclude(Include.NON_NULL) @JsonSetter(nulls = Nulls.SET) @Nullable List<LostJvm> lostJvms,
    long events,
    String command,
    @JsonInclude(Include.NON_EMPTY) Map<String, String> binaries) {

  /** How far a run in real time fell behind the wall clock. */
  public record WallClockLag(
      @JsonProperty("longestSeconds") Duration longest,
      @JsonProperty("pausedSeconds") Duration paused,
      long lateMessages,
      @JsonProperty("longestMessageDelaySeconds") Duration longestDelay) {

    /** Null in virtual time. */
    public static @Nullable WallClockLag of(RunResult result) {
      Lag lag = result.recording().lag();
      return lag == null
          ? null
          : new WallClockLag(lag.longest(), lag.paused(), lag.lateMessages(), lag.longestDelay());
    }
  }

  /**
   * One JVM's share of a run.
   *
   * @param parcels emulated messages and notices that it sent to other JVMs
   * @param bytes all that it sent at the end of windows; 0 if the run did not record it
   * @param waitedSeconds how long it waited for each of the JVMs
   */
  public record Jvm(
      String name,
      long hosts,
      long events,
      long windows,
      long messages,
      long parcels,
      long bytes,
      List<BigDecimal> waitedSeconds) {

    /** Empty if one JVM ran all. */
    public static List<Jvm> of(RunResult result) {
      Teamwork teamwork = result.recording().teamwork();
      if (teamwork == null) {
        return List.of();
      }
      List<Jvm> jvms = new ArrayList<>();
      for (Teamwork.Member one : teamwork.members()) {
        List<BigDecimal> waited = one.waitedNanos().stream().map(RunInfo::seconds).toList();
        jvms.add(
            new Jvm(
                one.name(),
                one.hosts(),
                one.events(),
                one.windows(),
                one.messages(),
                one.parcels(),
                one.bytes(),
                waited));
      }
      return List.copyOf(jvms);
    }
  }

  /**
   * The loss of a JVM.
   *
   * @param repeatedSeconds how long the others took to repeat the run up to there
   */
  public record LostJvm(
      @JsonProperty("atSeconds") Duration at,
      String reason,
      int jvmsLeft,
      BigDecimal repeatedSeconds) {

    /** Null if one JVM ran all. */
    public static @Nullable List<LostJvm> of(RunResult result) {
      Teamwork teamwork = result.recording().teamwork();
      return teamwork == null
          ? null
          : teamwork.losses().stream()
              .map(
                  one ->
                      new LostJvm(
                          Duration.ofNanos(one.timeNanos()),
                          one.reason(),
                          one.membersLeft(),
                          seconds(one.repeatedNanos())))
              .toList();
    }
  }

  public static RunInfo of(
      RunResult result, String scenarioFileHash, Instant start, String command) {
    Scenario scenario = result.scenario();
    Schedule schedule = scenario.timing().schedule();
    return new RunInfo(
        Version.of(),
        Runtime.version().toString(),
        scenario.metadata().name(),
        scenario.hash(),
        scenarioFileHash,
        scenario.timing().seed(),
        scenario.active(),
        schedule == null ? null : schedule.toString(),
        result.options().shards(),
        result.options().checked(),
        timeMode(result),
        result.options().isRealTime() ? "1x" : result.options().pace().toString(),
        scenario.timing().warmup().toNanos(),
        start.toString(),
        result.end().ending().word(),
        result.verdict(),
        repeatableHash(result),
        result.end().virtualTime(),
        wallSeconds(result),
        WallClockLag.of(result),
        result.recording().ports(),
        Jvm.of(result),
        LostJvm.of(result),
        result.recording().events(),
        command,
        result.recording().binaries());
  }

  /** Describes a run that has reached a virtual time. */
  public static RunInfo unfinished(Scenario scenario, Duration reached, String command) {
    return new RunInfo(
        Version.of(),
        null,
        scenario.metadata().name(),
        scenario.hash(),
        null,
        scenario.timing().seed(),
        scenario.active(),
        null,
        0,
        false,
        null,
        null,
        scenario.timing().warmup().toNanos(),
        null,
        "unfinished",
        null,
        null,
        reached,
        null,
        null,
        null,
        List.of(),
        null,
        0,
        command,
        Map.of());
  }

  /** Whether the run followed the wall clock. */
  @JsonIgnore
  public boolean isRealTime() {
    return "real".equals(timeMode);
  }

  /** Whether the run can be repeated with changes, to test causes and remedies. */
  @JsonIgnore
  public boolean isOpenToTrials() {
    return !isRealTime() && realClients == null;
  }

  /** The trace hash; null in real time, where runs are not reproducible. */
  static @Nullable String repeatableHash(RunResult result) {
    return result.options().isRealTime() ? null : result.recording().traceHash();
  }

  /** The value of {@code --time}: virtual or real. */
  static String timeMode(RunResult result) {
    return result.options().clock().name().toLowerCase(Locale.ROOT);
  }

  /** Wall time in seconds, truncated to milliseconds because finer digits are noise. */
  public static BigDecimal wallSeconds(RunResult result) {
    return seconds(result.end().wallTime().toNanos());
  }

  private static BigDecimal seconds(long wallNanos) {
    return BigDecimal.valueOf(wallNanos / 1_000_000, 3);
  }
}
