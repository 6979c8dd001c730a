package dev.cascade.models.vault;

import dev.cascade.models.consul.ConsulClient;
import dev.cascade.models.consul.ConsulLock;
import dev.cascade.models.gossip.Agents;
import dev.cascade.models.gossip.MemberEvent;
import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Cost;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * A Vault server.
 *
 * <pre>
 * sealed   enough key shares, and the keyring was read    standby
 * standby  it has the lock, and all activation steps done active
 *          it has the lock, and a read of its keys failed sealed, or standby without the lock
 *          it has the lock, and another step failed       standby without the lock
 * active   the lock is lost                               standby
 *          a read of its leases failed                    sealed, or standby without the lock
 * any      the process starts again                       sealed
 * </pre>
 */
final class VaultServer extends AbstractBehavior<WireMessage> {
  static final String HEALTH = "/v1/sys/health";
  static final String CREATE_TOKEN = "/v1/auth/token/create";
  static final String SECRET = "/v1/secret";

  /** People enter key shares. */
  record Unseal(int shares) implements WireMessage {}

  /** A client's request from a standby to the active server, over the cluster's own port. */
  record Forwarded(String path, ReplyTo replyTo) implements WireRequest {
    @Override
    public String subject() {
      return path;
    }
  }

  private record ForwardAnswered(ReplyTo client, Outcome outcome) implements WireMessage {}

  private enum LockRetryDue implements WireMessage {
    INSTANCE
  }

  /** Wait after a failed attempt to get the lock: lockRetryInterval, vault/ha.go. */
  private static final Duration LOCK_RETRY = Duration.ofSeconds(10);

  /** Time-out of a forwarded request: DefaultMaxRequestDuration, vault/core.go. */
  private static final Duration REQUEST_MAX = Duration.ofSeconds(90);

  private static final String LOCK = ConsulStorage.PREFIX + "core/lock";

  /** Writes of a new token: the token, its accessor and its lease; Vault writes indexes, too. */
  private static final List<String> TOKEN_KEYS =
      List.of("sys/token/id", "sys/token/accessor", "sys/expire/id");

  private static final List<ActivationStep> ACTIVATION = List.of(ActivationStep.values());

  /** Marker file that distinguishes a restart from the first start. */
  private static final String STARTED = "vault-started";

  /** A standby's answer to a health check. */
  private static final HttpResponse STANDBY = new HttpResponse(429);

  private enum State {
    SEALED,
    STANDBY,
    ACTIVE
  }

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final VaultConfig config;
  private final ConsulClient consul;
  private final ConsulStorage storage;
  private final ConsulLock lock;
  private final VaultMeter meter;

  private final KeyShares shares;
  private State state = State.SEALED;
  private @Nullable Address active;
  private @Nullable LeaseRestore restore;
  private boolean isActivating;
  private boolean isLockLost;
  private int open;
  private Cause inactiveBy = Cause.NONE;

