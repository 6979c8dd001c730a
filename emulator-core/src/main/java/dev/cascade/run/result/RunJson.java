package dev.cascade.run.result;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.engine.Lag;
import dev.cascade.engine.Loss;
import dev.cascade.engine.MessageCounts;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.Teamwork;
import dev.cascade.property.ProbeResult;
import dev.cascade.property.PropertyResult;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Stretch;
import dev.cascade.property.TimelineFinding;
import dev.cascade.random.DurationText;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.ThresholdVerdict;
import dev.cascade.run.TimelineVerdict;
import dev.cascade.scenario.GuessedValue;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A run as JSON; keys keep their order, numbers are in base units. */
public final class RunJson {
  /** Writes JSON for files and for people: indented, numbers without exponents. */
  public static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .enable(SerializationFeature.INDENT_OUTPUT)
          .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
          .build();

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private RunJson() {}

  /**
   * The summary that {@code run -o json} prints.
   *
   * @param folder where the run is kept, or null
   */
  public static ObjectNode summary(RunResult result, @Nullable String folder) {
    ObjectNode json = NODES.objectNode();
    head(json, result);
    json.put("virtualSeconds", JsonNumbers.seconds(result.end().virtualTime()));
    json.put("wallSeconds", wallSeconds(result));
    lag(json, result);
    teamwork(json, result);
    json.put("events", result.recording().events());
    json.set("messages", messages(result.recording().messages()));
    json.set("work", WorkJson.of(result.recording().work()));
    ArrayNode properties = json.putArray("properties");
    for (PropertyVerdict property : result.findings().properties()) {
      properties.add(brief(property));
    }
    timeline(json, result);
    measurements(json, result.findings());
    json.put("runFolder", folder);
    return json;
  }

  /** The summary with the run's answer inserted after the header fields. */
  public static ObjectNode summary(RunResult result, Answer answer, @Nullable String folder) {
    ObjectNode json = NODES.objectNode();
    head(json, result);
    json.set("answer", AnswerJson.of(answer));
    json.setAll(summary(result, folder));
    return json;
  }

  /**
   * The content of {@code results.json}; it omits values that differ between repetitions of a run.
   */
  public static ObjectNode results(RunResult result, Answer answer) {
    ObjectNode json = NODES.objectNode();
    head(json, result);
    json.set("answer", AnswerJson.of(answer));
    json.put("title", result.scenario().metadata().title());
    json.put("description", result.scenario().metadata().description());
    json.put("scenarioHash", result.scenario().hash());
    json.put("ending", result.end().ending().word());
    json.put("virtualSeconds", JsonNumbers.seconds(result.end().virtualTime()));
    json.set("messages", messages(result.recording().messages()));
    json.set("work", WorkJson.of(result.recording().work()));
    ArrayNode drops = json.putArray("drops");
    result.recording().messages().dropped().forEach((drop, count) -> drops.add(drop(drop, count)));
    ArrayNode properties = json.putArray("properties");
    for (PropertyVerdict property : result.findings().properties()) {
      properties.add(full(property));
    }
    timeline(json, result);
    ObjectNode steady = json.putObject("steadyState");
    steady.set("before", probes(result.findings().steadyBefore()));
    steady.set("after", probes(result.findings().steadyAfter()));
    measurements(json, result.findings());
    json.set("guesses", guesses(result.scenario().guesses()));
    RunFailure failure = result.end().failure();
    if (failure != null) {
      json.set("failure", failure(failure));
    }
    return json;
  }

  private static void head(ObjectNode json, RunResult result) {
    json.put("verdict", result.verdict().word());
    json.put("scenario", result.scenario().metadata().name());
    json.put("seed", result.scenario().timing().seed());
    ArrayNode mitigations = json.putArray("mitigations");
    result.scenario().active().forEach(mitigations::add);
    json.put("traceHash", repeatableHash(result));
    json.put("timeMode", timeMode(result));
  }

  /** The reproducible trace hash; null in real time, where runs are not reproducible. */
  public static @Nullable String repeatableHash(RunResult result) {
    return result.options().isRealTime() ? null : result.recording().traceHash();
  }

  /** The value of {@code --time}: virtual or real. */
  public static String timeMode(RunResult result) {
    return result.options().clock().name().toLowerCase(Locale.ROOT);
  }

