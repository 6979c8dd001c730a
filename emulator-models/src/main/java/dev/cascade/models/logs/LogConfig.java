package dev.cascade.models.logs;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Bandwidth;
import dev.cascade.node.Guess;
import dev.cascade.node.Rate;
import dev.cascade.node.Ratio;
import dev.cascade.node.Reference;
import dev.cascade.node.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How a process logs, and where its lines go. */
@RecordBuilder
public record LogConfig(
    @JsonPropertyDescription(
            "Topology entry of the model kinesis to which the host's agent sends the lines.")
        String stream,
    @JsonPropertyDescription(
            "Bandwidth of the INFO lines that a process writes regardless of what happens; omit for"
                + " none. 20kB/s fits a busy service; the rateLimit does not apply.")
        @Nullable Bandwidth normal,
    @Guess("a line of a hundred to a few hundred characters")
        @JsonProperty(defaultValue = "200B")
        @JsonPropertyDescription("Size of a line, 1B to 1MB, unless its writer sets another.")
        Size lineSize,
    @Guess("no stack traces")
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of lines of an error, its stack trace included, unless its writer sets another.")
        int errorLines,
    @Guess("a pattern layout and a write")
        @JsonProperty(defaultValue = "20us")
        @JsonPropertyDescription(
            "CPU time to format and write a line, on the appender's own thread.")
        Duration lineCpu,
    @JsonProperty(defaultValue = "256")
        @JsonPropertyDescription(
            "Capacity of the appender's queue in lines. The default is that of Logback's"
                + " AsyncAppender.")
        int queueSize,
    @JsonProperty(defaultValue = "20%")
        @JsonPropertyDescription(
            "Free share of the appender's queue below which TRACE, DEBUG and INFO lines are"
                + " dropped. The default is Logback's.")
        Ratio discardingThreshold,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Drops WARN and ERROR lines, too, when the appender's queue is full, instead of"
                + " blocking their writers. The default is Logback's.")
        boolean neverBlock,
    @JsonPropertyDescription(
            "Limit of lines per second for each kind of line in a process, at least 1/s; omit for"
                + " no limit.")
        @Nullable Rate rateLimit,
    @JsonProperty(defaultValue = "64Ki")
        @JsonPropertyDescription(
            "Capacity of the pipe or file between a process and the agent. The default is that of"
                + " a Linux pipe, see pipe(7).")
        Size fileSize,
    @JsonProperty(defaultValue = "block")
        @JsonPropertyDescription(
            "Reaction to a full pipe or file: the process waits (block, as with a pipe), or the"
                + " oldest lines are lost (rotate).")
        WhenFull whenFull,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription(
            "Settings of the agent on each host, which sends the lines to the stream.")
        AgentConfig agent) {
  private static final long MAX_LINE_BYTES = 1_000_000;

  public LogConfig {
    if (lineSize.bytes() < 1 || lineSize.bytes() > MAX_LINE_BYTES) {
      throw new IllegalArgumentException(
          "The lineSize ("
              + lineSize
              + ") must be 1B to 1MB, the size limit of a record. Maybe 200B?");
    }
    if (errorLines < 1) {
      throw new IllegalArgumentException(
          "The errorLines (" + errorLines + ") must be at least 1. Maybe 30, as in a stack trace?");
    }
    if (lineCpu.isNegative()) {
      throw new IllegalArgumentException(
          "The lineCpu (" + lineCpu + ") cannot be negative. Maybe 20us?");
    }
    if (queueSize < 1) {
      throw new IllegalArgumentException(
          "The queueSize (" + queueSize + ") must be at least 1. Maybe 256?");
    }
    if (rateLimit != null && rateLimit.perSecond() < 1) {
      throw new IllegalArgumentException(
          "The rateLimit (" + rateLimit + ") must be at least 1/s. Maybe 100/s?");
    }
    if (fileSize.bytes() < lineSize.bytes()) {
      throw new IllegalArgumentException(
          "The fileSize ("
              + fileSize
              + ") must hold a line ("
              + lineSize
              + "). Maybe 64Ki, as a pipe does?");
    }
  }

  /** Logback's defaults, and a pipe to the agent. */
  public static LogConfig of(String stream) {
    return withDefaults(LogConfigCopy.builder()).stream(stream).build();
  }

  /** Returns a copy with the given bandwidth of baseline INFO lines. */
  public LogConfig normal(Bandwidth newNormal) {
    return LogConfigCopy.of(this).normal(newNormal).build();
  }

  /** Returns a copy with another file between process and agent. */
  public LogConfig file(Size newSize, WhenFull newWhenFull) {
    return LogConfigCopy.of(this).fileSize(newSize).whenFull(newWhenFull).build();
  }

  /** Returns the reference to the stream's topology entry. */
  public Reference reference() {
    return Reference.to(stream, "kinesis");
  }

  /** Returns a copy with another agent. */
  public LogConfig agent(AgentConfig newAgent) {
    return LogConfigCopy.of(this).agent(newAgent).build();
  }
}
