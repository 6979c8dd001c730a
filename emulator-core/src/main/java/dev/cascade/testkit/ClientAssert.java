package dev.cascade.testkit;

import dev.cascade.port.Attempt;
import dev.cascade.random.DurationText;
import dev.cascade.run.PortReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractAssert;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * Assertions on the attempts that real clients have made at a port so far. An attempt is a retry if
 * an earlier one had the same method, URI, body and Idempotency-Key, and none has succeeded since.
 * Equal requests at the same time, or after a failed one, therefore need {@link #identifiedBy}.
 */
public final class ClientAssert extends AbstractAssert<ClientAssert, List<Attempt>> {
  private static final int SHOWN = 10;
  private static final String EQUAL_REQUESTS =
      " Equal attempts count as one request until one succeeds. If they are different requests, maybe tell them apart with identifiedBy()?";

  private final Warnings warnings = new Warnings();
  private boolean isTcp;
  private boolean isIdentified;
  private final Duration now;
  private final @Nullable Duration refusedUntil;
  private Function<Attempt, ?> content =
      one -> List.of(one.method(), one.uri(), one.payload().bodyHash());
  private Function<Attempt, ?> identity =
      one -> List.of(content.apply(one), one.payload().keyHash());

  ClientAssert(
      List<Attempt> attempts,
      Duration now,
      @Nullable Duration refusedUntil,
      @Nullable PortReport ports) {
    super(attempts, ClientAssert.class);
    this.now = now;
    this.refusedUntil = refusedUntil;
    abortIfLate(ports);
  }

  ClientAssert atTcpPort() {
    isTcp = true;
    warnings.printAll(List.of(Warnings.TCP));
    return this;
  }

  /** A machine that is too slow makes a test neither pass nor fail. */
  static void abortIfLate(@Nullable PortReport ports) {
    if (ports != null && ports.isTooLate()) {
      throw new TestAbortedException("The run is inconclusive: " + ports.words());
    }
  }

  /**
   * Tells requests apart by a value of your choice, such as a header: for retries whose bodies
   * differ, or for equal requests at the same time.
   */
  public ClientAssert identifiedBy(Function<Attempt, ?> request) {
    if (!actual.isEmpty() && actual.stream().allMatch(one -> request.apply(one) == null)) {
      throw failed(
          "Expected a value that identifies requests, but no attempt has one. Maybe check the header's name?",
          actual);
    }
    content = request;
    identity = request;
    isIdentified = true;
    return this;
  }

  /** Asserts the number of attempts for a path with its query, such as {@code /orders/7}. */
  public ClientAssert madeAttempts(String uri, int count) {
    return made(uri, one -> one.uri().equals(uri), count);
  }

  /** Asserts the number of attempts with a method, for a path with its query. */
  public ClientAssert madeAttempts(String method, String uri, int count) {
    return made(
        method + " " + uri, one -> one.method().equals(method) && one.uri().equals(uri), count);
  }

  private ClientAssert made(String name, Predicate<Attempt> isMeant, int count) {
    requireAllSeen();
    List<Attempt> own = actual.stream().filter(isMeant).toList();
    if (own.size() != count) {
      throw failed(
          "Expected %d attempts for %s, but there were %d.".formatted(count, name, own.size()),
          own.isEmpty() ? actual : own);
    }
    return this;
  }

  /**
   * Asserts the number of requests; retries do not count, nor do equal requests that look like
   * them: see {@link #identifiedBy}.
   */
  public ClientAssert madeRequests(int count) {
    requireAllSeen();
    int made = requests(identity).size();
    if (made != count) {
      throw failed(
          "Expected %d requests, but there were %d.".formatted(count, made) + groupingHint(),
          actual);
    }
    return this;
  }

  /**
   * Asserts that there were requests, and that none had more attempts than this. Equal requests at
   * the same time need {@link #identifiedBy}.
   */
  public ClientAssert madeAtMostAttemptsEach(int count) {
    requireAllSeen();
    if (actual.isEmpty()) {
      throw failed("Expected requests, but none has arrived.", actual);
    }
    for (List<Attempt> own : requests(identity)) {
      if (own.size() > count) {
        throw failed(
            "Expected at most %d attempts for each request, but %s had %d."
                    .formatted(count, own.get(0).uri(), own.size())
                + groupingHint(),
            own);
      }
    }
    return this;
  }

  /**
   * Asserts that there were retries, and that each had this header with the value of its first
   * attempt. Here a new Idempotency-Key makes no new request, so equal requests at the same time
   * need {@link #identifiedBy}.
   */
  public ClientAssert retriedWithSameHeader(String name) {
    List<List<Attempt>> retried = requests(content).stream().filter(own -> own.size() > 1).toList();
    if (retried.isEmpty()) {
      throw failed(
          "Expected retries with the same %s, but none was made.".formatted(name) + groupingHint(),
          actual);
    }
    for (List<Attempt> own : retried) {
      List<List<String>> values =
          own.stream().map(one -> one.headers().getOrDefault(name, List.of())).distinct().toList();
      if (values.size() > 1 || values.get(0).isEmpty()) {
        String found =
            values.size() > 1 ? "they had " + values.size() + " different ones" : "none had it";
        throw failed(
            "Expected the same %s in all attempts of a request, but %s.".formatted(name, found)
                + groupingHint(),
            own);
      }
    }
    return this;
  }

  private String groupingHint() {
    return isIdentified || isTcp ? "" : EQUAL_REQUESTS;
  }

  /** A hedge looks the same as a second caller, unless it repeats an Idempotency-Key. */
  private static boolean mayBeTwoCallers(Attempt first, Attempt next) {
    int key = first.payload().keyHash();
    return (key == 0 || key != next.payload().keyHash())
        && (first.end() == Attempt.End.OPEN
            || first.at().plus(first.took()).compareTo(next.at()) > 0);
  }

  /** Groups the attempts by request. */
  private List<List<Attempt>> requests(Function<Attempt, ?> key) {
    List<List<Attempt>> all = new ArrayList<>();
    Map<Object, List<Attempt>> latest = new LinkedHashMap<>();
    Map<Object, Duration> succeededAt = new LinkedHashMap<>();
    for (Attempt attempt : actual) {
      Object request = key.apply(attempt);
      List<Attempt> own = latest.get(request);
      Duration success = succeededAt.get(request);
      if (own == null || (success != null && success.compareTo(attempt.at()) <= 0)) {
        own = new ArrayList<>();
        all.add(own);
        latest.put(request, own);
        succeededAt.remove(request);
      } else if (!isIdentified && !isTcp && mayBeTwoCallers(own.get(own.size() - 1), attempt)) {
        warnings.printAll(List.of("Some attempts were open at the same time." + EQUAL_REQUESTS));
      }
      own.add(attempt);
      if (attempt.succeeded()) {
        succeededAt.merge(
            request, attempt.at().plus(attempt.took()), BinaryOperator.minBy(Duration::compareTo));
      }
    }
    return all;
  }

  /**
   * Asserts that an attempt which began after a time has succeeded within a limit, and that none
   * which began after the limit has failed, or has been open for as long. A success must also
   * follow the last attempt that failed.
   *
   * @param since emulated time, such as that at which a fault ended
   */
  public ClientAssert recovered(Duration since, Duration within) {
    Duration limit = since.plus(within);
    String expected =
        "Expected recovery within %s after %s, but "
            .formatted(DurationText.format(within), DurationText.instant(since));
    if (now.compareTo(limit) < 0) {
      throw failed(
          expected + "it is only %s. Maybe advance further?".formatted(DurationText.instant(now)),
          List.of());
    }
    if (refusedUntil != null && refusedUntil.compareTo(limit) >= 0) {
      throw failed(expected + "the port refused connections after that.", List.of());
    }
    List<Attempt> after = from(since);
    if (after.stream()
        .noneMatch(one -> one.succeeded() && one.at().plus(one.took()).compareTo(limit) <= 0)) {
      throw failed(expected + "no attempt succeeded in that time.", after);
    }
    List<Attempt> failed =
        from(limit).stream().filter(one -> one.failed() || hangs(one, within)).toList();
    if (!failed.isEmpty()) {
      throw failed(expected + "%d later attempts failed.".formatted(failed.size()), failed);
    }
    Duration lastSuccess =
        after.stream()
            .filter(Attempt::succeeded)
            .map(Attempt::at)
            .max(Duration::compareTo)
            .orElseThrow();
    List<Attempt> last =
        from(lastSuccess.plusNanos(1)).stream()
            .filter(one -> one.failed() || hangs(one, within))
            .toList();
    if (!last.isEmpty()) {
      throw failed(expected + "the last %d attempts failed.".formatted(last.size()), last);
    }
    return this;
  }

  private boolean hangs(Attempt attempt, Duration patience) {
    return attempt.end() == Attempt.End.OPEN && attempt.at().plus(patience).compareTo(now) < 0;
  }

  /** Asserts that attempts which began after an emulated time have failed, and none succeeded. */
  public ClientAssert keptFailing(Duration since) {
    List<Attempt> ended =
        from(since).stream().filter(one -> one.end() != Attempt.End.OPEN).toList();
    List<Attempt> good = ended.stream().filter(Attempt::succeeded).toList();
    if (ended.isEmpty() || !good.isEmpty()) {
      throw failed(
          "Expected only failures after %s, but %d of %d attempts succeeded."
              .formatted(DurationText.instant(since), good.size(), ended.size()),
          good);
    }
    return this;
  }

  private void requireAllSeen() {
    if (refusedUntil != null) {
      throw failed(
          "The attempts cannot be counted, as the port refused connections until %s. Maybe count them in the client?"
              .formatted(DurationText.instant(refusedUntil)),
          List.of());
    }
  }

  private List<Attempt> from(Duration time) {
    return actual.stream().filter(one -> one.at().compareTo(time) >= 0).toList();
  }

  private AssertionError failed(String message, List<Attempt> shown) {
    String lines =
        shown.stream()
            .limit(SHOWN)
            .map(one -> System.lineSeparator() + "  " + one)
            .collect(Collectors.joining());
    String unseen =
        refusedUntil == null
            ? ""
            : "%nAttempts that the closed port refused are not seen.".formatted();
    return failure(
        "%s", message + lines + unseen + (isTcp ? System.lineSeparator() + Warnings.TCP : ""));
  }
}
