package dev.cascade.study.audit.finding;

import dev.cascade.node.Meaning;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The kinds of assumption that an audit varies, the likeliest to decide first. */
public enum GuessTopic {
  CALL(Meaning.SHARE, "Does %1$s call %2$s for its requests?"),
  /** A {@link #CALL} that is known to be made. */
  SHARE(Meaning.SHARE, "What share of the requests to %1$s calls %2$s?"),
  NEED(Meaning.FALLBACK, "Can %1$s respond without %2$s?"),
  /** A {@link #CALL} of an endpoint that no request reaches. */
  PROBE(Meaning.SHARE, "Does the health check of %1$s ask %2$s?"),
  TIMEOUT(Meaning.TIMEOUT, "Does the call from %1$s to %2$s have a timeout?"),
  CRASH(Meaning.EXIT_ON_BREAK, "Does %1$s survive a broken connection to %2$s?"),
  POOL(Meaning.POOL, "How many connections may %1$s have%3$s?"),
  SLOTS(Meaning.SLOTS, "How many requests can %1$s serve at once?"),
  REPLICAS(Meaning.REPLICAS, "How many replicas does %1$s have?"),
  RETRY(Meaning.RETRIES, "Does %1$s try another pod after a refused connection?"),
  START(Meaning.START_TIME, "How long does %1$s need to start?"),
  QUEUE(Meaning.QUEUE, "How many requests can wait in %1$s?"),
  RATE(Meaning.RATE, "How many requests a second does %1$s send?"),
  WORK(Meaning.WORK, "How long does %1$s work on a request?"),
  CORES(Meaning.CORES, "How many cores does %1$s have?");

  private final Meaning meaning;

  /** Takes the owner, the target, and " to" with the target if there is one. */
  private final String question;

  GuessTopic(Meaning meaning, String question) {
    this.meaning = meaning;
    this.question = question;
  }

  /** The topic of a setting; null if an audit does not vary it. */
  static @Nullable GuessTopic of(Meaning meaning) {
    return Arrays.stream(values())
        .filter(topic -> topic.meaning == meaning)
        .findFirst()
        .orElse(null);
  }

  /** Whether it says how much there is of something, and not how the program behaves. */
  boolean isAmount() {
    return compareTo(POOL) >= 0 && this != REPLICAS && this != RETRY && this != START;
  }

  /** Whether it belongs to the demand or its cost, and not to a limit. */
  boolean isDemand() {
    return compareTo(RATE) >= 0;
  }

  String question(String owner, @Nullable String target) {
    return question.formatted(owner, target, target == null ? "" : " to " + target);
  }

  /** The answer that a value stands for, such as "If not". */
  String condition(String value) {
    return switch (this) {
      case NEED -> value.equals("true") ? "If so" : "If not";
      case CRASH -> value.equals("true") ? "If not" : "If so";
      case RETRY -> value.equals("{max: 0}") ? "If not" : "If so";
      case CALL, PROBE -> value.equals("0%") ? "If not" : "If so";
      case TIMEOUT -> value.equals("none") ? "If not" : "If it is " + value;
      default -> "If it is " + value.replaceAll("^\\{capacity: (.*)}$", "$1");
    };
  }
}
