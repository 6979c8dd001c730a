package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import java.time.Duration;

/**
 * Settings of the container daemon (Docker) that a node's pods share. It uses the node's CPU, so it
 * slows down when pods are busy.
 */
public record RuntimeConfig(
    @Guess("no source")
        @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription(
            "Number of threads that serve calls of the kubelet and of log shippers.")
        int threads,
    @Guess("half of it is measured")
        @JsonProperty(defaultValue = "650ms")
        @JsonPropertyDescription(
            "CPU time to create and start a container. Creation takes a median of 0.35 s on an idle"
                + " node (Kubernetes issue 22585).")
        Duration start,
    @Guess("no source")
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "CPU time to fetch and unpack the image of a pod's program, once for each pod. Nodes"
                + " already have the images of sidecars.")
        Duration pull,
    @Guess("no source")
        @JsonProperty(defaultValue = "200ms")
        @JsonPropertyDescription("CPU time to stop and remove a container.")
        Duration stop,
    @Guess("no source")
        @JsonProperty(defaultValue = "5ms")
        @JsonPropertyDescription(
            "CPU time to list the containers, to which each container adds listContainer.")
        Duration list,
    @Guess("no source")
        @JsonProperty(defaultValue = "200us")
        @JsonPropertyDescription("CPU time that each container adds to a list.")
        Duration listContainer,
    @JsonProperty(defaultValue = "1500us")
        @JsonPropertyDescription(
            "CPU time to inspect a container. The default is the median in Kubernetes issue 22585.")
        Duration inspect,
    @Guess("no source")
        @JsonProperty(defaultValue = "50us")
        @JsonPropertyDescription("CPU time to read a line of a container's log for a shipper.")
        Duration readLine,
    @JsonProperty(defaultValue = "2m")
        @JsonPropertyDescription(
            "Timeout of the kubelet's calls to the daemon. The default is the kubelet's"
                + " (runtime-request-timeout).")
        Duration callTimeout) {
  public RuntimeConfig {
    Durations.requirePositive("callTimeout", callTimeout);
    if (threads < 1) {
      throw new IllegalArgumentException(
          "The threads (" + threads + ") must be at least 1: nothing would start. Maybe 4?");
    }
  }
}
