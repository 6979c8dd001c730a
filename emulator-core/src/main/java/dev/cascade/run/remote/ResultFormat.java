package dev.cascade.run.remote;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import dev.cascade.engine.Lag;
import dev.cascade.engine.MessageCounts;
import dev.cascade.engine.RequestSpan;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.Teamwork;
import dev.cascade.engine.WorkCounts;
import dev.cascade.engine.census.Census;
import dev.cascade.mesh.RemoteException;
import dev.cascade.mesh.ValueMapper;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.property.Conclusion;
import dev.cascade.property.Expectations;
import dev.cascade.property.ProbeResult;
import dev.cascade.property.PropertyResult;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Result;
import dev.cascade.property.TimelineEntry;
import dev.cascade.property.TimelineFinding;
import dev.cascade.run.Checkpoints;
import dev.cascade.run.Checks;
import dev.cascade.run.Ending;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MissedFault;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.SkippedProperties;
import dev.cascade.run.ThresholdVerdict;
import dev.cascade.run.TimelineVerdict;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.Limit;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.ScheduleCounts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts the result of a run to bytes and back, for JVMs of the same version. The scenario and
 * options are omitted because the reader has them. The decoded result produces the same run folder.
 */
public final class ResultFormat {
  // The names of hosts and processes come again and again: each is written once.
  private static final ObjectMapper MAPPER =
      ValueMapper.builder(CBORFactory.builder().enable(CBORGenerator.Feature.STRINGREF).build())
          .build();

  private ResultFormat() {}

  // ---- serialized form: a RunResult without the data that its scenario provides

  private record Content(
      String scenario,
      long seed,
      List<String> mitigations,
      End end,
      Findings findings,
      Recording recording) {}

  private record End(
      Ending ending, Duration virtualTime, Duration wallTime, @Nullable Failure failure) {}

  private record Failure(
      RunFailure.Kind kind,
      long timeNanos,
      String actor,
      String message,
      List<String> lastEvents,
      RemoteException.@Nullable Trace cause) {}

  private record Findings(
      Verdict verdict,
      List<Property> properties,
      List<Entry> timeline,
      List<ProbeResult> steadyBefore,
      List<ProbeResult> steadyAfter,
      Map<String, @Nullable Double> measurements,
      Map<String, String> unmeasured,
      List<MissedFault> missedFaults,
      List<MissedFault> unmetFaults,
      Checks checks) {}

  private record Property(
      PropertyResult result, Conclusion conclusion, List<Threshold> thresholds) {}

  private record Threshold(Result result, @Nullable Double measured) {}

  private record Entry(
      @Nullable Duration expected,
      @Nullable Duration measured,
      Duration tolerance,
      Result result,
      @Nullable String reason,
      Conclusion conclusion,
      boolean isScored) {}

  private record Recording(
      String traceHash,
      long events,
      Messages messages,
      Work work,
      ByteBuffer series,
      List<JournalEntry> journal,
      List<RequestSpan> requests,
      long requestsLeftOut,
      ByteBuffer checkpoints,
      @Nullable ScheduleCounts schedule,
      @Nullable Lag lag,
      @Nullable Teamwork teamwork,
      Census census,
      List<String> log,
      Map<String, String> binaries) {}

  private record Messages(
      long sent,
      long duplicated,
      long handled,
      List<Dropped> dropped,
      long lostInCrashes,
      long queued,
      long inFlight) {
    static Messages of(MessageCounts counts) {
      List<Dropped> dropped = new ArrayList<>();
      counts.dropped().forEach((drop, count) -> dropped.add(new Dropped(drop, count)));
      return new Messages(
          counts.sent(),
          counts.duplicated(),
          counts.handled(),
          dropped,
          counts.lostInCrashes(),
          counts.queued(),
          counts.inFlight());
    }

    MessageCounts counts() {
      Map<MessageCounts.Drop, Long> byDrop = new TreeMap<>();
      dropped.forEach(some -> byDrop.put(some.drop(), some.count()));
      return new MessageCounts(sent, duplicated, handled, byDrop, lostInCrashes, queued, inFlight);
    }
  }

  private record Dropped(MessageCounts.Drop drop, long count) {}

  private record Work(
      List<Booked> accounts,
      WorkCounts.Amount own,
      WorkCounts.Amount unfinished,
      long cpuNanosUsed) {
    static Work of(WorkCounts counts) {
      List<Booked> accounts = new ArrayList<>();
      counts.accounts().forEach((account, amount) -> accounts.add(new Booked(account, amount)));
      return new Work(accounts, counts.own(), counts.unfinished(), counts.cpuNanosUsed());
    }

    WorkCounts counts() {
      Map<WorkCounts.Account, WorkCounts.Amount> byAccount = new TreeMap<>();
      accounts.forEach(some -> byAccount.put(some.account(), some.amount()));
      return new WorkCounts(byAccount, own, unfinished, cpuNanosUsed);
    }
  }

  private record Booked(WorkCounts.Account account, WorkCounts.Amount amount) {}

  // ---- writing

