package dev.cascade.study.story;

import dev.cascade.engine.check.TurnEffect;
import dev.cascade.engine.story.Attempt;
import dev.cascade.node.HostInfo;
import dev.cascade.random.Hash64;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the service has sent and received in a chain's run. The check sees only the last try, so
 * this tells whether an earlier one could have shown it anything else.
 */
final class ChainTraffic {
  /** What differs between any two responses: ids, times, and the length that these change. */
  private static final Pattern VARYING =
      Pattern.compile(
          "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{XDigit}{8,}"
              + "|\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d+)?|(?i:content-length: *\\d+)");

  /** Connections that are kept of a try; more than one is already too many. */
  private static final int CONNECTIONS_MAX = 2;

  private final StoryRow firstStep;
  private final HostInfo service;
  private final Set<String> listedNames;

  /** By the number of a try, from 0: the connections on which the service has asked anything. */
  private final Map<Integer, Set<Object>> connections = new TreeMap<>();

  /** The same for the hash of the responses that the story has got. */
  private final Map<Integer, Long> responses = new TreeMap<>();

  private long lastCallNanos;
  private boolean hasWorkedInCheck;
  private boolean hasOtherWork;

  /** Takes the run that has listed the chain's points. */
  ChainTraffic(Chain chain, StoryRun listing) {
    this.firstStep = chain.links().getFirst().step();
    this.service = firstStep.seen().sender();
    this.listedNames =
        listing.watch.steps().rows().stream()
            .map(StoryRow::plainName)
            .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Takes each row that is no periodic work. */
  void add(StoryRow row) {
    SeenEffect seen = row.seen();
    boolean isSent = seen.sender().equals(service);
    boolean isReceived = !isSent && seen.receiver().equals(service);
    int number = row.setting.attempts() - firstStep.setting.attempts();
    if (isReceived && !seen.isReply()) { // also a health check, which is no work
      lastCallNanos = row.first().timeNanos();
    }
    if (row.setting.rests() > firstStep.setting.rests()) {
      hasWorkedInCheck |= row.isWork() && (isSent || isReceived);
    } else if (row.request != null && row.request.isOwn()) {
      responses.merge(number, hashOf(row.head()), Hash64::combine);
    }
    if (isSent && row.isActing() && row.isWork()) {
      hasOtherWork |= !listedNames.contains(row.plainName());
      TurnEffect.Stream stream = seen.effect().stream();
      Set<Object> used = connections.computeIfAbsent(number, any -> new LinkedHashSet<>());
      if (stream != null && !stream.isFromServer() && used.size() < CONNECTIONS_MAX) {
        used.add(stream.connection());
      }
    }
  }

  private static long hashOf(String text) {
    return Hash64.of(VARYING.matcher(text).replaceAll(""));
  }

  /** Whether the service has taken a step that the run without a fault lacks. */
  boolean hasOtherWork() {
    return hasOtherWork;
  }

  /**
   * Whether the service takes part in what follows the tries. The check may then depend on its
   * memory, where a later try or delay may have mended what an earlier one has broken.
   */
  boolean isAskedAfter(List<Attempt> tries) {
    return hasWorkedInCheck || (!tries.isEmpty() && lastCallNanos >= tries.getLast().endNanos());
  }

  /** Whether a try has used no other connection, on which it could have left a lock. */
  boolean hasUsedOnly(int number, Object connection) {
    return connections.getOrDefault(number, Collections.emptySet()).stream()
        .allMatch(connection::equals);
  }

  /** Whether the story would have got the same from a try as from the last, in about that time. */
  boolean endsAsTheLast(int number, List<Attempt> tries) {
    Attempt one = tries.get(number);
    Attempt last = tries.getLast();
    return responses.getOrDefault(number, 0L).equals(responses.getOrDefault(tries.size() - 1, 0L))
        && hashOf(one.failure().orElse("")) == hashOf(last.failure().orElse(""))
        && Math.abs(nanosOf(one) - nanosOf(last)) < StepFilter.WORK_NANOS;
  }

  private static long nanosOf(Attempt attempt) {
    return attempt.endNanos() - attempt.begunNanos();
  }
}
