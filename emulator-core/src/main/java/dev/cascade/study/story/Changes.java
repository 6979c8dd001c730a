package dev.cascade.study.story;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.node.MessageEffect;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the steps of a story that change something which outlasts their program. Most bugs lie
 * between two of those.
 */
final class Changes {
  private Changes() {}

  /** Whether it is a change, or a part of one. Most writes without a sync are lines of a log. */
  static boolean mayChange(StoryRow row) {
    return row.seen().effect().kind() != Cues.Kind.WRITE
        && !row.seen().isReply()
        && row.effects().stream()
            .anyMatch(
                effect ->
                    effect == MessageEffect.STAGES
                        || effect == MessageEffect.CHANGES
                        || effect == MessageEffect.UNKNOWN);
  }

  /**
   * Returns the lasting ones. Of a transaction, that is only the commit. A reply that confirms a
   * change is one too.
   */
  static Set<StoryRow> among(List<StoryRow> steps) {
    Set<StoryRow> changes = new LinkedHashSet<>();
    Set<Object> staged = new LinkedHashSet<>();
    for (StoryRow step : steps) {
      if (lasts(step, staged)) {
        changes.add(step);
      }
    }
    return changes;
  }

  /**
   * Takes the connections whose transaction has changes, and updates them. A commit may be for
   * another connection's, as in Kafka.
   */
  private static boolean lasts(StoryRow step, Set<Object> staged) {
    TurnEffect.Stream stream = step.seen().effect().stream();
    if (stream == null) {
      return mayChange(step);
    } else if (stream.isFromServer()) {
      StoryRow request = step.request;
      return step.isWork()
          && (request == null || !request.effects().stream().allMatch(MessageEffect.READS::equals));
    }
    boolean lasts = false;
    for (MessageEffect effect : step.effects()) {
      switch (effect) {
        case STAGES -> staged.add(stream.connection());
        case ABORTS -> staged.remove(stream.connection());
        case COMMITS -> lasts |= staged.remove(stream.connection()) || !staged.isEmpty();
        case CHANGES, UNKNOWN -> lasts = true;
        case NONE, READS -> {}
      }
    }
    return lasts;
  }
}
