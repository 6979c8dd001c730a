package dev.cascade.models.pekko;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Cost;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The cost and the mailbox of some actors. For each of the two, the first rule that sets it counts.
 */
public record ActorRule(
    @JsonPropertyDescription(
            "Paths of the actors, such as /user/worker/* or /system/sharding/Account/*/*. A * stands for one name, and a last ** for the rest.")
        String path,
    @JsonPropertyDescription("CPU time of each message, on a thread of the actor's dispatcher.")
        @JsonProperty(defaultValue = "0s")
        Duration cpu,
    @JsonPropertyDescription(
            "Time for which each message then blocks that thread, as a JDBC call would.")
        @JsonProperty(defaultValue = "0s")
        Duration blocks,
    @JsonPropertyDescription(
            "Number of messages that may wait; further ones are dropped. If absent, the actor's own mailbox decides.")
        @Nullable Integer mailbox) {
  public ActorRule {
    if (!path.matches("/\\*\\*|/(user|system|remote|\\*)(/([^/*]+|\\*))*(/\\*\\*)?")) {
      throw new IllegalArgumentException(
          "The path (%s) must begin with /user or /system, and a * must stand for a whole name. Maybe /user/**?"
              .formatted(path));
    }
    if (mailbox != null && mailbox < 1) {
      throw new IllegalArgumentException(
          "The mailbox (%s) must hold at least 1 message.".formatted(mailbox));
    }
    if (Cost.of(cpu, blocks).isFree() && mailbox == null) {
      throw new IllegalArgumentException(
          "The rule for %s has no effect. Maybe give it cpu, blocks or mailbox?".formatted(path));
    }
  }
}