  private VaultServer(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      VaultConfig config,
      List<Address> servers) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.config = config;
    this.consul = new ConsulClient(env, servers);
    consul.lookUpServers(Agents.of(env.host().name()));
    this.storage = new ConsulStorage(env, consul, config.storage());
    this.lock =
        new ConsulLock(
            env, timers, consul, LOCK, config.lock(), config.storage().timeout(), new Owner());
    this.meter = new VaultMeter(env);
    this.shares = new KeyShares(config.keyThreshold());
    Cost request = Cost.work(config.requestCpu());
    env.costs(
        message ->
            message instanceof HttpRequest || message instanceof Forwarded
                ? request
                : Heartbeats.cost(env));
    Disk disk = env.disk(Disk.Lifetime.MACHINE);
    boolean isRestart = disk.read(STARTED, String.class).isPresent();
    disk.write(STARTED, "");
    become(State.SEALED);
    if (!isRestart && !config.sealed()) {
      become(State.STANDBY);
      tryLock();
    }
  }

  static ProcessSpec<WireMessage> spec(VaultConfig config, List<Address> servers) {
    return ProcessSpec.of(
        env -> Behaviors.withTimers(timers -> new VaultServer(env, timers, config, servers)));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(HttpRequest.class, this::onRequest)
        .onMessage(Forwarded.class, this::onForwarded)
        .onMessage(ForwardAnswered.class, this::onForwardAnswered)
        .onMessage(Unseal.class, this::onUnseal)
        .onMessage(LockRetryDue.class, due -> onLockRetryDue())
        .onMessage(ConsulClient.Answered.class, this::onConsulAnswered)
        .onMessage(MemberEvent.class, event -> onServersChanged())
        .onMessage(ConsulLock.Notice.class, this::onLockNotice)
        .build();
  }

  // ---- requests

  private Behavior<WireMessage> onRequest(HttpRequest request) {
    if (request.path().equals(HEALTH)) {
      env.reply(request.replyTo(), health());
    } else if (admits(request)) {
      Address to = active;
      if (state == State.STANDBY && to != null) {
        env.request(
            to,
            connection -> new Forwarded(request.path(), connection),
            REQUEST_MAX,
            outcome -> new ForwardAnswered(request.replyTo(), outcome));
      } else {
        serve(request.path(), request.replyTo());
      }
    }
    return this;
  }

  private boolean admits(WireRequest request) {
    if (open >= config.openRequests()) {
      env.refuse(request, "too-many-open-requests");
      return false;
    }
    open++;
    return true;
  }

  private HttpResponse health() {
    return switch (state) {
      case SEALED -> HttpResponse.SERVICE_UNAVAILABLE;
      case STANDBY -> STANDBY;
      case ACTIVE -> HttpResponse.OK;
    };
  }

  private Behavior<WireMessage> onForwarded(Forwarded request) {
    if (admits(request)) {
      serve(request.path(), request.replyTo());
    }
    return this;
  }

  private Behavior<WireMessage> onForwardAnswered(ForwardAnswered answered) {
    answer(
        answered.client(),
        answered.outcome() instanceof Outcome.Reply reply
                && reply.message() instanceof HttpResponse response
            ? response
            : HttpResponse.SERVER_ERROR);
    return this;
  }

  private void serve(String path, ReplyTo client) {
    if (state != State.ACTIVE) {
      env.resume(inactiveBy);
    }
    if (state == State.SEALED) {
      answer(client, HttpResponse.SERVICE_UNAVAILABLE);
    } else if (state == State.STANDBY) { // "active cluster node not found"
      answer(client, HttpResponse.SERVER_ERROR);
    } else if (path.equals(CREATE_TOKEN)) {
      writeToken(client, 0);
    } else {
      storage.ask(ConsulStorage.Operation.GET, "logical" + path, isDone -> answer(client, isDone));
    }
  }

  private void writeToken(ReplyTo client, int written) {
    if (written == TOKEN_KEYS.size()) {
      answer(client, true);
      return;
    }
    storage.ask(
        ConsulStorage.Operation.PUT,
        TOKEN_KEYS.get(written),
        isDone -> {
          if (isDone) {
            writeToken(client, written + 1);
          } else {
            answer(client, false);
          }
        });
  }

  private void answer(ReplyTo client, boolean isDone) {
    answer(client, isDone ? HttpResponse.OK : HttpResponse.SERVER_ERROR);
  }

  private void answer(ReplyTo client, HttpResponse response) {
    open--;
    meter.answered(response.status());
    env.reply(client, response);
  }

  // ---- unsealing

  private Behavior<WireMessage> onUnseal(Unseal unseal) {
    if (state == State.SEALED && shares.enter(unseal.shares())) {
      storage.ask(ConsulStorage.Operation.GET, "core/keyring", this::onKeyringRead);
    }
    return this;
  }

  private void onKeyringRead(boolean isDone) {
    if (state != State.SEALED) {
      return;
    }
    if (isDone) {
      become(State.STANDBY);
      meter.event("vault-unsealed");
      tryLock();
    } else {
      meter.event("vault-unseal-failed");
    }
  }

  // ---- leadership

  private Behavior<WireMessage> onLockRetryDue() {
    tryLock();
    return this;
  }

  private Behavior<WireMessage> onConsulAnswered(ConsulClient.Answered answered) {
    consul.on(answered);
    return this;
  }

  private Behavior<WireMessage> onServersChanged() {
    consul.lookUpServers(Agents.of(env.host().name()));
    return this;
  }

  private Behavior<WireMessage> onLockNotice(ConsulLock.Notice notice) {
    lock.on(notice);
    return this;
  }

  private void tryLock() {
    lock.lock(env.self().toString());
  }

  private final class Owner implements ConsulLock.Owner {
    @Override
    public void acquired() {
      active = null;
      isActivating = true;
      isLockLost = false;
      activate(0);
    }

    @Override
    public void failed(String reason) {
      inactiveBy = env.cause();
      timers.startSingleTimer(LockRetryDue.INSTANCE, LOCK_RETRY);
    }

    @Override
    public void lost() {
      if (isActivating) { // Vault checks for a lost lock only once it is active
        isLockLost = true;
      } else if (state == State.ACTIVE) { // else it steps down already, after a failed restore

        stepDown();
      }
    }

    @Override
    public void heldBy(String value) {
      Address holder = Address.parse(value);
      active = holder.equals(env.self()) ? null : holder; // ignore its own stale lock
    }
  }

  private void activate(int done) {
    if (done == ACTIVATION.size()) {
      isActivating = false;
      become(State.ACTIVE);
      meter.activated();
      if (isLockLost) {
        stepDown();
      } else {
        restore = new LeaseRestore(storage, config.leases(), this::onRestoreFailed);
        restore.start();
      }
      return;
    }
    ActivationStep step = ACTIVATION.get(done);
    storage.ask(
        step.operation,
        step.key,
        isDone -> {
          if (isDone) {
            activate(done + 1);
          } else {
            onActivationFailed(step);
          }
        });
  }

  private void onActivationFailed(ActivationStep step) {
    isActivating = false;
    lock.unlock();
    if (step.isAboutKeys && config.onReloadError() == VaultConfig.OnReloadError.SEAL) {
      become(State.SEALED);
      meter.sealed();
      inactiveBy = env.cause();
    } else {
      tryLock();
    }
  }

  private void onRestoreFailed() {
    if (config.onReloadError() == VaultConfig.OnReloadError.SEAL) {
      Cause failure = env.cause();
      lock.unlock();
      meter.deposed();
      env.resume(failure);
      become(State.SEALED);
      meter.sealed();
      inactiveBy = env.cause();
    } else {
      stepDown();
    }
  }

  /** It keeps its keys in memory, removes its address, and queues for the lock again. */
  private void stepDown() {
    become(State.STANDBY);
    meter.deposed();
    inactiveBy = env.cause();
    storage.ask(
        ConsulStorage.Operation.DELETE,
        ActivationStep.LEADER,
        isDone -> {
          lock.unlock();
          tryLock();
        });
  }

  private void become(State next) {
    if (restore != null) {
      restore.stop();
      restore = null;
    }
    state = next;
    meter.show(state == State.SEALED, state == State.ACTIVE);
  }
}
