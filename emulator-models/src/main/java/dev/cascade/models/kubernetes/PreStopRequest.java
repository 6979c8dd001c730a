package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.PortCheck;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A preStop hook that sends a GET request or runs a command, and lasts until that is over. */
record PreStopRequest(
    @JsonPropertyDescription("Path that the hook requests.") @Nullable String path,
    @JsonPropertyDescription(
            "Port of a real program that the hook asks. If absent, the pod's httpPort.")
        @Nullable Integer port,
    @JsonPropertyDescription("Headers of the request.") Map<String, String> headers,
    @JsonPropertyDescription(
            "Program and arguments that it runs in the container of a Linux program, in place of a request.")
        List<String> command) {
  PreStopRequest {
    DeploymentChecks.port(port);
    headers = Headers.of(headers);
    command = List.copyOf(command);
    if ((path == null) == command.isEmpty()) {
      throw new IllegalArgumentException("A preStopRequest needs either a path or a command.");
    }
  }

  /** Sends it to a pod. Whatever the outcome, the hook is over then. */
  void send(
      Env<PodActor.Command> env,
      PodSpec pod,
      String process,
      @Nullable String ip,
      Duration grace,
      PodActor.Command whenOver) {
    if (path == null) {
      new ContainerExec(process, command, grace, false).run(env, _ -> whenOver);
      return;
    }
    new Hook(pod, 0, env.monotonicNanos() + grace.toNanos(), whenOver)
        .send(env, PodCall.of(pod, ip, "lifecycle", port, path, headers));
  }

  /**
   * A hook under way. It follows redirects as a probe does (insecureContainerLifecycleHTTPClient in
   * pkg/kubelet/kubelet.go).
   */
  record Hook(PodSpec pod, int redirects, long deadlineNanos, PodActor.Command whenOver) {
    void send(Env<PodActor.Command> env, PodCall call) {
      env.request(
          Purpose.HEALTH_CHECK,
          Address.of(env.host().name(), pod.process()),
          replyTo -> call.isTls() ? new PortCheck(call.port(), replyTo) : call.request(replyTo),
          Duration.ofNanos(Math.max(1, deadlineNanos - env.monotonicNanos())),
          outcome -> outcome instanceof Outcome.Reply reply ? after(call, reply) : whenOver);
    }

    private PodActor.Command after(PodCall call, Outcome.Reply reply) {
      if (call.isTls()) {
        return new PodActor.HookNeedsTls(call.port());
      }
      Hook further = new Hook(pod, redirects + 1, deadlineNanos, whenOver);
      try {
        return call.after(reply.message() instanceof HttpResponse answer ? answer : null)
            .filter(next -> further.redirects < PodCall.REDIRECTS_MAX)
            .filter(next -> !next.isTls() || next.port() != call.port()) // which speaks no TLS
            .<PodActor.Command>map(next -> new PodActor.HookRedirected(further, next))
            .orElse(whenOver);
      } catch (IllegalArgumentException noUrl) {
        return whenOver;
      }
    }
  }
}
