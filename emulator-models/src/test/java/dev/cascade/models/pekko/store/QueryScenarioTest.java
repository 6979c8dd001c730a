package dev.cascade.models.pekko.store;

import static dev.cascade.models.pekko.TestApplication.note;
import static dev.cascade.models.pekko.store.Ledger.add;
import static dev.cascade.models.pekko.store.TestStore.failure;
import static dev.cascade.models.pekko.store.TestStore.ledgers;
import static dev.cascade.models.pekko.store.TestStore.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.pekko.PekkoNode;
import dev.cascade.models.pekko.TestApplication;
import dev.cascade.models.world.Slow;
import java.io.Serializable;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.query.typed.javadsl.EventsBySliceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The read journal gives each event once, in the order of the commits. */
@Slow
class QueryScenarioTest {
  private static <Q extends ReadJournal> Q queries(PekkoNode node, Class<Q> type) {
    return PersistenceQuery.get(node.system()).getReadJournalFor(type, "jdbc-read-journal");
  }

  private interface Query<Q> extends Function<Q, Source<?, ?>>, Serializable {}

  private static <Q extends ReadJournal> TestApplication.Question read(
      Class<Q> type, Query<Q> query) {
    return node ->
        query
            .apply(queries(node, type))
            .map(String::valueOf)
            .runWith(Sink.seq(), node.system())
            .thenApply(List::copyOf);
  }

  @Test
  @Tag("long")
  void currentQueriesReadAllPagesAndEnd() {
    List<String> words =
        IntStream.rangeClosed(1, 3 * StoreRequest.PAGE)
            .mapToObj(i -> (i % 2 == 0 ? "a" : "b") + i)
            .toList();
    String[] all = words.toArray(String[]::new);
    TestApplication ledger =
        ledgers(1, "", Ledger::new)
            .at(2, 1, node -> add(node, all))
            .ask(
                3,
                1,
                read(
                    CurrentEventsByPersistenceIdQuery.class,
                    query ->
                        query
                            .currentEventsByPersistenceId("ledger", 2, 1200)
                            .map(EventEnvelope::event)))
            .ask(
                4,
                1,
                read(
                    CurrentEventsByTagQuery.class,
                    query ->
                        query
                            .currentEventsByTag("a", Offset.sequence(2))
                            .map(EventEnvelope::event)))
            .ask(
                5,
                1,
                read(
                    CurrentEventsByTagQuery.class,
                    query -> query.currentEventsByTag("c", Offset.noOffset())))
            .ask(
                6,
                1,
                read(
                    CurrentPersistenceIdsQuery.class,
                    CurrentPersistenceIdsQuery::currentPersistenceIds));

    run(7, ledger);

    assertThat(ledger.notes())
        .containsExactly(
            words.subList(1, 1200).toString(),
            words.stream().skip(2).filter(word -> word.startsWith("a")).toList().toString(),
            "[]",
            "[ledger]");
  }

  @Test
  void aLiveQueryPollsAtTheUsersIntervalAndAdaptsEvents() {
    TestApplication ledger =
        ledgers(
                1,
                "jdbc-read-journal.refresh-interval = 5s\n"
                    + PluginScenarioTest.upperCase("jdbc-journal"),
                Ledger::new)
            .at(
                2,
                1,
                node ->
                    queries(node, EventsByTagQuery.class)
                        .eventsByTag("a", Offset.noOffset())
                        .runForeach(
                            one ->
                                note(
                                    "%s of %s at %d"
                                        .formatted(
                                            one.event(),
                                            Instant.ofEpochSecond(one.timestamp() / 1000),
                                            node.now().toSeconds())),
                            node.system()))
            .at(3, 1, node -> add(node, "a1", "b1", "a2"));

    run(14, ledger);

    assertThat(ledger.notes())
        .containsExactly("A1 of 2026-01-01T00:00:03Z at 7", "A2 of 2026-01-01T00:00:03Z at 7");
  }

  @Test
  @Tag("long")
  void aQueryThatTheStoreLacksFailsTheRun() {
    assertThat(
            failure(
                3,
                ledgers(1, "", Ledger::new)
                    .at(2, 1, node -> queries(node, EventsBySliceQuery.class))))
        .contains("EventsBySliceQuery", "such as EventsByTagQuery");
  }
}
