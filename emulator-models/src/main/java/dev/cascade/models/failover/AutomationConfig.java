package dev.cascade.models.failover;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.classifier.ClassifierConfig;
import dev.cascade.models.files.DiskConfig;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Ratio;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** An automation program, with the classifier on its own host. */
public record AutomationConfig(
    @JsonPropertyDescription("Classifier, and the foreground jobs that change it.")
        ClassifierConfig classifier,
    @JsonProperty(defaultValue = "{}") @JsonPropertyDescription("Disk that holds the classifier.")
        DiskConfig disk,
    @JsonPropertyDescription(
            "Service whose addresses the automation looks after, by its name in the classifier.")
        String service,
    @JsonPropertyDescription("Topology entry of the service's virtual addresses.") String vips,
    @JsonPropertyDescription("Topology entry of the provider that moves the addresses.")
        String provider,
    @JsonProperty(defaultValue = "gateway")
        @JsonPropertyDescription(
            "Process of a node that answers health checks and gets the traffic of its addresses.")
        String nodeProcess,
    @JsonPropertyDescription("Topology entry that notifies people. If absent, nobody is notified.")
        @Nullable String pager,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Background job that checks the nodes and moves addresses.")
        Check check,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Timeouts and retries of requests to the provider.")
        CallsConfig calls,
    @Guess("a post-mortem's two minutes from the restart to the next check")
        @JsonProperty(defaultValue = "2m")
        @JsonPropertyDescription(
            "Time from the end of the automation's process to the start of the next one.")
        Duration boot,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the automation refuses a restart during a batch of moves, too. It always does while a foreground job works.")
        boolean backgroundBlocksRestart,
    @Guess("a program that hangs")
        @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Time that the automation has to refuse a restart. If it does not answer, its process is killed.")
        Duration answerTimeout) {
  public AutomationConfig {
    Durations.requirePositive("boot", boot);
    Durations.requirePositive("answerTimeout", answerTimeout);
  }

  /** Settings of the job that checks nodes and moves addresses. */
  public record Check(
      @Guess("a program that checks constantly")
          @JsonProperty(defaultValue = "60s")
          @JsonPropertyDescription(
              "Interval between the starts of two checks. After a batch that moved addresses, the next one starts at once.")
          Duration every,
      @JsonProperty(defaultValue = "/health")
          @JsonPropertyDescription("Path that a health check requests from a node.")
          String healthPath,
      @Guess("a health check's usual second")
          @JsonProperty(defaultValue = "1s")
          @JsonPropertyDescription(
              "Timeout of a health check, after which the node counts as unhealthy.")
          Duration healthTimeout,
      @JsonPropertyDescription(
              "Delay before a second read of the classifier. If the two reads differ, nothing is moved. If absent, there is only one.")
          @Nullable Duration confirmAfter,
      @JsonProperty(defaultValue = "100%")
          @JsonPropertyDescription(
              "Share of the addresses that a batch may move. A larger batch does not begin, and people are notified. 100% means no limit.")
          Ratio maxMoved,
      @JsonProperty(defaultValue = "1")
          @JsonPropertyDescription("Number of moves that the automation requests at once.")
          int parallel,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Whether people are notified of each move, not only at the end of the batch.")
          boolean notifyEach,
      @JsonProperty(defaultValue = "false")
          @JsonPropertyDescription(
              "Whether the automation keeps an unfinished batch on its disk and continues it after a restart.")
          boolean persistProgress,
      @JsonPropertyDescription(
              "Test of the first moved address before the others are moved. If it fails, the address moves back and people are notified. If absent, there is none.")
          @Nullable ProbeConfig probe) {
    public Check {
      Durations.requirePositive("every", every);
      Durations.requirePositive("healthTimeout", healthTimeout);
      if (confirmAfter != null) {
        Durations.requirePositive("confirmAfter", confirmAfter);
      }
      if (parallel < 1) {
        throw new IllegalArgumentException(
            "The parallel (" + parallel + ") must be at least 1: nothing would be moved.");
      }
    }
  }
}
