package dev.cascade.models.pekko.store;

import dev.cascade.models.pekko.PekkoNode;
import dev.cascade.models.pekko.TestApplication;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An event-sourced list of words, each tagged with its first letter. */
class Ledger extends EventSourcedBehavior<Ledger.Add, String, String> {
  static final String JDBC =
      """
      pekko.persistence.journal.plugin = jdbc-journal
      pekko.persistence.snapshot-store.plugin = jdbc-snapshot-store
      """;

  /** Persists the words, if there are any, and answers with all so far. */
  record Add(List<String> words, ActorRef<String> replyTo) implements Serializable {}

  Ledger() {
    super(
        PersistenceId.ofUniqueId("ledger"),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofMillis(200), 0));
  }

  /** Asks the guardian of a node, and waits for a second. */
  static TestApplication.Question add(String... words) {
    return node -> add(node, words).exceptionally(failure -> "no answer");
  }

  static CompletionStage<String> add(PekkoNode node, String... words) {
    return AskPattern.ask(
        node.<Add>system(),
        to -> new Add(List.of(words), to),
        Duration.ofSeconds(1),
        node.system().scheduler());
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Add, String, String> commandHandler() {
    return (state, add) -> Effect().persist(add.words()).thenReply(add.replyTo(), all -> all);
  }

  @Override
  public EventHandler<String, String> eventHandler() {
    return String::concat;
  }

  @Override
  public Set<String> tagsFor(String word) {
    return Set.of(word.substring(0, 1));
  }
}
