package dev.cascade.study.story;

import static dev.cascade.node.MessageEffect.ABORTS;
import static dev.cascade.node.MessageEffect.COMMITS;
import static dev.cascade.node.MessageEffect.READS;
import static dev.cascade.node.MessageEffect.STAGES;

import dev.cascade.engine.check.Protocol;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.node.MessageEffect;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Proves of a run's requests that nothing of them outlasts their connection. Ask it after the run.
 */
final class Proofs {
  /** Rows that are kept. With more, it proves nothing. */
  private static final int KEPT_MAX = 20_000;

  private final Map<String, ServerTraces> servers = new TreeMap<>();

  /** The rows that an idle system does not have, or whose transaction has had such a row. */
  private final Set<StoryRow> suspects = new LinkedHashSet<>();

  private final Set<Object> inTransaction = new LinkedHashSet<>();
  private final Map<Object, StoryRow> lastRequests = new LinkedHashMap<>();

  /** The requests after whose reply the server has sent more. */
  private final Set<StoryRow> unfinished = new LinkedHashSet<>();

  /** The messages, by the places of their writes among the effects. */
  private final Map<Integer, StoryRow> byPlace = new TreeMap<>();

  private boolean hasUnseenStores;

  /** Notes that a service has mapped a file, which it may have changed at any time. */
  void addUnseenStores() {
    hasUnseenStores = true;
  }

  /** Whether each change of a file has been an effect. */
  boolean seesAllChanges() {
    return !hasUnseenStores;
  }

  /** Takes each effect of the run, of any host. */
  void add(long nowNanos, TurnEffect effect, long skewNanos) {
    ServerTraces server =
        servers.computeIfAbsent(
            effect.host().name(), any -> ServerTraces.begunBy(effect, skewNanos));
    if (server != null) {
      server.add(nowNanos, effect, skewNanos);
    }
  }

  /** Takes each row of the attempts and their settling. */
  void add(StoryRow row, boolean isLikeIdleWork) {
    TurnEffect.Stream stream = row.seen().effect().stream();
    if (isFull()) {
      return;
    } else if (!isLikeIdleWork) {
      suspects.add(row);
    }
    if (stream == null) {
      return;
    }
    if (byPlace.size() < KEPT_MAX) {
      row.places().forEach(place -> byPlace.put(place, row));
    }
    Object connection = stream.connection();
    if (!stream.isFromServer()) {
      if (inTransaction.contains(connection)) {
        suspects.add(row);
      }
      lastRequests.put(connection, row);
      if (row.effects().contains(COMMITS) || row.effects().contains(ABORTS)) {
        inTransaction.remove(connection);
      } else if (!isLikeIdleWork && mayLeaveTransaction(row)) {
        inTransaction.add(connection);
      }
    } else if (row.request == null && lastRequests.containsKey(connection)) {
      unfinished.add(lastRequests.get(connection));
    } else if (row.meaning().protocol() == Protocol.POSTGRES) {
      if (Traffic.endsRound(stream) && stream.bytes().endsWith("I")) {
        inTransaction.remove(connection);
      } else if (!isLikeIdleWork || suspects.contains(row.request)) {
        inTransaction.add(connection);
      }
    }
  }

  private static boolean mayLeaveTransaction(StoryRow row) {
    return row.effects().contains(STAGES)
        || (row.meaning().protocol() == Protocol.MYSQL && row.isWork());
  }

  private boolean isFull() {
    return suspects.size() + lastRequests.size() + unfinished.size() >= KEPT_MAX;
  }

