package dev.cascade.models.aws;

import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Answers EC2's status checks on an instance: it does so for as long as the machine lives. */
final class StatusCheck {
  static final String PROCESS = "status-check";

  /** A status check request. */
  record Check(ReplyTo replyTo) implements WireRequest {}

  /** The response to a status check. */
  record Passed() implements WireMessage {}

  private StatusCheck() {}

  static ProcessSpec<Check> spec() {
    return ProcessSpec.of(env -> Behaviors.receiveMessage(check -> answer(env, check)));
  }

  private static Behavior<Check> answer(Env<Check> env, Check check) {
    env.reply(check.replyTo(), new Passed());
    return Behaviors.same();
  }
}
