package dev.cascade.models.kubernetes;

import dev.cascade.models.program.ExecRequest;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Runs the command of a probe or a hook in the real container that has a process. */
record ContainerExec(String process, List<String> command, Duration timeout, boolean waits) {
  /** The caller gets a message for whether it has succeeded in time. */
  <M> void run(Env<M> env, Function<Boolean, M> onEnd) {
    env.request(
        Purpose.HEALTH_CHECK,
        Address.of(env.host().name(), process),
        replyTo -> new ExecRequest(command, timeout, waits, replyTo),
        timeout,
        outcome ->
            onEnd.apply(
                outcome instanceof Outcome.Reply reply
                    && reply.message().equals(new ExecRequest.Exited(0))));
  }
}
