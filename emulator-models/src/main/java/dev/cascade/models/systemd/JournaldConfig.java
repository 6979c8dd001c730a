package dev.cascade.models.systemd;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Ratio;
import java.time.Duration;

/** Settings of journald. */
public record JournaldConfig(
    @Guess("a system call and an append")
        @JsonProperty(defaultValue = "25us")
        @JsonPropertyDescription("CPU time of a line that journald receives.")
        Duration line,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the machine starts with old journals, which make journald waste CPU time.")
        boolean oldJournals,
    @Guess("a post-mortem's \"a lot of CPU\"")
        @JsonProperty(defaultValue = "80%")
        @JsonPropertyDescription(
            "Share of one core that journald uses while it has old journals open. It opens those that exist when it starts.")
        Ratio burn,
    @JsonProperty(defaultValue = "kept-on-restart")
        @JsonPropertyDescription(
            "Exits of journald that other programs' standard outputs survive: none"
                + " (lost-on-restart, systemd before 219 and RHEL 7), a restart (kept-on-restart,"
                + " 219 to 232, CoreOS in 2016), or also a crash (kept-on-crash, later). A stop and"
                + " a start always break them.")
        Streams streams) {
  public JournaldConfig {
    Durations.requirePositive("line", line);
  }
}