  /** The result as bytes. */
  public static byte[] write(RunResult result) {
    try {
      return MAPPER.writeValueAsBytes(
          new Content(
              result.scenario().metadata().name(),
              result.scenario().timing().seed(),
              result.scenario().active(),
              end(result.end()),
              findings(result.findings()),
              recording(result.recording())));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static End end(RunResult.End end) {
    RunFailure failure = end.failure();
    return new End(
        end.ending(),
        end.virtualTime(),
        end.wallTime(),
        failure == null
            ? null
            : new Failure(
                failure.kind(),
                failure.timeNanos(),
                failure.actor(),
                failure.message(),
                failure.lastEvents(),
                RemoteException.Trace.of(failure.cause())));
  }

  private static Findings findings(RunResult.Findings findings) {
    List<Property> properties = new ArrayList<>();
    for (PropertyVerdict property : findings.properties()) {
      List<Threshold> thresholds =
          property.thresholds().stream()
              .map(threshold -> new Threshold(threshold.result(), threshold.measured()))
              .toList();
      properties.add(new Property(property.result(), property.conclusion(), thresholds));
    }
    List<Entry> timeline = new ArrayList<>();
    for (TimelineVerdict entry : findings.timeline()) {
      TimelineFinding finding = entry.finding();
      timeline.add(
          new Entry(
              finding.expected(),
              finding.measured(),
              finding.tolerance(),
              finding.result(),
              finding.reason(),
              entry.conclusion(),
              entry.isScored()));
    }
    return new Findings(
        findings.verdict(),
        properties,
        timeline,
        findings.steadyBefore(),
        findings.steadyAfter(),
        findings.measurements(),
        findings.unmeasured(),
        findings.missedFaults(),
        findings.unmetFaults(),
        findings.checks());
  }

  private static Recording recording(RunResult.Recording recording) throws IOException {
    ByteArrayOutputStream series = new ByteArrayOutputStream();
    SeriesFile.write(recording.series(), recording.metrics(), series);
    ByteArrayOutputStream checkpoints = new ByteArrayOutputStream();
    recording.checkpoints().write(checkpoints);
    return new Recording(
        recording.traceHash(),
        recording.events(),
        Messages.of(recording.messages()),
        Work.of(recording.work()),
        ByteBuffer.wrap(series.toByteArray()),
        recording.journal(),
        recording.requests().kept(),
        recording.requests().leftOut(),
        ByteBuffer.wrap(checkpoints.toByteArray()),
        recording.schedule(),
        recording.lag(),
        recording.teamwork(),
        recording.census(),
        recording.log(),
        recording.binaries());
  }

  // ---- reading

  /**
   * Reads what {@link #write} wrote.
   *
   * @param scenario the scenario that was run
   * @param options how it was run
   * @throws IllegalArgumentException if another scenario was run
   */
  public static RunResult read(byte[] bytes, Scenario scenario, RunOptions options) {
    try {
      Content content = MAPPER.readValue(bytes, Content.class);
      if (!content.scenario().equals(scenario.metadata().name())
          || content.seed() != scenario.timing().seed()
          || !content.mitigations().equals(scenario.active())) {
        throw new IllegalArgumentException(
            "The result is of (%s, seed %d, mitigations %s), not of (%s, seed %d, mitigations %s)."
                .formatted(
                    content.scenario(),
                    content.seed(),
                    content.mitigations(),
                    scenario.metadata().name(),
                    scenario.timing().seed(),
                    scenario.active()));
      }
      return new RunResult(
          scenario,
          options,
          end(content.end()),
          findings(content.findings(), scenario),
          recording(content.recording()));
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private static RunResult.End end(End end) {
    Failure failure = end.failure();
    return new RunResult.End(
        end.ending(),
        end.virtualTime(),
        end.wallTime(),
        failure == null
            ? null
            : new RunFailure(
                failure.kind(),
                failure.timeNanos(),
                failure.actor(),
                failure.message(),
                failure.lastEvents(),
                failure.cause() == null ? null : new RemoteException(failure.cause())));
  }

  private static RunResult.Findings findings(Findings findings, Scenario scenario) {
    Expectations expectations = SkippedProperties.expectations(scenario);
    List<PropertyVerdict> properties = new ArrayList<>();
    for (int i = 0; i < findings.properties().size(); i++) {
      PropertySpec spec = scenario.properties().get(i);
      Property property = findings.properties().get(i);
      List<Limit> limits = scenario.thresholds().getOrDefault(spec.name(), List.of());
      List<ThresholdVerdict> thresholds = new ArrayList<>();
      for (int j = 0; j < limits.size(); j++) {
        Threshold threshold = property.thresholds().get(j);
        thresholds.add(
            new ThresholdVerdict(limits.get(j), threshold.result(), threshold.measured()));
      }
      properties.add(
          new PropertyVerdict(
              spec,
              property.result(),
              expectations.of(spec.name()),
              property.conclusion(),
              thresholds));
    }
    List<TimelineVerdict> timeline = new ArrayList<>();
    for (int i = 0; i < findings.timeline().size(); i++) {
      TimelineEntry spec = scenario.timeline().entries().get(i);
      Entry entry = findings.timeline().get(i);
      TimelineFinding finding =
          new TimelineFinding(
              spec,
              entry.expected(),
              entry.measured(),
              entry.tolerance(),
              entry.result(),
              entry.reason());
      timeline.add(
          new TimelineVerdict(
              finding, expectations.of(spec.name()), entry.conclusion(), entry.isScored()));
    }
    return new RunResult.Findings(
        findings.verdict(),
        properties,
        timeline,
        findings.steadyBefore(),
        findings.steadyAfter(),
        findings.measurements(),
        findings.unmeasured(),
        findings.missedFaults(),
        findings.unmetFaults(),
        findings.checks());
  }

  private static RunResult.Recording recording(Recording recording) throws IOException {
    SeriesFile.Content series =
        SeriesFile.read(new ByteBufferBackedInputStream(recording.series()));
    return new RunResult.Recording(
        recording.traceHash(),
        recording.events(),
        recording.messages().counts(),
        recording.work().counts(),
        series.store(),
        series.infos(),
        recording.journal(),
        new RunResult.Requests(recording.requests(), recording.requestsLeftOut()),
        Checkpoints.read(new ByteBufferBackedInputStream(recording.checkpoints())),
        recording.schedule(),
        recording.lag(),
        recording.teamwork(),
        null,
        recording.census(),
        recording.log(),
        recording.binaries());
  }
}