  /** Whether a row is a request of which nothing outlasts its connection. */
  boolean leavesNothing(StoryRow row) {
    StoryRow reply = row.reply().orElse(null);
    if (isFull()
        || row.seen().isReply()
        || unfinished.contains(row)
        || (reply == null && row.isWork())) {
      return false;
    }
    ServerTraces server = serverOf(row);
    long heldNanos = row.first().heldUntilNanos;
    long untilNanos =
        reply == null
            ? Math.max(row.lastNanos(), heldNanos) + StepFilter.WORK_NANOS
            : row.lastNanos();
    // A delay ends early once its client has closed the connection.
    long fromNanos =
        Math.max(row.first().timeNanos(), reply == null || heldNanos > untilNanos ? 0 : heldNanos);
    return switch (row.meaning().protocol()) {
      case POSTGRES ->
          server != null
              && server.isOfPostgres()
              && server.isSilent(fromNanos, untilNanos)
              && (!row.isWork() || (reply != null && isReady(reply)));
      // Its log may hold a change back until the transaction ends, so the decoder has a veto.
      case MYSQL ->
          server != null
              && !server.isOfPostgres()
              && server.isSilent(fromNanos, untilNanos)
              && hasOnly(row, List.of(READS, ABORTS));
      case REDIS -> hasOnly(row, List.of(READS, STAGES, ABORTS));
      // Metadata can create a topic, and a member's messages change its group.
      case KAFKA -> row.isWork() && hasOnly(row, List.of(READS));
      case HTTP, OTHER -> false;
    };
  }

  /** Whether all effects from one place to another belong to requests that leave nothing. */
  boolean leaveNothing(int firstPlace, int lastPlace) {
    return IntStream.rangeClosed(firstPlace, lastPlace)
        .mapToObj(byPlace::get)
        .map(row -> row != null && row.seen().isReply() ? row.request : row)
        .allMatch(request -> request != null && leavesNothing(request));
  }

  private @Nullable ServerTraces serverOf(StoryRow request) {
    return servers.get(request.seen().receiver().name());
  }

  private static boolean isReady(StoryRow reply) {
    TurnEffect.Stream stream = reply.seen().effect().stream();
    return stream != null && Traffic.endsRound(stream);
  }

  private static boolean hasOnly(StoryRow row, List<MessageEffect> harmless) {
    return harmless.containsAll(row.effects());
  }

  /**
   * Returns the steps during which PostgreSQL has committed, and which are not known as changes.
   */
  Set<StoryRow> hiddenChanges(List<StoryRow> steps, Set<StoryRow> known) {
    Set<Long> explained = new LinkedHashSet<>();
    known.forEach(step -> explained.addAll(commitsDuring(step)));
    Set<StoryRow> hidden = new LinkedHashSet<>();
    for (StoryRow step : steps.reversed()) {
      if (explained.addAll(commitsDuring(step))) {
        hidden.add(step);
      }
    }
    return hidden;
  }

  private Set<Long> commitsDuring(StoryRow step) {
    ServerTraces server = serverOf(step);
    return server == null || step.seen().isReply() || step.reply().isEmpty()
        ? new LinkedHashSet<>()
        : server.commitsIn(step.first().timeNanos(), step.lastNanos());
  }

  /**
   * Returns the rows of a span by which a store, a file or a peer may have changed.
   *
   * @param isExcused whether a request is known to change none of those
   */
  List<StoryRow> harmsIn(long fromNanos, long untilNanos, Predicate<StoryRow> isExcused) {
    List<StoryRow> harms = new ArrayList<>();
    for (StoryRow row : suspects) {
      long timeNanos = row.first().timeNanos();
      if (fromNanos <= timeNanos && timeNanos < untilNanos && !isHarmless(row, isExcused)) {
        harms.add(row);
      }
    }
    return harms;
  }

  /** A new reply to an idle request is a poll that has found work, so that needs a proof too. */
  private boolean isHarmless(StoryRow row, Predicate<StoryRow> isExcused) {
    if (isFull()) {
      return false;
    } else if (row.seen().isReply()) {
      return !row.isWork()
          || isExcused.test(row)
          || (row.request != null
              && (suspects.contains(row.request) || leavesNothing(row.request)));
    }
    return isExcused.test(row) || (!row.isWork() && row.isOfIdleKind) || leavesNothing(row);
  }
}
