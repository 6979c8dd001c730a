package dev.cascade.study.story;

import dev.cascade.engine.agent.Sentry;
import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.linux.kernel.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The times at which the database on one host has logged, written or called anything. It only
 * watches, so it changes no history.
 */
final class ServerTraces {
  /** Times that are kept. With more, it proves nothing. */
  private static final int KEPT_MAX = 100_000;

  private static final Pattern SEGMENT = Pattern.compile(".*/pg_wal/\\p{XDigit}{24}");

  /** PostgreSQL shows nothing of these files to a client unless a transaction commits. */
  private static final Pattern GUARDED =
      Pattern.compile(
          ".*/(?:(?:base/\\d+|global)/(?:(?:t\\d+_)?\\d+|pg_internal\\.init)[^/]*"
              + "|(?:pg_wal|pgsql_tmp|pg_xact|pg_subtrans|pg_multixact|pg_stat_tmp)\\b.*)");

  private static final String BINARY_LOG_MAGIC = "\u00febin";

  private final NavigableSet<Long> commits = new TreeSet<>();
  private final NavigableSet<Long> others = new TreeSet<>();
  private final long skewNanos;

  /** Null for MySQL. */
  private final @Nullable WriteAheadLog log;

  private boolean isDoubtful;

  private ServerTraces(boolean isPostgres, long skewNanos) {
    this.skewNanos = skewNanos;
    this.log = isPostgres ? new WriteAheadLog(this::committed) : null;
  }

  /**
   * Returns those of a server that begins its log with this effect; null for any other. Only its
   * binary log shows each change of MySQL, also that of a table in memory.
   */
  static @Nullable ServerTraces begunBy(TurnEffect effect, long skewNanos) {
    boolean isPostgres = effect.label().endsWith("/global/pg_control");
    return effect.kind() == Cues.Kind.WRITE
            && (isPostgres || effect.bytes().startsWith(BINARY_LOG_MAGIC))
        ? new ServerTraces(isPostgres, skewNanos)
        : null;
  }

  void add(long nowNanos, TurnEffect effect, long skewNowNanos) {
    isDoubtful |= skewNowNanos != skewNanos || commits.size() + others.size() > KEPT_MAX;
    if (isDoubtful) {
      return;
    }
    if (effect.kind() == Cues.Kind.SEND) {
      if (effect.stream() == null ? effect.crossesLink() : !effect.stream().isFromServer()) {
        others.add(nowNanos); // as for dblink or a foreign table
      }
    } else if (effect.kind() == Cues.Kind.WRITE) {
      if (log == null || !GUARDED.matcher(effect.label()).matches()) {
        others.add(nowNanos);
      } else if (SEGMENT.matcher(effect.label()).matches()) {
        log.add(effect.bytes());
        isDoubtful = !log.isComplete();
      }
    }
  }

  private void committed(Instant time) {
    Duration sinceStart = Duration.between(Sentry.Emulator.START, time);
    isDoubtful |= sinceStart.abs().toDays() > 365;
    if (!isDoubtful) {
      commits.add(sinceStart.toNanos() - skewNanos);
    }
  }

  boolean isOfPostgres() {
    return log != null;
  }

  /** Whether it has surely done none of that in a span. An asynchronous commit shows only later. */
  boolean isSilent(long fromNanos, long untilNanos) {
    return !isDoubtful
        && others.subSet(fromNanos, true, untilNanos, true).isEmpty()
        && commitsIn(fromNanos, untilNanos).isEmpty();
  }

  /** The commits that may lie in a span. Their clock counts microseconds, and may be ahead. */
  NavigableSet<Long> commitsIn(long fromNanos, long untilNanos) {
    return commits.subSet(fromNanos - 1000, true, untilNanos + Machine.LEAD_NANOS, true);
  }
}
