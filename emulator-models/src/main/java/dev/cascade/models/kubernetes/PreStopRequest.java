package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.Headers;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Purpose;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A preStop hook that sends a GET request, and lasts until the answer. */
record PreStopRequest(
    @JsonPropertyDescription("Path that the hook requests.") String path,
    @JsonPropertyDescription(
            "Port of a real program that the hook asks. If absent, the pod's httpPort.")
        @Nullable Integer port,
    @JsonPropertyDescription("Headers of the request.") Map<String, String> headers) {
  PreStopRequest {
    DeploymentChecks.port(port);
    headers = Headers.of(headers);
  }

  /** Sends it to a pod. Whatever the outcome, the hook is over then. */
  <C> void send(Env<C> env, PodSpec pod, @Nullable String ip, Duration grace, C whenOver) {
    env.request(
        Purpose.HEALTH_CHECK,
        Address.of(env.host().name(), pod.process()),
        PodCall.of(pod, ip, "lifecycle", port, path, headers)::request,
        grace,
        outcome -> whenOver);
  }
}
