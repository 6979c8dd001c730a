package dev.cascade.models.aws;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** An application load balancer. */
@RecordBuilder
public record LoadBalancerConfig(
    @JsonPropertyDescription("Target groups that serve the requests in turn, at least one.")
        List<TargetGroupConfig> targetGroups,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription(
            "Settings of the health checks that each node makes of each target of each group (AWS:"
                + " Health checks for Application Load Balancer target groups).")
        HealthCheckConfig healthCheck,
    @JsonProperty(defaultValue = "" + LoadBalancerConfig.QUOTA)
        @JsonPropertyDescription(
            "Maximum number of registered targets; 0 stands for AWS's quota of 1000. The default is"
                + " AWS's.")
        int targetsMax,
    @JsonProperty(defaultValue = "60s")
        @JsonPropertyDescription(
            "Timeout after which a request without an answer fails. The default is AWS's.")
        Duration idleTimeout,
    @Guess("no source: a node polls in case a message was lost")
        @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription("Interval at which a node fetches the full list of targets.")
        Duration resync,
    @JsonPropertyDescription(
            "Controller that makes the nodes of a cluster the targets, as for a Service of type LoadBalancer. Without it, scaling groups register their instances.")
        @Nullable ServiceControllerConfig serviceController) {
  /** AWS's quota of targets per load balancer. */
  public static final int QUOTA = 1000;

  /** A target group. */
  public record TargetGroupConfig(
      @JsonPropertyDescription("Name of the target group, unique in the load balancer.")
          String name,
      @JsonPropertyDescription(
              "Process that accepts connections on each target, such as kube-proxy/30080.")
          String process) {}

  public LoadBalancerConfig {
    Durations.requirePositive("idleTimeout", idleTimeout);
    Durations.requirePositive("resync", resync);
    targetGroups = List.copyOf(targetGroups);
    if (targetGroups.isEmpty()) {
      throw new IllegalArgumentException("The targetGroups (none) must be at least one.");
    }
    TreeSet<String> names = new TreeSet<>();
    for (TargetGroupConfig group : targetGroups) {
      if (!names.add(group.name())) {
        throw new IllegalArgumentException(
            "The targetGroups (" + group.name() + ") must differ in name.");
      }
    }
    if (targetsMax < 0) {
      throw new IllegalArgumentException(
          "The targetsMax (" + targetsMax + ") cannot be negative. Maybe 0?");
    }
  }

  /** AWS's defaults, with these groups and checks. */
  public static LoadBalancerConfig of(
      List<TargetGroupConfig> targetGroups, HealthCheckConfig healthCheck) {
    return withDefaults(LoadBalancerConfigCopy.builder())
        .targetGroups(targetGroups)
        .healthCheck(healthCheck)
        .build();
  }

  /** Returns the maximum number of registered targets. */
  int quota() {
    return targetsMax == 0 ? QUOTA : targetsMax;
  }
}
