package dev.cascade.models.failover;

import dev.cascade.models.classifier.Classification;
import dev.cascade.models.classifier.UpdateJob;
import dev.cascade.models.classifier.Updates;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.RoundRobin;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The automation process: runs its jobs as child actors and tracks how many are busy. */
final class Automation extends AbstractBehavior<WireMessage> {
  static final String PROCESS = "automation";

  /** Requests an immediate change of the classifier. */
  record Change() implements WireMessage {}

  /** Asks whether the process may be stopped now. */
  record MayStop(ReplyTo replyTo) implements WireRequest {}

  /**
   * The reply to a stop request.
   *
   * @param jobs number of jobs that block the stop; 0 if it is allowed
   */
  record StopAnswer(int jobs) implements WireMessage {}

  private final Env<WireMessage> env;
  private final AutomationConfig config;
  private final List<ActorRef<UpdateJob.Command>> writers = new ArrayList<>();

  private int foreground;
  private boolean batch;
  private final RoundRobin turns = RoundRobin.after(-1);

  private Automation(
      Env<WireMessage> env, AutomationConfig config, Surface surface, Classification installed) {
    super(env.context());
    this.env = env;
    this.config = config;
    Updates updates = new Updates(config.classifier(), env, installed.text());
    for (int i = 1; i <= config.classifier().writers(); i++) {
      writers.add(
          env.spawn(
              "job-" + i,
              UpdateJob.spec(
                  config.classifier(), config.disk(), updates, change -> foreground += change)));
    }
    List<String> usual = installed.candidates(config.service());
    env.spawn("check", Checker.spec(config, surface, usual, now -> batch = now));
  }

  static ProcessSpec<WireMessage> spec(
      AutomationConfig config, Surface surface, Classification installed) {
    return ProcessSpec.of(env -> new Automation(env, config, surface, installed));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Change.class, this::onChange)
        .onMessage(MayStop.class, this::onMayStop)
        .build();
  }

  private Behavior<WireMessage> onChange(Change change) {
    if (!writers.isEmpty()) {
      turns.next(writers).tell(UpdateJob.ChangeNow.INSTANCE);
    }
    return this;
  }

  private Behavior<WireMessage> onMayStop(MayStop ask) {
    int jobs = foreground + (batch && config.backgroundBlocksRestart() ? 1 : 0);
    if (jobs == 0 && batch && !config.check().persistProgress()) {
      env.event("batch-abandoned");
    }
    env.reply(ask.replyTo(), new StopAnswer(jobs));
    return this;
  }
}
