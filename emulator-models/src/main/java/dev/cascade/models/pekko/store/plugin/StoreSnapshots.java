package dev.cascade.models.pekko.store.plugin;

import com.typesafe.config.Config;
import dev.cascade.models.pekko.adapter.StoreClient;
import dev.cascade.models.pekko.store.StoreReply.Committed;
import dev.cascade.models.pekko.store.StoreReply.Loaded;
import dev.cascade.models.pekko.store.StoreRequest.Criteria;
import dev.cascade.models.pekko.store.StoreRequest.DeleteSnapshots;
import dev.cascade.models.pekko.store.StoreRequest.LoadSnapshot;
import dev.cascade.models.pekko.store.StoreRequest.SaveSnapshot;
import dev.cascade.models.pekko.store.StoreRequest.Snapshot;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.concurrent.Future;

/** The snapshot store of a node with a store. */
public class StoreSnapshots extends SnapshotStore {
  private final StoreClient store;
  private final Duration timeout;
  private final Codec codec = new Codec(context().system());

  public StoreSnapshots(Config section) {
    this(section, StoreClient.current());
  }

  /** Lets Pekko's TCK run the plugin outside an emulation. */
  protected StoreSnapshots(Config section, StoreClient store) {
    this.store = store;
    this.timeout = Stages.callTimeout(section);
  }

  @Override
  public final Future<Optional<SelectedSnapshot>> doLoadAsync(
      String id, SnapshotSelectionCriteria criteria) {
    return Stages.toScala(
        store
            .ask(Loaded.class, timeout, to -> new LoadSnapshot(to, id, bounds(criteria)))
            .thenApply(
                loaded ->
                    Optional.ofNullable(loaded.snapshot())
                        .map(snapshot -> deserialize(id, snapshot))));
  }

  private SelectedSnapshot deserialize(String id, Snapshot snapshot) {
    PersistentRepr envelope = codec.event(snapshot.bytes());
    return new SelectedSnapshot(
        new SnapshotMetadata(id, snapshot.sequenceNr(), snapshot.timestamp(), envelope.metadata()),
        envelope.payload());
  }

  @Override
  public final Future<Void> doSaveAsync(SnapshotMetadata metadata, Object state) {
    Snapshot snapshot =
        new Snapshot(
            metadata.sequenceNr(), metadata.timestamp(), codec.ofValue(state, metadata.metadata()));
    return Stages.done(
        store.ask(
            Committed.class,
            timeout,
            to -> new SaveSnapshot(to, metadata.persistenceId(), snapshot)));
  }

  @Override
  public final Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
    return delete(
        metadata.persistenceId(),
        new Criteria(metadata.sequenceNr(), metadata.sequenceNr(), 0, Long.MAX_VALUE));
  }

  @Override
  public final Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
    return delete(id, bounds(criteria));
  }

  private Future<Void> delete(String id, Criteria criteria) {
    return Stages.done(
        store.ask(Committed.class, timeout, to -> new DeleteSnapshots(to, id, criteria)));
  }

  private static Criteria bounds(SnapshotSelectionCriteria criteria) {
    return new Criteria(
        criteria.minSequenceNr(),
        criteria.maxSequenceNr(),
        criteria.minTimestamp(),
        criteria.maxTimestamp());
  }
}