  /** How far a run in real time fell behind the wall clock. */
  public static void lag(ObjectNode json, RunResult result) {
    Lag lag = result.recording().lag();
    if (lag != null) {
      json.putObject("wallClockLag")
          .put("longestSeconds", JsonNumbers.seconds(lag.longest()))
          .put("pausedSeconds", JsonNumbers.seconds(lag.paused()))
          .put("lateMessages", lag.lateMessages())
          .put("longestMessageDelaySeconds", JsonNumbers.seconds(lag.longestDelay()));
    }
  }

  /** Adds how several JVMs shared the run; adds nothing for a single JVM. */
  public static void teamwork(ObjectNode json, RunResult result) {
    Teamwork teamwork = result.recording().teamwork();
    if (teamwork == null) {
      return;
    }
    ArrayNode jvms = json.putArray("jvms");
    for (Teamwork.Member member : teamwork.members()) {
      ObjectNode jvm = jvms.addObject();
      jvm.put("name", member.name());
      jvm.put("hosts", member.hosts());
      jvm.put("events", member.events());
      jvm.put("windows", member.windows());
      jvm.put("messages", member.messages());
      ArrayNode waited = jvm.putArray("waitedSeconds");
      member.waitedNanos().forEach(nanos -> waited.add(seconds(nanos)));
    }
    ArrayNode losses = json.putArray("lostJvms");
    for (Loss loss : teamwork.losses()) {
      losses
          .addObject()
          .put("atSeconds", JsonNumbers.seconds(Duration.ofNanos(loss.timeNanos())))
          .put("reason", loss.reason())
          .put("jvmsLeft", loss.membersLeft())
          .put("repeatedSeconds", seconds(loss.repeatedNanos()));
    }
  }

  private static BigDecimal seconds(long wallNanos) {
    return BigDecimal.valueOf(wallNanos / 1_000_000, 3);
  }

  /** Wall time in seconds, truncated to milliseconds because finer digits are noise. */
  public static BigDecimal wallSeconds(RunResult result) {
    return BigDecimal.valueOf(result.end().wallTime().toMillis(), 3);
  }

  private static ObjectNode messages(MessageCounts counts) {
    return NODES
        .objectNode()
        .put("sent", counts.sent())
        .put("duplicated", counts.duplicated())
        .put("handled", counts.handled())
        .put("dropped", counts.droppedTotal())
        .put("lostInCrashes", counts.lostInCrashes())
        .put("queued", counts.queued())
        .put("inFlight", counts.inFlight());
  }

  private static ObjectNode drop(MessageCounts.Drop drop, long count) {
    return NODES
        .objectNode()
        .put("place", drop.place())
        .put("type", drop.type())
        .put("reason", drop.reason())
        .put("count", count);
  }

  private static ObjectNode brief(PropertyVerdict property) {
    PropertyResult result = property.result();
    ObjectNode json = NODES.objectNode();
    json.put("name", property.name());
    json.put("result", result.result().word());
    json.set("expected", MAPPER.valueToTree(property.expected().written()));
    json.put("measured", JsonNumbers.of(result.measured()));
    json.put("firstViolation", JsonNumbers.seconds(result.firstViolation()));
    if (!property.thresholds().isEmpty()) {
      json.set("thresholds", thresholds(property.thresholds()));
    }
    return json;
  }

  /** The timeline's entries, if there are any. */
  private static void timeline(ObjectNode json, RunResult result) {
    if (result.findings().timeline().isEmpty()) {
      return;
    }
    ArrayNode entries = json.putArray("timeline");
    for (TimelineVerdict verdict : result.findings().timeline()) {
      TimelineFinding finding = verdict.finding();
      ObjectNode entry = entries.addObject();
      entry.put("name", verdict.name());
      put(entry, "description", finding.entry().description());
      entry.put("clock", finding.entry().clock().toString());
      entry.put("kind", finding.entry().key());
      entry.put("scored", verdict.isScored());
      entry.put("expected", seconds(finding.expected()));
      entry.put("measured", seconds(finding.measured()));
      entry.put("tolerance", seconds(finding.tolerance()));
      entry.put("result", finding.result().word());
      if (verdict.isScored()) {
        entry.put("conclusion", verdict.conclusion().match().word());
      }
      entry.put("reason", finding.reason());
    }
  }

  private static ArrayNode thresholds(List<ThresholdVerdict> thresholds) {
    ArrayNode json = NODES.arrayNode();
    for (ThresholdVerdict threshold : thresholds) {
      json.addObject()
          .put("threshold", threshold.limit().text())
          .put("result", threshold.result().word())
          .put("measured", JsonNumbers.of(threshold.measured()))
          .put("measure", threshold.limit().measure().name().toLowerCase(Locale.ROOT));
    }
    return json;
  }

