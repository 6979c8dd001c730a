package dev.cascade.models.pekko.store.plugin;

import com.typesafe.config.Config;
import dev.cascade.models.pekko.adapter.Node;
import dev.cascade.models.pekko.store.Bytes;
import dev.cascade.models.pekko.store.DurableValue;
import dev.cascade.node.Disk;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.cluster.ddata.DurableStore;
import org.apache.pekko.cluster.ddata.DurableStore.DurableDataEnvelope;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import scala.jdk.javaapi.CollectionConverters;
import scala.util.Try;

/**
 * Keeps durable distributed data on the node's emulated disk, in place of {@code LmdbDurableStore},
 * whose directories and write-behind it shares. A write takes no time.
 */
public final class DiskDurableStore extends AbstractActorWithTimers {
  private record Flush() implements NoSerializationVerificationNeeded {}

  private static final String WRITE_BEHIND = "lmdb.write-behind-interval";

  private final Disk disk = Node.current().link().disk();
  private final Serialization serialization = SerializationExtension.get(getContext().getSystem());
  private final String directory;
  private final Duration writeBehind;

  /** At most one value for each durable key. */
  private final Map<String, DurableValue> pending = new TreeMap<>();

  public DiskDurableStore(Config section) {
    String path = section.getString("lmdb.dir");
    this.directory =
        (path.endsWith("ddata") ? path + "-" + getSelf().path().parent().name() : path) + "/";
    this.writeBehind =
        section.getString(WRITE_BEHIND).equalsIgnoreCase("off")
            ? Duration.ZERO
            : section.getDuration(WRITE_BEHIND);
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .matchEquals(DurableStore.LoadAll$.MODULE$, load -> onLoadAll())
        .match(DurableStore.Store.class, this::onStore)
        .match(Flush.class, due -> flush())
        .build();
  }

  private void onLoadAll() {
    Map<String, DurableDataEnvelope> all = new TreeMap<>();
    for (String file : disk.files()) {
      if (file.startsWith(directory)) {
        all.put(file.substring(directory.length()), load(file));
      }
    }
    if (!all.isEmpty()) {
      getSender()
          .tell(
              new DurableStore.LoadData(
                  scala.collection.immutable.Map.from(CollectionConverters.asScala(all))),
              getSelf());
    }
    getSender().tell(DurableStore.LoadAllCompleted$.MODULE$, getSelf());
  }

  private DurableDataEnvelope load(String file) {
    DurableValue saved = disk.read(file, DurableValue.class).orElseThrow();
    Try<Object> data =
        serialization.deserialize(saved.bytes().toArray(), saved.serializer(), saved.manifest());
    if (data.isFailure()) {
      throw new DurableStore.LoadFailed(
          "The file %s cannot be deserialized.".formatted(file), data.failed().get());
    }
    return (DurableDataEnvelope) data.get();
  }

  private void onStore(DurableStore.Store store) {
    Try<byte[]> bytes = serialization.serialize(store.data());
    if (bytes.isSuccess()) {
      Serializer serializer = serialization.findSerializerFor(store.data());
      pending.put(
          store.key(),
          new DurableValue(
              serializer.identifier(),
              Serializers.manifestFor(serializer, store.data()),
              Bytes.of(bytes.get())));
      if (writeBehind.isZero()) {
        flush();
      } else if (!getTimers().isTimerActive("flush")) {
        getTimers().startSingleTimer("flush", new Flush(), writeBehind);
      }
    } else {
      getContext()
          .getSystem()
          .log()
          .error(bytes.failed().get(), "The durable key {} cannot be serialized.", store.key());
    }
    if (store.reply().isDefined()) {
      DurableStore.StoreReply reply = store.reply().get();
      reply.replyTo().tell(bytes.isSuccess() ? reply.successMsg() : reply.failureMsg(), getSelf());
    }
  }

  @Override
  public void postStop() {
    flush();
  }

  private void flush() {
    pending.forEach((key, saved) -> disk.write(directory + key, saved));
    pending.clear();
  }
}
