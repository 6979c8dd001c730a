package dev.cascade.models.aws;

import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.random.DurationText;
import java.util.List;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** Tracks a load balancer's targets and publishes them to its nodes. */
final class LoadBalancerControl extends AbstractBehavior<LoadBalancerControl.Command> {
  static final String PROCESS = "control";

  /** File that stores the targets. */
  private static final String FILE = "targets";

  /** A call of an AWS API, or its answer: a signed HTTP message; a guess. */
  static final int CALL_BYTES = 1_000;

  /** Messages that this actor handles. */
  sealed interface Command {}

  /** Messages from other processes. */
  sealed interface Wire extends Command, WireMessage {}

  /** Registers a host as a target in all groups; answered by {@link Registration}. */
  record RegisterTarget(String host, ReplyTo replyTo) implements Wire, WireRequest {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  /** Deregisters a host; answered by {@link Registration}. */
  record DeregisterTarget(String host, ReplyTo replyTo) implements Wire, WireRequest {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  /** Makes these hosts the targets, as far as the quota allows. */
  record ReplaceTargets(List<String> hosts) implements Wire {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  /** Subscribes a load balancer node to the target list and its changes. */
  record WatchTargets(Address node) implements Wire {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  /** Result of a registration or deregistration; not done if the target quota is reached. */
  record Registration(boolean done) implements WireMessage {
    @Override
    public int sizeBytes() {
      return CALL_BYTES;
    }
  }

  /** State that survives a crash. */
  private record Kept(long revision, List<String> hosts) {}

  private final Env<Command> env;
  private final String loadBalancer;
  private final LoadBalancerConfig config;

  private final TreeSet<String> targets = new TreeSet<>();
  private long revision;

  private final TreeSet<Address> watchers = new TreeSet<>();

  private LoadBalancerControl(Env<Command> env, String loadBalancer, LoadBalancerConfig config) {
    super(env.context());
    this.env = env;
    this.loadBalancer = loadBalancer;
    this.config = config;
    env.disk(Disk.Lifetime.MACHINE)
        .read(FILE, Kept.class)
        .ifPresent(
            kept -> {
              revision = kept.revision();
              targets.addAll(kept.hosts());
            });
  }

  static ProcessSpec<Command> spec(String loadBalancer, LoadBalancerConfig config) {
    return ProcessSpec.of(env -> new LoadBalancerControl(env, loadBalancer, config));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RegisterTarget.class, this::onRegisterTarget)
        .onMessage(DeregisterTarget.class, this::onDeregisterTarget)
        .onMessage(ReplaceTargets.class, this::onReplaceTargets)
        .onMessage(WatchTargets.class, this::onWatchTargets)
        .build();
  }

  private Behavior<Command> onRegisterTarget(RegisterTarget register) {
    env.reply(register.replyTo(), new Registration(register(register.host())));
    return this;
  }

  private boolean register(String host) {
    boolean known = targets.contains(host);
    boolean accepted = known || targets.size() < config.quota();
    if (accepted && targets.add(host)) {
      HealthCheckConfig check = config.healthCheck();
      env.event(
          "target-registered",
          "load_balancer",
          loadBalancer,
          "target",
          host,
          "spread",
          check.enabled() ? DurationText.format(check.spread()) : "none");
      changed();
    }
    if (!accepted) {
      env.metrics()
          .counter("lb_registrations_rejected_total", "load_balancer", loadBalancer)
          .increment();
    }
    return accepted;
  }

  private Behavior<Command> onDeregisterTarget(DeregisterTarget deregister) {
    deregister(deregister.host());
    env.reply(deregister.replyTo(), new Registration(true));
    return this;
  }

  private void deregister(String host) {
    if (targets.remove(host)) {
      env.event("target-deregistered", "load_balancer", loadBalancer, "target", host);
      changed();
    }
  }

  private Behavior<Command> onReplaceTargets(ReplaceTargets replace) {
    TreeSet<String> gone = new TreeSet<>(targets);
    replace.hosts().forEach(gone::remove);
    gone.forEach(this::deregister);
    replace.hosts().forEach(this::register);
    return this;
  }

  private Behavior<Command> onWatchTargets(WatchTargets watch) {
    watchers.add(watch.node());
    env.send(watch.node(), new LoadBalancerNode.Targets(revision, List.copyOf(targets)));
    return this;
  }

  private void changed() {
    revision++;
    List<String> hosts = List.copyOf(targets);
    env.disk(Disk.Lifetime.MACHINE).write(FILE, new Kept(revision, hosts));
    env.metrics().gauge("lb_targets", "load_balancer", loadBalancer).set(hosts.size());
    for (Address node : watchers) {
      env.send(node, new LoadBalancerNode.Targets(revision, hosts));
    }
  }
}
