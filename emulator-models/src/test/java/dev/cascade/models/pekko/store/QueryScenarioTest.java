package dev.cascade.models.pekko.store;

import static dev.cascade.models.pekko.store.Ledger.add;
import static dev.cascade.models.pekko.store.TestStore.finish;
import static dev.cascade.models.pekko.store.TestStore.ledgers;
import static dev.cascade.models.pekko.store.TestStore.start;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.pekko.PekkoNode;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import java.time.Instant;
import java.util.ArrayList;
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
import org.junit.jupiter.api.Test;

/** The read journal gives each event once, in the order of the commits. */
@Slow
class QueryScenarioTest {
  private static <Q extends ReadJournal> Q queries(PekkoNode node, Class<Q> type) {
    return PersistenceQuery.get(node.system()).getReadJournalFor(type, "jdbc-read-journal");
  }

  private static <Q extends ReadJournal, T> List<T> read(
      Emulation run, Class<Q> type, Function<Q, Source<T, ?>> query) {
    return PekkoNodes.ask(
        run, "node-1", node -> query.apply(queries(node, type)).runWith(Sink.seq(), node.system()));
  }

  @Test
  void currentQueriesReadAllPagesAndEnd() {
    List<String> words =
        IntStream.rangeClosed(1, 3 * StoreRequest.PAGE)
            .mapToObj(i -> (i % 2 == 0 ? "a" : "b") + i)
            .toList();
    try (Emulation run = start(ledgers(1, "", Ledger::new))) {
      add(run, "node-1", words.toArray(String[]::new));

      assertThat(
              read(
                  run,
                  CurrentEventsByPersistenceIdQuery.class,
                  query ->
                      query
                          .currentEventsByPersistenceId("ledger", 2, 1200)
                          .map(EventEnvelope::event)))
          .isEqualTo(words.subList(1, 1200));
      assertThat(
              read(
                  run,
                  CurrentEventsByTagQuery.class,
                  query ->
                      query.currentEventsByTag("a", Offset.sequence(2)).map(EventEnvelope::event)))
          .isEqualTo(words.stream().skip(2).filter(word -> word.startsWith("a")).toList());
      assertThat(
              read(
                  run,
                  CurrentEventsByTagQuery.class,
                  query -> query.currentEventsByTag("c", Offset.noOffset())))
          .isEmpty();
      assertThat(
              read(
                  run,
                  CurrentPersistenceIdsQuery.class,
                  CurrentPersistenceIdsQuery::currentPersistenceIds))
          .containsExactly("ledger");
    }
  }

  @Test
  void aLiveQueryPollsAtTheUsersIntervalAndAdaptsEvents() {
    List<EventEnvelope> seen = new ArrayList<>();
    try (Emulation run =
        start(
            ledgers(
                1,
                "jdbc-read-journal.refresh-interval = 5s\n"
                    + PluginScenarioTest.upperCase("jdbc-journal"),
                Ledger::new))) {
      PekkoNodes.tell(
          run,
          "node-1",
          node ->
              queries(node, EventsByTagQuery.class)
                  .eventsByTag("a", Offset.noOffset())
                  .runForeach(seen::add, node.system()));
      add(run.advanceTo(ofSeconds(3)), "node-1", "a1", "b1", "a2");

      run.advanceTo(ofSeconds(6));
      assertThat(seen).isEmpty();

      finish(run);
      assertThat(seen).extracting(EventEnvelope::event).containsExactly("A1", "A2");
      assertThat(Instant.ofEpochMilli(seen.get(0).timestamp()))
          .isBetween("2026-01-01T00:00:03Z", "2026-01-01T00:00:03.010Z");
    }
  }

  @Test
  void aQueryThatTheStoreLacksFailsTheRun() {
    try (Emulation run = start(ledgers(1, "", Ledger::new))) {
      assertThatThrownBy(
              () -> PekkoNodes.tell(run, "node-1", node -> queries(node, EventsBySliceQuery.class)))
          .hasMessageContainingAll("EventsBySliceQuery", "such as EventsByTagQuery");
    }
  }
}
