package dev.cascade.models.pekko.store.plugin;

import com.typesafe.config.Config;
import dev.cascade.models.pekko.adapter.StoreClient;
import dev.cascade.models.pekko.store.StoreReply;
import dev.cascade.models.pekko.store.StoreReply.LeaseRecord;
import dev.cascade.models.pekko.store.StoreReply.LeaseUpdated;
import dev.cascade.models.pekko.store.StoreRequest;
import dev.cascade.models.pekko.store.StoreRequest.ReadLease;
import dev.cascade.models.pekko.store.StoreRequest.UpdateLease;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.Status;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.apache.pekko.coordination.lease.TimeoutSettings;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * The protocol of {@code LeaseActor} in Pekko Management's lease-kubernetes, with its weaknesses. A
 * node reads the lease, and updates it if its version has not changed. The owner repeats that
 * update as a heartbeat, and has lost the lease when one fails. Others judge its age by their own
 * clocks.
 */
final class LeaseHolder extends AbstractActorWithTimers {
  record Acquire(Consumer<Option<Throwable>> whenLost)
      implements NoSerializationVerificationNeeded {}

  record Release() implements NoSerializationVerificationNeeded {}

  private record Heartbeat() implements NoSerializationVerificationNeeded {}

  private record Answered(StoreReply reply) implements NoSerializationVerificationNeeded {}

  private record Failed(Throwable cause) implements NoSerializationVerificationNeeded {}

  private enum Phase {
    IDLE,
    /** Idle after a release, so the version is known without a read. */
    RELEASED,
    READING,
    ACQUIRING,
    HELD,
    RELEASING
  }

  private static final String REQUEST_TIMEOUT = "api-server-request-timeout";

  private final StoreClient store;
  private final LeaseSettings settings;
  private final TimeoutSettings times;
  private final Duration requestTimeout;
  private final AtomicBoolean isHeld;

  private Phase phase = Phase.IDLE;
  private long version;
  private long acquiringSinceNanos;
  private ActorRef caller = getContext().getSystem().deadLetters();
  private Consumer<Option<Throwable>> whenLost = cause -> {};

  LeaseHolder(StoreClient store, LeaseSettings settings, AtomicBoolean isHeld) {
    this.store = store;
    this.settings = settings;
    this.times = settings.timeoutSettings();
    this.isHeld = isHeld;
    Config section = settings.leaseConfig();
    this.requestTimeout =
        section.hasPath(REQUEST_TIMEOUT) && !section.getString(REQUEST_TIMEOUT).isBlank()
            ? section.getDuration(REQUEST_TIMEOUT)
            : times.getOperationTimeout().multipliedBy(2).dividedBy(5); // KubernetesSettings
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Acquire.class, this::onAcquire)
        .match(Release.class, release -> onRelease())
        .match(Heartbeat.class, heartbeat -> update(settings.ownerName()))
        .match(Answered.class, this::onAnswered)
        .match(Failed.class, this::onFailed)
        .build();
  }

  private void onAcquire(Acquire acquire) {
    if (isBusy()) {
      unhandled(acquire); // its sender times out
      return;
    }
    caller = getSender();
    whenLost = acquire.whenLost();
    if (phase == Phase.HELD) {
      caller.tell(true, getSelf());
    } else if (phase == Phase.RELEASED) {
      take();
    } else {
      enter(Phase.READING);
      send(to -> new ReadLease(to, settings.leaseName()));
    }
  }

  private void onRelease() {
    if (phase == Phase.HELD) {
      caller = getSender();
      enter(Phase.RELEASING);
      update(null);
    } else {
      getSender()
          .tell(
              new Status.Failure(
                  new LeaseException("The lease %s is not held.".formatted(settings.leaseName()))),
              getSelf());
    }
  }

  private void onAnswered(Answered answer) {
    if (answer.reply() instanceof LeaseUpdated update) {
      switch (phase) {
        case ACQUIRING -> afterTake(update);
        case HELD -> afterHeartbeat(update);
        case RELEASING -> afterRelease(update);
        case IDLE, RELEASED, READING -> unhandled(answer);
      }
    } else if (phase == Phase.READING) {
      afterRead((LeaseRecord) answer.reply());
    } else {
      unhandled(answer);
    }
  }

  private void onFailed(Failed failed) {
    String reason = String.valueOf(failed.cause().getMessage());
    Throwable cause =
        failed.cause() instanceof TimeoutException
            ? new LeaseTimeoutException(reason)
            : new LeaseException(reason);
    if (phase == Phase.HELD) {
      lose(Option.apply(cause));
    } else if (isBusy()) {
      finish(new Status.Failure(cause), Phase.IDLE);
    } else {
      unhandled(failed);
    }
  }

  private void afterRead(LeaseRecord lease) {
    version = lease.version();
    Duration life = times.getHeartbeatTimeout().minus(times.getHeartbeatInterval().multipliedBy(2));
    if (lease.owner() == null || store.epochMillis() > lease.timeMillis() + life.toMillis()) {
      take();
    } else if (settings.ownerName().equals(lease.owner())) {
      finish(true, Phase.HELD); // as in the original, checkLease stays false
    } else {
      finish(false, Phase.IDLE);
    }
  }

  private void take() {
    acquiringSinceNanos = store.runNanos();
    enter(Phase.ACQUIRING);
    update(settings.ownerName());
  }

  private void afterTake(LeaseUpdated update) {
    version = update.lease().version();
    if (!update.accepted() && update.lease().owner() == null) {
      caller.tell(true, getSelf()); // as in the original, before the second attempt has succeeded
      update(settings.ownerName());
    } else if (!update.accepted()) {
      finish(false, Phase.IDLE);
    } else if (store.runNanos() - acquiringSinceNanos > times.getHeartbeatTimeout().toNanos() / 2) {
      finish(
          new Status.Failure(
              new LeaseTimeoutException("The lease was granted too late to be used.")),
          Phase.IDLE);
    } else {
      isHeld.set(true);
      finish(true, Phase.HELD);
    }
  }

  private void afterHeartbeat(LeaseUpdated update) {
    if (update.accepted()) {
      version = update.lease().version();
      enter(Phase.HELD);
    } else {
      lose(Option.empty());
    }
  }

  private void afterRelease(LeaseUpdated update) {
    version = update.lease().version();
    if (update.accepted() && update.lease().owner() != null) {
      enter(
          Phase.IDLE); // the answer to a heartbeat: the original restarts, and its caller times out
    } else {
      finish(true, update.accepted() ? Phase.RELEASED : Phase.IDLE);
    }
  }

  private void lose(Option<Throwable> cause) {
    enter(Phase.IDLE);
    whenLost.accept(cause);
  }

  private void finish(Object answer, Phase next) {
    enter(next);
    caller.tell(answer, getSelf());
  }

  private void enter(Phase next) {
    phase = next;
    if (next == Phase.HELD) {
      getTimers().startSingleTimer("heartbeat", new Heartbeat(), times.getHeartbeatInterval());
    } else {
      getTimers().cancelAll();
      isHeld.set(false);
    }
  }

  private boolean isBusy() {
    return phase == Phase.READING || phase == Phase.ACQUIRING || phase == Phase.RELEASING;
  }

  private void update(@Nullable String owner) {
    send(to -> new UpdateLease(to, settings.leaseName(), owner, version, store.epochMillis()));
  }

  private void send(Function<ReplyTo, StoreRequest> request) {
    ActorRef self = getSelf();
    store
        .send(request, requestTimeout)
        .whenComplete(
            (reply, failure) ->
                self.tell(failure == null ? new Answered(reply) : new Failed(failure), self));
  }
}
