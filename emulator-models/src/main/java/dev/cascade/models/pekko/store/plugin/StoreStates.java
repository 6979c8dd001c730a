package dev.cascade.models.pekko.store.plugin;

import com.typesafe.config.Config;
import dev.cascade.models.pekko.adapter.StoreClient;
import dev.cascade.models.pekko.store.Bytes;
import dev.cascade.models.pekko.store.StoreReply.Committed;
import dev.cascade.models.pekko.store.StoreReply.State;
import dev.cascade.models.pekko.store.StoreRequest;
import dev.cascade.models.pekko.store.StoreRequest.DeleteState;
import dev.cascade.models.pekko.store.StoreRequest.ReadState;
import dev.cascade.models.pekko.store.StoreRequest.WriteState;
import dev.cascade.models.pekko.store.Writer;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.persistence.state.scaladsl.DurableStateStore;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.Future;

/** The durable state store of a node with a store. It keeps no tags, and has no queries. */
public final class StoreStates implements DurableStateStoreProvider {
  /** The class through which a DurableStateBehavior reads and writes. */
  private static final String ACTOR_CALLS =
      "org.apache.pekko.persistence.typed.state.internal.DurableStateStoreInteractions";

  private final StoreClient store;
  private final Codec codec;
  private final Recoveries ofActors;

  /**
   * Reads that the user's code makes by itself, which say nothing of when an actor began to live.
   */
  private final Recoveries ofOthers;

  /** Pekko has no limit for a write, so that of a recovery serves for both. */
  private final Duration timeout;

  public StoreStates(ExtendedActorSystem system, Config section) {
    this.store = StoreClient.current();
    this.codec = new Codec(system);
    this.ofActors = new Recoveries(store);
    this.ofOthers = new Recoveries(store);
    this.timeout =
        section
            .withFallback(
                system.settings().config().getConfig("pekko.persistence.state-plugin-fallback"))
            .getDuration("recovery-timeout");
  }

  @Override
  public DurableStateUpdateStore<Object> javadslDurableStateStore() {
    return new ForJava();
  }

  @Override
  public DurableStateStore<Object> scaladslDurableStateStore() {
    return new ForScala(new ForJava());
  }

  private Recoveries ofCaller() {
    boolean isActor =
        StackWalker.getInstance()
            .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(ACTOR_CALLS)));
    return isActor ? ofActors : ofOthers;
  }

  private final class ForJava implements DurableStateUpdateStore<Object> {
    @Override
    public CompletionStage<GetObjectResult<Object>> getObject(String id) {
      ofCaller().begin(id);
      return store
          .ask(State.class, timeout, to -> new ReadState(to, id))
          .thenApply(
              state ->
                  new GetObjectResult<>(
                      Optional.ofNullable(state.bytes()).map(bytes -> codec.event(bytes).payload()),
                      state.revision()));
    }

    @Override
    public CompletionStage<Done> upsertObject(String id, long revision, Object value, String tag) {
      return CompletableFuture.completedFuture(value) // a serializer's exception fails the stage
          .thenCompose(state -> write(id, revision, codec.ofValue(state, Option.empty())));
    }

    @Deprecated
    @Override
    public CompletionStage<Done> deleteObject(String id) {
      return commit(to -> new DeleteState(to, id));
    }

    @Override
    public CompletionStage<Done> deleteObject(String id, long revision) {
      return write(id, revision, null);
    }

    private CompletionStage<Done> write(String id, long revision, @Nullable Bytes bytes) {
      Writer writer = ofCaller().writer(id);
      return commit(to -> new WriteState(to, id, revision, bytes, writer));
    }

    private CompletionStage<Done> commit(Function<ReplyTo, StoreRequest> change) {
      return store.ask(Committed.class, timeout, change).thenApply(committed -> Done.done());
    }
  }

  private record ForScala(ForJava states)
      implements org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore<Object> {
    @Override
    public Future<org.apache.pekko.persistence.state.scaladsl.GetObjectResult<Object>> getObject(
        String id) {
      return Stages.toScala(states.getObject(id).thenApply(GetObjectResult::toScala));
    }

    @Override
    public Future<Done> upsertObject(String id, long revision, Object value, String tag) {
      return Stages.toScala(states.upsertObject(id, revision, value, tag));
    }

    @Deprecated
    @Override
    public Future<Done> deleteObject(String id) {
      return Stages.toScala(states.deleteObject(id));
    }

    @Override
    public Future<Done> deleteObject(String id, long revision) {
      return Stages.toScala(states.deleteObject(id, revision));
    }
  }
}
