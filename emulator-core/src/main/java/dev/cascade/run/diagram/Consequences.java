package dev.cascade.run.diagram;

import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.history.RecordedOperation;
import dev.cascade.node.Caption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Follows an operation forwards, also beyond its answer: through a broker to a consumer, say. */
final class Consequences {
  /** Enough for a request, two transactions, and a record between them. */
  private static final int MESSAGES_MAX = 16;

  /** Enough for an outbox and two deliveries, each with a retry. */
  private static final int CARRIERS_MAX = 24;

  /** Enough for a commit in a database, and one of an offset. */
  private static final int BEFORE_CRASH_MAX = 2;

  private Consequences() {}

  /**
   * Returns what a process sent between the last followed message that it received and its crash.
   * Such a message need not carry the id: the commit of an offset does not.
   */
  static List<Taped> beforeCrash(String process, long crashNanos, List<Taped> followed, Tape tape) {
    long receivedNanos = -1;
    long sentNanos = -1;
    for (Taped one : followed) {
      if (Labels.process(one.to()).equals(process)
          && one.handled() != null
          && one.handledNanos() <= crashNanos) {
        receivedNanos = Math.max(receivedNanos, one.handledNanos());
      } else if (isSentBy(one, process, crashNanos)) {
        sentNanos = Math.max(sentNanos, one.sentNanos());
      }
    }
    if (sentNanos >= receivedNanos) {
      return List.of(); // it took no part, or its reaction is followed already
    }
    long sinceNanos = receivedNanos;
    return tape.messages().stream()
        .filter(one -> one.sentNanos() >= sinceNanos && isSentBy(one, process, crashNanos))
        .filter(Predecessors::isOwn)
        .limit(BEFORE_CRASH_MAX)
        .toList();
  }

  private static boolean isSentBy(Taped message, String process, long untilNanos) {
    return message.sentNanos() <= untilNanos && Labels.process(message.from()).equals(process);
  }

  /** Returns the first messages that are no routine, in the order of their sending. */
  static List<Taped> of(RecordedOperation operation, Tape tape, Predecessors predecessors) {
    long fromNanos = operation.invoked().timeNanos();
    RecordedOperation.Point ended = operation.ended();
    long untilNanos = ended == null ? Long.MAX_VALUE : Math.max(ended.timeNanos(), fromNanos + 1);
    Set<Taped> all = new LinkedHashSet<>();
    for (Taped one : tape.messages()) {
      boolean isClients = one.from().toString().equals(operation.client());
      boolean isMeanwhile = one.sentNanos() < untilNanos;
      boolean mayBeAnswer =
          isMeanwhile
              && tape.isInProgram(one.cause())
              && one.to().toString().equals(operation.client());
      if (one.sentNanos() >= fromNanos
          && (isClients ? isMeanwhile : mayBeAnswer || predecessors.follows(one, all))) {
        all.add(one);
      }
    }
    return all.stream()
        .filter(one -> one.role() == Caption.Role.DRAWN)
        .limit(MESSAGES_MAX)
        .toList();
  }

  /**
   * Returns the messages that carry some ids, however much later. Polls and retries may be many, so
   * only the first two of each route are taken, and its last one if there is room.
   */
  static List<Taped> carrying(List<String> ids, Tape tape) {
    Map<List<Object>, List<Taped>> byRoute = new LinkedHashMap<>();
    for (String id : ids) {
      for (Taped one : tape.carrying(id)) {
        byRoute
            .computeIfAbsent(
                List.of(id, one.from(), one.to(), one.type(), one.handled() == null),
                any -> new ArrayList<>())
            .add(one);
      }
    }
    return Stream.of(0, 1, Integer.MAX_VALUE)
        .flatMap(
            place -> byRoute.values().stream().map(all -> all.get(Math.min(place, all.size() - 1))))
        .distinct()
        .limit(CARRIERS_MAX)
        .toList();
  }
}
