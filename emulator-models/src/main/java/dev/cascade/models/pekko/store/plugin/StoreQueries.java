package dev.cascade.models.pekko.store.plugin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.cascade.models.pekko.adapter.Node;
import dev.cascade.models.pekko.adapter.StoreClient;
import dev.cascade.models.pekko.store.StoreReply.Ids;
import dev.cascade.models.pekko.store.StoreReply.Row;
import dev.cascade.models.pekko.store.StoreReply.Rows;
import dev.cascade.models.pekko.store.StoreRequest;
import dev.cascade.models.pekko.store.StoreRequest.ReadEvents;
import dev.cascade.models.pekko.store.StoreRequest.ReadIds;
import dev.cascade.models.pekko.store.StoreRequest.ReadTag;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.ReadJournalProvider;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Source;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The read journal of a node with a store. It polls, and a request that fails ends its stream with
 * that failure.
 */
public final class StoreQueries implements ReadJournalProvider {
  /** The interval is that of Pekko Persistence JDBC; an empty id means the default journal. */
  private static final Config DEFAULTS =
      ConfigFactory.parseString("refresh-interval = 1s, write-plugin = \"\"");

  /** A guess: Pekko's default for the next event of a recovery. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A query has read up to {@code after}, and ends at {@code last}. */
  private record Cursor(long after, long last, boolean hasCaughtUp) {}

  /**
   * Holds all elements up to the position {@code reached}; the store's data go up to {@code end}.
   */
  private record Page<T>(List<T> elements, long reached, long end) {}

  private final ExtendedActorSystem system;
  private final StoreClient store;
  private final Codec codec;
  private final Duration refreshInterval;
  private final EventAdapters adapters;

  public StoreQueries(ExtendedActorSystem system, Config section) {
    Config settings = section.withFallback(DEFAULTS);
    this.system = system;
    this.store = StoreClient.current();
    this.codec = new Codec(system);
    this.refreshInterval = settings.getDuration("refresh-interval");
    this.adapters = Persistence.get(system).adaptersFor(settings.getString("write-plugin"));
  }

  @Override
  public ScalaQueries scaladslReadJournal() {
    return new ScalaQueries(this);
  }

  @Override
  public JavaQueries javadslReadJournal() {
    return new JavaQueries(this);
  }

  Source<EventEnvelope, NotUsed> byId(String id, long first, long last, boolean isLive) {
    return poll(
        Math.max(first, 1) - 1,
        last,
        isLive,
        at -> events(Row::sequenceNr, to -> new ReadEvents(to, id, at.after() + 1, at.last())));
  }

  Source<EventEnvelope, NotUsed> byTag(String tag, Offset offset, boolean isLive) {
    if (!(offset instanceof Sequence) && !offset.equals(Offset.noOffset())) {
      throw Node.current()
          .link()
          .refuse(
              "The store has no offset like %s. Use Offset.noOffset(), or the offset of an event."
                  .formatted(offset));
    }
    return poll(
        offset instanceof Sequence sequence ? sequence.value() : 0,
        Long.MAX_VALUE,
        isLive,
        at -> events(Row::offset, to -> new ReadTag(to, tag, at.after())));
  }

  Source<String, NotUsed> ids(boolean isLive) {
    return poll(
        0,
        Long.MAX_VALUE,
        isLive,
        at ->
            store
                .ask(Ids.class, TIMEOUT, to -> new ReadIds(to, at.after()))
                .thenApply(
                    page -> new Page<>(page.ids(), at.after() + page.ids().size(), page.total())));
  }

  private <T> Source<T, NotUsed> poll(
      long after, long last, boolean isLive, Function<Cursor, CompletionStage<Page<T>>> read) {
    return Source.<Cursor, List<T>>unfoldAsync(
            new Cursor(after, last, false),
            at -> {
              if (at.after() >= at.last()) {
                return CompletableFuture.completedFuture(Optional.empty());
              }
              CompletionStage<Page<T>> answer =
                  at.hasCaughtUp()
                      ? Patterns.after(refreshInterval, system, () -> read.apply(at))
                      : read.apply(at);
              return answer.thenApply(
                  page -> Optional.of(Pair.create(next(at, page, isLive), page.elements())));
            })
        .mapConcat(elements -> elements);
  }

  private static Cursor next(Cursor at, Page<?> page, boolean isLive) {
    return new Cursor(
        Math.max(at.after(), page.reached()),
        isLive ? at.last() : Math.min(at.last(), page.end()),
        page.reached() >= page.end());
  }

  private CompletionStage<Page<EventEnvelope>> events(
      ToLongFunction<Row> position, Function<ReplyTo, StoreRequest> request) {
    return store
        .ask(Rows.class, TIMEOUT, request)
        .thenApply(
            page -> {
              List<Row> rows = page.rows();
              long reached =
                  rows.size() < StoreRequest.PAGE
                      ? page.end()
                      : position.applyAsLong(rows.get(rows.size() - 1));
              return new Page<>(
                  rows.stream().flatMap(this::envelopes).toList(), reached, page.end());
            });
  }

  private Stream<EventEnvelope> envelopes(Row row) {
    PersistentRepr stored = codec.event(row.bytes());
    EventSeq adapted =
        adapters.get(stored.payload().getClass()).fromJournal(stored.payload(), stored.manifest());
    return CollectionConverters.asJava(adapted.events()).stream()
        .map(
            event ->
                new EventEnvelope(
                    Offset.sequence(row.offset()),
                    stored.persistenceId(),
                    stored.sequenceNr(),
                    event,
                    stored.timestamp(),
                    stored.metadata()));
  }
}
