package dev.cascade.os.decode;

import static dev.cascade.node.MessageEffect.ABORTS;
import static dev.cascade.node.MessageEffect.CHANGES;
import static dev.cascade.node.MessageEffect.COMMITS;
import static dev.cascade.node.MessageEffect.READS;
import static dev.cascade.node.MessageEffect.STAGES;
import static dev.cascade.node.MessageEffect.UNKNOWN;

import dev.cascade.node.MessageEffect;
import java.util.List;
import java.util.stream.Stream;

/**
 * Follows the transactions of a connection. It takes the server's word, and assumes that the
 * statements which have no answer yet will succeed.
 */
final class SqlSession {
  private boolean isOpen;
  private boolean isAutocommit = true;

  /** Whether the two fields above may be wrong. */
  private boolean isInDoubt;

  /** Takes the server's word, and the statements that it has yet to answer. */
  void correct(
      boolean isOpen, boolean isAutocommit, boolean isInDoubt, Stream<SqlStatement> later) {
    this.isOpen = isOpen;
    this.isAutocommit = isAutocommit;
    this.isInDoubt = isInDoubt;
    later.forEachOrdered(statement -> follow(statement.action()));
  }

  /** Returns the effects of the client's next statement. */
  List<MessageEffect> run(SqlAction action) {
    List<MessageEffect> effects = effectsOf(action);
    follow(action);
    return effects;
  }

  private List<MessageEffect> effectsOf(SqlAction action) {
    boolean stages = isOpen || !isAutocommit;
    boolean mayBeOpen = isOpen || isInDoubt;
    List<MessageEffect> either = List.of(STAGES, UNKNOWN);
    return switch (action) {
      case NONE, BEGINS, DISABLES_AUTOCOMMIT -> List.of();
      case READS -> List.of(READS);
      case WRITES -> isInDoubt ? either : List.of(stages ? STAGES : CHANGES);
      case MAY_WRITE -> isInDoubt ? either : List.of(stages ? STAGES : UNKNOWN);
      case OPAQUE -> isInDoubt || stages ? either : List.of(UNKNOWN);
      case COMMITS, COMMITS_AND_BEGINS -> List.of(COMMITS);
      case ABORTS, ABORTS_AND_BEGINS -> List.of(ABORTS);
      case COMMITS_AND_WRITES -> mayBeOpen ? List.of(COMMITS, CHANGES) : List.of(CHANGES);
      case BEGINS_ANEW -> mayBeOpen ? List.of(COMMITS) : List.of();
      case ENABLES_AUTOCOMMIT -> {
        if (isInDoubt) {
          yield List.of(UNKNOWN);
        }
        yield isOpen && !isAutocommit ? List.of(COMMITS) : List.of();
      }
    };
  }

  private void follow(SqlAction action) {
    isOpen =
        switch (action) {
          case NONE, DISABLES_AUTOCOMMIT -> isOpen;
          case READS, WRITES, MAY_WRITE, OPAQUE -> isOpen || !isAutocommit;
          case BEGINS, BEGINS_ANEW, COMMITS_AND_BEGINS, ABORTS_AND_BEGINS -> true;
          case COMMITS, ABORTS, COMMITS_AND_WRITES -> false;
          case ENABLES_AUTOCOMMIT -> isOpen && isAutocommit;
        };
    isAutocommit =
        action == SqlAction.ENABLES_AUTOCOMMIT
            || (isAutocommit && action != SqlAction.DISABLES_AUTOCOMMIT);
    isInDoubt |= action == SqlAction.OPAQUE;
  }
}
