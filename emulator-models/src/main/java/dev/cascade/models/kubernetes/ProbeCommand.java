package dev.cascade.models.kubernetes;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Address;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The command of an exec probe, run once for each request of its prober. It spends CPU time in the
 * program's container, then asks the program's path, or only checks that the program runs.
 */
final class ProbeCommand extends AbstractBehavior<Object> {
  static final String NAME = "exec";

  private record Run(HttpRequest request) {}

  private final Env<Object> env;
  private final PodSpec pod;
  private final ProbeConfig config;

  private boolean isRunning;

  private ProbeCommand(Env<Object> env, PodSpec pod, ProbeConfig config) {
    super(env.context());
    this.env = env;
    this.pod = pod;
    this.config = config;
    env.costs(
        message ->
            message instanceof Run
                ? new Cost(config.commandCpu().sampleNanos(env.random("cpu")), 0)
                : Cost.FREE);
  }

  static ProcessSpec<Object> spec(PodSpec pod, ProbeConfig config) {
    return ProcessSpec.of(env -> new ProbeCommand(env, pod, config));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(HttpRequest.class, this::onRequest)
        .onMessage(Run.class, this::onRun)
        .build();
  }

  private Behavior<Object> onRequest(HttpRequest request) {
    if (isRunning) { // the command of an earlier probe, which has timed out
      env.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
      return this;
    }
    isRunning = true;
    env.control().joinCpuOf(listens() ? pod.process() : pod.startupProcess());
    getContext().getSelf().tell(new Run(request));
    return this;
  }

  private Behavior<Object> onRun(Run run) {
    isRunning = false;
    if (config.path() != null) {
      env.forward(Address.of(env.host().name(), pod.process()), run.request());
    } else {
      env.reply(
          run.request().replyTo(), listens() ? HttpResponse.OK : HttpResponse.SERVICE_UNAVAILABLE);
    }
    return this;
  }

  private boolean listens() {
    return env.control().listens(pod.process());
  }
}
