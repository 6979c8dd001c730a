package dev.cascade.models.pekko.store.plugin;

import dev.cascade.models.pekko.adapter.Node;
import dev.cascade.models.pekko.adapter.StoreClient;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.apache.pekko.coordination.lease.scaladsl.Lease;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.util.Timeout;
import scala.Function1;
import scala.Option;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;

/** A lease on the store; {@link LeaseHolder} has its protocol. */
public final class StoreLease extends Lease {
  private final AtomicBoolean isHeld = new AtomicBoolean();
  private final ActorRef holder;

  public StoreLease(LeaseSettings settings, ExtendedActorSystem system) {
    super(settings);
    StoreClient store = StoreClient.current();
    this.holder =
        system.systemActorOf(
            Props.create(LeaseHolder.class, () -> new LeaseHolder(store, settings, isHeld)),
            "lease-" + Node.current().nextNumber());
  }

  @Override
  public Future<Object> acquire() {
    return acquire(cause -> BoxedUnit.UNIT);
  }

  @Override
  public Future<Object> acquire(Function1<Option<Throwable>, BoxedUnit> whenLost) {
    return ask(new LeaseHolder.Acquire(whenLost::apply));
  }

  @Override
  public Future<Object> release() {
    return ask(new LeaseHolder.Release());
  }

  @Override
  public boolean checkLease() {
    return isHeld.get();
  }

  private Future<Object> ask(Object command) {
    return Patterns.ask(
            holder, command, new Timeout(settings().timeoutSettings().operationTimeout()))
        .transform(answer -> answer, this::translate, ExecutionContext.parasitic$.MODULE$);
  }

  private Throwable translate(Throwable failure) {
    return failure instanceof TimeoutException
        ? new LeaseTimeoutException(
            "An operation on the lease %s has timed out; it may be held or not."
                .formatted(settings().leaseName()))
        : failure;
  }
}
