package dev.cascade.study.story;

import dev.cascade.engine.check.StoryLog;
import dev.cascade.search.SeenEffect;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An effect in a run of a story, with the reply that it has got. */
public final class StoryRow {
  final StoryLog.Phase phase;

  /** Whether a model receives it, whose reply is no effect. */
  final boolean isToModel;

  private final SeenEffect seen;
  private final boolean isOfStart;
  private @Nullable SeenEffect reply;

  StoryRow(SeenEffect seen, StoryLog.Phase phase, boolean isToModel, boolean isOfStart) {
    this.seen = seen;
    this.phase = phase;
    this.isToModel = isToModel;
    this.isOfStart = isOfStart;
  }

  public SeenEffect seen() {
    return seen;
  }

  /** Whether its program was not ready yet. */
  public boolean isOfStart() {
    return isOfStart;
  }

  /** The write with which its server has begun to answer. */
  public Optional<SeenEffect> reply() {
    return Optional.ofNullable(reply);
  }

  void answer(SeenEffect write) {
    reply = reply == null ? write : reply;
  }

  /** Whether the story itself has sent it. */
  boolean isOwn() {
    return seen.effect().host().entry().equals(StoryLog.ENTRY);
  }

  /** Whether it lies between an attempt and the end of the next settling. */
  boolean isActing() {
    return phase != StoryLog.Phase.PLAIN && phase != StoryLog.Phase.AFTER;
  }

  long lastNanos() {
    return reply().orElse(seen).timeNanos();
  }
}
