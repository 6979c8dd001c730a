package dev.cascade.models.program;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The sign that a program serves. */
public record ReadyWhen(
    @JsonPropertyDescription("TCP port on which it listens.") @Nullable Integer port,
    @JsonPropertyDescription("Text within a line that it prints.") @Nullable String line,
    @JsonPropertyDescription(
            "Whether it stands for a server that was set up long ago: all other programs wait for it, and its files are synced when it is first ready.")
        @JsonProperty(defaultValue = "false")
        boolean infrastructure) {
  public ReadyWhen {
    if ((port == null) == (line == null) || (line != null && line.isBlank())) {
      throw new IllegalArgumentException("A readyWhen needs either a port or the text of a line.");
    }
    if (port != null && (port < 1 || port > 65_535)) {
      throw new IllegalArgumentException("The port (%s) must be from 1 to 65535.".formatted(port));
    }
  }
}