  private static ObjectNode full(PropertyVerdict property) {
    PropertyResult result = property.result();
    ObjectNode json = brief(property);
    json.set("rule", rule(property));
    json.put("severity", property.spec().severity().name().toLowerCase(Locale.ROOT));
    json.put("conclusion", property.conclusion().match().word());
    json.put("reasoning", property.conclusion().reasoning());
    json.put("longestViolation", seconds(result.longestViolation()));
    ArrayNode violations = json.putArray("violations");
    for (Stretch stretch : result.violations()) {
      violations.addArray().add(seconds(stretch.from())).add(seconds(stretch.to()));
    }
    json.put("slowestResponse", JsonNumbers.seconds(result.slowestResponse()));
    json.put("reason", result.reason());
    ArrayNode notes = json.putArray("notes");
    result.notes().forEach(notes::add);
    return json;
  }

  /** The property's definition, with the keys of the scenario file. */
  private static ObjectNode rule(PropertyVerdict property) {
    ObjectNode json = NODES.objectNode();
    if (!property.thresholds().isEmpty()) {
      return json.put(
          "thresholds",
          property.thresholds().stream()
              .map(threshold -> threshold.limit().text())
              .collect(Collectors.joining(", ")));
    }
    PropertySpec spec = property.spec();
    json.put(spec.mode().name().toLowerCase(Locale.ROOT), spec.expression());
    put(json, "when", spec.when());
    put(json, "within", spec.within());
    put(json, "holdsFor", spec.holdsFor());
    put(json, "for", spec.forDuration());
    put(json, "description", spec.description());
    return json;
  }

  private static void put(ObjectNode json, String key, @Nullable Object value) {
    if (value instanceof Duration duration) {
      json.put(key, DurationText.format(duration));
    } else if (value != null) {
      json.put(key, value.toString());
    }
  }

  private static @Nullable BigDecimal seconds(@Nullable Duration duration) {
    return JsonNumbers.seconds(duration);
  }

  private static ArrayNode probes(List<ProbeResult> probes) {
    ArrayNode json = NODES.arrayNode();
    for (ProbeResult probe : probes) {
      json.addObject()
          .put("name", probe.name())
          .put("result", probe.result().word())
          .put("measured", JsonNumbers.of(probe.measured()));
    }
    return json;
  }

  private static void measurements(ObjectNode json, RunResult.Findings findings) {
    ObjectNode numbers = json.putObject("measurements");
    findings.measurements().forEach((name, value) -> numbers.put(name, JsonNumbers.of(value)));
    if (!findings.unmeasured().isEmpty()) {
      findings.unmeasured().forEach(json.putObject("unmeasured")::put);
    }
  }

  private static ArrayNode guesses(List<GuessedValue> guesses) {
    ArrayNode json = NODES.arrayNode();
    for (GuessedValue guess : guesses) {
      json.addObject()
          .put("path", guess.path())
          .put("value", guess.value())
          .put("unit", guess.unit())
          .put("note", guess.note());
    }
    return json;
  }

  private static ObjectNode failure(RunFailure failure) {
    ObjectNode json = NODES.objectNode();
    json.put("kind", failure.kind().name().toLowerCase(Locale.ROOT));
    json.put("time", JsonNumbers.seconds(Duration.ofNanos(failure.timeNanos())));
    json.put("actor", failure.actor());
    json.put("message", failure.message());
    ArrayNode last = json.putArray("lastEvents");
    failure.lastEvents().forEach(last::add);
    return json;
  }

  /** One line of {@code journal.jsonl}. */
  public static ObjectNode journal(JournalEntry entry) {
    ObjectNode json = NODES.objectNode();
    json.put("time", JsonNumbers.seconds(Duration.ofNanos(entry.timeNanos())));
    json.put("kind", entry.kind().word());
    json.put("name", entry.name());
    entry.fields().forEach((key, value) -> json.put(clearOf(key), value));
    return json;
  }

  /** Renames a model's field if it collides with a reserved key. */
  private static String clearOf(String key) {
    return key.equals("time") || key.equals("kind") || key.equals("name") ? key + "_" : key;
  }

  /** JSON as text, indented, with a line break at its end. */
  public static String text(Object json) {
    try {
      return MAPPER.writeValueAsString(json) + "\n";
    } catch (JsonProcessingException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** JSON as text in one line. */
  public static String line(ObjectNode json) {
    try {
      return MAPPER.writer().without(SerializationFeature.INDENT_OUTPUT).writeValueAsString(json)
          + "\n";
    } catch (JsonProcessingException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
