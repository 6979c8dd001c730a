package dev.cascade.models.pekko;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.ProgramAdapter;
import dev.cascade.node.Guess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** The settings of an entry of Pekko nodes. */
@RecordBuilder
public record PekkoConfig(
    @JsonPropertyDescription("The application, in the jars of --models or of the key jvm.")
        @Nullable ApplicationConfig application,
    @JsonPropertyDescription("Cores of each host, which also size the dispatchers.")
        @JsonProperty(defaultValue = "2")
        int cores,
    @JsonPropertyDescription(
            "Costs and mailboxes of actors. Without a rule a message takes no time.")
        List<ActorRule> actors,
    @JsonPropertyDescription(
            "Entry of Pekko nodes whose cluster these join. If absent, they form their own.")
        @Nullable String joins,
    @JsonPropertyDescription(
            "Whether only the application's own code joins the nodes, without seed nodes from Cascade.")
        @JsonProperty(defaultValue = "false")
        boolean ownJoining,
    @JsonPropertyDescription(
            "Entry of the model pekko-store that takes the place of the journal, the snapshot store and leases.")
        @Nullable String store,
    @JsonPropertyDescription(
            "Whether a node starts again after its ActorSystem has ended by itself, as in Kubernetes.")
        @JsonProperty(defaultValue = "true")
        boolean restarts,
    @JsonPropertyDescription(
            "Time from the exit of a JVM until the next one creates its ActorSystem.")
        @Guess("the start of a container and a JVM")
        @JsonProperty(defaultValue = "5s")
        Duration restartAfter,
    @JsonPropertyDescription("Time from SIGTERM until SIGKILL; the default is that of Kubernetes.")
        @JsonProperty(defaultValue = "30s")
        Duration grace,
    @JsonPropertyDescription(
            "Ready-made invariants, which then apply to each cluster of the scenario.")
        List<ClusterCheck> checks,
    @JsonPropertyDescription(
            "Lowest level of the log lines that are printed. If absent, only the first error of each kind is.")
        @Nullable Level log,
    @JsonPropertyDescription(
            "Refused. Leave it out: a node's threads, sockets and files are emulated.")
        List<String> allow,
    @JsonPropertyDescription(
            "Further settings of each node's JVM, as for the model jvm. Its main, arguments, cores, restartAfter and grace are those above.")
        @Nullable JvmConfig jvm,
    @JsonPropertyDescription(
            "If true, or with the key jvm, nodes get none of the command's -D options and variables, and see no real files. The value false is refused.")
        @Nullable Boolean isolated)
    implements ProgramAdapter.Config {

  public PekkoConfig {
    actors = List.copyOf(actors);
    checks = List.copyOf(checks);
    allow = List.copyOf(allow);
    if (jvm != null && (jvm.lastCheck() || !jvm.equals(NodeProgram.withoutOwnKeys(jvm)))) {
      throw new IllegalArgumentException(
          "The jvm of a node has no main, arguments, cores, restartAfter, grace or lastCheck. Maybe put the first two into application, and the next three beside it?");
    }
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (%s) must be at least 1.".formatted(cores));
    }
    if (restartAfter.toNanos() <= 0 || grace.toNanos() <= 0) {
      throw new IllegalArgumentException(
          "The restartAfter and the grace must be longer than zero.");
    }
  }
}
