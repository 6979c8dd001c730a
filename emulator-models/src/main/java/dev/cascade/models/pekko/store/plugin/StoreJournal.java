package dev.cascade.models.pekko.store.plugin;

import com.typesafe.config.Config;
import dev.cascade.models.pekko.adapter.StoreClient;
import dev.cascade.models.pekko.store.StoreReply.Committed;
import dev.cascade.models.pekko.store.StoreReply.Highest;
import dev.cascade.models.pekko.store.StoreReply.Row;
import dev.cascade.models.pekko.store.StoreReply.Rows;
import dev.cascade.models.pekko.store.StoreRequest;
import dev.cascade.models.pekko.store.StoreRequest.DeleteEvents;
import dev.cascade.models.pekko.store.StoreRequest.Event;
import dev.cascade.models.pekko.store.StoreRequest.ReadEvents;
import dev.cascade.models.pekko.store.StoreRequest.ReadHighest;
import dev.cascade.models.pekko.store.StoreRequest.WriteEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/** The journal of a node with a store. */
public class StoreJournal extends AsyncWriteJournal {
  private final StoreClient store;
  private final Duration timeout;
  private final Duration replayTimeout;
  private final Codec codec = new Codec(context().system());
  private final Recoveries recoveries;

  /** The pending write of each persistence id. Pekko demands that a local recovery waits for it. */
  private final Map<String, CompletionStage<?>> writing = new ConcurrentSkipListMap<>();

  public StoreJournal(Config section) {
    this(section, StoreClient.current());
  }

  /** Lets Pekko's TCK run the plugin outside an emulation. */
  protected StoreJournal(Config section, StoreClient store) {
    this.store = store;
    this.timeout = Stages.callTimeout(section);
    this.replayTimeout = section.getDuration("recovery-event-timeout");
    this.recoveries = new Recoveries(store);
  }

  @Override
  public final Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(
      Iterable<AtomicWrite> writes) {
    List<Event> events = new ArrayList<>();
    List<Optional<Exception>> rejections = new ArrayList<>();
    for (AtomicWrite write : writes) {
      try {
        events.addAll(
            CollectionConverters.asJava(write.payload()).stream().map(this::serialize).toList());
        rejections.add(Optional.empty());
      } catch (Exception unserializable) { // Scala declares none
        rejections.add(Optional.of(unserializable));
      }
    }
    if (events.isEmpty()) {
      return Future.successful(rejections);
    }
    String id = events.get(0).id(); // a batch comes from one actor
    CompletionStage<?> written =
        store.ask(
            Committed.class,
            timeout,
            to -> new WriteEvents(to, List.copyOf(events), recoveries.writer(id)));
    writing.put(id, written);
    return Stages.toScala(
        written
            .whenComplete((reply, failure) -> writing.remove(id, written))
            .thenApply(reply -> rejections));
  }

  private Event serialize(PersistentRepr given) {
    PersistentRepr event = given.withTimestamp(store.epochMillis());
    List<String> tags = List.of();
    if (given.payload() instanceof Tagged tagged) {
      event = event.withPayload(tagged.payload());
      tags = CollectionConverters.asJava(tagged.tags()).stream().sorted().toList();
    }
    return new Event(event.persistenceId(), event.sequenceNr(), tags, codec.ofEvent(event));
  }

  @Override
  public final Future<Void> doAsyncDeleteMessagesTo(String id, long last) {
    return Stages.done(store.ask(Committed.class, timeout, to -> new DeleteEvents(to, id, last)));
  }

  @Override
  public final Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
    recoveries.begin(id);
    return Stages.toScala(
        writing
            .getOrDefault(id, CompletableFuture.completedFuture(id))
            .handle((reply, failure) -> id)
            .thenCompose(ended -> store.ask(Highest.class, timeout, to -> new ReadHighest(to, id)))
            .thenApply(Highest::sequenceNr));
  }

  @Override
  public final Future<Void> doAsyncReplayMessages(
      String id, long first, long last, long max, Consumer<PersistentRepr> actor) {
    return Stages.done(replay(id, first, last, max, actor));
  }

  private CompletionStage<Done> replay(
      String id, long first, long last, long max, Consumer<PersistentRepr> actor) {
    return store
        .ask(Rows.class, replayTimeout, to -> new ReadEvents(to, id, first, last))
        .thenCompose(
            page -> {
              List<Row> rows = page.rows();
              rows.stream().limit(max).forEach(row -> actor.accept(codec.event(row.bytes())));
              return rows.size() < StoreRequest.PAGE || rows.size() >= max
                  ? CompletableFuture.completedFuture(Done.done())
                  : replay(
                      id,
                      rows.get(rows.size() - 1).sequenceNr() + 1,
                      last,
                      max - rows.size(),
                      actor);
            });
  }
}
